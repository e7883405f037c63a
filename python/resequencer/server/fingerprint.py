"""Hashes of the inputs that a server reads only at its start. Each command reads SQL and settings again."""

import hashlib
import json
import os
import re
import sysconfig
from contextlib import suppress
from pathlib import Path

_READ_AT_START = re.compile(
    r"(RESEQUENCER|AWS|AZURE|GOOGLE|HADOOP|JAVA|JDK)_.*|DBT_\w*(TARGET|PROFILE|PROFILES_DIR)"
    r"|SPARK_(CONF_DIR|SUBMIT_OPTS)|PYSPARK_SUBMIT_ARGS|PYTHONPATH|TZ"
)


def digest(value: object) -> str:
    """A hash of a JSON value. The value may hold secrets."""
    return hashlib.sha256(json.dumps(value, sort_keys=True).encode()).hexdigest()


def fingerprint(profile: Path) -> str:
    """A text that changes with profiles.yml, its environment variables or the installed Python code."""
    text = ""
    with suppress(OSError):
        text = profile.read_text(errors="replace")
        text += "".join(re.findall("(?m)^profile:.*", Path("dbt_project.yml").read_text(errors="replace")))
    named = re.findall(r"env_var\(\W*(\w+)", text)
    variables = {
        name: value for name, value in os.environ.items() if name in named or _READ_AT_START.fullmatch(name)
    }
    root = Path(__file__).resolve().parents[2]
    files = [
        *root.glob("resequencer/**/*.py"),
        *root.glob("dbt/adapters/sparksession/*.py"),
        *Path(sysconfig.get_path("purelib")).glob("*.dist-info"),
    ]
    return digest([text, variables, {str(file.resolve()): file.lstat().st_mtime_ns for file in files}])
