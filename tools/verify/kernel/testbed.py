"""The cluster, two guests, and the clients that stay attached during all steps."""

import time
from pathlib import Path

from clients import BLOCK_BYTES, MODES, Client, Link, Mapping, Mount, Volume, each
from guests import Guest
from lab.hosts import Switch
from lab.roots import Root
from servers import ADDRESS, Servers


class Testbed:
    def __init__(self, directory: Path, servers: Servers, kernel: Root) -> None:
        switch = Switch()
        switch.create(ADDRESS)
        self.servers = servers
        self.guest = Guest(directory / "guest", kernel, switch, "10.9.0.2")
        # The clients that get fenced run here.
        self.victim = Guest(directory / "victim", kernel, switch, "10.9.0.3")
        self.mappings: list[Mapping] = []
        self.mounts: list[Mount] = []
        self.attached_at = 0.0
        self._images: list[Volume] = []
        self._directories: list[Volume] = []

    @property
    def clients(self) -> list[Client]:
        return [*self.mappings, *self.mounts]

    def attach(self) -> None:
        """Maps an image and mounts the file system in each mode, through the leader."""
        links = self.links(self.guest)
        self.mappings = [Mapping(link, self.new_image(f"busy-{number}")) for number, link in enumerate(links)]
        self.mounts = [Mount(link, self.new_directory(f"busy-{number}")) for number, link in enumerate(links)]
        each(self.clients, lambda client: client.attach())
        self.attached_at = time.monotonic()
        self.write_and_verify()

    def links(self, guest: Guest) -> list[Link]:
        return [Link(self.servers, guest, mode) for mode in MODES]

    def new_image(self, name: str) -> Volume:
        self.servers.run("rbd", "create", "--size=256M", f"--object-size={BLOCK_BYTES}", "--image-feature=exclusive-lock", name)
        self._images.append(Volume(name))
        return self._images[-1]

    def new_directory(self, name: str) -> Volume:
        self._directories.append(Volume(name))
        return self._directories[-1]

    def write_and_verify(self) -> None:
        each(self.clients, Client.write_and_verify)

    def verify_everything(self) -> None:
        """Reads all data of all steps through new clients, which have cached nothing."""
        each(self.clients, lambda client: client.detach())
        link = Link(self.servers, self.guest, "crc")
        readers: list[Client] = [Mapping(link, image, "ro") for image in self._images]
        readers += [Mount(link, directory) for directory in self._directories]
        each(readers, lambda reader: reader.attach())
        each(readers, Client.verify)

    def require_no_crash(self) -> None:
        self.servers.require_running(*self.servers.processes)
        self.guest.require_no_crash()
        self.victim.require_no_crash()
