"""How the tests start Chromium, and where its screenshots go."""

from __future__ import annotations

from pathlib import Path

PROJECT = Path(__file__).parents[2]
SCREENSHOTS = PROJECT / "target" / "screenshots"
BROWSER_ARGUMENTS = (
    "--no-sandbox",
    "--disable-gpu",
    "--disable-background-networking",
    "--disable-component-update",
    "--disable-sync",
    "--no-first-run",
)
