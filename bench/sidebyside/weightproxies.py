"""The contenders of the part `weights`: a HAProxy with a hand-written file each, and an Outrider beside some of them."""

import contextlib
import csv
import subprocess
import time
from pathlib import Path

from .eventloop import Loop
from .haproxy import Runtime
from .installed import CACHE
from .processes import Missed, await_that, free_port, running
from .weightcases import CONTENDERS, LISTED, Situation, release
from .weightclients import Clients
from .weightfigures import Reading, Record
from .weightservers import HEALTH_PATH, Server

# These addresses are routed to loopback but are on no interface, so Outrider takes the servers for other hosts.
NETWORK = "10.96.0"
HEAD = """global
  nbthread 1
  maxconn 4000
  stats socket {socket} mode 600 level admin
defaults
  mode http
  option redispatch 1
  timeout connect 300ms
  timeout queue 5s
  timeout client 1m
  timeout server 1m
"""


def program(haproxy: str) -> Path:
    return Path(CACHE, "haproxy", haproxy, "haproxy")


class Pool:
    """The servers and clients of one contender in one situation."""

    def __init__(self, loop: Loop, contender: str, situation: Situation):
        self.contender, self.situation, self.port = contender, situation, free_port()
        self.servers = [Server(loop, (f"{NETWORK}.{number + 1}", self.port), situation, number) for number in range(situation.servers)]
        self.addresses = ["{}:{}".format(*server.address) for server in self.servers]
        self.clients = Clients(loop, self.port)
        self.record = Record(self.clients.outcomes, [], situation.traffic.window)

    def section(self) -> str:
        lines = [f"listen {self.situation.name}", f"bind 127.0.0.1:{self.port}", f"option httpchk GET {HEALTH_PATH}", *CONTENDERS[self.contender]]
        return "\n  ".join(lines + [f"server web{number} {address}" for number, address in enumerate(self.addresses, 1)]) + "\n"


class Proxy:
    """A running HAProxy with a pool for each situation."""

    def __init__(self, stack: contextlib.ExitStack, directory: Path, logs: Path, pools: list[Pool]):
        directory.mkdir()
        self.directory, self.pools = directory, pools
        self.file, self.runtime = directory / "haproxy.cfg", Runtime(f"{directory}/admin.sock")
        self.file.write_text(HEAD.format(socket=self.runtime.path) + "".join(pool.section() for pool in pools))
        process = stack.enter_context(
            running([str(program(release(pools[0].contender))), "-db", "-f", str(self.file)], f"{logs}/haproxy-{directory.name}.log")
        )
        await_that("HAProxy's socket answers", self.runtime.worker, 20, process)

    def read_weights(self, second: float) -> None:
        rows = list(csv.DictReader(self.runtime.ask("show stat -1 4 -1").splitlines()))
        for pool in self.pools:
            own = [row for row in rows if row["# pxname"] == pool.situation.name]
            weights = [int(row["weight"]) if row["status"].startswith(("UP", "no check")) else 0 for row in own]
            pool.record.readings.append(Reading(second, weights, [int(row["scur"]) for row in own]))


class Sidecar:
    """A running Outrider with its defaults. It follows HAProxy by `--haproxy`, or has the servers listed in its own files."""

    def __init__(self, stack: contextlib.ExitStack, command: list[str], proxy: Proxy, logs: Path):
        self._command, self._directory, self._logs = command, proxy.directory, logs
        name = proxy.directory.name
        settings = f"node: bench\nstate_dir: state\napi: {{listen: '127.0.0.1:{free_port()}'}}\n"
        if name == LISTED:
            services = "".join(f"  {pool.situation.name}: {{check: {{path: {HEALTH_PATH}}}, backends: {pool.addresses}}}\n" for pool in proxy.pools)
            (proxy.directory / "services.yaml").write_text(f"version: 1\nhttp:\n{services}")
            settings += f"haproxy: {{socket: {proxy.runtime.path}, config: {proxy.file}}}\n"
        (proxy.directory / "watcher.yaml").write_text(settings)
        follow = [] if name == LISTED else ["--haproxy", proxy.runtime.path]
        self._process: subprocess.Popen[bytes] = stack.enter_context(running(self._with("run") + follow, f"{logs}/{name}.log"))

    def await_managing(self, loop: Loop) -> None:
        await_that("Outrider manages HAProxy", lambda: " in HAProxy: " in self._status(loop), 120, self._process)

    def require_running(self) -> None:
        if self._process.poll() is not None:
            raise Missed(f"Outrider ended with {self._process.returncode}")

    def _status(self, loop: Loop) -> str:
        """Gives Outrider time for two checks of each server, and asks it. The servers keep answering meanwhile."""
        loop.run_until(time.monotonic() + 4)
        output = self._logs / f"status-at-start-{self._directory.name}.log"
        with running(self._with("status"), str(output)) as process:
            end = time.monotonic() + 60
            while process.poll() is None and time.monotonic() < end:
                loop.run_until(time.monotonic() + 0.1)
        return output.read_text()

    def _with(self, subcommand: str) -> list[str]:
        return [*self._command, subcommand, "--config", str(self._directory)]
