"""Messages, outcomes and actions for lakes with deliveries."""

from __future__ import annotations

from typing import Any


def moment(second: int) -> str:
    return f"2026-01-01T00:{second // 60:02d}:{second % 60:02d}Z"


def message(sequence_id: str, number: int, second: int, **fields: Any) -> dict[str, Any]:
    return {
        "message_id": f"{sequence_id}-{number}", "sequence_id": sequence_id, "sequence_number": number,
        "arrived_at": moment(second), "properties": {"rule": fields.pop("rule", "biztalk")}, **fields,
    }  # fmt: skip


def outcome(message_id: str, what: str, second: int, detail: str | None = None) -> dict[str, Any]:
    return {"message_id": message_id, "outcome": what, "at": moment(second), "detail": detail}


def action_record(
    number: int, action: str, sequence_id: str, second: int, *, start: int | None = None
) -> dict[str, Any]:
    return {
        "action_id": str(number), "action": action, "sequence_id": sequence_id, "from_number": start, "by": "ann",
        "at": moment(second),
    }  # fmt: skip
