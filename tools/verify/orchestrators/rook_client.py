"""Sends commands as the Rook operator does, and checks the replies with jq."""

import json
import shlex
from pathlib import Path
from typing import Any

from lab.commands import ENVIRONMENT, Result, attempt, output_of, require, run, wait_for
from lab.roots import Root

FSID = "01234567-89ab-cdef-0123-456789abcdef"
# The operator's files. The image and this host share the directory.
FILES = Path("/tmp")
ADMIN = "client.admin"
# Rook decodes replies into typed structures, so a number in quotes or a fraction in place of an integer is an error.
TYPES = """def int: type == "number" and . == floor; def number: type == "number"; def string: type == "string";
    def each(f): length > 0 and all(.[]; f);"""


def expect(line: str, reply: str, *filters: str) -> None:
    for text in filters:
        verdict = run("jq", "--arg", "fsid", FSID, f"{TYPES} {text}", stdin=reply)
        require(verdict.strip() == "true", f"the reply to '{line}' does not satisfy {text}: {reply[:3000]}")


class Client:
    """The `ceph` of Ceph's image, and the operator's secrets."""

    def __init__(self, image: Root) -> None:
        self.image = image
        self.keys: dict[str, str] = {}

    def in_image(self, *words: object) -> list[str]:
        return self.image.command("env", "-C", FILES, *words)

    def attempt(self, line: str, user: str = ADMIN, style: str = "json") -> Result:
        options = ["--connect-timeout=15", "--cluster=rook-ceph", "--conf=rook-ceph.config", f"--name={user}", f"--keyring={user}.keyring"]
        return attempt(*self.in_image("ceph", *shlex.split(line), *options, "--format", style), seconds=120, env=ENVIRONMENT)

    def send(self, *lines: str, user: str = ADMIN) -> None:
        for line in lines:
            output_of(self.attempt(line, user))

    def query(self, line: str, *filters: str, user: str = ADMIN) -> Any:
        """Returns a reply that satisfies each jq filter."""
        reply = output_of(self.attempt(line, user))
        expect(line, reply, *filters)
        return json.loads(reply)

    def wait_until(self, line: str, condition: str, *filters: str) -> None:
        """Repeats a command until its reply satisfies the condition. That reply must also satisfy the other filters."""
        replies: list[str] = []

        def holds() -> bool:
            replies.append(output_of(self.attempt(line)))
            expect(line, replies[-1], condition)
            return True

        wait_for(f"a reply to '{line}'", holds, 240, 1)
        expect(line, replies[-1], *filters)

    def refused(self, status: int, line: str, message: str = "") -> None:
        result = self.attempt(line)
        require(result.returncode == status, f"ceph {line} exited with {result.returncode} instead of {status}: {result.stderr}")
        require(message in result.stderr, f"ceph {line} did not print '{message}': {result.stderr}")

    def assimilate(self, *settings: str) -> None:
        """Rook retries any option that comes back in the output file."""
        (FILES / "settings").write_text("\n".join(["[global]", *settings, ""]))
        self.send("config assimilate-conf -i settings -o settings.out")
        returned = (FILES / "settings.out").read_text()
        require(not returned, f"config assimilate-conf returned {returned}")

    def keyring(self, entity: str) -> str:
        return f"[{entity}]\nkey = {self.keys[entity]}\n"

    def save_key(self, entity: str, key: str) -> None:
        self.keys[entity] = key
        (FILES / f"{entity}.keyring").write_text(self.keyring(entity))

    def generate_key(self, entity: str) -> None:
        self.save_key(entity, self.image.run("ceph-authtool", "--gen-print-key").strip())

    def create_key(self, entity: str, capabilities: str) -> None:
        reply = self.query(f"auth get-or-create-key {entity} {capabilities}", ".key | string")
        self.save_key(entity, reply["key"])

    def rotate_key(self, entity: str, user: str = ADMIN) -> None:
        is_new = f'length == 1 and (.[0].key | string and startswith("Ag") and . != "{self.keys[entity]}")'
        reply = self.query(f"auth rotate {entity}", is_new, user=user)
        self.save_key(entity, reply[0]["key"])

    def save_monitors_keyring(self) -> None:
        capabilities = "".join(f'caps {service} = "allow *"\n' for service in ("mds", "mon", "osd", "mgr"))
        (FILES / "mons.keyring").write_text(self.keyring("mon.") + 'caps mon = "allow *"\n' + self.keyring(ADMIN) + capabilities)
