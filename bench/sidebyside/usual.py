"""The usual node: what Outrider costs, and what it asks of Traefik and the applications, while no visitor comes."""

import contextlib
import glob
import os
import re
import statistics
import time
from collections import Counter
from collections.abc import Callable
from dataclasses import dataclass, field

from . import figures, network, outrider
from .processes import cpu_seconds, rss_mib
from .usualfleet import NODES, PROMETHEUS, UsualNode, fleet

SIZES = [60, 1000]
# The rarest job of an idle node, the reading of all routers, comes once in this time.
WINDOW = 300
SCRAPE_INTERVAL = 15
# The health check of the service outrider in compose.yaml.
HEALTH_CHECK, HEALTH_INTERVAL = ("status", "--live"), 10
COMMANDS, COMMAND_TRIALS = [("run", "--help"), HEALTH_CHECK], 21
HOW = (
    "Three nodes in network namespaces, each with a Traefik, a HAProxy, a Redis, a Sentinel and an Outrider. All run on the files that `bootstrap.sh` "
    "writes, with the host's paths for those of the containers. Traefik has a wildcard certificate, and Outrider orders none. A stand-in for Docker's "
    "API lists the containers with their labels, a third of them on each node. Ten are twins, and one in five is behind a login server. An nginx with "
    f"an address for each container is the applications. Outrider is scraped every {SCRAPE_INTERVAL} s, and Docker's health check runs every "
    f"{HEALTH_INTERVAL} s; its figure is that of the command, without Docker's work to start it. No visitor comes. The measurement begins after a "
    "warm-up that follows the moment when all backends are up. RSS is the mean and the most of one sample a second. Most of it is pages of the "
    "executable, which Linux maps in large blocks and can drop; the anonymous part is what it cannot. The executable is read from disk, as after a boot."
)


@dataclass(frozen=True)
class _Reading:
    cpu: float
    threads: Counter[str]
    wake_ups: int
    logged: int
    asked: int
    neighbours: dict[str, float]

    @staticmethod
    def of(node: UsualNode) -> "_Reading":
        pid = node.outrider.pid
        neighbours = {name: cpu_seconds(other) for name, other in node.neighbours().items()}
        return _Reading(cpu_seconds(pid), _threads(pid), _wake_ups(pid), _lines(node.traefik_log), _lines(node.applications_log), neighbours)


@dataclass
class _Samples:
    """What is collected of one node while it is idle."""

    memory: list[float] = field(default_factory=list)
    health_checks: list[float] = field(default_factory=list)


@dataclass(frozen=True)
class _Measured:
    """The figures of one fleet: a row for each node, and the details of the first node."""

    rows: list[list[str]]
    percent_by_thread: Counter[str]
    neighbours: list[list[str]]
    commands: list[list[str]]


def _lines(path: str) -> int:
    with open(path, "rb") as file:
        return sum(1 for _ in file)


def _threads(pid: int) -> Counter[str]:
    """Seconds on a processor, by the threads' names without their numbers."""
    seconds: Counter[str] = Counter()
    for task in glob.glob(f"/proc/{pid}/task/*"):
        with contextlib.suppress(OSError), open(f"{task}/comm") as name, open(f"{task}/schedstat") as times:
            seconds[re.sub(r"-?\d+$", "", name.read().strip())] += int(times.read().split()[0]) / 1e9
    return seconds


def _wake_ups(pid: int) -> int:
    """How often its threads have gone to sleep."""
    count = 0
    for task in glob.glob(f"/proc/{pid}/task/*"):
        with contextlib.suppress(OSError):
            count += _number(f"{task}/status", "voluntary_ctxt_switches")
    return count


def _number(path: str, name: str) -> int:
    with open(path) as file:
        return next(int(line.split()[1]) for line in file if line.startswith(f"{name}:"))


def _drop_from_page_cache(path: str) -> None:
    """Linux caches a file that was just written in larger blocks than one that it reads, and RSS counts each block whole."""
    with open(path, "rb") as file:
        os.fsync(file.fileno())
        os.posix_fadvise(file.fileno(), 0, 0, os.POSIX_FADV_DONTNEED)


def measure(scratch: str, artefact: str, sizes: list[int], warm_up: int, window: int, say: Callable[[str], None]) -> str:
    if not network.available(lossy=False):
        return "Left out: it takes root and ip to make network namespaces.\n"
    if artefact == "native":
        _drop_from_page_cache(outrider.NATIVE)
    fleets = [_measure_fleet(os.path.join(scratch, f"usual{size}"), artefact, size, warm_up, window, say) for size in sizes]
    head = [f"idle for {window} s", "containers", "sidecar, of a core", "health check", "both", "wake-ups a second", "RSS, MiB", "anonymous"]
    head += ["lines in Traefik's log", "requests at applications and login", "backends up"]
    busiest = sum((one.percent_by_thread for one in fleets), Counter()).most_common(12)
    threads = [[name, *(f"{one.percent_by_thread[name]:.2f} %" for one in fleets)] for name, _ in busiest]
    tables = [
        (head, [row for one in fleets for row in one.rows]),
        ([f"threads of {NODES[0]}, of a core", *(f"{size:,} containers" for size in sizes)], threads),
        ([f"beside it on {NODES[0]}", "containers", "of a core", "RSS, MiB", "anonymous"], [row for one in fleets for row in one.neighbours]),
        ([f"command, median of {COMMAND_TRIALS}", "CPU, ms", "times the first"], fleets[0].commands),
    ]
    return "\n".join(figures.table(*table) for table in tables)


def _measure_fleet(directory: str, artefact: str, containers: int, warm_up: int, window: int, say: Callable[[str], None]) -> _Measured:
    os.makedirs(directory)
    # The fleet has settled when each name has had its first handshake and its first request. A slow machine makes six handshakes a second.
    warm_up += containers // 6
    say(f"usual node, {artefact}: three nodes with {containers:,} containers start")
    with network.Lan(*NODES, PROMETHEUS) as lan, lan.entered(PROMETHEUS), fleet(lan, directory, artefact, containers) as nodes:
        say(f"usual node: {warm_up} s of warm-up, then {window} s")
        _idle(nodes, artefact, warm_up)
        began, before = time.monotonic(), [_Reading.of(node) for node in nodes]
        samples = _idle(nodes, artefact, window)
        seconds, after = time.monotonic() - began, [_Reading.of(node) for node in nodes]
        size = f"{containers:,}"
        rows = [[node.name, size, *_row(node, *columns, seconds)] for node, *columns in zip(nodes, before, after, samples)]
        threads = Counter({name: 100 * used / seconds for name, used in (after[0].threads - before[0].threads).items()})
        neighbours = [
            [name, size, _share(after[0].neighbours[name] - before[0].neighbours[name], seconds), f"{rss_mib(pid):.0f}", f"{rss_mib(pid, 'RssAnon'):.0f}"]
            for name, pid in nodes[0].neighbours().items()
        ]
        return _Measured(rows, threads, neighbours, _commands(nodes[0], artefact))


def _idle(nodes: list[UsualNode], artefact: str, seconds: int) -> list[_Samples]:
    """Scrapes as Prometheus does, runs the health check as Docker does, and samples each node's memory."""
    samples = [_Samples() for _ in nodes]
    began = time.monotonic()
    for second in range(seconds):
        for node, collected in zip(nodes, samples):
            if second % SCRAPE_INTERVAL == 0:
                node.scrape()
            if second % HEALTH_INTERVAL == 0:
                collected.health_checks.append(node.command_cpu(artefact, *HEALTH_CHECK))
            collected.memory.append(rss_mib(node.outrider.pid))
        time.sleep(max(0, began + second + 1 - time.monotonic()))
    return samples


def _commands(node: UsualNode, artefact: str) -> list[list[str]]:
    """Runs the commands in turns, so that all meet the same machine."""
    trials = [[node.command_cpu(artefact, *words) for words in COMMANDS] for _ in range(COMMAND_TRIALS)]
    medians = [statistics.median(of_one) for of_one in zip(*trials)]
    return [[f"`{' '.join(words)}`", f"{1000 * median:.1f}", f"{median / medians[0]:.2f}"] for words, median in zip(COMMANDS, medians)]


def _share(used: float, seconds: float) -> str:
    return f"{100 * used / seconds:.2f} %"


def _row(node: UsualNode, before: _Reading, after: _Reading, samples: _Samples, seconds: float) -> list[str]:
    sidecar, health_checks = after.cpu - before.cpu, sum(samples.health_checks)
    return [
        *(_share(used, seconds) for used in (sidecar, health_checks, sidecar + health_checks)),
        f"{(after.wake_ups - before.wake_ups) / seconds:.0f}",
        f"{statistics.mean(samples.memory):.0f} / {max(samples.memory):.0f}",
        f"{rss_mib(node.outrider.pid, 'RssAnon'):.0f}",
        str(after.logged - before.logged),
        str(after.asked - before.asked),
        "{:,} of {:,}".format(*node.backends_up()),
    ]
