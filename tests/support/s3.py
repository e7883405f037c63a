"""A real S3 server on loopback: SeaweedFS."""

import json
import shutil
import subprocess
import time
from contextlib import contextmanager

from filelock import FileLock
from pyarrow import fs
from tests.support.project import ROOT
from tests.support.spark_home import free_port

KEY, SECRET = "dummy", "dummy-secret"


def weed():
    """The server's command: from the PATH, or installed from conda-forge."""
    folder = ROOT / "target/environments/seaweedfs"
    folder.parent.mkdir(parents=True, exist_ok=True)
    with FileLock(f"{folder}.lock"):
        if not shutil.which("weed") and not folder.exists():
            subprocess.run(
                ["micromamba", "create", "-yq", "-p", folder, "-c", "conda-forge", "seaweedfs"], check=True
            )
    return shutil.which("weed") or folder / "bin/weed"


@contextmanager
def s3_server(folder, monkeypatch):
    """Points the environment to the server, and yields a client. The server has the bucket `lake`."""
    folder.mkdir()
    user = {"name": "test", "credentials": [{"accessKey": KEY, "secretKey": SECRET}], "actions": ["Admin"]}
    (folder / "users.json").write_text(json.dumps({"identities": [user]}))
    ports = {
        f"{part}.port{kind}": free_port()
        for part in ("master", "volume", "filer", "s3")
        for kind in ("", ".grpc")
    }
    endpoint = f"http://127.0.0.1:{ports['s3.port']}"
    variables = {
        "ENDPOINT_URL": endpoint,
        "ACCESS_KEY_ID": KEY,
        "SECRET_ACCESS_KEY": SECRET,
        "REGION": "us-east-1",
    }
    for name, value in (variables | {"EC2_METADATA_DISABLED": "true"}).items():
        monkeypatch.setenv(f"AWS_{name}", value)
    monkeypatch.delenv("AWS_SESSION_TOKEN", raising=False)
    command = [
        weed(), "server", "-dir=.", "-ip=127.0.0.1", "-ip.bind=127.0.0.1", "-master.telemetry=false", "-master.volumeSizeLimitMB=64",
        "-volume.max=32", "-s3", "-s3.config=users.json", "-s3.port.iceberg=0", *(f"-{name}={port}" for name, port in ports.items()),
    ]  # fmt: skip
    with (folder / "log").open("w") as log:
        server = subprocess.Popen(command, cwd=folder, stdout=log, stderr=log)
    try:
        client = fs.S3FileSystem(
            access_key=KEY,
            secret_key=SECRET,
            region="us-east-1",
            endpoint_override=endpoint,
            allow_bucket_creation=True,
        )
        for attempt in range(60):
            try:
                client.create_dir("lake")
                break
            except OSError:
                assert attempt < 59, (folder / "log").read_text()[-2000:]
                time.sleep(0.5)
        yield client
    finally:
        server.kill()
        server.wait()
