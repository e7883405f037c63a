"""The documentation site, in a real browser: it begins with our page, has all models, and draws their lineage."""

from __future__ import annotations

import json
import os
import re
import subprocess
from collections.abc import Iterator
from contextlib import redirect_stdout
from io import StringIO
from itertools import pairwise
from pathlib import Path
from unittest.mock import patch
from urllib.parse import quote

import pytest
from playwright.sync_api import Page, expect
from tests.support.browser import LETTERS, PAINTED_NODES, PROJECT, VISIBLE_NODES, opened, photograph

from resequencer.cli.docs import INTRODUCTION_ENDS, PLAIN_PATH, STEP, prepare, write_page

MODEL = "resequencer__released"
ANCESTORS = {"resequencer_landing.messages", "resequencer__arrivals", "resequencer__ledger"}
CONSUMERS = "Consumers of messages in order"
# The ledger with what it is written from, the outlets, and who takes messages from them.
SELECTED = "1+resequencer__ledger 1+exposure:resequencer_consumers tag:outlets"
# What a model is for -> a model of each kind.
ROLES = {
    "input": "resequencer__arrivals",
    "decision": "int_resequencer__verdicts",
    "state": "resequencer__ledger",
    "outlets": "resequencer__released",
    "sequences": "resequencer__missing_ranges",
    "advice": "resequencer__bake_time_advice",
    "MessageBox": "resequencer__host_queue",
}

NODES = """
() => document.getElementById('cy')._cyreg.cy.nodes(':visible').map(
    node => [node.data('label') ?? node.id(), node.data('resource_type'), node.data('node_color') ?? null]
)
"""

# Whether each line goes through models that are left out, and how it is drawn.
THROUGH = """
() => document.getElementById('cy')._cyreg.cy.edges(':visible').map(
    edge => [edge.source().data('name'), edge.target().data('name'), edge.data('through') === 1, edge.style('line-style')]
)
"""

# How well lines stand out against what is behind them: WCAG's contrast.
LINE_CONTRAST = """
() => {
    const channels = colour => colour.match(/[\\d.]+/g).slice(0, 3).map(Number);
    const luminance = colour => channels(colour)
        .map(value => value / 255)
        .map(value => value <= 0.03928 ? value / 12.92 : ((value + 0.055) / 1.055) ** 2.4)
        .reduce((sum, value, index) => sum + value * [0.2126, 0.7152, 0.0722][index], 0);
    let behind = document.getElementById('cy');
    while (/rgba\\(.*, 0\\)|transparent/.test(getComputedStyle(behind).backgroundColor)) behind = behind.parentElement;
    const line = document.body.appendChild(document.createElement('i'));
    line.style.color = document.getElementById('cy')._cyreg.cy.edges(':visible')[0].style('line-color');
    const [high, low] = [getComputedStyle(line).color, getComputedStyle(behind).backgroundColor].map(luminance).sort((one, other) => other - one);
    return (high + 0.05) / (low + 0.05);
}
"""


@pytest.fixture(scope="module")
def site(lake: Path, tmp_path_factory: pytest.TempPathFactory) -> Path:
    """The site as one file, made from the project on an empty schema."""
    target = tmp_path_factory.mktemp("docs") / "target"
    with patch.dict(os.environ, RESEQUENCER_SCHEMA="resequencer"), redirect_stdout(StringIO()) as printed:
        code = write_page(["--target-path", str(target)])
    assert code == 0, printed.getvalue()
    assert "not the one expected" not in printed.getvalue()
    return target / "static_index.html"


@pytest.fixture(scope="module")
def requested() -> list[str]:
    """The addresses that the page asked for."""
    return []


@pytest.fixture(scope="module")
def page(site: Path, requested: list[str]) -> Iterator[Page]:
    """The site, open in a browser at its first page; a script error fails the last test."""
    with opened(site, requested) as shown:
        yield shown


def model_names(pattern: str = "*") -> set[str]:
    """The names of those models whose files have such a name."""
    files = (PROJECT / "models").rglob(pattern)
    return {path.stem for path in files if path.suffix in (".sql", ".py")}


def open_model(page: Page) -> None:
    """Find the model by searching for its name, as a reader would, and open its page."""
    page.get_by_placeholder("Search for models").fill(MODEL)
    # The texts of many steps mention it as well.
    page.get_by_role("checkbox", name="Name", exact=True).check()
    # Other models mention this one, so the heading is to be its name and no more than "model" after it.
    results = page.locator(".search-result h4").filter(has_text=re.compile(rf"^\s*{MODEL}\s+model\s*$"))
    expect(results.first).to_be_visible()
    photograph(page, "1-search")
    results.first.click()
    expect(page.locator("h1").filter(visible=True)).to_contain_text(MODEL)


def open_graph(
    page: Page, site: Path, selected: str, excluded: str = ""
) -> list[tuple[str, str, str | None]]:
    """Draw the lineage of a selection, over the page; return label, kind and colour of each node."""
    page.goto(f"{site.as_uri()}#!/overview?g_v=1&g_i={quote(selected)}&g_e={quote(excluded)}")
    # Another address of a page that is there loads nothing.
    page.reload()
    page.wait_for_function(f"() => ({PAINTED_NODES})().includes(true)")
    return [tuple(node) for node in page.evaluate(NODES)]


def test_every_model_is_in_it(site: Path) -> None:
    manifest = json.loads((site.parent / "manifest.json").read_text(encoding="utf-8"))
    models = {node["name"] for node in manifest["nodes"].values() if node["resource_type"] == "model"}
    # A model that is not there: resequencer.cli.docs.EVERY_MODEL lacks the setting that it asks for.
    assert models == model_names()


def test_it_begins_with_our_page(page: Page) -> None:
    for heading in (
        "Resequencer",
        "The picture",
        "Where to begin",
        "Folders and colours",
        "Models by folder",
    ):
        expect(page.get_by_role("heading", name=heading, exact=True)).to_be_visible()
    photograph(page, "0-first-page")
    # What README says first stands there, and is written down once.
    first = (PROJECT / "README.md").read_text(encoding="utf-8").split(INTRODUCTION_ENDS)[0].split("\n\n")[1]
    expect(page.get_by_text(first.split(":")[0])).to_be_visible()
    assert first.split(":")[0] not in (PROJECT / "models" / "overview.md").read_text(encoding="utf-8")
    folders = {path.name for path in (PROJECT / "models").iterdir() if path.is_dir()}
    overview = page.locator("[marked=overview_md]")
    assert set(overview.locator("td:first-child").all_inner_texts()) == folders
    links = set(overview.locator("a").evaluate_all("links => links.map(link => link.getAttribute('href'))"))
    models = {f"#!/model/model.resequencer.{name}" for name in model_names("resequencer__*")}
    assert links == models


def test_the_ledger_is_described(page: Page, site: Path) -> None:
    page.goto(f"{site.as_uri()}#!/model/model.resequencer.resequencer__ledger")
    expect(page.get_by_role("cell", name="released", exact=True).first).to_be_visible()
    expect(
        page.get_by_role("row").filter(has_text="release_position").filter(has_text="bigint")
    ).to_be_visible()
    photograph(page, "4-ledger")
    # What a column is stands there in full.
    said = (
        page.get_by_role("cell")
        .filter(has_text="The ruleset, or the order_group that it shares with other rulesets.")
        .first
    )
    assert said.evaluate("cell => cell.scrollWidth <= cell.clientWidth")
    said.scroll_into_view_if_needed()
    photograph(page, "8-columns-of-the-ledger")


def test_a_model_is_found_by_search(page: Page) -> None:
    open_model(page)
    photograph(page, "2-model")
    assert page.url.endswith(f".{MODEL}")
    for heading in ("Description", "Columns", "Code"):
        expect(page.get_by_role("heading", name=heading, exact=True).first).to_be_visible()


def test_the_page_asks_for_nothing_from_elsewhere(page: Page, requested: list[str]) -> None:
    open_model(page)
    assert [address for address in requested if not address.startswith(("file:", "data:", "blob:"))] == []


def test_the_lineage_of_a_model_leaves_out_the_steps(page: Page) -> None:
    open_model(page)
    page.get_by_title("View Lineage Graph").click()
    page.get_by_title("View Fullscreen").filter(visible=True).click()
    # The layout is animated and painted over the next frames.
    page.wait_for_function(f"() => ({PAINTED_NODES})().includes(true)")
    page.wait_for_function(f"() => ({PAINTED_NODES})().every(painted => painted)")
    page.mouse.move(800, 100)
    photograph(page, "3-lineage")
    labels = set(page.evaluate(VISIBLE_NODES))
    assert {MODEL, CONSUMERS} | ANCESTORS <= labels
    assert not labels & (model_names() - model_names("resequencer__*"))
    assert page.evaluate(LETTERS) > 10
    painted = page.evaluate(PAINTED_NODES)
    assert painted
    assert all(painted)


def test_the_default_lineage_is_the_plain_path(page: Page, site: Path) -> None:
    page.set_viewport_size({"width": 1600, "height": 1000})
    page.goto(f"{site.as_uri()}#!/overview")
    page.reload()
    page.get_by_title("View Lineage Graph").click()
    page.wait_for_function(f"() => ({PAINTED_NODES})().includes(true)")
    page.wait_for_function(f"() => ({PAINTED_NODES})().every(painted => painted)")
    page.mouse.move(100, 100)
    photograph(page, "5-plain-path")
    steps = sorted(
        (PROJECT / "models" / "ordering").glob("*.sql"),
        key=lambda path: int(re.findall(r"-- Step (\d+) of", path.read_text(encoding="utf-8"))[0]),
    )
    chain = [
        "resequencer__arrivals",
        "int_resequencer__routed",
        *(path.stem for path in steps),
        "resequencer__ledger",
    ]
    outlets = [f"resequencer__{name}" for name in ("released", "bypass", "failure", "nohit", "pending")]
    assert set(page.evaluate(VISIBLE_NODES)) == {*chain, *outlets}
    assert len(page.evaluate(PAINTED_NODES)) == len(chain) + len(outlets)
    assert page.evaluate(LETTERS) > 14
    lines = {(begin, end) for begin, end, _, _ in page.evaluate(THROUGH)}
    # The failure outlet looks up file paths in the arrivals.
    lines.discard(("resequencer__arrivals", "resequencer__failure"))
    assert lines == {*pairwise(chain), *((chain[-1], outlet) for outlet in outlets)}

    # The form shows the selection, and a reader can change it there.
    selected = page.locator("[ng-model='selectorService.selection.dirty.include']").filter(visible=True)
    expect(selected).to_have_value(f"tag:{PLAIN_PATH}")
    selected.fill("features.heartbeat")
    selected.press("Enter")
    page.wait_for_function(f"() => ({VISIBLE_NODES})().join() === 'int_resequencer__releases_on_heartbeat'")


def test_the_lineage_of_the_public_models_can_be_read(page: Page, site: Path) -> None:
    nodes = open_graph(page, site, "", f"tag:{STEP}")
    page.wait_for_function(f"() => ({PAINTED_NODES})().every(painted => painted)")
    photograph(page, "9-public-models")
    assert {kind for _, kind, _ in nodes} == {"source", "model", "exposure"}
    assert {label for label, kind, _ in nodes if kind == "model"} == model_names("resequencer__*")
    assert page.evaluate(LETTERS) > 8
    assert page.evaluate(LINE_CONTRAST) >= 3
    lines = {(begin, end): (through, style) for begin, end, through, style in page.evaluate(THROUGH)}
    # A dashed line stands for hidden steps, unless other lines already connect its ends.
    assert lines["resequencer__messagebox", "resequencer__ledger"] == (True, "dashed")
    assert lines["resequencer__ledger", "resequencer__released"] == (False, "solid")
    assert ("resequencer_landing.messages", "resequencer__ledger") not in lines


def test_colours_say_what_a_model_is_for(page: Page, site: Path) -> None:
    nodes = open_graph(page, site, "")
    photograph(page, "7-every-step")
    assert {kind for _, kind, _ in nodes} == {"source", "model", "exposure"}
    colours = {label: colour for label, kind, colour in nodes if kind == "model"}
    assert colours.keys() == model_names()
    assert len({colours[model] for model in ROLES.values()}) == len(ROLES)
    assert set(colours.values()) == {colours[model] for model in ROLES.values()}


@pytest.mark.long(part="variants")
def test_the_lineage_ends_with_the_consumers(page: Page, site: Path) -> None:
    page.set_viewport_size({"width": 1600, "height": 800})
    nodes = open_graph(page, site, SELECTED)
    page.wait_for_function(f"() => ({PAINTED_NODES})().every(painted => painted)")
    photograph(page, "6-lineage-of-outlets")
    assert {"resequencer__ledger", "resequencer__handover", CONSUMERS} <= {label for label, _, _ in nodes}


def test_a_model_is_in_the_folder_that_says_what_it_is() -> None:
    assert (PROJECT / "models" / "flow" / "resequencer__resend_requests.sql").is_file()


def test_private_macros_are_not_in_the_menu(page: Page, site: Path) -> None:
    manifest = json.loads((site.parent / "manifest.json").read_text(encoding="utf-8"))
    prepare(manifest, "")
    own = [macro for macro in manifest["macros"].values() if macro["package_name"] == "resequencer"]
    shown = {macro["name"] for macro in own if macro["docs"]["show"]}
    assert {"hl7", "new_batches", "explain_match", "test_unique_together"} <= shown
    assert {"unread_releases", "run_upkeep"} <= {macro["name"] for macro in own} - shown
    page.goto(f"{site.as_uri()}#!/macro/macro.resequencer.test_unique_together")
    expect(page.get_by_role("cell", name="columns", exact=True)).to_be_visible()


def test_readme_shows_the_pages() -> None:
    readme = (PROJECT / "README.md").read_text(encoding="utf-8")
    shown = set(re.findall(r"\]\((docs/images/[\w.-]+)\)", readme))
    assert {"docs/images/docs.png", "docs/images/lineage.png"} <= shown
    assert all((PROJECT / picture).is_file() for picture in shown)


@pytest.mark.parametrize("target", ["docs", "report"])
def test_make_hands_on_arguments(target: str) -> None:
    said = subprocess.run(
        ["make", "--dry-run", target, "ARGS=--target other"],
        cwd=PROJECT,
        capture_output=True,
        text=True,
        check=True,
    )
    assert re.search(rf"resequencer {target} --target other$", said.stdout, re.MULTILINE)
