"""Builds the descriptor sets that Spark's `from_protobuf` needs."""

import subprocess
import sys
from base64 import b64decode
from collections.abc import Iterable, Iterator, Mapping
from importlib import import_module
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Any

from google.protobuf.descriptor_pb2 import FileDescriptorProto, FileDescriptorSet
from google.protobuf.message import DecodeError


class SchemaError(Exception):
    """A schema cannot be found or used. The message says why."""


def of_file(path: Path) -> dict[str, Any]:
    """Return the schema in a .proto file or a descriptor set. Imports start in its folder or above."""
    try:
        files = (
            _compiled(path.parent, path.name, path.absolute().parents)
            if path.suffix == ".proto"
            else FileDescriptorSet.FromString(path.read_bytes()).file
        )
        return _schema({file.name: file for file in files}, files[-1].name)
    except (OSError, DecodeError, IndexError) as error:
        raise SchemaError(f"{path} is neither a .proto file nor a descriptor set ({error})") from error


def of_registry(texts: Mapping[str, str], main: str) -> dict[str, Any]:
    """Return the schema `main` among a registry's answers: descriptors in base64, or source code."""
    try:
        files = {
            name: FileDescriptorProto.FromString(b64decode(text, validate=True))
            for name, text in texts.items()
        }
    except ValueError, DecodeError:
        with TemporaryDirectory(prefix="resequencer-") as folder:
            for name, text in texts.items():
                path = Path(folder, name).resolve()
                if not path.is_relative_to(Path(folder).resolve()):
                    raise SchemaError(f"a reference has the name {name}, which is no relative path") from None
                path.parent.mkdir(parents=True, exist_ok=True)
                path.write_text(text, encoding="utf-8")
            files = {file.name: file for file in _compiled(Path(folder), main)}
    return _schema(files, main)


def _compiled(folder: Path, name: str, above: Iterable[Path] = ()) -> Any:
    import_module("grpc_tools")  # Its absence must not look like a fault of the schema.
    with TemporaryDirectory(prefix="resequencer-") as work:
        known, result = Path(work, "known"), Path(work, "result")
        known.write_bytes(FileDescriptorSet(file=_well_known().values()).SerializeToString())
        protoc = [
            sys.executable,
            "-Pm",
            "grpc_tools.protoc",
            "-I.",
            *(f"-I{one}" for one in above),
            "--include_imports",
            f"--descriptor_set_in={known}",
        ]
        done = subprocess.run(
            [*protoc, f"-o{result}", f"./{name}"], cwd=folder, capture_output=True, text=True, check=False
        )
        if done.returncode:
            raise SchemaError(" ".join(done.stderr.split()))
        return FileDescriptorSet.FromString(result.read_bytes()).file


def _well_known() -> dict[str, Any]:
    """The files that a schema may import without a reference."""
    from pkgutil import iter_modules

    confluent, files = "confluent_kafka.schema_registry.confluent", {}
    for package in ("google.protobuf", "google.type", confluent, f"{confluent}.type"):
        for module in iter_modules(import_module(package).__path__, f"{package}."):
            if module.name.endswith("_pb2"):
                file = import_module(module.name).DESCRIPTOR
                files[file.name] = FileDescriptorProto.FromString(file.serialized_pb)
    return files


def _schema(files: Mapping[str, Any], main: str) -> dict[str, Any]:
    """The descriptor set in hexadecimal, and each message's name by the bytes that select it in a frame."""
    known, needed = {**_well_known(), **files}, [main]
    for name in needed:
        if name not in known:
            raise SchemaError(f"the import {name} is missing. A descriptor set needs --include_imports")
        known[name].name = name
        needed += [other for other in known[name].dependency if other not in needed]
    # Java's serializer does not count the entries of maps as nested messages. Python's does.
    types, package = known[main].message_type, known[main].package
    messages = dict([*_messages(types, package, (), True), *_messages(types, package, (), False)])
    if not messages:
        raise SchemaError(f"{main} defines no message")
    # Spark takes the first message with the full or the short name, so the main file comes first.
    nested = _files_of_nested(known[main], types, package)
    described = FileDescriptorSet(file=[*(known[name] for name in needed), *nested])
    return {"format": "protobuf", "text": described.SerializeToString().hex(), "messages": messages}


def _files_of_nested(main: Any, types: Iterable[Any], scope: str) -> Iterator[Any]:
    """Files that repeat the nested messages at their top level, because Spark looks only there.

    A file's package is the enclosing message. So full names stay the same, and relative names still resolve.
    """
    for message in types:
        name = f"{scope}.{message.name}".lstrip(".")
        if nested := [one for one in message.nested_type if not one.options.map_entry]:
            yield FileDescriptorProto(
                name=f"{main.name}/{name}",
                package=name,
                dependency=[main.name, *main.dependency],
                message_type=nested,
                syntax=main.syntax or None,
                edition=main.edition or None,
                options=main.options,
            )
            yield from _files_of_nested(main, nested, name)


def _messages(
    types: Iterable[Any], scope: str, above: tuple[int, ...], counts_maps: bool
) -> Iterator[tuple[str, str]]:
    for index, message in enumerate(one for one in types if counts_maps or not one.options.map_entry):
        if message.options.map_entry:
            continue
        name, path = f"{scope}.{message.name}".lstrip("."), (*above, index)
        yield "00" if path == (0,) else b"".join(map(_zigzag, (len(path), *path))).hex(), name
        yield from _messages(message.nested_type, name, path, counts_maps)


def _zigzag(number: int) -> bytes:
    high, low = divmod(2 * number, 128)
    return bytes([low | 128, high] if high else [low])
