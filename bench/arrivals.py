"""Generated arrivals: heavy-tailed delays, 2 % late, 0.5 % duplicated, 0.05 % lost, bodies of 100 bytes."""

from pathlib import Path

from pyspark.sql import SparkSession

BAKE_SECONDS = 60
BAKE_TIME = f"{BAKE_SECONDS}s"
MESSAGE_TYPES = 1000
"""t0 to t999, the same for all messages of a sequence."""
SECONDS_BETWEEN = 10.0
"""The time between two messages of one sequence. A single sequence sends as fast as all of them together."""
COLUMNS = "position bigint, message_id string, sequence_id string, sequence_number bigint, arrived_at timestamp, message_type string, body string"
# The number of distinct values of each property in `messages`.
TYPES, REGIONS, PRODUCTS, CHANNELS, CUSTOMERS, AMOUNTS = 12, 12, 128, 10, 1600, 10_000
SUBSCRIPTIONS = [{"name": f"s{number}", "match": [{"region": f"r{number}"}]} for number in range(10)]
"""Each of the `messages` matches 0.8 of these on average."""
BODY_SIZE = 192


def generate(spark: SparkSession, table: str, sequences: int, messages_each: int, *, first: int = 1) -> None:
    """Append arrivals to a Delta table, in order of arrival, as a log would deliver them.

    Every sequence sends `messages_each` messages, numbered from `first`. Delays are Pareto distributed
    (shape 2, 0.2 s at least); 2 % of the messages are delayed by another 70 s to 670 s, which exceeds BAKE_TIME.
    `position` grows with arrival, also across calls.
    """
    between = SECONDS_BETWEEN if sequences > 1 else SECONDS_BETWEEN / 50_000
    spark.sql(f"create table if not exists {table} ({COLUMNS}) using delta")
    begin = spark.sql(f"select coalesce(max(position) + 1, 0) from {table}").collect()[0][0]
    spark.sql(
        f"""
        insert into {table}
        with sent as (
            select
                id div {messages_each} as sequence,
                {first} + id % {messages_each} as number,
                rand(1) as delay_draw,
                rand(2) as late_draw,
                rand(3) as other_draw,
                rand(4) as lost_draw
            from range({sequences * messages_each})
        ),
        arriving as (
            select
                *,
                1767225600e6 + number * {between} * 1e6 + sequence * 7919 % 3600 * 1e6
                + 0.2e6 * pow(1 - delay_draw * 0.9999, -0.5)
                + case when late_draw < 0.02 then 70e6 + 600e6 * other_draw else 0 end as arrived_us
            from sent
            where lost_draw >= 0.0005
        ),
        copied as (
            select *, explode(case when other_draw < 0.005 then array(0, 3000000) else array(0) end) as repeated_us
            from arriving
        )
        select
            {begin} + monotonically_increasing_id() as position,
            concat('s', sequence, 'm', number) as message_id,
            concat('s', sequence) as sequence_id,
            cast(number as bigint) as sequence_number,
            timestamp_micros(cast(arrived_us + repeated_us as bigint)) as arrived_at,
            concat('t', sequence % {MESSAGE_TYPES}) as message_type,
            rpad(concat('{{"order": "', sha2(concat(sequence, '-', number), 256), '", "note": "'), 100, '-') as body
        from (select * from copied order by arrived_us + repeated_us)
        """
    )


def acknowledge(
    spark: SparkSession,
    arrivals: str,
    folder: Path,
    first: int = 1,
    to: int = 2**63 - 1,
    sequences: int = 2**63 - 1,
) -> None:
    """Write a `delivered` outcome for each on-time message numbered `first` to `to`.

    Only the first `sequences` sequences get outcomes. Each outcome comes soon after the latest time at which
    its message can be sent: when it and all its predecessors have arrived and baked.
    """
    spark.sql(
        f"""
        select
            message_id,
            'delivered' as outcome,
            timestamp_micros(sent_by_us + {BAKE_SECONDS * 1_000_000} + sequence_number * 1000) as at
        from (
            select
                *,
                max(case when not is_late then arrived_us end) over (partition by sequence_id order by sequence_number) as sent_by_us
            from (
                select
                    *,
                    coalesce(arrived_us >= {BAKE_SECONDS * 1_000_000} + min(arrived_us) over (
                        partition by sequence_id order by sequence_number rows between 1 following and unbounded following
                    ), false) as is_late
                from (
                    select message_id, sequence_id, sequence_number, min(unix_micros(arrived_at)) as arrived_us
                    from {arrivals}
                    where sequence_number between {first} and {to} and cast(substr(sequence_id, 2) as bigint) < {sequences}
                    group by message_id, sequence_id, sequence_number
                )
            )
        )
        where not is_late
        """
    ).write.mode("append").parquet(str(folder))


def messages(first: int, count: int) -> str:
    """A query of `count` messages, two per second, with 8 properties and `BODY_SIZE` characters each."""

    def drawn(prefix: str, salt: int, values: int) -> str:
        return f"concat('{prefix}', pmod(xxhash64(id, {salt}), {values}))"

    return f"""
        select
            id as position,
            concat('m', id) as message_id,
            timestamp_micros(cast(1767225600e6 + id * 500000 as bigint)) as arrived_at,
            {drawn("t", 1, TYPES)} as message_type,
            map(
                'customer', {drawn("c", 2, CUSTOMERS)}, 'region', {drawn("r", 3, REGIONS)}, 'product', {drawn("p", 4, PRODUCTS)},
                'channel', {drawn("h", 5, CHANNELS)}, 'amount', {drawn("", 6, AMOUNTS)},
                'site', if(pmod(xxhash64(id, 7), 10) < 7, 'main', 'other'), 'number', string(id + 1), 'note', sha2(string(id), 224)
            ) as properties,
            substr(array_join(transform(sequence(0, {BODY_SIZE} div 64), n -> sha2(concat(id, '-', n), 256)), ''), 1, {BODY_SIZE}) as body
        from range({first}, {first + count})
    """
