"""Judges whether the sampled values stayed flat. It is pure: samples go in, and one verdict for each column comes out.

Each column gets two tests over the time after warm-up, and fails if either exceeds the tolerance:
- The last quarter is compared with the first. This finds slow growth, and shows three quarters of a steady leak.
- The Theil-Sen slope (the median of the slopes of all pairs) is projected over that time. This finds growth that began late,
  tolerates a quarter of wild samples, and shows all of a steady leak.

A quarter is represented by a quantile that depends on the column:
- Descriptors and threads use the 5th percentile, in windows of minutes for the slope. A leak raises that floor, while a busy
  machine, where checks end late, raises only the values above it.
- The rate of checks uses the 95th percentile: the samples in which no other process took the processor.
- All other columns use the median, which tolerates bursts.
"""

import statistics
from dataclasses import dataclass

MEDIAN, FLOOR, CEILING = 0.5, 0.05, 0.95
WINDOWS = 32


@dataclass(frozen=True)
class Rule:
    """A column's tolerance: it may grow by `relative` or by `absolute`, whichever is more. `both_ways` limits a fall too. `share`
    is the quantile that is judged."""

    column: str
    label: str
    relative: float
    absolute: float
    both_ways: bool = False
    share: float = MEDIAN

    def allowance(self, before: float) -> float:
        return max(self.relative * abs(before), self.absolute)


@dataclass(frozen=True)
class Finding:
    """The result for one column. `slope` is the trend's total change over the judged time, in the column's unit."""

    rule: Rule
    first: float
    last: float
    slope: float
    allowance: float

    @property
    def flat(self) -> bool:
        moved = [self.last - self.first, self.slope]
        return max(map(abs, moved) if self.rule.both_ways else moved) <= self.allowance


class TooShort(Exception):
    """There are not enough samples after warm-up to speak of quarters."""


LEAST = 12  # Three a quarter: below that a median is a matter of chance.

# Two hours have about four million checks, 1,500 registry changes and 500 readers. If any of these leaked a descriptor, thread or
# timer, hundreds would be left; the five allowed descriptors cover those that happen to be open during a sample. Memory varies by
# a tenth with the garbage collector (the native young generation is 8 MiB); a leak of 2 bytes a check or 6 kB a change would
# exceed that. CPU time also depends on the machine's other load. Series and checks follow the number of backends, which edits
# change by a few per cent.
LONG = [
    Rule("rss_mib", "RSS, MiB", 0.10, 6),
    Rule("pss_mib", "PSS, MiB", 0.10, 6),
    Rule("anonymous_mib", "anonymous memory, MiB", 0.10, 6),
    Rule("descriptors", "file descriptors", 0.05, 5, share=FLOOR),
    Rule("threads", "threads", 0, 3, share=FLOOR),
    Rule("timers", "timer descriptors", 0, 1, share=FLOOR),
    Rule("series", "series of /metrics", 0.05, 50),
    Rule("stale_services", "services with series that the registry has not", 0, 2, share=FLOOR),
    Rule("checks_per_s", "checks a second", 0.10, 5, both_ways=True, share=CEILING),
    Rule("state_files", "files in state_dir", 0.10, 5),
    Rule("state_kib", "state_dir, KiB", 0.15, 256),
    Rule("cpu_percent", "CPU, % of a core", 0.50, 3),
]

# For five minutes on a busy machine. Counts are judged nearly as strictly, because a leak for each reader or change still adds up
# to dozens. Memory has not settled yet, state_dir has not reached its ten generations, and CPU is not judged.
SHORT = [
    Rule("rss_mib", "RSS, MiB", 0.50, 20),
    Rule("pss_mib", "PSS, MiB", 0.50, 20),
    Rule("anonymous_mib", "anonymous memory, MiB", 0.60, 20),
    Rule("descriptors", "file descriptors", 0.25, 12, share=FLOOR),
    Rule("threads", "threads", 0, 6, share=FLOOR),
    Rule("timers", "timer descriptors", 0, 1, share=FLOOR),
    Rule("series", "series of /metrics", 0.10, 100),
    Rule("stale_services", "services with series that the registry has not", 0, 2, share=FLOOR),
    Rule("checks_per_s", "checks a second", 0.30, 5, both_ways=True, share=CEILING),
]


def judge(samples: list[dict[str, float]], warm_up: float, rules: list[Rule]) -> list[Finding]:
    """A finding for each rule whose column was sampled; samples have their time in seconds as t, in order.

    Raises TooShort when less than a dozen samples are left after warm-up.
    """
    kept = [sample for sample in samples if sample["t"] >= warm_up]
    findings = []
    for rule in rules:
        points = [(sample["t"], sample[rule.column]) for sample in kept if rule.column in sample]
        if len(points) < LEAST:
            raise TooShort(f"{rule.label}: {len(points)} samples after {warm_up:g} s of warm-up, expected {LEAST} or more")
        findings.append(_finding(rule, points))
    return findings


def _finding(rule: Rule, points: list[tuple[float, float]]) -> Finding:
    quarter = len(points) // 4
    first = quantile([value for _, value in points[:quarter]], rule.share)
    last = quantile([value for _, value in points[-quarter:]], rule.share)
    # Theil-Sen ignores outliers by itself. To follow a floor or a ceiling, it needs that quantile of each window.
    size = 1 if rule.share == MEDIAN else max(3, len(points) // WINDOWS)
    windows = [points[i : i + size] for i in range(0, len(points) - size + 1, size)]
    typical = [(window[0][0], quantile([value for _, value in window], rule.share)) for window in windows]
    slope = theil_sen(typical) * (points[-1][0] - points[0][0])
    return Finding(rule, first, last, slope, rule.allowance(first))


def quantile(values: list[float], share: float) -> float:
    """Returns an observed value at that quantile. Only the median may be the mean of two values."""
    if share == MEDIAN:
        return statistics.median(values)
    return sorted(values)[min(len(values) - 1, int(share * len(values)))]


def theil_sen(points: list[tuple[float, float]]) -> float:
    """The median of the slopes of all pairs: up to a quarter of the points may be anything."""
    slopes = [(later - value) / (at - t) for i, (t, value) in enumerate(points) for at, later in points[i + 1 :] if at > t]
    return statistics.median(slopes) if slopes else 0.0
