"""Three nodes at the size that users have, in network namespaces."""

import contextlib
import gzip
import http.client
import os
import secrets
import subprocess
from collections.abc import Iterator
from typing import Any

from . import fleet as redis
from . import outrider
from .discovery import TRAEFIK
from .hopfleet import PATIENCE, Host, certify
from .network import Lan
from .processes import await_that

NODES, PROMETHEUS = ["alder", "birch", "cedar"], "prometheus"
CONTAINERS, TWINS = 60, 5
LOGIN_PORT, CONTAINER_PORT, METRICS_PORT = 9091, 8000, 8082

# All containers of a node and its login server. Each request is a line in the log.
APPLICATIONS = """
daemon off; master_process off; pid {dir}/nginx.pid; error_log {dir}/nginx.err crit;
events {{}}
http {{
  access_log {log}; client_body_temp_path {dir}; proxy_temp_path {dir}; fastcgi_temp_path {dir}; uwsgi_temp_path {dir}; scgi_temp_path {dir};
  server {{ listen {port}; return 200; }}
  server {{ listen {login}; return 401; }}
}}
"""


class UsualNode(Host):
    """A node with both proxies. The first two have the twins."""

    def __init__(self, stack: contextlib.ExitStack, lan: Lan, scratch: str, name: str) -> None:
        super().__init__(stack, lan, scratch, name)
        self.access_log, self.applications_log = f"{self._directory}/access.log", f"{self._directory}/applications.log"
        twins = [f"twin{number}" for number in range(TWINS)] if name in NODES[:2] else []
        self._sites = twins + [f"site{NODES.index(name)}-{number}" for number in range(CONTAINERS // len(NODES) - len(twins))]
        self.outrider: subprocess.Popen
        self._servers: list[redis.Server] = []

    def start_applications(self) -> None:
        text = APPLICATIONS.format(dir=self._directory, log=self.applications_log, port=CONTAINER_PORT, login=LOGIN_PORT)
        self._start("nginx", ["nginx", "-c", self._write("nginx.conf", text), "-p", self._directory])

    def start_traefik(self) -> None:
        self._write_certificate()
        self._write("dynamic/labels.yaml", {"http": self._labels()})
        settings = {
            "global": {"checkNewVersion": False},
            "api": {},
            "accessLog": {"filePath": self.access_log},
            "metrics": {"prometheus": {"entryPoint": "metrics"}},
            "entryPoints": {
                "web": {"address": ":80", "http": {"redirections": {"entryPoint": {"to": "websecure"}}}},
                "websecure": {"address": ":443", "proxyProtocol": {"trustedIPs": [self._lan.address(node) for node in NODES]}},
                "metrics": {"address": f"127.0.0.1:{METRICS_PORT}"},
            },
            "providers": {"providersThrottleDuration": "200ms", "file": {"directory": f"{self._directory}/dynamic"}},
        }
        self._start("traefik", [TRAEFIK, "--configfile=" + self._write("traefik.yaml", settings)])

    def _labels(self) -> dict[str, Any]:
        routers, services = {}, {}
        for number, site in enumerate(self._sites):
            routers[site] = {"rule": f"Host(`{site}.example.org`)", "entryPoints": ["websecure"], "tls": {}, "service": site}
            routers[site] |= {"middlewares": ["login"]} if number % 5 == 0 else {}
            services[site] = {"loadBalancer": {"servers": [{"url": f"http://127.0.1.{number + 1}:{CONTAINER_PORT}"}]}}
        return {"routers": routers, "services": services, "middlewares": {"login": {"forwardAuth": {"address": f"http://127.0.0.1:{LOGIN_PORT}"}}}}

    def start_outrider(self, artefact: str, servers: redis.Fleet) -> None:
        self._servers = [server for server in servers.redis + servers.sentinels if server.address == self.address]
        main = {
            "port": 6379,
            "sentinel": {"master": redis.MASTER, "sentinels": [str(sentinel) for sentinel in servers.sentinels]},
            "backends": [{"host": server.address, "port": server.port} for server in servers.redis],
        }
        nodes = {node: {"address": self._lan.address(node)} for node in NODES}
        self._write("services.yaml", {"version": 1, "nodes": nodes, "tcp": {redis.MASTER: main}})
        watcher = {
            "node": self.name,
            "state_dir": f"{self._directory}/state",
            "api": {"listen": f"{self.address}:9180"},
            "peers": {"token_file": f"{self._scratch}/peers_token"},
            "traefik": {"metrics": f"http://127.0.0.1:{METRICS_PORT}/metrics"},
            "discovery": {"ca_file": f"{self._scratch}/nodes.pem"},
            "haproxy": {"socket": self.haproxy.path, "master_socket": f"{self._sockets}/m"},
            "templates": [
                {"input": "builtin:traefik-http", "output": f"{self._directory}/dynamic/outrider.yaml"},
                {"input": "builtin:haproxy-tcp", "output": f"{self._directory}/haproxy.cfg"},
            ],
        }
        self._write("watcher.yaml", watcher)
        self.outrider = self._start("outrider", outrider.command(artefact) + ["run", "--config", self._directory], outrider.environment(artefact))

    def neighbours(self) -> dict[str, int]:
        """The process ids of the other programs of the node."""
        worker = subprocess.check_output(["pgrep", "--newest", "--parent", str(self.started["haproxy"].pid)])
        proxies = {"Traefik": self.started["traefik"].pid, "HAProxy": int(worker)}
        return proxies | {name: server.process.pid for name, server in zip(["Redis", "Sentinel"], self._servers) if server.process}

    def scrape(self) -> str:
        with contextlib.closing(http.client.HTTPConnection(self.address, 9180, timeout=30)) as connection:
            connection.request("GET", "/metrics", headers={"Accept-Encoding": "gzip"})
            answer = connection.getresponse()
            body = answer.read()
        return (gzip.decompress(body) if answer.getheader("Content-Encoding") == "gzip" else body).decode()

    def backends_up(self) -> tuple[int, int]:
        """How many are up, and how many it has."""
        states = [float(line.split()[-1]) for line in self.scrape().splitlines() if line.startswith("outrider_backend_up{")]
        return states.count(1), len(states)

    def is_settled(self) -> bool:
        ways = [hop["way"] for hop in self._get(9180, "/api/v1/discovered").get("hops", []) if hop["scheme"] == "https"]
        return ways == ["proxy"] * (len(NODES) - 1) and self.backends_up()[0] >= CONTAINERS + len(NODES)


@contextlib.contextmanager
def fleet(lan: Lan, scratch: str, artefact: str) -> Iterator[list[UsualNode]]:
    """The running nodes, once each has the PROXY hop and all backends are up."""
    certify(scratch)
    with open(os.open(f"{scratch}/peers_token", os.O_WRONLY | os.O_CREAT, 0o600), "w") as token:
        token.write(secrets.token_hex(24))
    with contextlib.ExitStack() as stack:
        places = [(lan.address(node), lambda *command, node=node: lan.on(node, *command)) for node in NODES]
        servers = stack.enter_context(redis.Fleet(f"{scratch}/r", places, down_after_ms=5000))
        nodes = [UsualNode(stack, lan, scratch, name) for name in NODES]
        for node in nodes:
            node.start_applications()
            node.start_traefik()
            node.start_outrider(artefact, servers)
        for node in nodes:
            node.start_haproxy()
        for node in nodes:
            await_that(f"{node.name} has the PROXY hop, and all backends are up", node.is_settled, PATIENCE, pause=1)
        yield nodes
