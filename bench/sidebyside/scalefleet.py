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
import uuid
from collections.abc import Callable, Iterator

from . import dockerapi, haproxy, outrider
from .hopfleet import certify
from .network import Lan
from .processes import Missed, kill_with_children
from .usualfleet import CONTAINER_PORT, LOGIN_PORT, NODES, UsualNode

CLIENT = "client"
DOMAIN = "example.org"
# The kinds of container repeat after this many. Each round of three has one pattern of hosts.
ROUND = 20
PATTERN_KIND, COPY_KIND, PLAIN_KINDS = 14, 13, (15, 16, 17)
# These kinds have no volume, but for the first container in sixty. A copy and its twin are among them.
STATELESS_KINDS = (0, 5, 7, COPY_KIND - 1, COPY_KIND, 18, 19)
POOL = {"outrider.copies": "pool"}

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
            return site(neighbour) | POOL
        case kind if kind == COPY_KIND - 1:
            return site(name) | POOL
        case _ if number in _patterns(number + 1):
            return site(name, "HostRegexp(`^.+[.]" + f"{name}.{DOMAIN}".replace(".", "[.]") + "$`)", priority=10)
        case _:
            return site(name)


def _has_volume(number: int) -> bool:
    return number % ROUND not in STATELESS_KINDS or number % (3 * ROUND) == 0


def last_plain_sites(nodes: list[ScaleNode], containers: int) -> list[tuple[str, ScaleNode]]:
    """Returns three open sites from the last whole round, each with its node."""
    numbers = [(containers // ROUND - 1) * ROUND + kind for kind in PLAIN_KINDS]
    return [(f"app{number}", nodes[number % len(nodes)]) for number in numbers]


def pool_on_the_other_nodes() -> str:
    """Returns the host of a site with a copy on the second and on the third node."""
    first = next(number for number in itertools.count(COPY_KIND - 1, ROUND) if number % len(NODES) == 1)
    return f"app{first}.{DOMAIN}"


class Client:
    """Asks one node for one site, and keeps its connection."""

    def __init__(self, name: str, owner: ScaleNode, connect: Callable[[str], socket.socket]) -> None:
        self.site, self._owner, self._connect = name, owner, connect
        self._connection = http.client.HTTPConnection(f"{name}.{DOMAIN}")

    def is_served(self) -> bool:
        """Returns true if the site's own container answers, and not a catch-all."""
        try:
            self._connection.sock = self._connection.sock or self._connect(self._connection.host)
            self._connection.request("GET", "/")
            response = self._connection.getresponse()
            return response.read().decode() == self._owner.answer_of(self.site) and response.status == http.HTTPStatus.OK
        except OSError, http.client.HTTPException:
            self.close()
            return False

    def close(self) -> None:
        self._connection.close()


class ScaleNode(UsualNode):
    """A node with both proxies and without Redis. Like every node, it has a catch-all router for error pages."""

    PROFILES = "edge"

    def __init__(self, stack: contextlib.ExitStack, lan: Lan, scratch: str, name: str, containers: int, build: outrider.Build) -> None:
        super().__init__(stack, lan, scratch, name, containers, build)
        self._fleet_size = containers
        self._addresses = (f"172.17.{1 + number // 250}.{1 + number % 250}" for number in itertools.count())
        self.haproxy = haproxy.Runtime(str(self._state / "haproxy-run/admin.sock"))
        self._answers: dict[str, str] = {}
        self._boot_id = self._write("boot_id", f"{uuid.uuid4()}\n")
        self._tls = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
        self._tls.load_verify_locations(f"{scratch}/nodes.pem")

    def _container(self, name: str, labels: Labels, has_volume: bool) -> dockerapi.Container:
        address = next(self._addresses)
        self._answers[name] = f"{self.name} {address}"
        common = {"traefik.enable": "true", "com.docker.compose.project": name, "com.docker.compose.service": "web"}
        return dockerapi.Container(name, address, CONTAINER_PORT, common | labels, f"{name}_data" if has_volume else "")

    def _containers(self) -> list[dockerapi.Container]:
        own = range(NODES.index(self.name), self._fleet_size, len(NODES))
        errors = self._container("errors", site("errors", "HostRegexp(`^.+$`)", priority=1), has_volume=False)
        return [errors, *(self._container(f"app{number}", _labels(number), _has_volume(number)) for number in own)]

    def share_patterns(self) -> None:
        with open(self._etc / "registry/services.yaml", "a") as file:
            file.write("http:\n" + "".join(f'  "*.app{number}.{DOMAIN}": {{}}\n' for number in _patterns(self._fleet_size)))

    def start_container(self, name: str) -> None:
        self.docker.start(self._container(name, site(name), has_volume=True))

    def answer_of(self, name: str) -> str:
        """Returns what that container of this node answers; empty before it has started."""
        return self._answers.get(name, "")

    def client(self, name: str, owner: ScaleNode) -> contextlib.closing[Client]:
        """Returns a client that asks this node for a site of the owner's."""
        return contextlib.closing(Client(name, owner, self._connect))

    def _connect(self, host: str) -> socket.socket:
        with self._lan.entered(CLIENT):
            plain = socket.create_connection((self.address, 443), timeout=4)
        return self._tls.wrap_socket(plain, server_hostname=host)

    def _start(self, log: str, command: list[str], env: dict[str, str] | None = None) -> subprocess.Popen[bytes]:
        """Starts the program with this node's own boot id."""
        script = 'mount -n --bind "$0" /proc/sys/kernel/random/boot_id && exec "$@"'
        return super()._start(log, ["unshare", "--mount", "sh", "-c", script, self._boot_id, *command], env)

    def power_off(self) -> None:
        """Kills the installer's programs. The containers' server stays, as if it were up first after the boot."""
        for name in ("outrider", "traefik", "haproxy", "docker-filter"):
            kill_with_children(self.started[name])
        self._write("boot_id", f"{uuid.uuid4()}\n")

    def boot(self) -> None:
        self.start_filter()
        self.start_traefik()
        self.start_outrider()
        self.start_haproxy()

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
