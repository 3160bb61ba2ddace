"""The tables of the part `failover`."""

import statistics
from collections import Counter
from collections.abc import Sequence

from . import failovergoals, figures
from .failoverfaults import ALL, Fault
from .failovergoals import Summary
from .failoverseries import Series

HEAD = [
    "fault",
    "clients",
    "acknowledged writes lost",
    "trials with none lost",
    "errors for each connection, median / worst",
    "pause, median / worst s",
    "applied twice",
    "new connections refused",
    "trials with a full reload",
]


def tables(measured: list[Series], of_libraries: bool) -> str:
    rows, goals = [], []
    for fault in ALL:
        subjects = _summaries(measured, fault)
        if of_libraries:
            subjects = dict(sorted(subjects.items(), key=lambda item: item[0].partition(", ")[0].lower()))
        rows += [[fault.title if number == 0 else "", subject, *_cells(one)] for number, (subject, one) in enumerate(subjects.items())]
        verdicts = failovergoals.judge_libraries(subjects) if of_libraries else failovergoals.judge(fault, subjects)
        goals += [[fault.title, verdict.goal, verdict.measured, "met" if verdict.met else "**missed**"] for verdict in verdicts]
    judged = [figures.table(["fault", "goal", "through Outrider", "verdict"], goals)] if goals else []
    return "\n".join([figures.table(HEAD, rows), *judged, *_notes(measured)])


def _summaries(measured: list[Series], fault: Fault) -> dict[str, Summary]:
    return {
        subject: failovergoals.summary([trial.tallies[subject] for trial in series.trials], sum(trial.reloads > 0 for trial in series.trials))
        for series in measured
        if series.fault is fault and series.trials
        for subject in series.trials[0].tallies
    }


def _cells(one: Summary) -> list[str]:
    spreads = [_spread(one.errors, "g"), _spread(one.pauses, ".2f")]
    return [f"{sum(one.lost):,}", f"{one.lost.count(0)} of {len(one.lost)}", *spreads, str(one.twice), f"{one.refused:,}", str(one.reloaded)]


def _spread(values: Sequence[float], form: str) -> str:
    return f"{statistics.median(values):{form}} / {max(values):{form}}"


def _notes(measured: list[Series]) -> list[str]:
    notes = []
    for series in measured:
        if further := sum(trial.promotions > series.fault.promotes for trial in series.trials):
            notes.append(f"`{series}`: a further failover followed in {further} of {len(series.trials)} trials.\n")
        for failure, count in Counter(series.failures).items():
            notes.append(f"`{series}`: trials given up and not counted: {count} ({failure}).\n")
    return notes
