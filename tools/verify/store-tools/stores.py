"""Compares two data directories key by key. Ceph's tool reads the keys, and monstore-tool decodes the values that differ."""

import json
import shutil
from collections.abc import Iterator
from pathlib import Path
from typing import Any

from programs import Programs

ABSENT = "absent"
FIRST_MONMAP = "mkfs/monmap"


def engine_of(store: Path) -> str:
    return "rocksdb" if (store / "store.db/IDENTITY").exists() or any(store.glob("store.db/OPTIONS-*")) else "leveldb"


def checksums(programs: Programs, store: Path) -> dict[str, str]:
    """Returns the checksum of each PREFIX/KEY. Ceph's tool gets a copy, because it writes to a store that it opens."""
    copy = store.with_name(f"{store.name}.listed")
    shutil.copytree(store / "store.db", copy)
    result = programs.attempt("ceph-kvstore-tool", engine_of(store), copy, "list-crc")
    shutil.rmtree(copy)
    if result.returncode != 0:
        return {"database": "unreadable"}
    rows = (line.split("\t") for line in result.stdout.splitlines())
    return {f"{prefix}/{key}": checksum for prefix, key, checksum in rows}


def monmap_fields(programs: Programs, store: Path, key: str) -> dict[str, str]:
    """Returns the lines that Ceph's monmaptool prints for a stored monmap. The members are named by their ranks."""
    file = store.with_name(f"{store.name}.monmap")
    programs.run("monstore-tool", store, "get", *key.split("/"), "out", file)
    lines = programs.run("monmaptool", "--print", file).splitlines()[1:]
    return {name.rstrip(":"): value for name, _, value in (line.partition(" ") for line in lines)}


def differences(programs: Programs, theirs: Path, ours: Path) -> Iterator[str]:
    if engine_of(theirs) != engine_of(ours):
        yield f"engine: {engine_of(theirs)} -> {engine_of(ours)}"
    expected, found = checksums(programs, theirs), checksums(programs, ours)
    for key in sorted(expected.keys() | found.keys()):
        if key not in found or key not in expected:
            yield f"key {key}: " + (f"present -> {ABSENT}" if key in expected else f"{ABSENT} -> present")
        elif expected[key] != found[key]:
            changes = list(changed(_fields(programs, theirs, key), _fields(programs, ours, key)))
            yield from (f"key {key} {change}" for change in changes or ["encoding"])


def changed(expected: dict[str, Any], found: dict[str, Any], path: str = "") -> Iterator[str]:
    """Yields the fields that differ between two trees."""
    for name in sorted(expected.keys() | found.keys()):
        theirs, ours = expected.get(name, ABSENT), found.get(name, ABSENT)
        if isinstance(theirs, dict) and isinstance(ours, dict):
            yield from changed(theirs, ours, f"{path}{name}.")
        elif theirs != ours:
            yield f"{path}{name}: {str(theirs)[:160]} -> {str(ours)[:160]}"


def _fields(programs: Programs, store: Path, key: str) -> dict[str, Any]:
    if key == FIRST_MONMAP:
        return monmap_fields(programs, store, key)
    entry = json.loads(programs.run("monstore-tool", store, "dump", *key.split("/", 1), "--decode", "-f", "json"))[0]
    return {name: _tree(entry[name]) for name in ("size", "value", "error") if name in entry}


def _tree(value: Any) -> Any:
    """Turns lists of records into dictionaries. The operations of a transaction are named by key, because their order may differ."""
    if isinstance(value, dict) and "ops" in value:
        return {f"[{operation['prefix']}/{operation.get('key', '')}]": _tree(operation) for operation in value["ops"]}
    if isinstance(value, dict):
        return {name: _tree(inner) for name, inner in value.items() if name != "op_num"}
    if isinstance(value, list) and any(isinstance(item, dict) for item in value):
        return {str(index): _tree(item) for index, item in enumerate(value)}
    return value
