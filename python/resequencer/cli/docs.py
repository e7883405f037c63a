"""Writes the documentation of all models, with the lineage graph, as one HTML page.

The page has every model, including those that the current settings disable.
"""

import argparse
import json
import os
import re
from collections import defaultdict
from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import Any

from resequencer.cli.arguments import DbtParser
from resequencer.cli.invoking import told_failure, with_variables
from resequencer.cli.project import prepare_project
from resequencer.package import bundled_package

_SAMPLE = {"format": "json", "path": os.path.relpath(bundled_package() / "seeds" / "landing")}

EVERY_MODEL: dict[str, Any] = {
    "resequencer__subscriptions": [{"name": "everything", "match": "all"}],
    "resequencer__deliveries": _SAMPLE,
    "resequencer__actions": _SAMPLE,
    "resequencer__all_features": True,
    "resequencer__advice": True,
    "resequencer__python_models": True,
    "resequencer__throughput": {"service_time": "100ms", "wait": "1s"},
    "resequencer__resend": {"attempts": 5},
    "resequencer__counter": {
        "relation": "raw.events",
        "cursor": "load_id",
        "by": "device",
        "order_by": "received_at",
    },
    # Resets project settings that conflict with the ones above or disable a model.
    "resequencer__landing": _SAMPLE,
    "resequencer__columns": {},
    "resequencer__arrivals_relation": None,
    "resequencer__arrivals_cursor": None,
    "resequencer__arrivals_cursor_by": None,
    "resequencer__arrivals_lookback": None,
    "resequencer__rulesets": None,
    "resequencer__ruleset_defaults": None,
    "resequencer__failover": None,
    "resequencer__policies": None,
}
"""Settings that enable every model. dbt only compiles with them, on an empty lake."""

INTRODUCTION_ENDS = "\n\n```"
"""The first code block ends the introduction of README.md. The links below it would not work on the site."""

STEP = "step"
"""The tag that the page gives to all models that are not public."""

PLAIN_PATH = "plain_path"
"""The tag of the models in the default lineage graph: those of models/ordering, and `AROUND_ORDERING`."""

AROUND_ORDERING = (
    "resequencer__arrivals",
    "int_resequencer__routed",
    "resequencer__ledger",
    *(f"resequencer__{outlet}" for outlet in ("released", "bypass", "failure", "nohit", "pending")),
)

GRAPH_HELP = f"""## The lineage graph

The button at the bottom right draws the *plain path*, which is ordering without optional features: arrivals,
routing, the eight steps, the ledger and the outlets. A dashed line stands for hidden models. For another
view, change the fields below the graph and press Enter:

- **The public models:** clear `--select`, and put `tag:{STEP}` into `--exclude`.
- **One feature:** put its folder into `--select`, such as `features.restarts`. `tag:features` selects all.
- **Every model:** clear both fields, and zoom with the mouse wheel.
- **The plain path again:** put `tag:{PLAIN_PATH}` into `--select`, and clear `--exclude`.

This site has every model. In a run, a feature's models are disabled unless a setting uses the feature.

"""
"""Replaces the overview's section of this name, which is written for dbt's own site in a user's project."""

_BEGINS_WITHOUT = '/^(int|stg|py)_/.test({name})?"":"tag:' + STEP + '"'

CHANGES = {
    # Hide tests by default, because they crowd out the models. The menu still offers them.
    '"source","test","unit_test",': '"source",',
    "var t=r.assign({},l.options);e?": "var t=r.assign({},l.options,"
    "{resource_types:l.selection.clean.resource_types});e?",
    # Hide steps too, except in a step's own lineage.
    't.include="+"+e+"+",t.exclude="")': f't.include="+"+e+"+",t.exclude={_BEGINS_WITHOUT.format(name="e")})',
    "i=r.assign({},t,o);n.selection.clean": "i=r.assign({},t,o,"
    f"{{exclude:!e||{_BEGINS_WITHOUT.format(name='e.name')}}});n.selection.clean",
    # The first page's button draws the plain path, in the models' own colours.
    '?"+"+e.name:""}': f'?"+"+e.name:"tag:{PLAIN_PATH}"}}',
    't.include="",t.exclude="");var n=f(t,"horizontal",!0);return A.graph.layout=d.left_right': (
        f't.include="tag:{PLAIN_PATH}",t.exclude="");var n=f(t,A.classesOf(t),!!e);'
        "return A.graph.layout=A.layoutOf(t)"
    ),
    'f(e,"horizontal",!1);return A.graph.layout=d.left_right': (
        "f(e,A.classesOf(e),!1);return A.graph.layout=A.layoutOf(e)"
    ),
    # That chain is too long to be read from left to right, so it runs downwards.
    "A.hideGraph=function": f"A.isPlain=s=>s.include==='tag:{PLAIN_PATH}',"
    "A.classesOf=s=>A.isPlain(s)?'down':'horizontal',"
    "A.layoutOf=s=>A.isPlain(s)?{name:'dagre',rankDir:'TB',rankSep:50,nodeSep:30}:d.left_right,"
    "A.hideGraph=function",
    '"node.horizontal"': '"node.horizontal,node.down"',
    '"edge.horizontal"': '"edge.horizontal,edge.down"',
    # A dashed line stands for hidden models. It is left out if other lines already connect its ends.
    "r.flatten(r.each(e,(function(t){var n=A.graph.pristine.edges[t];r.each(n,(function(t){"
    "r.includes(e,t.data.target)&&r.includes(e,t.data.source)&&i.push(t)}))})));": """
        var shown = new Set(e), into = id => A.graph.pristine.edges[id] || [];
        var above = r.memoize(id => r.uniq(into(id).flatMap(({data: d}) => [d.source, ...above(d.source)])));
        for (let target of e) {
            let direct = into(target).filter(edge => shown.has(edge.data.source));
            let all = n === 'vertical' ? [] : above(target).filter(id => shown.has(id));
            let joined = new Set([...all.flatMap(id => above(id)), ...direct.map(edge => edge.data.source)]);
            i.push(...direct, ...all.filter(id => !joined.has(id)).map(source => (
                {group: 'edges', data: {source, target, unique_id: source + '|' + target, through: 1}}
            )));
        }
    """,
    '{selector:"edge[selected=1]"': '{selector:"edge[through=1]",style:{"line-style":"dashed"}},'
    '{selector:"edge.down",style:{"curve-style":"bezier","source-endpoint":"180deg",'
    '"target-endpoint":"0deg","target-distance-from-node":"2px"}},'
    '{selector:"edge[selected=1]"',
    # Allow zooming out until all models fit. Tighter spacing makes the labels larger.
    "minZoom:.05}": "minZoom:.01}",
    "edgeSep:30,nodeSep:50}": "edgeSep:10,nodeSep:12}",
    # Show column descriptions in full. dbt cuts them after a few words.
    "</head>": '<style>td[style*="max-width: 1px"]'
    "{white-space:normal!important;max-width:none!important;width:60%}</style></head>",
    # Raise the contrast of lines and labels.
    '"target-arrow-color":"#006f8a"': '"target-arrow-color":"#7cc6d8"',
    '"line-color":"#006f8a",width:3': '"line-color":"#7cc6d8",width:3',
    '"font-weight":300,"font-family"': '"font-weight":500,"font-family"',
    '"font-size":"24px",shape:"roundrectangle"': '"font-size":"30px",shape:"roundrectangle"',
    'height:"label",padding:"12px"': 'height:"label",padding:"6px"',
    '"text-outline-width":"1px"': '"text-outline-width":"0px"',
}
"""Text replacements in dbt's index.html."""

WALK = re.compile(
    r"function (\w)\(e,t,n,(\w)\)\{\2\|\|\(\2=1\);var l=e\.(predecessors|successors)\(t\);"
    r"if\(!l\|\|0==n\)return\[\];var s=l\.concat\(l\.reduce\(\(function\(t,r\)"
    r"\{return \2>=n&&(\w)\(n\)\?t:t\.concat\(\1\(e,r,n,\2\+1\)\)\}\),\[\]\)\);return r\.uniq\(s\)\}"
)
"""dbt's search for a model's ancestors or descendants. It follows every path, which is too slow for this
graph. e is the graph, t the model and n the depth."""

WALK_ONCE = (
    r"function \1(e,t,n){var found=new Set;"
    r"for(var next=[t],depth=0;next.length&&!(\4(n)&&depth>=n);depth++)"
    r"next=next.flatMap(of=>e.\3(of)||[]).filter(one=>!found.has(one)&&found.add(one));"
    r"return Array.from(found)}"
)
"""A replacement for `WALK` that visits each model once."""


def with_every_model(arguments: Sequence[str]) -> list[str]:
    """Add `EVERY_MODEL` to the variables in dbt's arguments. The given variables take precedence."""
    return with_variables(arguments, lambda given: EVERY_MODEL | given)


def target_of(arguments: Sequence[str]) -> Path:
    """Return the folder that dbt writes to."""
    parser = argparse.ArgumentParser(add_help=False, allow_abbrev=False)
    parser.add_argument("--target-path", type=Path, default=Path("target"))
    folder: Path = parser.parse_known_args(list(arguments))[0].target_path
    return folder


def without_injected(text: str, injected: Sequence[str]) -> str:
    """Return a compiled query without the CTEs that dbt has injected."""
    joined = ", ".join(injected)
    if f"{joined}, " in text:
        return text.replace(f"{joined}, ", "", 1)
    return text.replace(f"with{joined} ", "", 1)


def first_sentence(text: str) -> str:
    """Return the first sentence of a description, in one line."""
    words = " ".join(text.split("\n\n")[0].split())
    return words.split(". ")[0].rstrip(".:") + "."


def models_by_folder(nodes: Mapping[str, Mapping[str, Any]]) -> str:
    """Return a Markdown list of the public models, grouped by folder.

    Args:
        nodes: the nodes of dbt's manifest.
    """
    lines = defaultdict(list)
    for node in sorted(nodes.values(), key=lambda node: str(node["name"])):
        if node["resource_type"] == "model" and node["name"].startswith("resequencer__"):
            link = f"[{node['name']}](#!/model/{node['unique_id']})"
            lines[node["fqn"][1]].append(f"- {link}: {first_sentence(node['description'])}")
    folders = [f"### {folder}\n\n" + "\n".join(lines[folder]) for folder in sorted(lines)]
    return "\n\n".join(["## Models by folder", *folders])


def prepare(manifest: dict[str, Any], introduction: str) -> None:
    """Adapt dbt's manifest for the page.

    This sets the first page. The docs block is not called `__overview__`, because it would then replace the
    first page of every project that installs this package. Each model shows only its own compiled query,
    which cuts the page to a quarter of its size. Column types come from the YAML files. Steps get the tag
    `STEP`. The models of the default lineage graph get the tag `PLAIN_PATH`. The menu omits internal macros.

    Args:
        manifest: dbt's manifest, which is changed in place.
        introduction: the introduction of README.md, as Markdown.
    """
    nodes = manifest["nodes"]
    for node in nodes.values():
        injected = [step["sql"] for step in node.get("extra_ctes") or []]
        if injected and node.get("compiled_code"):
            node["compiled_code"] = without_injected(node["compiled_code"], injected)
        node["extra_ctes"] = []
        if node["resource_type"] == "model" and not node["name"].startswith("resequencer__"):
            node["tags"] = [*node["tags"], STEP]
        if node["resource_type"] == "model" and (
            node["fqn"][1] == "ordering" or node["name"] in AROUND_ORDERING
        ):
            node["tags"] = [*node["tags"], PLAIN_PATH]
        for column in node["columns"].values():
            column["type"] = column["data_type"]
    package = "resequencer"
    for macro in manifest["macros"].values():
        if macro["package_name"] == package and not macro["description"]:
            macro["docs"]["show"] = False
    own = manifest["docs"][f"doc.{package}.__{package}__"]["block_contents"]
    own = re.sub(r"(?s)## The lineage graph.*?(?=## )", GRAPH_HELP, own)
    identity = f"doc.{package}.__overview__"
    manifest["docs"][identity] = {
        "unique_id": identity,
        "name": "__overview__",
        "resource_type": "doc",
        "package_name": package,
        "block_contents": "\n\n".join([introduction, own, models_by_folder(nodes)]),
    }


def page(target: Path, introduction: str) -> str:
    """Build the page from the output of `dbt docs generate`.

    Args:
        target: the folder with that output.
        introduction: the introduction of README.md, as Markdown.
    """
    manifest = json.loads((target / "manifest.json").read_text(encoding="utf-8"))
    prepare(manifest, introduction)
    html = (target / "index.html").read_text(encoding="utf-8")
    html, changed = WALK.subn(WALK_ONCE, html)
    if changed != 2 or any(html.count(text) != 1 for text in CHANGES):
        print("dbt's page is not the one expected: the lineage graph may be slow or include tests.")
    for text, instead in CHANGES.items():
        html = html.replace(text, instead)
    # Inline the data as --static does. Escape `</`, so that no text can close the script element.
    html = html.replace('"MANIFEST.JSON INLINE DATA"', json.dumps(manifest).replace("</", r"<\/"))
    catalog = (target / "catalog.json").read_text(encoding="utf-8")
    return html.replace('"CATALOG.JSON INLINE DATA"', catalog)


def main(arguments: Sequence[str]) -> int:
    """Write the page; return the exit code."""
    description = "Write the documentation of all models, with the lineage graph, as one HTML page."
    _, asked = DbtParser("resequencer docs", description, "resequencer docs").split(arguments)
    prepare_project(asked)
    # The page's settings would conflict with the user's lake. An empty lake also never blocks a run.
    os.environ["RESEQUENCER_HOME"] = str(target_of(asked) / "lake" / "docs")
    return write_page(asked)


def write_page(asked: Sequence[str]) -> int:
    """Call dbt docs generate with these arguments, and write the page; return the exit code."""
    # This import takes seconds, so it comes after the checks.
    from dbt.cli.main import dbtRunner

    done: Any = dbtRunner().invoke(["docs", "generate", "--empty-catalog", *with_every_model(asked)])
    if not done.success:
        return told_failure(done)
    target = target_of(asked)
    introduction = (bundled_package() / "README.md").read_text(encoding="utf-8").split(INTRODUCTION_ENDS)[0]
    output = target / "static_index.html"
    output.write_text(page(target, introduction), encoding="utf-8")
    print(f"\nOpen this file in a browser: {output}")
    return 0
