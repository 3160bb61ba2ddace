"""What each thread of a process costs."""

import contextlib
import glob
import re
from collections import Counter
from dataclasses import dataclass

from . import figures

# A thread gets a row if it reaches one of these in some process.
LEAST_PERCENT, LEAST_WAKE_UPS = 0.01, 0.3


@dataclass(frozen=True)
class Threads:
    """Nanoseconds on a processor and wake-ups so far, by each thread's id and its name without a number."""

    nanos: Counter[tuple[str, str]]
    wake_ups: Counter[tuple[str, str]]

    @staticmethod
    def of(pid: int) -> Threads:
        found = Threads(Counter(), Counter())
        for task in glob.glob(f"/proc/{pid}/task/*"):
            with contextlib.suppress(OSError), open(f"{task}/comm") as name, open(f"{task}/schedstat") as times, open(f"{task}/status") as status:
                thread = task, re.sub(r"-?\d+$", "", name.read().strip())
                found.nanos[thread] = int(times.read().split()[0])
                found.wake_ups[thread] = next(int(line.split()[1]) for line in status if line.startswith("voluntary_ctxt_switches:"))
        return found

    def since(self, before: Threads, seconds: float) -> Rates:
        return Rates(_by_name(self.nanos - before.nanos, 100 / 1e9 / seconds), _by_name(self.wake_ups - before.wake_ups, 1 / seconds))


@dataclass(frozen=True)
class Rates:
    """Per cent of a core and wake-ups a second, by the threads' names."""

    percent: dict[str, float]
    wake_ups: dict[str, float]


def _by_name(counts: Counter[tuple[str, str]], factor: float) -> dict[str, float]:
    sums: Counter[str] = Counter()
    for (_, name), count in counts.items():
        sums[name] += count
    return {name: factor * count for name, count in sums.items()}


def table(columns: dict[str, Rates]) -> str:
    """The busiest threads first, with a column for each process."""
    processes = columns.values()
    names = {
        name for one in processes for name, percent in one.percent.items() if percent >= LEAST_PERCENT or one.wake_ups.get(name, 0) >= LEAST_WAKE_UPS
    }
    ordered = sorted(names, key=lambda name: -sum(one.percent.get(name, 0) for one in processes))
    rows = [[name, *(f"{one.percent.get(name, 0):.3f} % / {one.wake_ups.get(name, 0):.1f}" for one in processes)] for name in ordered]
    return figures.table(["thread: of a core / wake-ups a second", *columns], rows)
