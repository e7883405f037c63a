"""The setup downloads with a real Ivy, from a mirror and through a proxy on loopback."""

import hashlib
import os
from base64 import b64encode
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from threading import Thread
from unittest.mock import patch
from urllib.parse import quote

import pytest

from resequencer.setup import environment, java_environment

CONTENT, PASSWORD = b"a library", 'p"a\\s s#@'
JAR = environment.Jar("com.example:library:2.0", hashlib.sha256(CONTENT).hexdigest())


class MirrorAndProxy(BaseHTTPRequestHandler):
    def do_GET(self):
        self.server.asked.append(self.path)
        login = f"Basic {b64encode(f'me:{PASSWORD}'.encode()).decode()}"
        if self.path.startswith("http:") and self.headers["Proxy-Authorization"] != login:
            self.send_response(407)
            self.send_header("Proxy-Authenticate", 'Basic realm="proxy"')
        else:
            self.send_response(
                200 if self.path.endswith("/maven/com/example/library/2.0/library-2.0.jar") else 404
            )
        self.send_header("Content-Length", str(len(CONTENT)))
        self.end_headers()
        self.wfile.write(CONTENT if self.command == "GET" else b"")

    def do_HEAD(self):
        self.do_GET()

    def log_message(self, *_):
        pass


@pytest.fixture
def mirror(monkeypatch, tmp_path):
    """The Python environment is read-only, and SPARK_HOME names another folder."""
    access = os.access
    monkeypatch.setattr(os, "access", lambda path, mode: mode != os.W_OK and access(path, mode))
    for module in (environment, java_environment):
        monkeypatch.setattr(module, "JARS", (JAR,))
    with ThreadingHTTPServer(("127.0.0.1", 0), MirrorAndProxy) as server, patch.dict(os.environ):
        server.asked, address = [], f"127.0.0.1:{server.server_port}"
        os.environ.update(
            DEFAULT_ARTIFACT_REPOSITORY=f"http://{address}/maven",
            http_proxy=f"http://me:{quote(PASSWORD)}@{address}",
            https_proxy="",
            no_proxy="",
            XDG_CACHE_HOME=str(tmp_path),
            SPARK_HOME=str(tmp_path),
        )
        Thread(target=server.serve_forever, args=(0.01,)).start()
        yield server
        server.shutdown()


@pytest.mark.parametrize("no_proxy", ["", "localhost, 127.0.0.1"])
def test_jars_come_from_the_mirror_and_reach_sparks_class_path(mirror, tmp_path, no_proxy):
    os.environ["no_proxy"] = no_proxy
    assert environment.main(["jars"]) == 0
    assert {path.startswith("http:") for path in mirror.asked} == {not no_proxy}
    java_environment.prepare_java_environment()
    installed = tmp_path / "resequencer" / "jars" / JAR.file_name
    assert installed.read_bytes() == CONTENT
    assert os.environ["SPARK_DIST_CLASSPATH"] == str(installed)


def test_a_failure_names_the_mirror_variable_and_no_password(mirror, capsys):
    os.environ["DEFAULT_ARTIFACT_REPOSITORY"] += "/wrong"
    assert environment.main(["jars"]) == 1
    said = capsys.readouterr().err
    assert "DEFAULT_ARTIFACT_REPOSITORY" in said
    assert PASSWORD not in said
    assert quote(PASSWORD) not in said
