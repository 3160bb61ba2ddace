"""What a Redis failover costs its clients: through Outrider, through a hand-written haproxy.cfg, and with Sentinel clients."""

import argparse
import functools
import multiprocessing
import os
import shutil
import signal
import subprocess
import tempfile
import time
from collections.abc import Callable, Iterator
from pathlib import Path

from . import failovercelery, failoverfaults, failoverlibraries, failoverseries, failovertables, installed, network, outrider
from .failoverclients import TIMEOUT
from .failoverseries import LOGS, RATE, Series
from .processes import Missed, end_tidily

TITLE, LIBRARIES_TITLE = "Redis failover", "Redis failover with client libraries"
HOW = (
    "Each node is a network namespace with a Redis and a Sentinel on the installer's settings, without a password and with their files in "
    f"memory, and a HAProxy. Each row has one client on every node, and {RATE} writes a second in all. A client waits {TIMEOUT:g} s for an "
    "answer, repeats no write, and reconnects after any error. Each build of Outrider has Redis servers of its own, which the plain clients "
    "*beside* it share. The hand-written file checks the role and the Sentinels' votes every 200 ms, ends a former primary's sessions, and lets "
    "new connections wait. A reload leaves the connections in the old worker, and watcher.yaml then names no master socket. The pause is the "
    "longest time without an acknowledgement. In a partition, the primary is on the smaller side, and errors and pauses are those of the "
    "larger."
)
LIBRARIES_HOW = (
    f"On the same nodes, each library has its default settings, and makes {RATE // 4} calls of RPUSH a second, one at a time. "
    "An error is one that reaches the application. In its Sentinel mode, a library uses Redis servers that have no Outrider."
)
LIBRARIES, CELERY = "libraries", "celery"
FAULTS = [*(fault.name for fault in failoverfaults.ALL), LIBRARIES, CELERY]
USUAL_FAULTS = [*(fault.name for fault in failoverfaults.USUAL), LIBRARIES, CELERY]
LIBRARY_TRIALS = 5


def faults(text: str) -> list[str]:
    """Parses --faults."""
    if unknown := [name for name in text.split(",") if name not in FAULTS]:
        raise argparse.ArgumentTypeError(f"{unknown[0]} is none of {', '.join(FAULTS)}")
    return text.split(",")


def measure(builds: list[outrider.Build], chosen: list[str], trials: int, say: Callable[[str], None]) -> Iterator[tuple[str, str, str]]:
    """Yields each section's title, description and tables."""
    if not network.available(lossy=False):
        raise Missed("failover takes root and ip to make network namespaces")
    if not installed.program("haproxy").exists():
        raise Missed("failover takes the installer's line of HAProxy: run .ci/haproxy-versions")
    planned = _plan(builds, chosen, trials)
    shutil.rmtree(LOGS, ignore_errors=True)
    LOGS.mkdir(parents=True)
    if CELERY in chosen:
        with (
            tempfile.TemporaryDirectory(prefix="outrider-bench-", dir="/dev/shm") as scratch,
            multiprocessing.get_context("fork").Pool(1, _prepare_worker) as pool,
        ):
            yield failovercelery.TITLE, failovercelery.HOW, pool.apply(failovercelery.measure, (f"{scratch}/celery", builds[-1]))
    if not planned:
        return
    began, idle_before = time.monotonic(), _idle_seconds()
    measured = _side_by_side(planned, 4 + 2 * len(builds), say)
    seconds = time.monotonic() - began
    busy = 1 - (_idle_seconds() - idle_before) / seconds / (os.cpu_count() or 1)
    setting = f"HAProxy {installed.release('haproxy')}, Redis {_redis_release()}. The run took {seconds:.0f} s, and the cores were {busy:.0%} busy.\n"
    for title, how, of_libraries in ((TITLE, HOW, False), (LIBRARIES_TITLE, LIBRARIES_HOW, True)):
        if part := [series for series in measured if bool(series.libraries) == of_libraries]:
            yield title, how, f"{failovertables.tables(part, of_libraries)}\n{setting}"


def _plan(builds: list[outrider.Build], chosen: list[str], trials: int) -> list[Series]:
    """The longest series come first, and those of one fault are neighbours, so that they run at the same time."""
    sides = [*reversed(builds), None]
    planned = [Series(fault.name, build, trials, []) for fault in reversed(failoverfaults.ALL) if fault.name in chosen for build in sides]
    if LIBRARIES in chosen:
        libraries = failoverlibraries.fetch()
        planned += [Series(fault.name, build, min(trials, LIBRARY_TRIALS), libraries) for fault in failoverfaults.OF_LIBRARIES for build in sides]
    return planned


def _side_by_side(planned: list[Series], at_once: int, say: Callable[[str], None]) -> list[Series]:
    # On one disk, a Sentinel's vote would wait for the fsync of all other servers, and votes would split.
    with (
        tempfile.TemporaryDirectory(prefix="outrider-bench-", dir="/dev/shm") as scratch,
        multiprocessing.get_context("fork").Pool(min(at_once, len(planned)), _prepare_worker) as pool,
    ):
        done = {str(series): series for series in pool.imap_unordered(functools.partial(failoverseries.run, scratch, say), planned)}
    return [done[str(series)] for series in planned]


def _prepare_worker() -> None:
    end_tidily()
    # Ctrl-C ends the pool, whose SIGTERM must not interrupt a clean-up that has already begun.
    signal.signal(signal.SIGINT, lambda *_: None)
    os.environ["PATH"] = _path()


def _path() -> str:
    """A PATH with the installer's HAProxy first, and the Redis of .ci/redis. Without that, the system's Redis runs."""
    return ":".join(map(str, [installed.program("haproxy").parent, *Path(installed.CACHE).glob("redis/*/bin"), os.environ["PATH"]]))


def _redis_release() -> str:
    return subprocess.check_output(["redis-server", "--version"], env={"PATH": _path()}, text=True).split("v=")[1].split()[0]


def _idle_seconds() -> float:
    """The idle time of all cores since the boot."""
    return float(Path("/proc/uptime").read_text().split()[1])
