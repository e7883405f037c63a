"""Downloads jars from Maven Central or one mirror, with the Ivy that pyspark includes."""

import os
import re
import subprocess
from collections.abc import Sequence
from pathlib import Path
from tempfile import TemporaryDirectory
from urllib.parse import unquote, urlsplit
from urllib.request import getproxies
from xml.sax.saxutils import quoteattr

MIRROR_VARIABLE = "DEFAULT_ARTIFACT_REPOSITORY"
"""Spark's own variable for the URL of a Maven mirror."""

_SETTINGS = """<ivysettings><settings defaultResolver="maven"/><resolvers>
<ibiblio name="maven" m2compatible="true" usepoms="{usepoms}" {root}/></resolvers></ivysettings>"""
_MODULE = """<ivy-module version="2.0"><info organisation="resequencer" module="jars"/><dependencies>
{}<exclude module="scala-library"/></dependencies></ivy-module>"""
_DEPENDENCY = '<dependency org="{}" name="{}" rev="{}" conf="default->default"/>'


class DownloadError(Exception):
    """The jars could not be downloaded. The message says what to do."""


def download(
    java: str, ivy: Path, coordinates: Sequence[str], folder: Path, transitive: bool, settings: str | None
) -> None:
    """Write jars to a folder as `group_artifact-version.jar`. Raises DownloadError.

    `settings` is the user's own file of Ivy settings, which then names the repositories.
    """
    mirror = os.environ.get(MIRROR_VARIABLE)
    if "@" in (mirror or ""):
        raise DownloadError(f"{MIRROR_VARIABLE} must be a URL without a user name and password.")
    root = f"root={quoteattr(mirror)}" if mirror else ""
    files = {
        "settings.xml": _SETTINGS.format(usepoms=str(transitive).lower(), root=root),
        "ivy.xml": _MODULE.format("".join(_DEPENDENCY.format(*one.split(":")) for one in coordinates)),
        # In a file, a proxy's password stays out of the process list.
        "options": "\n".join(_quoted(f"-D{name}={value}") for name, value in _proxy_properties().items()),
    }
    # Spark's own resolver gets a company's trust store or proxy from this variable.
    files["options"] += f"\n{os.environ.get('SPARK_SUBMIT_OPTS', '')}"
    settings = str(Path(settings.removeprefix("file://")).absolute()) if settings else "settings.xml"
    command = [java, "@options", "-jar", str(ivy), "-settings", settings, "-cache", "cache", "-warn"]
    pattern = f"{folder.absolute()}/[organisation]_[artifact]-[revision](-[classifier]).[ext]"
    with TemporaryDirectory(prefix="resequencer-") as work:
        for name, text in files.items():
            Path(work, name).write_text(text, encoding="utf-8")
        done = subprocess.run(
            [*command, "-retrieve", pattern], cwd=work, capture_output=True, errors="replace", check=False
        )
    if done.returncode != 0:
        lines = (done.stdout + done.stderr).splitlines()
        # Java echoes JAVA_TOOL_OPTIONS, which may hold a password.
        said = [line.strip() for line in lines if re.match(r"(?!.*Picked up |::).*\w", line)]
        raise DownloadError(
            "\n".join(said[-3:]) + f"\nThe jars could not be downloaded from {mirror or 'Maven Central'}."
            f"\nFix: set https_proxy to your proxy, or {MIRROR_VARIABLE} to the URL of a Maven mirror."
        )


def _proxy_properties() -> dict[str, str]:
    """Java's properties for `http_proxy`, `https_proxy` and `no_proxy`. Java ignores those variables."""
    proxies, properties = getproxies(), {}
    for scheme in filter(proxies.get, ("http", "https")):
        login, _, address = proxies[scheme].split("://", 1)[-1].rpartition("@")
        try:
            proxy = urlsplit(f"//{address}")
            properties[f"{scheme}.proxyHost"] = proxy.hostname or ""
            properties[f"{scheme}.proxyPort"] = str(proxy.port or 80)
        except ValueError:
            raise DownloadError(f"{scheme}_proxy must be a URL such as http://proxy:3128.") from None
        if login:
            user, _, password = map(unquote, login.partition(":"))
            # Ivy reads these two for both schemes.
            properties |= {"http.proxyUser": user, "http.proxyPassword": password}
            properties["jdk.http.auth.tunneling.disabledSchemes"] = ""
    if properties:
        direct = [host.lstrip(".") for host in proxies.get("no", "").replace(",", " ").split()]
        properties["http.nonProxyHosts"] = "|".join(f"{host}|*.{host}" for host in direct)
    return properties


def _quoted(option: str) -> str:
    return '"' + re.sub(r'["\\]', r"\\\g<0>", option) + '"'
