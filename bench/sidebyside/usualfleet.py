"""Three nodes in network namespaces, on the files that the installer writes."""

import contextlib
import gzip
import http.client
import os
import re
import secrets
import subprocess
from collections.abc import Iterator
from pathlib import Path

from . import dockerapi, outrider
from .hopfleet import PATIENCE, Host, certify
from .network import Lan
from .processes import Missed, await_that, cpu_of_command

NODES, PROMETHEUS = ["alder", "birch", "cedar"], "prometheus"
TWINS = 5
LOGIN_PORT, CONTAINER_PORT = 9091, 8000
BUNDLE = Path(outrider.ROOT, "helm-free-deploy")
CACHE = Path(os.environ.get("OUTRIDER_CACHE", os.path.expanduser("~/.cache/outrider")))

# What compose.yaml mounts: the paths in the containers, with their places below a host's root.
MOUNTS = {
    "/etc/bolabaden": "etc/bolabaden",
    "/etc/haproxy": "etc/bolabaden/haproxy",
    "/etc/traefik": "etc/bolabaden/traefik",
    "/run/secrets": "etc/bolabaden/secrets",
    "/run/docker-filter": "docker-filter",
    "/run/haproxy": "var/lib/bolabaden/haproxy-run",
    "/var/run/docker.sock": "docker.sock",
    "/var/lib/outrider": "var/lib/bolabaden/outrider",
    "/var/lib/traefik": "var/lib/bolabaden/traefik",
}

# All containers of a node and its login server. Each request is a line in the log.
APPLICATIONS = """
daemon off; master_process off; pid {dir}/nginx.pid; error_log {dir}/nginx.err crit;
events {{ worker_connections 4096; }}
http {{
  access_log {log}; client_body_temp_path {dir}; proxy_temp_path {dir}; fastcgi_temp_path {dir}; uwsgi_temp_path {dir}; scgi_temp_path {dir};
  server {{ listen {port}; return 200 "{node} $server_addr"; }}
  server {{ listen {login}; return 401; }}
}}
"""


def _pinned(program: str) -> Path:
    """Returns the program of the line that compose.yaml names, from the cache that the scripts in .ci fill."""
    line = re.search(rf"image: \S*/{program}:v?(\d+\.\d+)", (BUNDLE / "compose.yaml").read_text())[1]
    path = CACHE / program / line / program
    if not path.exists():
        raise Missed(f"there is no {path}: run .ci/traefik and .ci/haproxy-versions")
    return path


class UsualNode(Host):
    """An installed node with both proxies, a Redis and a Sentinel. The first two have the twins."""

    PROFILES = "edge redis"

    def __init__(self, stack: contextlib.ExitStack, lan: Lan, scratch: str, name: str, containers: int, build: outrider.Build) -> None:
        super().__init__(stack, lan, scratch, name)
        self.build = build
        self._etc, self._state = Path(self._directory, "etc/bolabaden"), Path(self._directory, "var/lib/bolabaden")
        self.traefik_log, self.applications_log = f"{self._directory}/traefik.log", f"{self._directory}/applications.log"
        twins = [f"twin{number}" for number in range(TWINS)] if name in NODES[:2] else []
        own = len(range(NODES.index(name), containers, len(NODES)))
        self._sites = twins + [f"site{NODES.index(name)}-{number}" for number in range(own - len(twins))]
        self._backends = containers + len(NODES)
        self.outrider: subprocess.Popen
        self.docker: dockerapi.Engine

    def install(self, shared_secrets: dict[str, str]) -> None:
        """Runs bootstrap.sh with the node's directory as the root, and makes its files usable without containers."""
        nodes = " ".join(f"{node}={self._lan.address(node)}" for node in NODES)
        options = ["--no-input", "--root", self._directory, "--domain=example.org", "--email=admin@example.org", f"--profiles={self.PROFILES}"]
        options += [f"--name={self.name}", f"--address={self.address}", f"--nodes={nodes}", f"--ca-file={self._scratch}/nodes.pem"]
        options += [f"--authority=https://{self.address}:14000/dir", "--private"]
        command = self._lan.on(self.name, f"{self.build.sources}/helm-free-deploy/bootstrap.sh", *options)
        done = subprocess.run(command, env={"PATH": os.environ["PATH"], **shared_secrets}, stdin=subprocess.DEVNULL, capture_output=True, text=True)
        if done.returncode != 0:
            raise Missed(f"bootstrap.sh failed on {self.name}:\n{done.stdout}{done.stderr}")
        # The path of a socket of HAProxy's has at most 97 bytes, and Outrider knows the filter by its directory's name.
        Path(self._directory, "docker-filter").symlink_to(self._state / "docker-filter")
        for file in [self._etc / "watcher.yaml", self._etc / "traefik/traefik.yml", self._etc / "docker-filter/haproxy.cfg", *self._etc.glob("traefik/dynamic/*")]:
            _replace(file, "|".join(MOUNTS), lambda path: f"{self._directory}/{MOUNTS[path[0]]}")
        for server in ("redis", "sentinel") if "redis" in self.PROFILES else ():
            _replace(self._state / server / f"{server}.conf", "(?m)^dir /data$", f"dir {self._state / server}")
        # The registry must be the same on all nodes, so its password's path is relative.
        _replace(self._etc / "registry/services.yaml", "/run/secrets/", "secrets/")
        self._give_certificate()

    def _give_certificate(self) -> None:
        """The network has no authority, so Traefik gets a wildcard certificate, and Outrider orders none."""
        _replace(self._etc / "watcher.yaml", "(?m)^certificates:.*\n", "")
        certificate = {"certFile": f"{self._scratch}/nodes.pem", "keyFile": f"{self._scratch}/nodes.key"}
        self._write("etc/bolabaden/traefik/dynamic/tls.yaml", {"tls": {"certificates": [certificate]}})

    def start_applications(self) -> None:
        subprocess.run(self._lan.on(self.name, "ip", "route", "add", "local", "172.17.0.0/16", "dev", "lo"), check=True)
        text = APPLICATIONS.format(node=self.name, dir=self._directory, log=self.applications_log, port=CONTAINER_PORT, login=LOGIN_PORT)
        self._start("nginx", ["nginx", "-c", self._write("nginx.conf", text), "-p", self._directory])
        self.docker = self._stack.enter_context(dockerapi.serving(f"{self._directory}/docker.sock", self._containers()))
        self.start_filter()
        await_that(f"{self.name}'s Docker filter listens", (self._state / "docker-filter/docker.sock").exists, PATIENCE, self.started["docker-filter"])

    def await_filtering(self) -> None:
        """Makes sure that Traefik's lists pass Outrider, where the installer has arranged that."""
        shared = self._state / "docker-filter/outrider"
        if shared.exists():
            await_that(f"{self.name}'s Outrider answers the Docker filter", (shared / "list.sock").exists, PATIENCE, self.outrider)

    def start_filter(self) -> None:
        self._start("docker-filter", [str(_pinned("haproxy")), "-db", "-f", str(self._etc / "docker-filter/haproxy.cfg")])

    def _containers(self) -> list[dockerapi.Container]:
        return [_container(number, site) for number, site in enumerate(self._sites)]

    def start_redis(self) -> None:
        self._start("redis", ["redis-server", str(self._state / "redis/redis.conf")])
        self._start("sentinel", ["redis-server", str(self._state / "sentinel/sentinel.conf"), "--sentinel"])

    def start_traefik(self) -> None:
        program, settings = str(_pinned("traefik")), self._etc / "traefik/traefik.yml"
        version = re.search(r"(\d+)\.(\d+)\.(\d+)", subprocess.check_output([program, "version"], text=True))
        if tuple(map(int, version.groups())) < (3, 7, 12):
            # An older Traefik does not start with this key.
            _replace(settings, "aliasHeadersStrategy: delete(, )?", "")
            _replace(settings, "(?m)^ +http: {}\n", "")
        traefik = self._start("traefik", [program, f"--configfile={settings}"])
        # The installer's Traefik would go on serving for five seconds after SIGTERM.
        self._stack.callback(traefik.kill)

    def start_outrider(self) -> None:
        environment = outrider.environment(self.build.artefact) | {"PATH": f"{_pinned('haproxy').parent}:{os.environ['PATH']}"}
        self.outrider = self._start("outrider", self.build.command + ["run", "--config", str(self._etc)], environment)

    def start_haproxy(self) -> None:
        files = self._etc / "haproxy"
        await_that(f"{self.name} renders HAProxy's file", (files / "conf.d/outrider.cfg").exists, PATIENCE, self.outrider, pause=0.2)
        command = [str(_pinned("haproxy")), "-W", "-db", "-S", f"{self._state}/haproxy-run/master.sock", "-f", f"{files}/base.cfg", "-f", f"{files}/conf.d"]
        # OpenSSL's own defaults, as in HAProxy's image.
        self._start("haproxy", command, {"OPENSSL_CONF": os.devnull})

    def command_cpu(self, *words: str) -> float:
        """Runs a command of Outrider's on this node, and returns its processor time in seconds."""
        with self._lan.entered(self.name):
            return cpu_of_command(self.build.command + list(words), outrider.environment(self.build.artefact) | {"OUTRIDER_CONFIG": str(self._etc)})

    def neighbours(self) -> dict[str, int]:
        """The process ids of the other programs of the node."""
        pids = {name: self.started[name.lower()].pid for name in ["Traefik", "HAProxy", "Redis", "Sentinel"]}
        return pids | {"HAProxy": self.haproxy_worker()}

    def haproxy_worker(self) -> int:
        return int(subprocess.check_output(["pgrep", "--newest", "--parent", str(self.started["haproxy"].pid)]))

    def scrape(self) -> str:
        with self._lan.entered(PROMETHEUS), contextlib.closing(http.client.HTTPConnection(self.address, 9180, timeout=60)) as connection:
            connection.request("GET", "/metrics", headers={"Accept-Encoding": "gzip"} | self._login())
            answer = connection.getresponse()
            body = answer.read()
        return (gzip.decompress(body) if answer.getheader("Content-Encoding") == "gzip" else body).decode()

    def backends_up(self) -> tuple[int, int]:
        """How many are up, and how many it has."""
        states = [float(line.split()[-1]) for line in self.scrape().splitlines() if line.startswith("outrider_backend_up{")]
        return states.count(1), len(states)

    def is_settled(self) -> bool:
        with self._lan.entered(PROMETHEUS):
            ways = [hop["way"] for hop in self._get(9180, "/api/v1/discovered").get("hops", []) if hop["scheme"] == "https"]
        return ways == ["proxy"] * (len(NODES) - 1) and self.backends_up()[0] >= self._backends


def _replace(file: Path, pattern: str, by) -> None:
    file.write_text(re.sub(pattern, by, file.read_text()))


def _container(number: int, site: str) -> dockerapi.Container:
    labels = {"traefik.enable": "true", f"traefik.http.routers.{site}.rule": f"Host(`{site}.example.org`)"}
    if site.startswith("twin"):
        labels["outrider.copies"] = "pool"
    if number % 5 == 0:
        labels[f"traefik.http.routers.{site}.middlewares"] = "login"
    if number == 0:
        labels["traefik.http.middlewares.login.forwardauth.address"] = f"http://127.0.0.1:{LOGIN_PORT}"
    return dockerapi.Container(site, f"172.17.{1 + number // 250}.{1 + number % 250}", CONTAINER_PORT, labels)


@contextlib.contextmanager
def fleet(lan: Lan, scratch: str, build: outrider.Build, containers: int) -> Iterator[list[UsualNode]]:
    """The running nodes, once each has the PROXY hop and all backends are up."""
    certify(scratch)
    shared_secrets = {"PEERS_TOKEN": secrets.token_hex(24), "REDIS_PASSWORD": secrets.token_hex(24)}
    with contextlib.ExitStack() as stack:
        nodes = [UsualNode(stack, lan, scratch, name, containers, build) for name in NODES]
        for node in nodes:
            node.install(shared_secrets)
        for node in nodes:
            node.start_applications()
            node.start_redis()
            node.start_traefik()
            node.start_outrider()
        for node in nodes:
            node.start_haproxy()
        for node in nodes:
            await_that(f"{node.name} has the PROXY hop, and all backends are up", node.is_settled, PATIENCE + containers / 4, node.outrider, pause=3)
        yield nodes
