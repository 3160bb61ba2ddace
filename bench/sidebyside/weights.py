"""What visitors get with Outrider's weights, beside the same HAProxy alone and beside one that was tuned by hand."""

import argparse
import resource
import time
from collections.abc import Callable
from dataclasses import dataclass
from pathlib import Path

from . import figures, network, outrider, weightchart, weightfigures, weightround
from .processes import Missed
from .weightcases import CONTENDERS, GIVES_UP, PAGE, RATE, SERVERS, SITUATIONS, TUNING, WINDOW, Situation
from .weightproxies import Pool

# A round is starved if its requests and answers are later than half a page at p99, or once as late as a check's timeout.
LATE_AT_P99, LATE_AT_MOST = PAGE / 2, 0.5
TRIES = 2
CHART = Path(outrider.ROOT, "docs", "images", "slow-server.svg")
HOW = (
    f"Each contender has {SERVERS} servers with a queue each, and gets the same {RATE} requests a second for {WINDOW} s. A page takes "
    f"{1000 * PAGE:.0f} ms on average. A request fails without a 200 in {GIVES_UP} s, and the times are those of the good answers. "
    f"*roundrobin* is HAProxy alone without weights. *tuned* has `leastconn` and `{TUNING}`. *tuned-retry* adds `maxconn 4` and "
    "`retry-on all-retryable-errors`. *outrider* is *roundrobin* with Outrider's defaults."
)


@dataclass(frozen=True)
class Choice:
    command: list[str]
    situations: list[Situation]
    seeds: list[int]
    at_once: int


def situations(text: str) -> list[Situation]:
    try:
        return [SITUATIONS[name] for name in dict.fromkeys(text.split(","))]
    except KeyError as unknown:
        raise argparse.ArgumentTypeError(f"{unknown} is not one of {', '.join(SITUATIONS)}") from None


def seeds(text: str) -> list[int]:
    return sorted({int(seed) for seed in text.split(",")})


def measure(scratch: str, choice: Choice, say: Callable[[str], None]) -> str:
    if not network.available(lossy=False):
        return "Left out: it takes root and ip to make network namespaces.\n"
    _, descriptors = resource.getrlimit(resource.RLIMIT_NOFILE)
    resource.setrlimit(resource.RLIMIT_NOFILE, (descriptors, descriptors))  # Each waiting visitor takes two.
    kept = Path(outrider.ROOT, "target", "weights", time.strftime("%Y%m%d-%H%M%S"))
    say(f"weights: the series and logs go to {kept}")
    pools: list[Pool] = []
    lateness: list[float] = []
    for seed in choice.seeds:
        for first in range(0, len(choice.situations), choice.at_once):
            played, late = _punctual_round(scratch, kept, choice.command, choice.situations[first : first + choice.at_once], seed, say)
            pools += played
            lateness += late
    records = _records(choice.situations, pools)
    note = f"Each figure is the median over these seeds: {', '.join(map(str, choice.seeds))}. {_how_late(lateness)}\n"
    tables = "\n".join([weightfigures.scores(records), weightfigures.goals(records), note])
    (kept / "tables.md").write_text(tables)
    if weightchart.SITUATION in records:
        CHART.write_text(weightchart.svg(records[weightchart.SITUATION]))
        say(f"weights: the chart is drawn in {CHART}")
    return tables


def is_starved(lateness: list[float]) -> bool:
    return figures.percentile(lateness, 0.99) > LATE_AT_P99 or max(lateness) > LATE_AT_MOST


def _punctual_round(
    scratch: str, kept: Path, command: list[str], some: list[Situation], seed: int, say: Callable[[str], None]
) -> tuple[list[Pool], list[float]]:
    for attempt in range(1, TRIES + 1):
        logs = kept / "-".join([f"seed{seed}", *(situation.name for situation in some)])
        logs.mkdir(parents=True)
        pools, lateness = weightround.play(scratch, logs, command, some, seed)
        say(f"weights, seed {seed}. {_how_late(lateness)}\n{weightfigures.scores(_records(some, pools))}")
        if not is_starved(lateness):
            return pools, lateness
        say("weights: that round was starved of CPU, and does not count")
        logs.rename(kept / f"starved{attempt}-{logs.name}")
    raise Missed(f"weights: a round was starved {TRIES} times. Use a quiet machine, or a lower --at-once.")


def _records(some: list[Situation], pools: list[Pool]) -> weightfigures.Records:
    records: weightfigures.Records = {situation.name: {contender: [] for contender in CONTENDERS} for situation in some}
    for pool in pools:
        records[pool.situation.name][pool.contender].append(pool.record)
    return records


def _how_late(lateness: list[float]) -> str:
    return f"The generator was {1000 * figures.percentile(lateness, 0.99):.0f} ms late at p99, and {1000 * max(lateness):.0f} ms at most."
