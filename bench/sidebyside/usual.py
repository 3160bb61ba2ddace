"""The usual node: what Outrider costs, and what it asks of Traefik and the applications, while no visitor comes."""

import contextlib
import glob
import os
import re
import time
from collections import Counter
from collections.abc import Callable
from dataclasses import dataclass

from . import figures, network, outrider
from .processes import cpu_seconds, rss_mib
from .usualfleet import CONTAINERS, NODES, PROMETHEUS, UsualNode, fleet

SCRAPE_INTERVAL = 15
HOW = (
    f"Three nodes in network namespaces, each with a Traefik, a HAProxy, a Redis, a Sentinel and an Outrider. They have {CONTAINERS} containers, "
    "ten of them twins and one in five behind a login server. Files of Traefik stand in for the labels, and an nginx with an address for each "
    "container for the applications. Outrider reads Traefik's API through its own router and reads Traefik's metrics; it has a token for its peers, "
    f"and is scraped every {SCRAPE_INTERVAL} s. No visitor comes. RSS is the mean and the most of one sample a second. Most of it is pages of the executable, "
    "which Linux maps in large blocks and can drop; the anonymous part is what it cannot. The executable is read from disk, as after a boot. "
    "PSS divides it among the three nodes, which share one file here and would not on three machines."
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
        return _Reading(cpu_seconds(pid), _threads(pid), _wake_ups(pid), _lines(node.access_log), _lines(node.applications_log), neighbours)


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


def measure(scratch: str, artefact: str, warm_up: int, window: int, say: Callable[[str], None]) -> str:
    if not network.available(lossy=False):
        return "Left out: it takes root and ip to make network namespaces.\n"
    directory = os.path.join(scratch, "usual")
    os.makedirs(directory)
    if artefact == "native":
        _drop_from_page_cache(outrider.NATIVE)
    say(f"usual node, {artefact}: three nodes start")
    with network.Lan(*NODES, PROMETHEUS) as lan, lan.entered(PROMETHEUS), fleet(lan, directory, artefact) as nodes:
        say(f"usual node: {warm_up} s of warm-up, then {window} s")
        _idle(nodes, warm_up)
        began, before = time.monotonic(), [_Reading.of(node) for node in nodes]
        memory = _idle(nodes, window)
        seconds, after = time.monotonic() - began, [_Reading.of(node) for node in nodes]
        rows = [_row(*columns, seconds) for columns in zip(nodes, before, after, memory)]
        beside = [
            [name, f"{100 * (after[0].neighbours[name] - before[0].neighbours[name]) / seconds:.2f} %", f"{rss_mib(pid):.0f}", f"{rss_mib(pid, 'RssAnon'):.0f}"]
            for name, pid in nodes[0].neighbours().items()
        ]
    head = [f"idle for {window} s", "access log, requests a second", "requests at applications and login", "of a core", "wake-ups a second"]
    head += ["RSS, MiB", "anonymous", "PSS", "backends up"]
    busiest = (after[0].threads - before[0].threads).most_common(8)
    threads = [[name, f"{100 * used / seconds:.2f} %"] for name, used in busiest]
    tables = [(head, rows), ([f"beside it on {NODES[0]}", "of a core", "RSS, MiB", "anonymous"], beside), ([f"threads of {NODES[0]}", "of a core"], threads)]
    return "\n".join(figures.table(*table) for table in tables)


def _idle(nodes: list[UsualNode], seconds: int) -> list[list[float]]:
    """Scrapes as Prometheus does, and returns the samples of each node's memory."""
    memory: list[list[float]] = [[] for _ in nodes]
    for second in range(seconds):
        for node, samples in zip(nodes, memory):
            if second % SCRAPE_INTERVAL == 0:
                node.scrape()
            samples.append(rss_mib(node.outrider.pid))
        time.sleep(1)
    return memory


def _row(node: UsualNode, before: _Reading, after: _Reading, memory: list[float], seconds: float) -> list[str]:
    return [
        node.name,
        f"{(after.logged - before.logged) / seconds:.2f}",
        str(after.asked - before.asked),
        f"{100 * (after.cpu - before.cpu) / seconds:.2f} %",
        f"{(after.wake_ups - before.wake_ups) / seconds:.0f}",
        f"{sum(memory) / len(memory):.0f} / {max(memory):.0f}",
        f"{rss_mib(node.outrider.pid, 'RssAnon'):.0f}",
        f"{_number(f'/proc/{node.outrider.pid}/smaps_rollup', 'Pss') / 1024:.0f}",
        "{} of {}".format(*node.backends_up()),
    ]
