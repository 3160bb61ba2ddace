"""What a node costs as the fleet grows: at the start, at rest, and for each new container, beside the Traefik on the same node."""

import contextlib
import itertools
import os
import statistics
import threading
import time
from collections import defaultdict
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass

from . import figures, network, outrider, scalefleet
from .hopfleet import PATIENCE
from .processes import await_that, cpu_seconds, rss_mib
from .scalefleet import CLIENT, ScaleNode
from .usualfleet import NODES

SIZES = [60, 600]
# The threads reach their longest rest 50 s after the last change, and each application is probed once a minute.
WARM_UP, REST = 60, 60
# The first probes of all hosts and paths, and the first handshakes, are paced.
CONTAINERS_SETTLED_PER_SECOND = 6
CHANGES, AFTER_A_CHANGE = 5, 5
DRAINS, BETWEEN_DRAINS = 5, 1.3
POLL = 0.1
HOW = (
    "Three nodes run Traefik, HAProxy and Outrider on the installer's files, in network namespaces. A stand-in for Docker lists the containers. "
    "Among twenty, four have access control, two share a host by its path, two have two hosts, one is a copy and one uses TLS passthrough. "
    "One in sixty has a pattern of hosts, and two thirds have a volume. "
    "All figures are of the first node, while the containers start on the second. The CPU for a new container "
    f"includes the {AFTER_A_CHANGE} s after it. The drains are made while a container starts each second. "
    "The fleets of a size rest at the same time, and take turns for all else. The start and the drains are measured once. "
    "The second fleet starts while the first still probes its sites, so the starts and their failed probes do not compare. "
    "Each other cell has the median of the rounds, with their range."
)


@dataclass(frozen=True)
class _Cpu:
    """Seconds on a processor."""

    outrider: float
    traefik: float

    @staticmethod
    def of(node: ScaleNode) -> _Cpu:
        return _Cpu(cpu_seconds(node.outrider.pid), cpu_seconds(node.started["traefik"].pid))

    def figures_since(self, before: _Cpu, subject: str, divisor: float) -> dict[str, float]:
        ours, traefiks = self.outrider - before.outrider, self.traefik - before.traefik
        return {f"CPU {subject}, ms": 1000 * ours / divisor, f"CPU {subject}, times Traefik's": ours / traefiks}


def measure(scratch: str, builds: list[outrider.Build], sizes: list[int], rounds: int, say: Callable[[str], None]) -> str:
    if not network.available(lossy=False):
        return "Left out: it takes root and ip to make network namespaces.\n"
    columns: dict[str, dict[str, list[float]]] = defaultdict(lambda: defaultdict(list))
    for size in sizes:
        with contextlib.ExitStack() as stack:
            labels = [build.label(f"{size:,} containers") for build in builds]
            for column, sample in _samples(dict(zip(labels, install(stack, scratch, builds, size), strict=True)), size, rounds):
                say(f"scale, {column}: " + "; ".join(f"{name} {_number(value)}" for name, value in sample.items()))
                for name, value in sample.items():
                    columns[column][name].append(value)
    names = next(iter(columns.values()))
    return figures.table(["", *columns], [[name, *(_cell(column[name]) for column in columns.values())] for name in names])


def install(stack: contextlib.ExitStack, scratch: str, builds: list[outrider.Build], size: int) -> list[list[ScaleNode]]:
    """Installs a fleet for each build, which lasts as long as the stack."""

    def fleet_of(build: outrider.Build, own: contextlib.ExitStack) -> list[ScaleNode]:
        directory = os.path.join(scratch, f"{build.name}{size}")
        os.makedirs(directory)
        return own.enter_context(scalefleet.fleet(own.enter_context(network.Lan(*NODES, CLIENT)), directory, build, size))

    with ThreadPoolExecutor() as pool:
        begun = [pool.submit(fleet_of, build, stack.enter_context(contextlib.ExitStack())) for build in builds]
    return [one.result() for one in begun]


def _number(value: float) -> str:
    return f"{value:,.0f}" if value >= 20 or value == int(value) else f"{value:.1f}" if value >= 3 else f"{value:.2f}"


def _cell(values: list[float]) -> str:
    low, high = _number(min(values)), _number(max(values))
    return _number(statistics.median(values)) + ("" if low == high else f" ({low} to {high})")


def _samples(fleets: dict[str, list[ScaleNode]], containers: int, rounds: int) -> Iterator[tuple[str, dict[str, float]]]:
    """The fleets rest at the same time, and take turns for all else."""
    for name, nodes in fleets.items():
        yield name, {"from the start until all sites are served, s": start(nodes, containers)}
    time.sleep(WARM_UP + containers / CONTAINERS_SETTLED_PER_SECOND)
    for _ in range(rounds):
        before = {name: _Cpu.of(nodes[0]) for name, nodes in fleets.items()}
        time.sleep(REST)
        yield from [(name, _Cpu.of(nodes[0]).figures_since(before[name], "for a second at rest", REST)) for name, nodes in fleets.items()]
    for number, (name, nodes) in itertools.product(range(rounds), fleets.items()):
        yield name, _changes(nodes, f"new{number}-")
    for name, nodes in fleets.items():
        yield name, {f"until HAProxy has a drain, slowest of {DRAINS}, s": max(_drain_among_changes(*nodes[:2]))}
        yield name, {"`front_door_failed` on all nodes": sum(node.warnings("front_door_failed") for node in nodes)}


def _changes(nodes: list[ScaleNode], prefix: str) -> dict[str, float]:
    first, second = nodes[:2]
    before = _Cpu.of(first)
    waits = []
    for number in range(CHANGES):
        waits.append(add_container(f"{prefix}{number}", second, first, 2 * POLL))
        time.sleep(AFTER_A_CHANGE)
    return _Cpu.of(first).figures_since(before, "for a new container", CHANGES) | {
        "until another node serves it, median s": statistics.median(waits),
        "memory without the executable's pages, MiB": rss_mib(first.outrider.pid, "RssAnon"),
    }


def start(nodes: list[ScaleNode], containers: int) -> float:
    """Starts all nodes, and returns the time until the first serves a site of each."""
    began = time.monotonic()
    for node in nodes:
        node.start_traefik()
        node.start_outrider()
    for node in nodes:
        node.start_haproxy()
        node.await_filtering()
    for site, owner in scalefleet.last_plain_sites(nodes, containers):
        with nodes[0].client(site, owner) as client:
            await_that(f"{nodes[0].name} serves {site}", client.is_served, 4 * PATIENCE, nodes[0].outrider, 2 * POLL)
    return time.monotonic() - began


def add_container(site: str, owner: ScaleNode, other: ScaleNode, poll: float) -> float:
    """Starts a container, and returns the time until the other node serves it."""
    with other.client(site, owner) as client:
        began = time.monotonic()
        owner.start_container(site)
        await_that(f"{other.name} serves {site}", client.is_served, PATIENCE, other.outrider, poll)
        return time.monotonic() - began


def _drain_among_changes(node: ScaleNode, busy: ScaleNode) -> list[float]:
    done = threading.Event()

    def start_containers() -> None:
        for number in range(int(DRAINS * PATIENCE)):
            busy.start_container(f"more{number}")
            if done.wait(1):
                return

    changes = threading.Thread(target=start_containers)
    changes.start()
    try:
        return [_drain(node, busy.address) for _ in range(DRAINS)]
    finally:
        done.set()
        changes.join()


def _drain(node: ScaleNode, address: str) -> float:
    """Drains one copy of a site, and returns the time from the start of the command until the node's HAProxy spares that copy."""
    host = scalefleet.pool_on_the_other_nodes()
    target = f"{host}/{address}:443"

    def is_in_rotation() -> bool:
        return any(server.backend.endswith(f":{host}") and server.address == address and server.in_rotation for server in node.haproxy.servers())

    await_that(f"HAProxy has {target}", is_in_rotation, PATIENCE, node.outrider, POLL)
    time.sleep(BETWEEN_DRAINS)
    began = time.monotonic()
    with node.command("drain", target):
        await_that(f"HAProxy spares {target}", lambda: not is_in_rotation(), PATIENCE, node.outrider, POLL / 5)
        waited = time.monotonic() - began
    with node.command("undrain", target):
        return waited
