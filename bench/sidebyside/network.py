"""Hosts of their own, as network namespaces on one machine, and links between them that lose packets or are cut."""

import contextlib
import ctypes
import itertools
import os
import subprocess
from collections.abc import Iterator

PREFIX = f"ob{os.getpid()}"
_stars = itertools.count()


class Star:
    """A node in the middle, and a link from it to each of the other hosts. Needs root; nothing of it is in the machine's own
    network."""

    def __init__(self, *hosts: str):
        self._hosts = hosts
        self._prefix = f"{PREFIX}x{next(_stars)}"
        self.node = f"{self._prefix}-node"
        self._made: list[str] = []

    def __enter__(self):
        try:
            self._build()
        except BaseException:
            self.__exit__()
            raise
        return self

    def _build(self) -> None:
        self._make(self.node)
        for number, host in enumerate(self._hosts, 1):
            name = self.name(host)
            self._make(name)
            _run("ip", "link", "add", host, "netns", self.node, "type", "veth", "peer", "name", "eth0", "netns", name)
            _run("ip", "-n", self.node, "addr", "add", f"10.98.{number}.1/24", "dev", host)
            _run("ip", "-n", name, "addr", "add", f"{self.address(host)}/24", "dev", "eth0")
            _run("ip", "-n", self.node, "link", "set", host, "up")
            _run("ip", "-n", name, "link", "set", "eth0", "up")
            _run("ip", "-n", name, "route", "add", "default", "via", f"10.98.{number}.1")

    def __exit__(self, *_):
        for name in reversed(self._made):
            subprocess.run(["ip", "netns", "del", name], check=False)

    def _make(self, name: str) -> None:
        _run("ip", "netns", "add", name)
        self._made.append(name)
        _run("ip", "-n", name, "link", "set", "lo", "up")

    def name(self, host: str) -> str:
        return f"{self._prefix}-{host}"

    def address(self, host: str) -> str:
        return f"10.98.{self._hosts.index(host) + 1}.2"

    def on_node(self, *command: str) -> list[str]:
        return ["ip", "netns", "exec", self.node, *command]

    def on(self, host: str, *command: str) -> list[str]:
        return ["ip", "netns", "exec", self.name(host), *command]

    def lose(self, host: str, percent: int, directions: tuple[str, ...]) -> None:
        """Loses packets of that host's link at random, on their way in, out, or both."""
        rules = "".join(
            f"chain {way} {{ type filter hook {way} priority 0; numgen random mod 100 < {percent} drop; }}\n"
            for way in directions
        )
        _run(*self.on(host, "nft", f"table ip loss {{ {rules} }}"))

    def cut(self, host: str) -> None:
        """Silently drops all packets to that host."""
        _run(*self.on(host, "nft", "table ip cut { chain in { type filter hook input priority 0; drop; }; }"))

    def heal(self, host: str) -> None:
        _run(*self.on(host, "nft", "delete table ip cut"))


class Lan:
    """Hosts on one switch, at 10.97.0.11 and up; any of them can be unplugged. Needs root, as above."""

    SWITCH = "switch"

    def __init__(self, *hosts: str):
        self._hosts = hosts
        self._prefix = f"{PREFIX}l{next(_stars)}"
        self._has_island = False
        self._made: list[str] = []

    def __enter__(self):
        try:
            self._build()
        except BaseException:
            self.__exit__()
            raise
        return self

    def _build(self) -> None:
        self._make(self.SWITCH)
        switch = self.name(self.SWITCH)
        _run("ip", "-n", switch, "link", "add", self.SWITCH, "type", "bridge")
        _run("ip", "-n", switch, "link", "set", self.SWITCH, "up")
        for host in self._hosts:
            self._make(host)
            name = self.name(host)
            _run("ip", "link", "add", "eth0", "netns", name, "type", "veth", "peer", "name", host, "netns", switch)
            _run("ip", "-n", name, "addr", "add", f"{self.address(host)}/24", "dev", "eth0")
            _run("ip", "-n", name, "link", "set", "eth0", "up")
            _run("ip", "-n", switch, "link", "set", host, "up")
            self.plug(host)

    def __exit__(self, *_):
        for name in reversed(self._made):
            subprocess.run(["ip", "netns", "del", name], check=False)

    def _make(self, host: str) -> None:
        _run("ip", "netns", "add", self.name(host))
        self._made.append(self.name(host))
        _run("ip", "-n", self.name(host), "link", "set", "lo", "up")

    def name(self, host: str) -> str:
        return f"{self._prefix}-{host}"

    def address(self, host: str) -> str:
        return f"10.97.0.{self._hosts.index(host) + 11}"

    def on(self, host: str, *command: str) -> list[str]:
        return ["ip", "netns", "exec", self.name(host), *command]

    def unplug(self, host: str) -> None:
        """Makes the switch silently drop all packets from and to the host."""
        _run("ip", "-n", self.name(self.SWITCH), "link", "set", host, "nomaster")

    def plug(self, host: str) -> None:
        _run("ip", "-n", self.name(self.SWITCH), "link", "set", host, "master", self.SWITCH)

    def split_off(self, hosts: list[str]) -> None:
        """Moves the hosts to a second switch, where they reach only each other until they are plugged in again."""
        commands = [] if self._has_island else ["link add island up type bridge"]
        commands += [f"link set {host} master island" for host in hosts]
        subprocess.run(["ip", "-n", self.name(self.SWITCH), "-batch", "-"], input="\n".join(commands), text=True, check=True)
        self._has_island = True

    def cut_open(self, host: str) -> tuple[str, str]:
        """Cuts the host's cable, and returns its two ends: interfaces of SWITCH, between which a relay can pass the frames."""
        switch, near, far = self.name(self.SWITCH), f"{host}-near", f"{host}-far"
        self.unplug(host)
        _run("ip", "-n", switch, "link", "add", near, "type", "veth", "peer", "name", far)
        _run("ip", "-n", switch, "link", "set", near, "arp", "off", "up")
        _run("ip", "-n", switch, "link", "set", host, "arp", "off")
        _run("ip", "-n", switch, "link", "set", far, "master", self.SWITCH, "up")
        return host, near

    def choose_sources(self, host: str, via: str, sources: dict[str, str]) -> None:
        """Makes the host ask each destination from a source address of its own. The destinations are addresses of `via`."""
        routes = "".join(f"route add {destination} via {self.address(via)} src {source}\n" for destination, source in sources.items())
        subprocess.run(["ip", "-n", self.name(host), "-batch", "-"], input=routes, text=True, check=True)

    def control_congestion(self, host: str, algorithm: str) -> None:
        """Sets TCP's congestion control on the host's route to the others. A namespace's sysctl takes only what the machine allows all users."""
        _run("ip", "-n", self.name(host), "route", "replace", "10.97.0.0/24", "dev", "eth0", "src", self.address(host), "congctl", algorithm)

    def enter(self, host: str) -> None:
        """Moves the calling thread into that host's network namespace, where it opens all later sockets."""
        with open(f"/var/run/netns/{self.name(host)}") as namespace:
            _enter(namespace.fileno())

    @contextlib.contextmanager
    def entered(self, host: str) -> Iterator[None]:
        """Puts the calling thread on that host until the block ends. Threads that it starts meanwhile are there too."""
        with open("/proc/thread-self/ns/net") as before:
            self.enter(host)
            try:
                yield
            finally:
                _enter(before.fileno())

    def route(self, network: str, host: str) -> None:
        """Gives that host every address of the network, and the other hosts a route to it."""
        _run("ip", "-n", self.name(host), "route", "add", "local", network, "dev", "lo")
        for other in self._hosts:
            if other != host:
                _run("ip", "-n", self.name(other), "route", "add", network, "via", self.address(host))


_CLONE_NEWNET = 0x40000000
_libc = ctypes.CDLL(None, use_errno=True)


def _enter(namespace: int) -> None:
    if _libc.setns(namespace, _CLONE_NEWNET) != 0:
        raise OSError(ctypes.get_errno(), "setns")


def available(lossy: bool = True) -> bool:
    """Whether this machine allows network namespaces. With `lossy`, nft has to work too."""
    name = f"{PREFIX}-try"
    try:
        _run("ip", "netns", "add", name)
    except (OSError, subprocess.CalledProcessError):
        return False
    try:
        if lossy:
            _run("ip", "netns", "exec", name, "nft", "add table ip t")
        return True
    except (OSError, subprocess.CalledProcessError):
        return False
    finally:
        subprocess.run(["ip", "netns", "del", name], check=False)


def _run(*command: str) -> None:
    subprocess.run(command, check=True, stdout=subprocess.DEVNULL, stderr=subprocess.PIPE)
