"""A host's HAProxy in front of a Redis fleet, and the Outrider that drives it."""

import contextlib
import os
import socket
import tempfile
from pathlib import Path

from . import fleet, haproxy, network, outrider
from .processes import await_that, running

PORT = 6379


class Proxy:
    """A HAProxy with a master process, which leads from PORT to the primary."""

    def __init__(self, stack: contextlib.ExitStack, directory: str, redis: fleet.Fleet) -> None:
        sockets = stack.enter_context(tempfile.TemporaryDirectory(prefix="ob"))
        self.runtime, self.master_socket = haproxy.Runtime(f"{sockets}/s"), f"{sockets}/m"
        self.file = Path(directory, "haproxy.cfg")
        self._redis = redis

    def _start(self, stack: contextlib.ExitStack, lan: network.Lan, host: str) -> None:
        command = lan.on(host, "haproxy", "-W", "-db", "-S", self.master_socket, "-f", str(self.file))
        process = stack.enter_context(running(command, str(self.file.with_suffix(".log"))))
        await_that("HAProxy answers", self.worker, 30, process, 0.05)

    def worker(self) -> int:
        return self.runtime.worker()

    def serves_only(self, primary: fleet.Server) -> bool:
        try:
            in_rotation = self.runtime.in_rotation()
        except OSError:
            return False
        return [server for server in self._redis.redis if in_rotation.get(str(server))] == [primary]

    def reload(self) -> int:
        """Reloads over the master socket, as an operator does. Returns the old worker's process id once another answers."""
        before = self.worker()
        with socket.socket(socket.AF_UNIX) as connection:
            connection.connect(self.master_socket)
            connection.sendall(b"reload\n")
            connection.shutdown(socket.SHUT_WR)
            await_that("another worker", lambda: self.worker() not in (0, before), 20, pause=0.05)
        return before


class Driven(Proxy):
    """An Outrider on a host and the HAProxy there, which runs the file that Outrider renders."""

    def __init__(
        self,
        stack: contextlib.ExitStack,
        directory: str,
        lan: network.Lan,
        host: str,
        build: outrider.Build,
        redis: fleet.Fleet,
        services: str = "",
        names_master_socket: bool = True,
    ) -> None:
        """`services` has further entries for the section tcp, or further sections."""
        super().__init__(stack, directory, redis)
        os.makedirs(f"{directory}/state")
        Path(directory, "services.yaml").write_text(_services(redis) + services)
        master_socket = f", master_socket: {self.master_socket}" if names_master_socket else ""
        Path(directory, "watcher.yaml").write_text(
            f"source: {directory}/services.yaml\nnode: {host}\nstate_dir: {directory}/state\n"
            # The same servers die again and again: damping would rightly hold them down.
            "health_checks: {flap: off}\n"
            'api: {listen: "127.0.0.1:9180"}\n'
            f"haproxy: {{socket: {self.runtime.path}{master_socket}}}\n"
            f"templates:\n  - {{input: 'builtin:haproxy-tcp', output: {self.file}}}\n"
        )
        command = lan.on(host, *build.command, "run", "--config", directory)
        self.process = stack.enter_context(running(command, f"{directory}/outrider.log", outrider.environment(build.artefact)))
        await_that("haproxy.cfg is rendered", self.file.exists, 60, self.process, 0.05)
        self._start(stack, lan, host)


def _services(redis: fleet.Fleet) -> str:
    sentinels = ", ".join(f'"{sentinel}"' for sentinel in redis.sentinels)
    servers = "".join(f"      - {{host: {server.address}, port: {server.port}}}\n" for server in redis.redis)
    return (
        f"version: 1\ntcp:\n  {fleet.MASTER}:\n    port: {PORT}\n"
        f"    sentinel: {{master: {fleet.MASTER}, sentinels: [{sentinels}]}}\n    backends:\n{servers}"
    )
