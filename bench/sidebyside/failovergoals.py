"""Sums up a subject's trials, and judges them by the goals of a failover through Outrider."""

import statistics
from collections.abc import Iterator
from dataclasses import dataclass

from .failoverfaults import CUT_3, CUT_5, KILL, LARGE, PLANNED, RELOAD, RESTART, Fault
from .failoversite import OWN_MODE, PLAIN
from .failoverwriter import Tally

THIS, EARLIER = "through Outrider", "through Outrider, earlier build"
# The median pause of 0.8.0 at a kill. It is the limit if no earlier build runs beside this one.
KNOWN_PAUSE = 3.6
PLANNED_MEDIAN, PLANNED_WORST = 0.3, 0.6


@dataclass(frozen=True)
class Summary:
    # One figure for each trial.
    lost: list[int]
    pauses: list[float]
    # One figure for each connection in each trial.
    errors: list[int]
    twice: int
    refused: int = 0
    # The trials in which a server loaded all data anew.
    reloaded: int = 0


def summary(trials: list[list[Tally]], reloaded: int = 0) -> Summary:
    """Errors and pauses leave out the clients that were cut off. A trial's pause is that of its slowest client."""
    return Summary(
        lost=[sum(tally.lost for tally in trial) for trial in trials],
        pauses=[max(tally.pause for tally in trial if not tally.cut_off) for trial in trials],
        errors=[tally.errors for trial in trials for tally in trial if not tally.cut_off],
        twice=sum(tally.twice for trial in trials for tally in trial),
        refused=sum(tally.refused for trial in trials for tally in trial if not tally.cut_off),
        reloaded=reloaded,
    )


@dataclass(frozen=True)
class Verdict:
    goal: str
    measured: str
    met: bool


def judge(fault: Fault, subjects: dict[str, Summary]) -> Iterator[Verdict]:
    if not (this := subjects.get(THIS)):
        return
    if fault in (PLANNED, LARGE, RELOAD):
        yield Verdict("no write lost", f"in {this.lost.count(0)} of {len(this.lost)} trials", not any(this.lost))
    if fault in (PLANNED, LARGE):
        median, worst = statistics.median(this.pauses), max(this.pauses)
        goal = f"a pause of at most {PLANNED_MEDIAN} s, and {PLANNED_WORST} s at worst"
        yield Verdict(goal, f"{median:.2f} / {worst:.2f} s", median <= PLANNED_MEDIAN and worst <= PLANNED_WORST)
    if fault is LARGE:
        yield Verdict("no full reload", f"in {this.reloaded} of {len(this.lost)} trials", not this.reloaded)
    if fault is RESTART:
        yield Verdict("no new connection is refused", str(this.refused), not this.refused)
    if fault is KILL:
        yield Verdict("at most 1 error for each connection", f"at worst {max(this.errors)}", max(this.errors) <= 1)
        yield _judge_pause(statistics.median(this.pauses), subjects.get(EARLIER))
    if fault in (CUT_3, CUT_5) and PLAIN in subjects:
        own, plain = statistics.mean(this.lost), statistics.mean(subjects[PLAIN].lost)
        yield Verdict("at most a third of the plain clients' lost writes", f"{own:.1f} against {plain:.1f} a trial", 3 * own <= plain)


def _judge_pause(median: float, earlier: Summary | None) -> Verdict:
    if not earlier:
        return Verdict(f"a median pause of at most {KNOWN_PAUSE} s", f"{median:.2f} s", median <= KNOWN_PAUSE)
    before = statistics.median(earlier.pauses)
    return Verdict("a median pause no longer than the earlier build's", f"{median:.2f} against {before:.2f} s", median <= before)


def judge_libraries(subjects: dict[str, Summary]) -> Iterator[Verdict]:
    for subject, this in subjects.items():
        library, _, way = subject.partition(", ")
        if way == THIS and (without := subjects.get(f"{library}, {OWN_MODE}")):
            yield Verdict(
                f"{library} applies no more writes twice than without Outrider", f"{this.twice} against {without.twice}", this.twice <= without.twice
            )
