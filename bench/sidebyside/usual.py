"""The usual node: what Outrider costs, and what it asks of Traefik and the applications, while no visitor comes."""

import contextlib
import os
import shutil
import statistics
import time
from collections.abc import Callable
from dataclasses import dataclass, field

from . import figures, network, outrider, threads
from .processes import cpu_seconds, rss_mib
from .usualfleet import NODES, PROMETHEUS, UsualNode, fleet

SIZES = [60, 1000]
# The rarest job of an idle node, the reading of all routers, comes once in this time.
WINDOW = 300
# The threads reach their longest rest 50 s after the last change.
WARM_UP = 90
SCRAPE_INTERVAL = 15
# The health check of the service outrider in compose.yaml.
HEALTH_CHECK, HEALTH_INTERVAL = ("status", "--live"), 10
COMMANDS, COMMAND_TRIALS = [("run", "--help"), HEALTH_CHECK], 21
HOW = (
    "Three idle nodes run Traefik, HAProxy, Redis, Sentinel and Outrider on the installer's files, in network namespaces. A stand-in for Docker lists "
    "the containers, a third on each node. Ten are copies, and one in five is behind an auth server. The Redis primary is on alder. Outrider is "
    f"scraped every {SCRAPE_INTERVAL} s, and its health check runs every {HEALTH_INTERVAL} s, without Docker's work to start it. RSS is given as the "
    "mean and the peak after a warm-up. Its *anonymous* part leaves out the pages of the executable, which Linux can drop."
)


@dataclass(frozen=True)
class _Reading:
    cpu: float
    by_thread: threads.Threads
    logged: int
    asked: int
    neighbours: dict[str, float]

    @staticmethod
    def of(node: UsualNode) -> "_Reading":
        pid = node.outrider.pid
        neighbours = {name: cpu_seconds(other) for name, other in node.neighbours().items()}
        return _Reading(cpu_seconds(pid), threads.Threads.of(pid), _lines(node.traefik_log), _lines(node.applications_log), neighbours)


@dataclass
class _Samples:
    """What is collected of one node while it is idle."""

    memory: list[float] = field(default_factory=list)
    health_checks: list[float] = field(default_factory=list)


@dataclass(frozen=True)
class _Measured:
    """The figures of one size: a row for each node, and the details of the first node."""

    rows: list[list[str]]
    by_thread: dict[str, threads.Rates]
    neighbours: list[list[str]]
    commands: list[list[str]]


def _lines(path: str) -> int:
    with open(path, "rb") as file:
        return sum(1 for _ in file)


def _drop_from_page_cache(path: str) -> None:
    """Linux caches a file that was just written in larger blocks than one that it reads, and RSS counts each block whole."""
    with open(path, "rb") as file:
        os.fsync(file.fileno())
        os.posix_fadvise(file.fileno(), 0, 0, os.POSIX_FADV_DONTNEED)


def measure(scratch: str, builds: list[outrider.Build], sizes: list[int], warm_up: int, window: int, say: Callable[[str], None]) -> str:
    if not network.available(lossy=False):
        return "Left out: it takes root and ip to make network namespaces.\n"
    for build in builds:
        _drop_from_page_cache(shutil.which(build.command[0]))
    fleets = [_measure_fleets(scratch, builds, size, warm_up, window, say) for size in sizes]
    head = [f"idle for {window} s", "containers", "sidecar, of a core", "health check", "both", "sidecar, times its Traefik"]
    head += ["wake-ups a second", "RSS, MiB", "anonymous"]
    head += ["lines in Traefik's log", "requests at applications and auth server", "backends up"]
    tables = [
        (head, [row for one in fleets for row in one.rows]),
        ([f"beside it on {NODES[0]}", "containers", "of a core", "RSS, MiB", "anonymous"], [row for one in fleets for row in one.neighbours]),
    ]
    say("commands:\n" + figures.table([f"command, median of {COMMAND_TRIALS}", "CPU, ms", "times the first"], fleets[0].commands))
    say("threads:\n" + threads.table({name: rates for one in fleets for name, rates in one.by_thread.items()}))
    return "\n".join(figures.table(*table) for table in tables)


def _measure_fleets(scratch: str, builds: list[outrider.Build], containers: int, warm_up: int, window: int, say: Callable[[str], None]) -> _Measured:
    # The fleet has settled when each name has had its first handshake and its first request. A slow machine makes six handshakes a second.
    warm_up += containers // 6
    with contextlib.ExitStack() as stack:
        nodes: list[UsualNode] = []
        for build in builds:
            say(f"usual node, {build.name} build: three nodes with {containers:,} containers start")
            directory = os.path.join(scratch, f"{build.name}{containers}")
            os.makedirs(directory)
            lan = stack.enter_context(network.Lan(*NODES, PROMETHEUS))
            nodes += stack.enter_context(fleet(lan, directory, build, containers))
        say(f"usual node: {warm_up} s of warm-up, then {window} s")
        _idle(nodes, warm_up)
        began, before = time.monotonic(), [_Reading.of(node) for node in nodes]
        samples = _idle(nodes, window)
        seconds, after = time.monotonic() - began, [_Reading.of(node) for node in nodes]
        rows, by_thread, neighbours = [], {}, []
        for node, start, end, sampled in zip(nodes, before, after, samples):
            label, size = node.build.label, f"{containers:,}"
            rows.append([label(node.name), size, *_row(node, start, end, sampled, seconds)])
            if node.name in NODES[:2]:
                by_thread[f"{label(node.name)}, {size}"] = end.by_thread.since(start.by_thread, seconds)
            if node.name == NODES[0]:
                neighbours += [
                    [label(name), size, _share(end.neighbours[name] - start.neighbours[name], seconds), f"{rss_mib(pid):.0f}", f"{rss_mib(pid, 'RssAnon'):.0f}"]
                    for name, pid in node.neighbours().items()
                ]
        return _Measured(rows, dict(sorted(by_thread.items())), neighbours, _commands(nodes[-1]))


def _idle(nodes: list[UsualNode], seconds: int) -> list[_Samples]:
    """Scrapes as Prometheus does, runs the health check as Docker does, and samples each node's memory."""
    samples = [_Samples() for _ in nodes]
    began = time.monotonic()
    for second in range(seconds):
        for node, collected in zip(nodes, samples):
            if second % SCRAPE_INTERVAL == 0:
                node.scrape()
            if second % HEALTH_INTERVAL == 0:
                collected.health_checks.append(node.command_cpu(*HEALTH_CHECK))
            collected.memory.append(rss_mib(node.outrider.pid))
        time.sleep(max(0, began + second + 1 - time.monotonic()))
    return samples


def _commands(node: UsualNode) -> list[list[str]]:
    """Runs the commands in turns, so that all meet the same machine."""
    trials = [[node.command_cpu(*words) for words in COMMANDS] for _ in range(COMMAND_TRIALS)]
    medians = [statistics.median(of_one) for of_one in zip(*trials)]
    return [[f"`{' '.join(words)}`", f"{1000 * median:.1f}", f"{median / medians[0]:.2f}"] for words, median in zip(COMMANDS, medians)]


def _share(used: float, seconds: float) -> str:
    return f"{100 * used / seconds:.2f} %"


def _row(node: UsualNode, before: _Reading, after: _Reading, samples: _Samples, seconds: float) -> list[str]:
    sidecar, health_checks = after.cpu - before.cpu, sum(samples.health_checks)
    return [
        *(_share(used, seconds) for used in (sidecar, health_checks, sidecar + health_checks)),
        f"{sidecar / (after.neighbours['Traefik'] - before.neighbours['Traefik']):.1f}",
        f"{sum(after.by_thread.since(before.by_thread, seconds).wake_ups.values()):.0f}",
        f"{statistics.mean(samples.memory):.0f} / {max(samples.memory):.0f}",
        f"{rss_mib(node.outrider.pid, 'RssAnon'):.0f}",
        str(after.logged - before.logged),
        str(after.asked - before.asked),
        "{:,} of {:,}".format(*node.backends_up()),
    ]
