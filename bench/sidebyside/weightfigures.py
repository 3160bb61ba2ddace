"""Turns the outcomes and weights of the part `weights` into tables, and judges the goals. Pure."""

import collections
import itertools
import math
import statistics
from dataclasses import dataclass
from typing import NamedTuple

from . import figures
from .weightcases import CONTENDERS, MANAGED, RECOVERY_GOAL, SERVERS, SITUATIONS, TIMED, WINDOW, Goal, Situation

HELD = 5  # Seconds for which a recovered server has to keep its full share.
RECOVERY_LIMIT = 45


class Outcome(NamedTuple):
    second: float
    milliseconds: float | None  # None if it failed.


class Reading(NamedTuple):
    """What HAProxy said of a pool's servers."""

    second: float
    weights: list[int]  # 0 for a server that is out.
    open_requests: list[int]


@dataclass(frozen=True)
class Record:
    """What happened at one pool with one seed."""

    outcomes: list[Outcome]
    readings: list[Reading]
    window: int = WINDOW

    def score(self) -> dict[str, float]:
        return _score([outcome for outcome in self.outcomes if 0 <= outcome.second < self.window])

    def recovery(self) -> float:
        """Seconds from the fault's end until the first server has an equal share and keeps it; infinite if that was not seen."""
        after = (reading for reading in self.readings if reading.second >= WINDOW)
        for full, readings in itertools.groupby(after, lambda reading: SERVERS * reading.weights[0] >= sum(reading.weights) > 0):
            seconds = [reading.second for reading in readings]
            if full and seconds[-1] - seconds[0] >= HELD:
                return seconds[0] - WINDOW
        return math.inf

    def kept_weights(self) -> bool:
        return {weight for reading in self.readings for weight in reading.weights} == {1}

    def series(self) -> str:
        """A line for each second: the requests that began in it, and its last reading."""
        outcomes = collections.defaultdict(list)
        for outcome in self.outcomes:
            outcomes[math.floor(outcome.second)].append(outcome)
        text = "second\tsent\tfailed\tmean ms\tweights\topen requests\n"
        for second, reading in {math.floor(reading.second): reading for reading in self.readings}.items():
            if outcomes[second]:
                score = _score(outcomes[second])
                servers = "\t".join(" ".join(f"{value:3}" for value in values) for values in (reading.weights, reading.open_requests))
                text += f"{second}\t{len(outcomes[second])}\t{score['failed']}\t{score['mean']:.0f}\t{servers}\n"
        return text


Records = dict[str, dict[str, list[Record]]]  # By situation and contender, one for each seed.


def _score(outcomes: list[Outcome]) -> dict[str, float]:
    times = [outcome.milliseconds for outcome in outcomes if outcome.milliseconds is not None]
    tail = {f"p{percent}": figures.percentile(times or [math.inf], percent / 100) for percent in (95, 99)}
    return {"failed": len(outcomes) - len(times), "mean": statistics.fmean(times or [math.inf]), **tail}


def median(records: list[Record], figure: str) -> float:
    return figures.median([record.score()[figure] for record in records])


def scores(records: Records) -> str:
    rows = [[f"{name}: {SITUATIONS[name].what}", *(_cell(pools.get(contender, [])) for contender in CONTENDERS)] for name, pools in records.items()]
    return figures.table(["failed / mean ms / p99 ms", *CONTENDERS], rows)


def _cell(records: list[Record]) -> str:
    return " / ".join(f"{median(records, figure):,.0f}" for figure in ("failed", "mean", "p99")) if records else ""


def goals(records: Records) -> str:
    rows = [
        [f"{name}: {goal}", measured, "met" if met else "**missed**"]
        for name, pools in records.items()
        for goal, measured, met in _judge(SITUATIONS[name], pools)
    ]
    return figures.table(["goal", "measured", "result"], rows)


def _judge(situation: Situation, pools: dict[str, list[Record]]) -> list[tuple[str, str, bool]]:
    managed = pools[MANAGED]
    judged = [_compare(goal, median(pools[goal.contender], goal.figure), median(pools[goal.rival], goal.figure)) for goal in situation.goals]
    for contender in TIMED if situation.times_recovery else ():
        seconds = figures.median([record.recovery() for record in pools[contender]])
        measured = f"{seconds:.1f} s" if math.isfinite(seconds) else f"over {RECOVERY_LIMIT} s"
        judged.append((f"the full share{_whose(contender)} within {RECOVERY_GOAL} s of recovery", measured, seconds <= RECOVERY_GOAL))
    if not situation.affected:
        kept = sum(record.kept_weights() for record in managed)
        judged.append(("exactly the file's weights", f"{kept} of {len(managed)} runs", kept == len(managed)))
    return judged


def _compare(goal: Goal, ours: float, theirs: float) -> tuple[str, str, bool]:
    met = ours <= goal.factor * theirs
    if not goal.factor:
        return "no failed request", f"{ours:g}", met
    ratio = f"{ours / theirs:.2f}" if theirs else f"{ours:g} against 0"
    return f"{goal.figure}{_whose(goal.contender)} at most {goal.factor:g} times that of {goal.rival}", ratio, met


def _whose(contender: str) -> str:
    return "" if contender == MANAGED else f" of {contender}"
