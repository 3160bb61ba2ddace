"""How the time and memory of each job grow with the registry."""

import contextlib
import http.client
import json
import os
import signal
import subprocess
import tempfile
import time
from collections.abc import Callable

from . import farm, figures, haproxy, outrider
from .processes import await_that, free_port, running

NODES = 3
CHANGES = 5
ROUTES = ["/api/v1/status", "/api/v1/overview", "/api/v1/page", "/api/v1/services", "/metrics"]
HOW = (
    f"Each service has {NODES} HTTP backends, checked every 2 s; a registry may have 6,000 such services. Times are in seconds, and "
    f"those of commands include their own start. Changes, routes and drains are the median of {CHANGES} trials, and the rest is of one "
    "run. A *change* adds a service, and lasts until Traefik's file has it, or until HAProxy answers for it after `haproxy -c` and a "
    "reload. HAProxy's *own check and reload* are those two steps without Outrider's, beside the same checks. "
    "*Servers lost* are those missing from Traefik's file or from HAProxy's rotation at the worst moment of a restart of "
    "Outrider."
)


def _text(path: str) -> str:
    try:
        with open(path) as file:
            return file.read()
    except FileNotFoundError:
        return ""


def _seconds(job: Callable[[], object]) -> float:
    began = time.monotonic()
    job()
    return time.monotonic() - began


class TraefiksFile:
    """Only renders the file. No Traefik runs, because its time to read the file is not Outrider's."""

    title = "Traefik's file"

    def __init__(self, directory: str, stack: contextlib.ExitStack) -> None:
        os.makedirs(os.path.join(directory, "traefik"))
        self.output = os.path.join(directory, "traefik", "all.yaml")
        self.settings = f'templates: [{{input: "builtin:traefik-http", output: {self.output}}}]\n'

    def start(self) -> dict[str, float]:
        return {}

    def reload(self) -> dict[str, float]:
        return {}

    def has(self, name: str) -> bool:
        return f'"{name}"' in _text(self.output)

    def servers(self) -> int:
        return _text(self.output).count("url:")


class RunningHaproxy:
    title = "HAProxy"

    def __init__(self, directory: str, stack: contextlib.ExitStack) -> None:
        # Short: a UNIX socket's path has at most 107 bytes.
        self.sockets = stack.enter_context(tempfile.TemporaryDirectory(prefix="ob"))
        self.stack, self.port, self.output = stack, free_port(), os.path.join(directory, "haproxy.cfg")
        self.runtime = haproxy.Runtime(f"{self.sockets}/s")
        self.settings = (
            f'haproxy: {{socket: {self.sockets}/s, master_socket: {self.sockets}/m, http_bind: "127.0.0.1:{self.port}"}}\n'
            f'templates: [{{input: "builtin:haproxy-http", output: {self.output}}}]\n'
        )

    def start(self) -> dict[str, float]:
        own = _seconds(lambda: subprocess.run(["haproxy", "-c", "-f", self.output], check=True, capture_output=True))
        command = ["haproxy", "-W", "-db", "-S", f"{self.sockets}/m", "-f", self.output]
        self.master = self.stack.enter_context(running(command, f"{self.output}.log"))
        await_that("HAProxy answers", lambda: self.has("s0.bench"), 120, self.master)
        return {"HAProxy's own `haproxy -c`": own}

    def reload(self) -> dict[str, float]:
        """HAProxy's share of a change: it checks its file and reloads, beside the same health checks."""
        before = self.runtime.worker()

        def check_and_reload() -> None:
            subprocess.run(["haproxy", "-c", "-f", self.output], check=True, capture_output=True)
            self.master.send_signal(signal.SIGUSR2)
            await_that("a new worker answers", lambda: self.runtime.worker() not in (0, before) or bool(time.sleep(0.05)), 120, self.master)

        return {"HAProxy's own check and reload": _seconds(check_and_reload)}

    def has(self, name: str) -> bool:
        with contextlib.closing(http.client.HTTPConnection("127.0.0.1", self.port, timeout=30)) as connection:
            try:
                connection.request("GET", "/", headers={"Host": name})
                return connection.getresponse().status == 200
            except (OSError, http.client.HTTPException):
                return False

    def servers(self) -> int:
        rows = (line.split() for line in self.runtime.ask("show servers state").splitlines()[2:])
        return sum(1 for row in rows if len(row) > 8 and int(row[7]) > 0 and not int(row[6]) & haproxy.OUT_BITS)


Edge = TraefiksFile | RunningHaproxy


def measure(scratch: str, artefacts: list[str], sizes: list[int], say: Callable[[str], None]) -> str:
    tables = []
    for kind in (TraefiksFile, RunningHaproxy):
        columns = {}
        for artefact in artefacts:
            for size in sizes:
                say(f"growth, {kind.title}, {size} services, {artefact}")
                directory = os.path.join(scratch, f"growth-{kind.__name__}-{artefact}-{size}")
                os.makedirs(directory)
                with farm.nginx(directory) as nginx, contextlib.ExitStack() as stack:
                    columns[f"{size:,}, {artefact}"] = Run(directory, artefact, size, nginx, kind(directory, stack)).measure()
        jobs = next(iter(columns.values()))
        tables.append(figures.table([kind.title, *columns], [[job, *(column[job] for column in columns.values())] for job in jobs]))
    return "\n".join(tables)


class Run:
    """One Outrider with so many services, from lint to its second start."""

    def __init__(self, directory: str, artefact: str, size: int, nginx: farm.Nginx, edge: Edge) -> None:
        self.directory, self.artefact, self.edge = directory, artefact, edge
        self.nodes = nginx.addresses(NODES)
        # Leave room for the services that the changes add, even at the registry's size limit.
        self.size = size - CHANGES
        groups = [farm.Group(f"s{i}.bench", "http", self.nodes) for i in range(self.size)]
        self.api = outrider.Api(outrider.write_configuration(directory, groups, None))
        self.append("watcher.yaml", edge.settings)

    def append(self, name: str, text: str) -> None:
        with open(os.path.join(self.directory, name), "a") as file:
            file.write(text)

    def words(self, *words: str) -> list[str]:
        return [*outrider.command(self.artefact), *words, "--config", self.directory]

    def command(self, *words: str) -> float:
        environment = {**os.environ, **outrider.environment(self.artefact)}
        return _seconds(lambda: subprocess.run(self.words(*words), env=environment, check=True, capture_output=True))

    def sidecar(self) -> contextlib.AbstractContextManager[subprocess.Popen]:
        return running(self.words("run"), os.path.join(self.directory, "outrider.log"), outrider.environment(self.artefact))

    def until(self, what: str, holds: Callable[[], bool], process: subprocess.Popen) -> float:
        return _seconds(lambda: await_that(what, lambda: holds() or bool(time.sleep(0.05)), 180, process))

    def is_checked(self) -> bool:
        try:
            return self.api.probes() >= self.size * NODES
        except OSError:
            return False

    def is_live(self) -> bool:
        time.sleep(0.5)
        return [one["state"] for one in json.loads(self.api.get("/api/v1/page?service=none"))["outputs"]] == ["live"]

    def change(self, name: str, process: subprocess.Popen) -> float:
        self.until("the file is live", self.is_live, process)
        self.append("services.yaml", f'  {name}: {{backends: ["{self.nodes[0]}"]}}\n')
        return self.until(f"{name} is there", lambda: self.edge.has(name), process)

    def measure(self) -> dict[str, str]:
        times = {"lint": self.command("lint")}
        with self.sidecar() as process:
            times["start, until as many checks as backends"] = self.until("all are checked", self.is_checked, process)
            times["then until the file is there"] = self.until("the file is there", lambda: os.path.exists(self.edge.output), process)
            times |= self.edge.start()
            times["change"] = figures.median([self.change(f"new{i}.bench", process) for i in range(CHANGES)])
            self.until("the file is live", self.is_live, process)
            times |= self.edge.reload()
            self.until("the file is live", self.is_live, process)
            for route in ROUTES:
                times[route] = figures.median([_seconds(lambda: self.api.get(route)) for _ in range(CHANGES)])
            times["drain"] = figures.median([self.command("drain", f"s{i}.bench/{self.nodes[0]}") for i in range(CHANGES)])
            times["render"] = self.command("render")
            most = int(_text(f"/proc/{process.pid}/status").split("VmHWM:")[1].split()[0]) // 1024
        found = {job: f"{seconds:.2f}" for job, seconds in times.items()}
        return found | {"most memory, MiB": str(most), "servers lost by a restart": str(self.lost_by_a_restart())}

    def lost_by_a_restart(self) -> int:
        servers = [self.edge.servers()]

        def has_rendered() -> bool:
            live = self.is_checked() and self.is_live()
            servers.append(self.edge.servers())
            return live

        with self.sidecar() as process:
            self.until("it has rendered again", has_rendered, process)
        return servers[0] - min(servers)
