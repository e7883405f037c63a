"""Seeded random settings, valid and invalid, in the forms that YAML allows."""

from __future__ import annotations

from random import Random
from typing import Any

ODD = [None, "", " ", 0, 1, -1, 1.5, True, False, "x", "auto", "7", [], {}, ["x"], {"x": 1}]
TIMES = ["0s", 0, "500ms", " 5s", "1m", "2h", "40000d"]
FILES = [{"path": "in"}, {"relation": "raw.rows"}, {"format": "csv", "path": "in", "options": {"sep": ";"}}]
TOPIC = {"kafka.bootstrap.servers": "{{ env_var('A') }}", "subscribe": "a"}
SUBSTITUTIONS = ["s/a/b/", r"s/(a)\1/$1\n5$&0/i", r"s|a|\\$${1}|g", "s//b/", "s/a/b/e"]


class Fields(dict):
    """A mapping with some of these fields. Each has a list of values to choose from."""

    def __init__(self, always="", most=3, /, **values):
        super().__init__(values)
        self.always, self.most = always.split(), most


# fmt: off
ORDERING = {
    "key": ["##a##", ["##a##"], ["##a##", "##b##"], ["##a##"] * 3], "group_by": ["", "##g##"],
    "key_type": ["sequence", "long", "time", "arrival", "string"], "time_pattern": ["yyyy"],
    "key_substitution": [*SUBSTITUTIONS, ["s/a/b/", None]],
    "order": ["ascending", "descending", ["ascending", "descending"], ["ascending", "ascending"]],
    "start": [0, 5, "auto", 300], "step": [1, 2, "1"], "wrap_at": [2, 16, 256], "wrap_to": [0, 1, 15],
    "bake_time": [*TIMES, "auto", "5s", "5s"], "on_gap": ["wait", "skip", "stand_in", "suspend"],
    "max_stand_ins": [3, 1000], "hold": ["whole_sequence"], "duplicates": ["bypass", "release", "replace"],
    "stand_in": [Fields(body=["##sequence_id##", "##x##"], properties=[{"a": "b"}])],
    "session_window": ["sliding", "tumbling"], "session_size": [0, 5], "on_overflow": ["release", "fail"],
    "reopen": [True, "True", "false"], "max_gap": [1, 100, 200], "span_to": ["##s##"], "previous": ["##p##"],
    "restart": [Fields(
        backward=[0, 5, 129], forward=[1, 100, 200], silence=TIMES, repeat=[True, "false"], within=TIMES,
        declared_by=["is_birth", "body"],
    )],
    "type": ["sort", "claim"], "id": ["##i##"], "delivery": ["acknowledged", "unacknowledged"],
    "on_failure": ["suspend", "park", "terminate"], "max_attempts": [1, 3, 60],
    "outlets": [Fields(released=["out", "bypass"], bypass=["out", "nohit"], nohit=["out", "bypass"])],
    "capacity": [5, {"bypass": 2, "released": "5"}], "partition": [2, 5, {"bypass": 1}],
    "set_properties": [{"a": "b", "c": "##d##"}], "acknowledge": ["on_hold"], "summary": [["a"]], "mask": [["a"]],
    "format": [[Fields("field", field=["body", "a", "is_last"], template=["t"], substitution=[*SUBSTITUTIONS, SUBSTITUTIONS[:2]])]],
    "target_late_rate": [0.1, "1e-3", 1], "target_confidence": [0.5], "late_cost": [2], "wait_cost": [0.5],
    **dict.fromkeys((
        "start_after", "session_timeout", "heartbeat", "partial_after", "reopen_after", "unique_ids", "time_to_live",
        "retry_after", "expire_after", "bake_time_min", "bake_time_max", "bake_time_initial", "max_ahead",
    ), TIMES),
}
ROUTING = {
    "match": [Fields(properties=[[{"a": "b"}]], not_properties=[[{"a": 1}]], body=[[["a", ""]]], not_body=[[]])],
    "outlink": ["bypass", "nohit", "out"],
}
CONDITION = [
    "a", 5, 1e-7, -0.50, True, ["a", "b"], [1, "a"],
    Fields(eq=["a", "007", "0.010", 120], ge=[5, "1e3"], not_in=[[1, 1.0]], exists=["true"], bits=[4], pattern=["^a"],
           type=["text", "number", "boolean"], ignore_case=[True]),
]
GROUP = Fields("a", a=CONDITION, message_id=CONDITION, **{"BTS.MessageID": CONDITION})


def ruleset(name):
    return Fields("name", 4, name=[name], order_group=["g"], **ORDERING, **ROUTING)


def subscription(name):
    return Fields(
        "name match", name=[name], match=["all", "unrouted", GROUP, [GROUP, GROUP], None], filter=["a = 1"], service=["s"],
        kind=["instance", "activation"], correlate=[["k"], ["message_id", "BTS.MessageID"]], once=[True], priority=["3"],
        delivery=["acknowledged"], on_unenlist=["keep", "terminate"], addressable=[True, False], status=["stopped"],
        ordered=[Fields(**ORDERING)], **{"class": ["response"]},
    )


def member(name):
    """Rulesets of one order group, which often agree."""
    shared = ("bake_time", "on_gap", "key_type", "order", "wrap_to", "duplicates", "session_timeout", "type", "time_to_live")
    return Fields("name order_group", 2, name=[name], order_group=["g"], **{field: ORDERING[field] for field in shared})


LANDING = [
    Fields(
        "path", path=["in", "{{ env_var('A') }}"], format=["csv", "text", "hl7", "fix", "delta", "parquet"], schema=["a int"],
        options=[{"multiLine": True, "a": None}, {"quote": "ab"}, {"wholeText": True}, {"startingVersion": 3}, {"compareby": "id"}],
        records=["array(value)"], read_once=["true"], max_record_size=[1000, 5], max_unpacked_size=["9"], relation=["a.b"],
    ),
    Fields("format relation", format=["delta"], relation=["a.b", "{{ ref('a') }}"]),
    Fields(
        "format options", format=["kafka"], options=[TOPIC, TOPIC | {"endingOffsets": 1}],
        value=[Fields(
            format=["avro", "json", "protobuf"], registry=[{"url": "u"}, {"a": 1}], schemas=[{"7": "a", 8: None}],
            schema=["a"], message=["m"], framed=["false"], accept_undecodable=[True],
        )],
    ),
]
POLICY = Fields("name", name=["p"], rulesets=[["a"]], step=[2], **{
    field: ORDERING[field] for field in ("bake_time", "on_gap", "key_type", "start", "heartbeat", "session_size", "on_overflow", "duplicates")
})
AROUND = {"deliveries": FILES, "actions": FILES, "retain": TIMES}
KINDS = [
    Fields("rulesets", 2, rulesets=[[ruleset("a")]], failover=["a", ["a", "a"]], ruleset_defaults=[Fields("", 2, **ORDERING)], **AROUND),
    Fields("rulesets", 1, rulesets=[[ruleset("a")], [ruleset("a"), ruleset("b")], [member("a"), member("b")]], **AROUND),
    Fields("rulesets advice policies", 0, rulesets=[[ruleset("a")], [member("a")]], advice=[True], policies=[[POLICY]]),
    Fields(
        "subscriptions", 2, subscriptions=[[subscription("a")], [subscription("a"), subscription("b")]], **AROUND,
        pipelines=[[Fields("name", name=["p"], promote=["all", "none", ["a"]], message_type=["{{ a() }}"], **{"from": ["a", ["a"]]})]],
        publisher=[{"user_name": "u", "publisher": None}], columns=[{"parts": "p"}], message_identity=["message_id"],
        route_by=["newest"], max_references=[5], ruleset_defaults=[{}],
    ),
    Fields("landing", 1, landing=LANDING, deliveries=LANDING, columns=[{"arrived_at": "_file_modified_at"}]),
    Fields(
        "arrivals_relation arrivals_cursor", arrivals_relation=["a.b"], arrivals_cursor=["id"], landing=LANDING,
        arrivals_cursor_by=["p", ["p", "q"], ["ID"]], arrivals_lookback=[0, "00", 5, "1h", "0s"], subscriptions=[[]],
        columns=[{"arrived_at": "now()"}],
    ),
    Fields(
        columns=[{"arrived_at": "coalesce(a.now, current_timestamp)", "sequence_number": 1, "is_last": False, "body": "{{ a() }}"}],
        passthrough_columns=[["a", Fields("name", name=["b.c"], alias=["d"], type=["Long", "decimal(5, 2)"], transform_sql=["{{ a() }}"])]],
        as_of=["newest", " now", "2026-01-31 12:00"], what_if_from=["2026-01-31"], batch=[3], tidy_every=["8"], compile_from=[0],
        keep_versions=TIMES, advice_slice=[*TIMES, "auto"], lean=[True, "true"], python_models=["False"], producer=["p"],
        extra_views=[["resequencer__a"]], sequence_class=["c"], policies=[[{}]], forwarding=[[{}]], **AROUND,
        resend=[Fields(chunk=[5], wait=TIMES, factor=[1.5, 0.5, "3"], most=[7])],
        counter=[Fields("relation cursor by order_by", relation=["a.b", "(select 1)"], cursor=["c"], by=["b"], order_by=["a, b"])],
        throughput=[Fields(
            attempts=["a.b"], service_time=TIMES, failure_rate=[0, 0.5], service_variation=["0"], every=["auto", "1m"],
            consumers=[[1, "2"], [2, "2"]], pressure_levels=[[1e-7, 2]], wait=TIMES,
        )],
    ),
]
# fmt: on


def _drawn(random: Random, form: Any) -> Any:
    if isinstance(form, Fields):
        names = [*form.always, *random.sample(list(form), random.randint(0, min(form.most, len(form))))]
        return {
            name: _drawn(random, random.choice(ODD if random.random() < 0.06 else form[name]))
            for name in names
        }
    return [_drawn(random, item) for item in form] if isinstance(form, list) else form


def random_settings(seed: int) -> dict[str, Any]:
    random = Random(seed)
    drawn = _drawn(random, random.choice(KINDS))
    return {f"resequencer__{name}": value for name, value in drawn.items()}
