"""The trials of one fault on one site, which is replaced when a trial does not come to its end."""

import contextlib
import os
import shutil
import time
from collections.abc import Callable
from dataclasses import dataclass, field
from pathlib import Path

from . import failovertrial, network, outrider, resp
from .failoverfaults import ALL, Fault
from .failoverlibraries import Library
from .failoversite import Site
from .failovertrial import Trial
from .processes import Missed

LOGS = Path(outrider.ROOT, "target", "failover")
RATE = 100
MOST_SITES = 4


@dataclass
class Series:
    fault_name: str
    # None: without Outrider.
    build: outrider.Build | None
    wanted: int
    # Empty: the bench's own clients write.
    libraries: list[Library]
    trials: list[Trial] = field(default_factory=list)
    # Why trials were given up.
    failures: list[str] = field(default_factory=list)

    @property
    def fault(self) -> Fault:
        return next(fault for fault in ALL if fault.name == self.fault_name)

    def __str__(self) -> str:
        return f"{'libraries-' if self.libraries else ''}{self.fault_name}-{self.build.name if self.build else 'without'}"


def run(scratch: str, say: Callable[[str], None], series: Series) -> Series:
    """Fills in the series. It is meant for a process of its own."""
    network.PREFIX = f"ob{os.getpid()}"
    while len(series.trials) < series.wanted and len(series.failures) < MOST_SITES:
        name = f"{series}-{len(series.failures)}"
        with contextlib.ExitStack() as stack:
            stack.callback(_keep_logs, Path(scratch, name))
            site = _site(stack, f"{scratch}/{name}", series)
            try:
                _try(site, series, say)
            except (Missed, OSError, resp.Refused) as failure:
                series.failures.append(str(failure))
                say(f"failover: {name}: a trial is given up: {failure}")
    return series


def _site(stack: contextlib.ExitStack, directory: str, series: Series) -> Site:
    site = Site(stack, directory, series.fault.nodes, series.build)
    site.fill(series.fault.megabytes)
    if series.build or not series.libraries:
        site.start_proxies(names_master_socket=not series.fault.after_reload)
    if series.libraries:
        site.add_libraries(series.libraries)
    else:
        site.add_clients()
    return site


def _try(site: Site, series: Series, say: Callable[[str], None]) -> None:
    while len(series.trials) < series.wanted:
        trial = failovertrial.run(site, series.fault, (len(series.libraries) or series.fault.nodes) / RATE)
        series.trials.append(trial)
        lost = " ".join(str(sum(tally.lost for tally in tallies)) for tallies in trial.tallies.values())
        say(f"failover: {series} {len(series.trials)} of {series.wanted}, lost: {lost}")
        with (LOGS / f"{series}.log").open("a") as log:
            lines = [f"{subject}: {tally}" for subject, tallies in trial.tallies.items() for tally in tallies]
            print(f"{time.strftime('%T')} end of trial {len(series.trials)}", *lines, *trial.errors, sep="\n  ", file=log)


def _keep_logs(directory: Path) -> None:
    for file in [*directory.rglob("*log"), *directory.rglob("haproxy.cfg")]:
        copy = LOGS / file.relative_to(directory.parent)
        copy.parent.mkdir(parents=True, exist_ok=True)
        shutil.copy(file, copy)
