"""How soon a name of one node is served by another, and what reading Traefik costs, with few names and with many."""

import contextlib
import glob
import http.client
import json
import os
import ssl
import subprocess
import time
from collections.abc import Callable

from . import farm, figures, outrider
from .processes import Missed, await_that, cpu_seconds, free_port, rss_mib, running

TRAEFIK = os.path.join(os.environ.get("OUTRIDER_CACHE", os.path.expanduser("~/.cache/outrider")), "traefik", "3.6", "traefik")
HOW = (
    "Each node runs a Traefik and an Outrider on loopback. The names are spread evenly over the nodes, and come by Traefik's REST "
    "provider as they would by labels. The first node is measured. A name is added on the second node, and the time runs from that "
    "node's first answer until the first node answers too, over TLS. *Traefik alone* is the part of that time after Outrider has "
    "written its file. *Reading* is the share of a core that reading Traefik's API takes. *Hop* is how much longer a request on an open"
    " connection takes through the first node, and *plain* is the same with a router written by hand."
)


class Node:
    """A Traefik and an Outrider, with their files."""

    def __init__(self, scratch: str, number: int, backend: str) -> None:
        self.scratch, self.number, self.backend = scratch, number, backend
        self.directory = os.path.join(scratch, f"node{number}")
        self.file = os.path.join(self.directory, "dynamic", "outrider.yaml")
        self.edge, self.rest, self.api = free_port(), free_port(), free_port()
        self.names: list[str] = []
        self.tls = ssl.create_default_context(cafile=f"{scratch}/nodes.pem")
        self.tls.check_hostname = False
        os.makedirs(os.path.dirname(self.file))

    def _write(self, name: str, content: dict) -> str:
        with open(os.path.join(self.directory, name), "w") as file:
            json.dump(content, file, indent=1)
            return file.name

    def traefik(self) -> contextlib.AbstractContextManager[subprocess.Popen]:
        certificate = {"certFile": f"{self.scratch}/nodes.pem", "keyFile": f"{self.scratch}/nodes.key"}
        self._write("dynamic/tls.yaml", {"tls": {"stores": {"default": {"defaultCertificate": certificate}}}})
        settings = {
            "global": {"checkNewVersion": False},
            "api": {"insecure": self.number > 0},
            "entryPoints": {
                "websecure": {"address": f"127.0.0.1:{self.edge}", "forwardedHeaders": {"trustedIPs": ["127.0.0.0/8"]}},
                "traefik": {"address": f"127.0.0.1:{self.rest}"},
            },
            "providers": {"providersThrottleDuration": "200ms", "rest": {"insecure": True}, "file": {"directory": os.path.dirname(self.file)}},
        }
        return running([TRAEFIK, "--configfile=" + self._write("traefik.yaml", settings)], f"{self.directory}/traefik.log")

    def outrider(self, artefact: str, nodes: list["Node"]) -> contextlib.AbstractContextManager[subprocess.Popen]:
        measured = self.number == 0
        services: dict = {"version": 1, "nodes": {f"node{node.number}": {} for node in nodes}}
        watcher: dict = {
            "node": f"node{self.number}",
            "public": False,
            "state_dir": f"{self.directory}/state",
            "api": {"listen": f"127.0.0.1:{self.api}"},
            "peers": {"list": [{"node": f"node{node.number}", "url": f"http://127.0.0.1:{node.api}"} for node in nodes[1:] if measured]},
            "discovery": {"edge": f"https://127.0.0.1:{self.edge}", "ca_file": f"{self.scratch}/nodes.pem"},
        }
        if measured:
            watcher["templates"] = [{"input": "builtin:traefik-http", "output": self.file}]
        else:
            services["nodes"] = {f"node{self.number}": {}}
            watcher["discovery"]["traefik"] = f"http://127.0.0.1:{self.rest}"
            watcher["health_checks"] = {"interval": "10m"}
        self._write("services.yaml", services)
        self._write("watcher.yaml", watcher)
        command = outrider.command(artefact) + ["run", "--config", self.directory]
        return running(command, f"{self.directory}/outrider.log", outrider.environment(artefact))

    def add(self, count: int) -> str:
        """Gives its Traefik more names, and returns the last one when that answers."""
        self.names += [f"app{self.number}-{len(self.names) + more}" for more in range(count)]
        routers = {name: {"rule": f"Host(`{name}.example.org`)", "entryPoints": ["websecure"], "tls": {}, "service": name} for name in self.names}
        services = {name: {"loadBalancer": {"servers": [{"url": self.backend}]}} for name in self.names}
        body = json.dumps({"http": {"routers": routers, "services": services}})
        await_that("Traefik takes names", lambda: _is_ok(http.client.HTTPConnection("127.0.0.1", self.rest, timeout=5), "PUT", "/api/providers/rest", body, {}), 60)
        self.await_name(self.names[-1])
        return self.names[-1]

    def await_name(self, name: str) -> None:
        with contextlib.closing(http.client.HTTPSConnection("127.0.0.1", self.edge, timeout=5, context=self.tls)) as kept:
            await_that(f"node{self.number} answers for {name}", lambda: _is_ok(kept, "GET", "/", None, {"Host": f"{name}.example.org"}), 180)

    def pass_on(self, name: str, other: "Node") -> None:
        """Routes /plain of that name to the other node, as an operator would without Outrider."""
        router = {"rule": f"Host(`{name}.example.org`) && Path(`/plain`)", "priority": 1000, "entryPoints": ["websecure"], "tls": {}, "service": "plain"}
        service = {"loadBalancer": {"serversTransport": "plain", "servers": [{"url": f"https://127.0.0.1:{other.edge}"}]}}
        transport = {"insecureSkipVerify": True, "disableHTTP2": True}
        self._write("dynamic/plain.yaml", {"http": {"routers": {"plain": router}, "services": {"plain": service}, "serversTransports": {"plain": transport}}})

    def is_settled(self, names: int) -> bool:
        time.sleep(1)
        return json.loads(outrider.Api(self.api).get("/api/v1/status"))["backends"]["healthy"] >= names


def _is_ok(connection: http.client.HTTPConnection, method: str, path: str, body: str | None, headers: dict[str, str]) -> bool:
    try:
        connection.request(method, path, body, headers)
        answer = connection.getresponse()
        answer.read()
        return answer.status == 200
    except (OSError, http.client.HTTPException):
        connection.close()
        return False


def _reading_seconds(pid: int) -> float:
    """Returns the CPU seconds of the thread that polls Traefik."""
    for task in glob.glob(f"/proc/{pid}/task/*"):
        with contextlib.suppress(FileNotFoundError), open(f"{task}/comm") as name, open(f"{task}/schedstat") as times:
            if "traefik-poller" in name.read():
                return int(times.read().split()[0]) / 1e9
    raise LookupError("Outrider has no thread that reads Traefik")


def _hop(first: Node, owner: Node) -> str:
    def median_millis(node: Node, path: str) -> float:
        times = []
        with contextlib.closing(http.client.HTTPSConnection("127.0.0.1", node.edge, timeout=5, context=node.tls)) as kept:
            for _ in range(500):
                began = time.perf_counter()
                if not _is_ok(kept, "GET", path, None, {"Host": f"{owner.names[-1]}.example.org"}):
                    raise Missed(f"node{node.number} fails a request")
                times.append(time.perf_counter() - began)
        return 1000 * figures.median(times)

    def over_local(path: str) -> float:
        return figures.median([median_millis(first, path) - median_millis(owner, path) for _ in range(5)])

    ours = over_local("/")
    first.pass_on(owner.names[-1], owner)
    # Wait until Traefik has read the file and Outrider has updated its own.
    time.sleep(10)
    return f"{ours:.2f} / {over_local('/plain'):.2f}"


def _fleet(scratch: str, artefact: str, others: str, backend: str, size: int, names: int, trials: int, window: float) -> list[str]:
    nodes = [Node(scratch, number, backend) for number in range(size)]
    with contextlib.ExitStack() as stack:
        for node in reversed(nodes):
            stack.enter_context(node.traefik())
            node.add(len(range(node.number, names, size)))
            pid = stack.enter_context(node.outrider(others if node.number else artefact, nodes)).pid
        for node in nodes:
            nodes[0].await_name(node.names[-1])
        await_that("all names are checked", lambda: nodes[0].is_settled(names), 300)
        live, loading = [], []
        for trial in range(trials):
            # Vary the pause, so that the trials are not in step with any polling interval.
            time.sleep(2 + trial * 0.137 % 1)
            name = nodes[1].add(1)
            began = time.time()
            nodes[0].await_name(name)
            live.append(time.time() - began)
            loading.append(time.time() - os.path.getmtime(nodes[0].file))
        time.sleep(2)
        reading, whole = _reading_seconds(pid), cpu_seconds(pid)
        time.sleep(window)
        shares = [f"{100 * seconds / window:.2f} %" for seconds in (_reading_seconds(pid) - reading, cpu_seconds(pid) - whole)]
        return [f"{figures.median(live):.2f} / {max(live):.2f}", f"{figures.median(loading):.2f}", *shares, f"{rss_mib(pid):.0f} MiB", _hop(nodes[0], nodes[1])]


def measure(scratch: str, artefacts: list[str], trials: int, window: float, say: Callable[[str], None]) -> str:
    rows = []
    with farm.nginx(scratch) as nginx:
        server = nginx.addresses(1)[0]
        for artefact in artefacts:
            for size, names in [(3, 40), (10, 1000)]:
                say(f"{artefact}: {names} names on {size} nodes")
                directory = os.path.join(scratch, f"discovery-{artefact}-{size}")
                os.makedirs(directory)
                request = "req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=nodes -addext subjectAltName=DNS:*.example.org"
                subprocess.run(["openssl", *request.split(), "-keyout", "nodes.key", "-out", "nodes.pem"], cwd=directory, check=True, capture_output=True)
                others = "native" if os.access(outrider.NATIVE, os.X_OK) else artefact
                measured = _fleet(directory, artefact, others, f"http://{server.host}:{server.port}", size, names, trials, window if names > 100 else window / 6)
                rows.append([f"{names:,} on {size} nodes", artefact, *measured])
    return figures.table(["names", "Outrider", "served by another node, median / worst s", "Traefik alone, s", "reading", "all of Outrider", "RSS", "hop / plain, ms"], rows)
