"""Installed nodes whose containers have the labels of a grown home lab, and on which more containers can be started."""

import contextlib
import http.client
import itertools
import json
import os
import secrets
import socket
import ssl
import subprocess
from collections.abc import Iterator

from . import dockerapi, haproxy, outrider
from .hopfleet import certify
from .network import Lan
from .processes import Missed
from .usualfleet import CONTAINER_PORT, LOGIN_PORT, NODES, UsualNode

CLIENT = "client"
DOMAIN = "example.org"
# The kinds of container repeat after this many. Each round of three has one pattern of hosts.
ROUND = 20
PATTERN_KIND, COPY_KIND, PLAIN_KINDS = 14, 13, (15, 16, 17)

Labels = dict[str, str]


def site(name: str, rule: str = "", middleware: tuple[str, str] | None = None, priority: int = 0) -> Labels:
    """Returns the labels of an HTTP router, with a middleware that is given as its key and value."""
    router = f"traefik.http.routers.{name}"
    labels = {f"{router}.rule": rule or f"Host(`{name}.{DOMAIN}`)", f"traefik.http.services.{name}.loadbalancer.server.port": str(CONTAINER_PORT)}
    if middleware:
        labels |= {f"{router}.middlewares": name, f"traefik.http.middlewares.{name}.{middleware[0]}": middleware[1]}
    return labels | ({f"{router}.priority": str(priority)} if priority else {})


def _patterns(containers: int) -> range:
    return range(PATTERN_KIND, containers, 3 * ROUND)


def _labels(number: int) -> Labels:
    name, neighbour = f"app{number}", f"app{number - 1}"
    match number % ROUND:
        case 1 | 2 | 3:
            return site(name, middleware=("forwardauth.address", f"http://127.0.0.1:{LOGIN_PORT}/"))
        case 4:
            return site(name, middleware=("ipallowlist.sourcerange", "192.168.0.0/16"))
        case 6 | 8:
            return site(name, f"Host(`{neighbour}.{DOMAIN}`) && PathPrefix(`/api`)", ("stripprefix.prefixes", "/api"))
        case 9 | 10:
            return site(name, f"Host(`{name}.{DOMAIN}`) || Host(`old-{name}.{DOMAIN}`)", ("headers.stsSeconds", "31536000"))
        case 11:
            router = {"rule": f"HostSNI(`{name}.{DOMAIN}`)", "tls.passthrough": "true"}
            port = {f"traefik.tcp.services.{name}.loadbalancer.server.port": str(CONTAINER_PORT)}
            return {f"traefik.tcp.routers.{name}.{key}": value for key, value in router.items()} | port
        case kind if kind == COPY_KIND:
            return site(neighbour)
        case _ if number in _patterns(number + 1):
            return site(name, "HostRegexp(`^.+[.]" + f"{name}.{DOMAIN}".replace(".", "[.]") + "$`)", priority=10)
        case _:
            return site(name)


def last_plain_sites(containers: int) -> list[str]:
    """Returns three open sites, one of each node, from the last whole round."""
    return [f"app{(containers // ROUND - 1) * ROUND + kind}" for kind in PLAIN_KINDS]


def pool_on_the_other_nodes() -> str:
    """Returns the host of a site with a copy on the second and on the third node."""
    first = next(number for number in itertools.count(COPY_KIND - 1, ROUND) if number % len(NODES) == 1)
    return f"app{first}.{DOMAIN}"


class ScaleNode(UsualNode):
    """A node with both proxies and without Redis. Like every node, it has a catch-all router for error pages."""

    PROFILES = "edge"

    def __init__(self, stack: contextlib.ExitStack, lan: Lan, scratch: str, name: str, containers: int, build: outrider.Build) -> None:
        super().__init__(stack, lan, scratch, name, containers, build)
        self._fleet_size = containers
        self._addresses = (f"172.17.{1 + number // 250}.{1 + number % 250}" for number in itertools.count())
        self.haproxy = haproxy.Runtime(str(self._state / "haproxy-run/admin.sock"))

    def _container(self, name: str, labels: Labels) -> dockerapi.Container:
        return dockerapi.Container(name, next(self._addresses), CONTAINER_PORT, {"traefik.enable": "true"} | labels)

    def _containers(self) -> list[dockerapi.Container]:
        own = range(NODES.index(self.name), self._fleet_size, len(NODES))
        errors = self._container("errors", site("errors", "HostRegexp(`^.+$`)", priority=1))
        return [errors, *(self._container(f"app{number}", _labels(number)) for number in own)]

    def share_patterns(self) -> None:
        with open(self._etc / "registry/services.yaml", "a") as file:
            file.write("http:\n" + "".join(f'  "*.app{number}.{DOMAIN}": {{}}\n' for number in _patterns(self._fleet_size)))

    def start_container(self, name: str) -> None:
        self.docker.start(self._container(name, site(name)))

    def answering_node(self, name: str) -> str:
        """Asks this node for a site as a client, and returns the node whose container has answered; empty if none has."""
        tls = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
        tls.load_verify_locations(f"{self._scratch}/nodes.pem")
        with self._lan.entered(CLIENT), contextlib.closing(http.client.HTTPConnection(f"{name}.{DOMAIN}")) as connection:
            try:
                connection.sock = tls.wrap_socket(socket.create_connection((self.address, 443), timeout=4), server_hostname=connection.host)
                connection.request("GET", "/")
                response = connection.getresponse()
                return response.read().decode() if response.status == http.HTTPStatus.OK else ""
            except OSError:
                return ""

    @contextlib.contextmanager
    def command(self, *words: str) -> Iterator[None]:
        """Starts a command of Outrider's on this node, and waits for its success when the block ends."""
        environment = os.environ | outrider.environment(self.build.artefact) | {"OUTRIDER_CONFIG": str(self._etc)}
        with self._lan.entered(self.name):
            process = subprocess.Popen([*self.build.command, *words], env=environment, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True)
        with process:
            yield
            said, _ = process.communicate()
        if process.returncode != 0:
            raise Missed(f"outrider {' '.join(words)} failed on {self.name}: {said}")

    def warnings(self, event: str) -> int:
        with open(f"{self._directory}/outrider.log") as log:
            return sum(1 for line in log if line.startswith("{") and json.loads(line).get("event") == event)


@contextlib.contextmanager
def fleet(lan: Lan, scratch: str, build: outrider.Build, containers: int) -> Iterator[list[ScaleNode]]:
    """Yields the nodes with their containers running, and neither a proxy nor Outrider yet."""
    certify(scratch, [f"*.app{number}.{DOMAIN}" for number in _patterns(containers)])
    shared_secrets = {"PEERS_TOKEN": secrets.token_hex(24)}
    with contextlib.ExitStack() as stack:
        nodes = [ScaleNode(stack, lan, scratch, name, containers, build) for name in NODES]
        for node in nodes:
            node.install(shared_secrets)
            node.share_patterns()
            node.start_applications()
        yield nodes
