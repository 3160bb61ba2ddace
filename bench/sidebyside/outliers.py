"""How many requests still meet a twin whose health path passes while visitors' requests fail. All edges are measured at the same time."""

import asyncio
import contextlib
import itertools
import os
import time

from . import figures, outrider
from .processes import Missed, await_that, free_port, running
from .reload import TRAEFIK

RATE = 10  # Requests a second to each site at each edge, each on a new connection.
GIVES_UP = 2.0
SETTLED = 10.0
OBSERVE = "check inter 2s fastinter 250ms fall 3 rise 2 observe layer7 error-limit 3 on-error mark-down"
# What the failing copy does, and the paths that visitors ask for in turn. /boom fails at both twins.
FAULTS = {
    "fails": ("every page answers 500", ["/cart"]),
    "hangs": ("every page hangs", ["/cart"]),
    "fails-in-part": ("all but the front page answer 500", ["/cart"]),
    "hangs-in-part": ("all but the front page hang", ["/cart"]),
    "provoked": ("no fault; every other request is for a page that fails everywhere", ["/cart", "/boom"]),
}
HOW = (
    f"Each site has two copies whose `/healthz` always passes, and gets {RATE} requests/s from clients that give up after {GIVES_UP:.0f} s. "
    f"The table counts the requests from {SETTLED:.0f} s after the fault on: the share that met the failing copy, and the share of all requests "
    f"for `/cart` that failed. HAProxy alone has `{OBSERVE}`."
)


class Site:
    """Two twins and their visitors, at one edge."""

    def __init__(self, fault: str):
        self.fault, self.host = fault, f"{fault}.bench.test"
        self.ports = {"sick": free_port(), "well": free_port()}
        self.began: float | None = None
        self.late = 0.0
        self.sent, self.at_sick, self.carts, self.failed = 0, set(), 0, 0

    async def listen(self, stack: contextlib.AsyncExitStack) -> None:
        for twin, port in self.ports.items():
            server = await asyncio.start_server(lambda reader, writer, twin=twin: self._serve(twin, reader, writer), "127.0.0.1", port)
            stack.callback(server.close)

    async def _serve(self, twin: str, reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        with contextlib.closing(writer), contextlib.suppress(OSError, EOFError, asyncio.CancelledError):
            while True:
                path, _, counted = (await reader.readuntil(b"\r\n\r\n")).split()[1].decode().partition("?")
                if counted and twin == "sick":
                    self.at_sick.add(counted)
                spared = path == "/healthz" or (path == "/" and self.fault.endswith("in-part"))
                sick = twin == "sick" and self.began is not None and not spared
                if sick and self.fault.startswith("hangs"):
                    await reader.read()
                    return
                status = 500 if path == "/boom" or (sick and self.fault.startswith("fails")) else 200
                writer.write(f"HTTP/1.1 {status} X\r\nContent-Length: {len(twin)}\r\n\r\n{twin}".encode())

    async def ask(self, port: int, target: str) -> bytes:
        with contextlib.suppress(OSError, asyncio.TimeoutError):
            async with asyncio.timeout(GIVES_UP):
                reader, writer = await asyncio.open_connection("127.0.0.1", port)
                with contextlib.closing(writer):
                    writer.write(f"GET {target} HTTP/1.1\r\nHost: {self.host}\r\nConnection: close\r\n\r\n".encode())
                    return await reader.read()
        return b""

    async def await_both_twins(self, port: int) -> None:
        seen, end = set(), time.monotonic() + 120
        while not {b"sick", b"well"} <= seen:
            if time.monotonic() > end:
                raise Missed(f"{self.host} is not served by both twins")
            seen.add((await self.ask(port, "/cart"))[-4:])
            await asyncio.sleep(0.2)

    async def visit(self, port: int, seconds: float) -> None:
        self.began = time.monotonic()
        async with asyncio.TaskGroup() as under_way:
            for number, path in zip(range(int((SETTLED + seconds) * RATE)), itertools.cycle(FAULTS[self.fault][1])):
                await asyncio.sleep(max(0.0, self.began + number / RATE - time.monotonic()))
                self.late = max(self.late, time.monotonic() - self.began - number / RATE)
                under_way.create_task(self._counted(port, path, number) if number >= SETTLED * RATE else self.ask(port, path))

    async def _counted(self, port: int, path: str, number: int) -> None:
        answer = await self.ask(port, f"{path}?{number}")
        self.sent += 1
        self.carts += path == "/cart"
        self.failed += path == "/cart" and not answer.startswith(b"HTTP/1.1 200")

    def cell(self) -> str:
        return f"{100 * len(self.at_sick) / self.sent:.1f} % / {100 * self.failed / self.carts:.1f} %"


def _write(directory: str, name: str, text: str) -> str:
    os.makedirs(directory, exist_ok=True)
    with open(os.path.join(directory, name), "w") as file:
        file.write(text)
    return file.name


def _haproxy_alone(stack: contextlib.ExitStack, directory: str, sites: list[Site], port: int, _: str) -> None:
    text = "defaults\n  mode http\n  timeout connect 500ms\n  timeout client 1m\n  timeout server 1m\n"
    text += f"frontend in\n  bind 127.0.0.1:{port}\n  use_backend %[req.hdr(host)]\n"
    for site in sites:
        text += f"backend {site.host}\n  balance roundrobin\n  option httpchk GET /healthz\n"
        text += "".join(f"  server {twin} 127.0.0.1:{at} {OBSERVE}\n" for twin, at in site.ports.items())
    stack.enter_context(running(["haproxy", "-db", "-f", _write(directory, "haproxy.cfg", text)], f"{directory}/haproxy.log"))


def _outrider(stack: contextlib.ExitStack, directory: str, sites: list[Site], artefact: str, edge: str, output: str) -> None:
    backends = {site.host: [f"127.0.0.1:{port}" for port in site.ports.values()] for site in sites}
    _write(directory, "services.yaml", "version: 1\nhttp:\n" + "".join(f"  {host}: {{check: {{path: /healthz}}, backends: {at}}}\n" for host, at in backends.items()))
    _write(directory, "watcher.yaml", f"node: bench\nstate_dir: {directory}/state\napi: {{listen: '127.0.0.1:{free_port()}'}}\n{edge}")
    command = outrider.command(artefact) + ["run", "--config", directory]
    process = stack.enter_context(running(command, f"{directory}/outrider.log", outrider.environment(artefact)))
    await_that("Outrider has written its file", lambda: os.path.exists(output), 120, process, 0.1)


def _with_haproxy(stack: contextlib.ExitStack, directory: str, sites: list[Site], port: int, artefact: str) -> None:
    output = f"{directory}/haproxy.cfg"
    edge = f"haproxy: {{socket: {directory}/admin.sock, master_socket: {directory}/master.sock, http_bind: '127.0.0.1:{port}'}}\n"
    _outrider(stack, directory, sites, artefact, edge + f"templates: [{{input: 'builtin:haproxy-http', output: {output}}}]\n", output)
    stack.enter_context(running(["haproxy", "-W", "-S", f"{directory}/master.sock", "-f", output], f"{directory}/haproxy.log"))


def _with_traefik(stack: contextlib.ExitStack, directory: str, sites: list[Site], port: int, artefact: str) -> None:
    output, metrics = f"{directory}/dynamic/outrider.yaml", free_port()
    os.makedirs(f"{directory}/dynamic")
    options = [f"--entryPoints.web.address=127.0.0.1:{port}", f"--entryPoints.traefik.address=127.0.0.1:{metrics}", "--metrics.prometheus=true"]
    options += [f"--providers.file.directory={directory}/dynamic", "--providers.providersThrottleDuration=200ms", "--global.checkNewVersion=false"]
    stack.enter_context(running([TRAEFIK, *options], f"{directory}/traefik.log"))
    edge = f"traefik: {{http_entrypoint: web, metrics: 'http://127.0.0.1:{metrics}/metrics'}}\n"
    _outrider(stack, directory, sites, artefact, edge + f"templates: [{{input: 'builtin:traefik-http', output: {output}}}]\n", output)


def measure(scratch: str, artefact: str, seconds: float, say) -> str:
    edges = {"HAProxy alone, observe layer7": _haproxy_alone, f"Outrider {artefact}, HAProxy": _with_haproxy}
    if os.access(TRAEFIK, os.X_OK):
        edges[f"Outrider {artefact}, Traefik"] = _with_traefik
    sites = {edge: [Site(fault) for fault in FAULTS] for edge in edges}
    ports = {edge: free_port() for edge in edges}

    async def run() -> None:
        everywhere = [(site, ports[edge]) for edge in edges for site in sites[edge]]
        async with contextlib.AsyncExitStack() as stack:
            for site, _ in everywhere:
                await site.listen(stack)
            for number, (edge, start) in enumerate(edges.items()):
                await asyncio.to_thread(start, stack, os.path.join(scratch, f"outliers{number}"), sites[edge], ports[edge], artefact)
            await asyncio.gather(*(site.await_both_twins(port) for site, port in everywhere))
            await asyncio.sleep(5)  # Outrider has read the counters once.
            say(f"copies that fail requests, {SETTLED + seconds:.0f} s")
            await asyncio.gather(*(site.visit(port, seconds) for site, port in everywhere))

    asyncio.run(run())
    rows = [[what, *(sites[edge][number].cell() for edge in edges)] for number, (what, _) in enumerate(FAULTS.values())]
    # The twins share this process with the visitors. If it stands still for a check's timeout, the figures are those of a busy machine.
    late = max(site.late for some in sites.values() for site in some)
    return figures.table(["at the failing copy / failed", *edges], rows) + f"\nThe latest request was sent {1000 * late:.0f} ms late.\n"
