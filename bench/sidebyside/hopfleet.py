"""Four nodes in network namespaces, for measuring the hop. Each proxy runs the files that its Outrider renders."""

import contextlib
import http.client
import json
import os
import subprocess
import tempfile
from collections.abc import Iterable, Iterator
from pathlib import Path
from typing import Any
from urllib.parse import urlsplit

from . import haproxy, outrider
from .discovery import TRAEFIK
from .network import Lan
from .processes import await_that, running

BY_PROXY, BY_HEADERS, OWNER, TWIN, VISITORS = "alder", "birch", "cedar", "elm", "visitors"
NODES = [BY_PROXY, BY_HEADERS, OWNER, TWIN]
VISITORS_NETWORK = "198.18.0.0/16"
SINGLE_NAME, TWINS_NAME, PLAIN_NAME = "single.example.org", "twins.example.org", "plain.example.org"
CONTAINER_PORT = 8000
PATIENCE = 90.0

# Answers with the addresses that the request came through: the visitor's alone by the PROXY hop, a node's too by headers.
CONTAINER = """
daemon off; master_process off; pid {dir}/nginx.pid; error_log {dir}/nginx.err crit;
events {{ worker_connections 4096; }}
http {{
  access_log off; keepalive_requests 1000000; client_body_temp_path {dir}; proxy_temp_path {dir}; fastcgi_temp_path {dir};
  uwsgi_temp_path {dir}; scgi_temp_path {dir};
  server {{ listen {port}; location / {{ return 200 "$http_x_forwarded_for"; }} }}
}}
"""


class Host:
    """A host of the network with its directory, on which programs are started."""

    def __init__(self, stack: contextlib.ExitStack, lan: Lan, scratch: str, name: str) -> None:
        self._stack, self._lan, self._scratch, self.name = stack, lan, scratch, name
        self.address = lan.address(name)
        self._directory = os.path.join(scratch, name)
        # Short: a UNIX socket's path has at most 107 bytes.
        self._sockets = stack.enter_context(tempfile.TemporaryDirectory(prefix="ob"))
        self.haproxy = haproxy.Runtime(f"{self._sockets}/s")
        self.started: dict[str, subprocess.Popen] = {}
        os.makedirs(f"{self._directory}/dynamic")

    def _write(self, name: str, content: str | dict[str, Any]) -> str:
        path = os.path.join(self._directory, name)
        with open(f"{self._directory}/next", "w") as file:
            file.write(content if isinstance(content, str) else json.dumps(content, indent=1))
        os.rename(file.name, path)
        return path

    def _start(self, log: str, command: list[str], env: dict[str, str] | None = None) -> subprocess.Popen:
        self.started[log] = self._stack.enter_context(running(self._lan.on(self.name, *command), f"{self._directory}/{log}.log", env))
        return self.started[log]

    def _write_certificate(self) -> None:
        certificate = {"certFile": f"{self._scratch}/nodes.pem", "keyFile": f"{self._scratch}/nodes.key"}
        self._write("dynamic/tls.yaml", {"tls": {"stores": {"default": {"defaultCertificate": certificate}}}})

    def start_haproxy(self) -> None:
        path = f"{self._directory}/haproxy.cfg"
        await_that(f"{self.name} renders HAProxy's file", lambda: os.path.exists(path), PATIENCE)
        # OpenSSL's own defaults, as in HAProxy's image. A machine whose openssl.cnf puts P-384 first makes each handshake three times as dear.
        self._start("haproxy", ["haproxy", "-W", "-db", "-S", f"{self._sockets}/m", "-f", path], {"OPENSSL_CONF": os.devnull})

    def _login(self) -> dict[str, str]:
        """The header with which an installed node's status is read."""
        token = Path(self._directory, "etc/bolabaden/secrets/status_token")
        return {"Authorization": f"Bearer {token.read_text().strip()}"} if token.exists() else {}

    def _get(self, port: int, path: str) -> Any:
        with contextlib.closing(http.client.HTTPConnection(self.address, port, timeout=10)) as connection:
            try:
                connection.request("GET", path, headers=self._login())
                return json.load(connection.getresponse())
            except (ConnectionRefusedError, TimeoutError):
                return {}


class Node(Host):
    """A Traefik and an Outrider. All but BY_HEADERS have a HAProxy, and OWNER and TWIN have a container."""

    _container: subprocess.Popen

    def start_container(self) -> None:
        path = self._write("nginx.conf", CONTAINER.format(dir=self._directory, port=CONTAINER_PORT))
        self._container = self._start("nginx", ["nginx", "-c", path, "-p", self._directory])

    def kill_container(self) -> None:
        self._container.kill()

    def start_traefik(self, hosts: list[str]) -> None:
        """Starts Traefik with a router to this node's container for each of the hosts."""
        self._write_certificate()
        for host in hosts:
            name = host.partition(".")[0]
            router = {"rule": f"Host(`{host}`)", "entryPoints": ["websecure"], "tls": {}, "service": name}
            service = {"loadBalancer": {"servers": [{"url": f"http://127.0.0.1:{CONTAINER_PORT}"}]}}
            self._write(f"dynamic/{name}.yaml", {"http": {"routers": {name: router}, "services": {name: service}}})
        nodes = {"trustedIPs": [self._lan.address(node) for node in NODES]}
        settings = {
            "global": {"checkNewVersion": False},
            "api": {"insecure": True},
            "entryPoints": {"websecure": {"address": ":443", "proxyProtocol": nodes, "forwardedHeaders": nodes}},
            "providers": {"providersThrottleDuration": "200ms", "file": {"directory": f"{self._directory}/dynamic"}},
        }
        self._start("traefik", [TRAEFIK, "--configfile=" + self._write("traefik.yaml", settings)])

    def write_services(self, tcp_port: int | None = None) -> None:
        """Writes services.yaml with both containers as plain backends. A change of `tcp_port` forces a reload of HAProxy."""
        backends = [{"host": self._lan.address(node), "port": CONTAINER_PORT} for node in (OWNER, TWIN)]
        services = {"version": 1, "nodes": {node: {"address": self._lan.address(node)} for node in NODES}, "http": {PLAIN_NAME: {"backends": backends}}}
        self._write("services.yaml", services | ({"tcp": {"port": {"port": tcp_port, "balance": "roundrobin", "backends": backends}}} if tcp_port else {}))

    def start_outrider(self, artefact: str) -> None:
        watcher: dict[str, Any] = {
            "node": self.name,
            "public": False,
            "state_dir": f"{self._directory}/state",
            "api": {"listen": f"{self.address}:9180"},
            "peers": {"token_file": self._write("peers_token", "the-token-of-this-benchmark\n")},
            # The same container dies again and again: damping would rightly hold it down.
            "health_checks": {"flap": "off"},
            "traefik": {"https_entrypoint": "websecure"},
            "discovery": {"ca_file": f"{self._scratch}/nodes.pem"},
            "templates": [{"input": "builtin:traefik-http", "output": f"{self._directory}/dynamic/outrider.yaml"}],
        }
        if self.name != BY_HEADERS:
            watcher["haproxy"] = {"socket": self.haproxy.path, "master_socket": f"{self._sockets}/m"}
            watcher["templates"].append({"input": "builtin:haproxy-tcp", "output": f"{self._directory}/haproxy.cfg"})
        self._write("watcher.yaml", watcher)
        self.write_services()
        self._start("outrider", outrider.command(artefact) + ["run", "--config", self._directory], outrider.environment(artefact))

    def ways(self) -> set[str]:
        """How this node reaches OWNER and TWIN, as its Outrider says."""
        hops = self._get(9180, "/api/v1/discovered").get("hops", [])
        return {hop["way"] for hop in hops if hop["node"] in (OWNER, TWIN) and hop["scheme"] == "https"}

    def in_traefik(self, host: str, address: str) -> bool:
        """Whether Traefik sends visitors of the host to that address. Its pool of last resort gets none while a twin lives."""
        services = [one for one in self._get(8080, "/api/http/services") if host in one["name"] and ":unchecked" not in one["name"]]
        return any(urlsplit(url).hostname == address and state == "UP" for one in services for url, state in one.get("serverStatus", {}).items())

    def in_haproxy(self, host: str, address: str) -> bool:
        """Whether HAProxy sends visitors of the host to that address."""
        return any(host in server.backend and server.address == address and server.in_rotation for server in self.haproxy.servers())


def certify(scratch: str, more_names: Iterable[str] = ()) -> None:
    """Makes the certificate of all nodes."""
    request = "req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=nodes -addext subjectAltName=DNS:*.example.org"
    request += "".join(f",DNS:{name}" for name in more_names)
    subprocess.run(["openssl", *request.split(), "-keyout", "nodes.key", "-out", "nodes.pem"], cwd=scratch, check=True, capture_output=True)


@contextlib.contextmanager
def fleet(lan: Lan, scratch: str, artefact: str) -> Iterator[dict[str, Node]]:
    """The running nodes by name, once each hop goes the way that it is meant to."""
    certify(scratch)
    with contextlib.ExitStack() as stack:
        nodes = {name: Node(stack, lan, scratch, name) for name in NODES}
        for name, node in nodes.items():
            hosts = {OWNER: [SINGLE_NAME, TWINS_NAME], TWIN: [TWINS_NAME]}.get(name, [])
            if hosts:
                node.start_container()
            node.start_traefik(hosts)
            node.start_outrider(artefact)
        for name in (BY_PROXY, OWNER, TWIN):
            nodes[name].start_haproxy()
        await_that(f"{BY_PROXY} has proven the PROXY hop", lambda: nodes[BY_PROXY].ways() == {"proxy"}, PATIENCE, pause=0.5)
        await_that(f"{BY_HEADERS} has the hop by headers", lambda: nodes[BY_HEADERS].ways() == {"headers"}, PATIENCE, pause=0.5)
        yield nodes
