"""For each supported type: a value in the database's SQL, and the text that Spark must show for it. Bytes are in hex."""


def as_written(types, *texts):
    return [(type_, f"'{text}'", text) for type_ in types.split("|") for text in texts]


UUID = "a0eebc99-9c0b-4ef8-bb6d-6bb9bd380a11"
COMMON = [
    *as_written("smallint|integer", "-32768"),
    *as_written("bigint", "-9223372036854775807"),
    *as_written("real|float", "1.5"),
    *as_written("double precision", "0.30000000000000004"),
    *as_written("numeric(12,2)", "-1.28", "1.28", "0.00"),
    *as_written("decimal(38)", "-" + "9" * 38),
    *as_written("decimal(38,10)", "9" * 28 + "." + "9" * 10),
    *as_written("date", "1000-01-01", "9999-12-31"),
    *as_written("time|time(0)", "23:59:58"),
    *as_written("time(3)|time(6)", "01:02:03.456000"),
    *as_written("timestamp(3)|timestamp(6)", "1978-01-02 03:04:05.678"),
    *as_written("text|varchar(9)|char(3)", 'é"🙂'),
    *as_written("json", "[1]"),
    ("boolean", "true", "true"),
    ("bit(1)", "b'1'", "true"),
    ("bit(10)", "b'1000000001'", "0102"),
]
POSTGRES = [
    *as_written("oid", "4294967295"),
    *as_written("money", "-12.34"),
    *as_written("timestamp|timestamptz", "1969-12-31 23:59:59.999999"),
    *as_written("uuid", UUID),
    *as_written("jsonb", '{"a": 1}'),
    *as_written("xml", "<a/>"),
    *as_written("citext|ltree", "a.B"),
    *as_written("inet|cidr", "192.0.2.0/24"),
    *as_written("macaddr", "08:00:2b:01:02:03"),
    *as_written("int4range|numrange", "[1,5)"),
    ("numeric", "-1.5", "-1.500000000000000000"),
    ("timetz", "'03:00:00+02'", "01:00:00Z"),
    ("interval", "'1 day 1 second'", "86401000000"),
    ("hstore", "'a=>b'", '{"a":"b"}'),
    ("bytea", r"'\x00ff'", "00FF"),
    ("int[]", "'{1,null}'", "[1, null]"),
    ("text[]", "'{}'", "[]"),
    ("numeric(4,1)[]", "'{-1.5}'", "[-1.5]"),
    ("date[]", "'{1978-01-02}'", "[1978-01-02]"),
    ("time(3)[]", "'{01:02:03}'", "[01:02:03]"),
    *((f"timestamp{kind}[]", "'{1978-01-02}'", "[1978-01-02 00:00:00]") for kind in ("", "(3)", "tz")),
]
# PostgreSQL stores these outside the row, so an update sends placeholders.
LARGE = [
    *as_written("text|varchar|json|jsonb|xml|citext", '"' + "x" * 3000 + '"'),
    ("bytea", f"'{'x' * 3000}'", "78" * 3000),
    ("hstore", f"'a=>{'x' * 3000}'", '{"a":"' + "x" * 3000 + '"}'),
    *(
        (f"{type_}[]", f"array_fill('{item}'::{type_}, array[2500])", f"[{', '.join([item] * 2500)}]")
        for type_, item in {
            "text": "x", "jsonb": "1", "bytea": "x", "int": "1", "bigint": "1", "uuid": UUID, "smallint": "1", "float8": "1.5",
            "boolean": "true", "date": "1978-01-02", "numeric(4,1)": "1.5", "timestamptz": "1978-01-02 00:00:00",
        }.items()
    ),
]  # fmt: skip
# For these, Debezium sends null instead.
WITHOUT_PLACEHOLDER = ("smallint[]", "float8[]", "boolean[]", "numeric(4,1)[]", "timestamptz[]")
MYSQL = [
    *as_written("tinyint|tinyint(1)|mediumint", "-128"),
    *as_written("tinyint unsigned", "255"),
    *as_written("smallint unsigned|mediumint unsigned", "65535"),
    *as_written("int unsigned", "4294967295"),
    *as_written("bigint unsigned", "18446744073709551615"),
    *as_written("year", "1978"),
    *as_written("datetime|datetime(3)|datetime(6)", "1969-01-02 03:04:05"),
    *as_written("time", "838:59:59", "-12:30:01"),
    *as_written("longtext|enum('a','[b]')", "[b]"),
    *as_written("set('a','b')", "a,b"),
    ("decimal", "12", "12.000000000000000000"),
    *((type_, "x'00ff'", "00FF") for type_ in ("binary(2)", "varbinary(9)", "blob")),
]
# MySQL's catalog has these as tinyint(1) and decimal(10,0).
SHOWN_WITH_PRINTED_TYPE = {("mysql", "boolean"): "1", ("mysql", "decimal"): "12"}
SAMPLES = {
    name: {f"c{number}": sample for number, sample in enumerate(samples)}
    for name, samples in {"postgres": COMMON + POSTGRES + LARGE, "mysql": COMMON + MYSQL}.items()
}
