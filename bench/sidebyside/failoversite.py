"""Hosts that each run a Redis and a Sentinel with the installer's settings, a HAProxy, and clients."""

import contextlib
import functools
from dataclasses import dataclass
from pathlib import Path

from . import failoverclients, fleet, installed, network, outrider, resp
from .failoverhaproxy import HandWritten
from .failoverlibraries import Library, Program
from .processes import await_that
from .redisproxies import PORT, Driven, Proxy

PLAIN, HAND_WRITTEN = "plain Sentinel clients", "hand-written haproxy.cfg"
OWN_MODE = "its Sentinel mode"
# The bench has its own addresses and directories, and no password.
OWN_SETTINGS = ("bind", "port", "protected-mode", "dir", "requirepass", "masterauth", "announce-", "monitor", "auth-pass")


def through(build: outrider.Build) -> str:
    return build.label("through Outrider")


@dataclass(frozen=True)
class Application:
    subject: str
    host: str
    client: failoverclients.Client


class Site:
    """Without a build, the HAProxies run the hand-written file. Outrider acts on Redis itself, so the two never share a site."""

    def __init__(self, stack: contextlib.ExitStack, directory: str, nodes: int, build: outrider.Build | None) -> None:
        self._stack, self._directory, self._build = stack, directory, build
        self.hosts = [f"node{number + 1}" for number in range(nodes)]
        self.lan = stack.enter_context(network.Lan(*self.hosts))
        places = [(self.lan.address(host), functools.partial(self.lan.on, host)) for host in self.hosts]
        self.redis = fleet.Fleet(f"{directory}/redis", places, nodes, redis_lines=_shipped("redis"), sentinel_lines=_shipped("sentinel"))
        stack.callback(self.redis.close)
        self.proxies: list[Proxy] = []
        self.applications: list[Application] = []

    def start_proxies(self, names_master_socket: bool, drains: bool = False) -> None:
        """The Outriders do not know each other, so one that drains has to be told that it is alone."""
        for host in self.hosts:
            directory = f"{self._directory}/{host}"
            if self._build:
                nodes = f"nodes: {{{host}: {{}}}}\n" if drains else ""
                self.proxies.append(Driven(self._stack, directory, self.lan, host, self._build, self.redis, nodes, names_master_socket))
            else:
                self.proxies.append(HandWritten(self._stack, directory, self.lan, host, self.redis))

    def add_clients(self) -> None:
        """On each host one client of its HAProxy, and one plain Sentinel client."""
        proxied, plain = (through(self._build), self._build.label(f"{PLAIN} beside Outrider")) if self._build else (HAND_WRITTEN, PLAIN)
        for host in self.hosts:
            self.applications.append(Application(proxied, host, failoverclients.through_haproxy()))
            self.applications.append(Application(plain, host, failoverclients.by_sentinel(self.redis, self.lan.address(host))))

    def add_libraries(self, libraries: list[Library]) -> None:
        """One program for each library, on the first host."""
        self.await_well()
        host = self.hosts[0]
        way, arguments = (
            (through(self._build), ["-", f"127.0.0.1:{PORT}"]) if self._build else (OWN_MODE, [fleet.MASTER, *map(str, self.redis.sentinels)])
        )
        for library in libraries:
            program = Program(self._stack, self.lan.on(host, *library.command, *arguments), Path(self._directory, f"{library.name}.log"))
            self.applications.append(Application(f"{library}, {way}", host, program))

    def host_of(self, server: fleet.Server) -> str:
        return self.hosts[self.redis.redis.index(server)]

    def await_well(self) -> fleet.Server:
        """Returns the primary once the Sentinels are ready for a failover, and each HAProxy leads to that server alone."""
        await_that("the Sentinels reach all servers and each other", self._sentinels_ready, 40, pause=0.2)
        primary = self.redis.await_quiet()
        await_that("each HAProxy leads to the primary alone", lambda: all(proxy.serves_only(primary) for proxy in self.proxies), 30, pause=0.2)
        return primary

    def _sentinels_ready(self) -> bool:
        lists = (sentinel.ask("SENTINEL", kind, fleet.MASTER) for sentinel in self.redis.sentinels for kind in ("REPLICAS", "SENTINELS"))
        return all(resp.pairs(entry)["flags"] in ("slave", "sentinel") for entries in lists for entry in entries)

    def promotions(self) -> int:
        """How many replicas the Sentinels have promoted so far."""
        return sum(Path(sentinel.log).read_text().count("+promoted-slave") for sentinel in self.redis.sentinels)

    def reloads(self) -> int:
        """How often a server has loaded all data from another so far."""
        return sum(Path(server.log).read_text().count("Synchronization with replica") for server in self.redis.redis)

    def fill(self, megabytes: int) -> None:
        """Stores that much in values of 1 kB, no faster than the replicas copy it."""
        script = "for i = 1, 1000 do redis.call('set', ARGV[1] .. ':' .. i, string.rep(redis.sha1hex(ARGV[1] .. i), 25)) end"
        with self.redis.redis[0].connect(60) as primary:
            for number in range(megabytes):
                primary.ask("EVAL", script, "0", f"data{number}")
                primary.ask("WAIT", str(len(self.hosts) - 1), "0")


def _shipped(name: str) -> list[str]:
    text = (installed.BUNDLE / "redis" / f"{name}.conf.in").read_text().replace("@MIN_REPLICAS@", "1")
    return [line for line in text.splitlines() if not line.removeprefix("sentinel ").removeprefix("replica-").startswith(("#", *OWN_SETTINGS))]
