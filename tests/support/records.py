"""An ordinary message."""

from __future__ import annotations

from typing import Any


def message(number: int, minute: int, sequence: str = "example", **more: Any) -> dict[str, Any]:
    return {
        "message_id": f"{sequence}-{number}", "sequence_id": sequence, "sequence_number": number,
        "arrived_at": f"2026-03-01T10:{minute:02d}:00Z", "body": f"body {number}", **more,
    }  # fmt: skip
