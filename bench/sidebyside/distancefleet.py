"""Two installed nodes with a long link between them, and two routes from the one to the other's containers."""

import contextlib
import csv
import itertools
import json
import os
import secrets
import struct
import subprocess
import sys
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from . import events, h2load, outrider, visitors
from .hopfleet import PATIENCE, VISITORS, VISITORS_NETWORK, certify
from .installed import InstalledNode
from .network import Lan
from .processes import await_that, running

ENTRY, OWNER = "alder", "cedar"
# Each route has a host name for the web server and one for the gRPC server, such as web-hand.example.org.
PROXY_HOP, HAND_WRITTEN = "own", "hand"
TITLES = {PROXY_HOP: "PROXY hop", HAND_WRITTEN: "hand-written"}
ROUTES = list(TITLES)
WEB, GRPC, EVENTS = "web", "grpc", "events"
WEB_PORT, GRPC_PORT, EVENTS_PORT = 8000, 8001, 8002
# h2load cannot choose its source address. So each visitor asks at another address of ENTRY, and the route to it sets the source.
ENTRY_NETWORK = "198.19.0.0/16"
RELAY = Path(outrider.ROOT, "src/test/resources/fleet/delay.py")
SMALLEST = 1000

NGINX = """
daemon off; master_process off; pid {dir}/nginx.pid; error_log {dir}/nginx.err crit;
events {{ worker_connections 4096; }}
http {{
  access_log off; keepalive_requests 1000000; client_body_temp_path {dir}; proxy_temp_path {dir}; fastcgi_temp_path {dir};
  uwsgi_temp_path {dir}; scgi_temp_path {dir};
  server {{ listen 127.0.0.1:{port} backlog=4096; root {dir}; location = / {{ return 200; }} }}
}}
"""


def _host(server: str, route: str) -> str:
    return f"{server}-{route}.example.org"


def _entry_address(visitor: int) -> str:
    return visitors.address(visitor).replace("198.18.", "198.19.", 1)


def _message(size: int) -> bytes:
    """Returns a gRPC message of that size, its prefix included."""
    return struct.pack(">BI", 0, size - 5) + os.urandom(size - 5)


class Fleet:
    """ENTRY gets the visitors, and OWNER has the containers."""

    def __init__(self, stack: contextlib.ExitStack, lan: Lan, scratch: str) -> None:
        self._lan, self._scratch = lan, scratch
        self._files = Path(scratch, "files")
        self._cable = lan.cut_open(OWNER)
        self.entry, self.owner = (InstalledNode(stack, lan, scratch, name) for name in (ENTRY, OWNER))
        with lan.entered(OWNER):
            stack.enter_context(events.serving(EVENTS_PORT))

    def install(self, sizes: set[int], visitor_count: int) -> None:
        certify(self._scratch)
        Path(self._scratch, "both.pem").write_bytes(b"".join(Path(self._scratch, f"nodes.{part}").read_bytes() for part in ("pem", "key")))
        token = secrets.token_hex(24)
        with ThreadPoolExecutor() as pool:
            list(pool.map(lambda node: node.install([ENTRY, OWNER], token), (self.entry, self.owner)))
        self._write_routers()
        self._start_containers(sizes | {SMALLEST})
        self._lan.route(VISITORS_NETWORK, VISITORS)
        self._lan.route(ENTRY_NETWORK, ENTRY)
        self._lan.choose_sources(VISITORS, ENTRY, {_entry_address(number): visitors.address(number) for number in range(visitor_count)})

    def _write_routers(self) -> None:
        containers = {WEB: f"http://127.0.0.1:{WEB_PORT}", GRPC: f"h2c://127.0.0.1:{GRPC_PORT}", EVENTS: f"http://127.0.0.1:{EVENTS_PORT}"}
        self._write_routes(self.owner, {(server, PROXY_HOP): url for server, url in containers.items()})
        by_hand = {(server, HAND_WRITTEN): f"https://{self.owner.address}" for server in (WEB, GRPC)}
        self._write_routes(self.entry, by_hand)

    def _write_routes(self, node: InstalledNode, urls: dict[tuple[str, str], str]) -> None:
        """Writes a router for each server and route. Those of ENTRY ask for the owner's host name, so all routes end at one router."""
        http: dict[str, dict[str, object]] = {"routers": {}, "services": {}, "middlewares": {}, "serversTransports": {}}
        for (server, route), url in urls.items():
            name, owners = f"{server}-{route}", _host(server, PROXY_HOP)
            router: dict[str, object] = {"rule": f"Host(`{_host(server, route)}`)", "service": name}
            balancer: dict[str, object] = {"servers": [{"url": url}]}
            if node is self.entry:
                router["middlewares"] = [name]
                http["middlewares"][name] = {"headers": {"customRequestHeaders": {"Host": owners}}}
            if route == HAND_WRITTEN:
                balancer["serversTransport"] = name
                http["serversTransports"][name] = {"serverName": owners, "rootCAs": [f"{self._scratch}/nodes.pem"]}
            http["routers"][name], http["services"][name] = router, {"loadBalancer": balancer}
        (node.etc / "traefik/dynamic/routes.yaml").write_text(json.dumps({"http": {key: part for key, part in http.items() if part}}))

    def _start_containers(self, sizes: set[int]) -> None:
        files = self._files
        files.mkdir()
        for size in sizes:
            (files / f"{size}.bin").write_bytes(_message(size))
        (files / "call").write_bytes(_message(20))
        (files / "types").write_text("application/grpc bin\n")
        (files / "nginx.conf").write_text(NGINX.format(dir=files, port=WEB_PORT))
        self.owner.run("nginx", "nginx", "-c", f"{files}/nginx.conf", "-p", str(files))
        options = ["--no-tls", "--address=127.0.0.1", f"--htdocs={files}", f"--mime-types-file={files}/types", "--trailer=grpc-status: 0"]
        self.owner.run("nghttpd", "nghttpd", *options, "--no-content-length", str(GRPC_PORT))

    def start(self, artefact: str) -> None:
        for node in (self.entry, self.owner):
            node.start(artefact)
        for node in (self.entry, self.owner):
            node.start_haproxy()

    @contextlib.contextmanager
    def link(self, round_trip_millis: int) -> Iterator[None]:
        """Connects OWNER until the block ends."""
        command = self._lan.on(Lan.SWITCH, sys.executable, str(RELAY), *self._cable, str(round_trip_millis // 2))
        with running(command, f"{self._scratch}/relay.log"):
            yield

    def control_congestion(self, algorithm: str) -> None:
        """Sets TCP's congestion control between the nodes. Call it before they connect."""
        for host in (ENTRY, OWNER):
            self._lan.control_congestion(host, algorithm)

    def congestion_controls(self) -> set[str]:
        """Returns the congestion controls of the owner's present HTTPS connections with ENTRY."""
        command = self._lan.on(OWNER, "ss", "-Htin", "state", "established", f"sport = :443 and dst {self.entry.address}")
        known = Path("/proc/sys/net/ipv4/tcp_available_congestion_control").read_text().split()
        return set(subprocess.check_output(command, text=True).split()).intersection(known)

    def await_routes(self) -> None:
        await_that(f"{ENTRY} has the PROXY hop", lambda: self.entry.hop_to(OWNER) == "proxy", PATIENCE, pause=0.5)
        await_that("all routes answer", self._all_answer, PATIENCE, pause=0.5)
        await_that("Traefik uses the PROXY hop", self._passes_haproxy, PATIENCE, pause=0.5)

    def _passes_haproxy(self) -> bool:
        before = self.hop_count("stot")
        return self._all_answer() and self.hop_count("stot") >= before + len((WEB, GRPC))

    def _all_answer(self) -> bool:
        try:
            for route, server in itertools.product(ROUTES, (WEB, GRPC)):
                self.ask(0, route, server, h2load.Requests(SMALLEST))
        except h2load.Failed:
            return False
        return True

    def ask(self, visitor: int, route: str, server: str, requests: h2load.Requests) -> float:
        """Returns the seconds that the requests take. The calling thread must be on the host VISITORS."""
        call = [f"--data={self._files}/call", "--header=content-type: application/grpc", "--header=te: trailers"]
        url = f"https://{_host(server, route)}/{requests.size}.bin"
        return h2load.seconds(requests, url, _entry_address(visitor), call if server == GRPC else [])

    def event_delays(self, node: InstalledNode) -> list[float]:
        """Returns the seconds that streamed events take to a visitor of that node."""
        return events.delays(node.address, _host(EVENTS, PROXY_HOP))

    def hop_count(self, column: str) -> int:
        """Returns one of HAProxy's counters, summed over the servers that lead to OWNER."""
        rows = csv.DictReader(self.entry.haproxy.ask("show stat -1 4 -1").splitlines())
        return sum(int(row[column]) for row in rows if row["# pxname"].startswith("outrider:hop:") and row["svname"] == OWNER)


@contextlib.contextmanager
def fleet(scratch: str, artefact: str, sizes: set[int], visitor_count: int, congestion: str) -> Iterator[Fleet]:
    """The running nodes, with a file of each size, and not yet linked. The calling thread is on the visitors' host meanwhile."""
    with Lan(ENTRY, OWNER, VISITORS) as lan, lan.entered(VISITORS), contextlib.ExitStack() as stack:
        nodes = Fleet(stack, lan, scratch)
        nodes.control_congestion(congestion)
        nodes.install(sizes, visitor_count)
        nodes.start(artefact)
        yield nodes
