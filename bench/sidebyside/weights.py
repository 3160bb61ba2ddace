"""What clients get from three set-ups of HAProxy, each alone and with Outrider's weights."""

import argparse
import multiprocessing
import resource
import subprocess
import time
from collections.abc import Callable
from concurrent.futures import ProcessPoolExecutor
from dataclasses import dataclass
from pathlib import Path

from . import figures, network, outrider, weightchart, weightfigures, weightround
from .processes import Missed
from .weightcases import GIVES_UP, HAPROXY, MANAGED, OLD_HAPROXY, OLD_TUNED, PAGE, QUIET, RATE, SERVERS, SITUATIONS, TUNING, WINDOW, Situation
from .weightproxies import program
from .weightround import Round

# A round is starved if its requests and answers are later than half a page at p99, or once as late as a check's timeout.
LATE_AT_P99, LATE_AT_MOST = PAGE / 2, 0.5
TRIES = 2
CHART = Path(outrider.ROOT, "docs", "images", "weights.svg")
HOW = (
    f"Each contender has {SERVERS} servers with a queue each, and gets the same {RATE} requests a second for {WINDOW} s. A page takes "
    f"{1000 * PAGE:.0f} ms on average. A request fails without a 200 in {GIVES_UP} s, and the times are those of the good answers. "
    f"All but *{OLD_TUNED}* run on HAProxy {HAPROXY}, whose default is *random*. "
    f"*tuned* has `leastconn` and `{TUNING}`. *tuned-retry* adds `maxconn 4` and "
    "`retry-on all-retryable-errors`. *+outrider* is the same file with `outrider run --haproxy`, and *+listed* has the servers in "
    f"services.yaml. *quiet* lasts {QUIET.window} s. A goal that names no contender is for *{MANAGED}*."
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
    programs = [program(HAPROXY), program(OLD_HAPROXY)]
    if not all(one.exists() for one in programs):
        return f"Left out: it takes HAProxy {HAPROXY} and {OLD_HAPROXY}, which `.ci/haproxy-versions` fetches.\n"
    _, descriptors = resource.getrlimit(resource.RLIMIT_NOFILE)
    resource.setrlimit(resource.RLIMIT_NOFILE, (descriptors, descriptors))  # Each waiting client takes two.
    kept = Path(outrider.ROOT, "target", "weights", time.strftime("%Y%m%d-%H%M%S"))
    say(f"weights: the series and logs go to {kept}")
    rounds = _rounds(scratch, kept, choice, say)
    lateness = [late for one in rounds for late in one.lateness]
    records = _records(choice.situations, rounds)
    release = " and ".join(subprocess.check_output([one, "-v"], text=True).split()[2] for one in programs)
    note = (
        f"This part ran HAProxy {release}. Each figure is the median over these seeds: {', '.join(map(str, choice.seeds))}. {_how_late(lateness)}\n"
    )
    tables = "\n".join([weightfigures.scores(records), weightfigures.goals(records), note])
    (kept / "tables.md").write_text(tables)
    if all(panel.situation in records for panel in weightchart.PANELS):
        CHART.write_text(weightchart.svg(records))
        say(f"weights: the chart is drawn in {CHART}")
    return tables


def is_starved(lateness: list[float]) -> bool:
    return figures.percentile(lateness, 0.99) > LATE_AT_P99 or max(lateness) > LATE_AT_MOST


def _rounds(scratch: str, kept: Path, choice: Choice, say: Callable[[str], None]) -> list[Round]:
    """The quiet rounds are long and need next to no CPU, so they all run beside the others."""
    quiet = [one for one in choice.situations if one.traffic == QUIET]
    busy = [one for one in choice.situations if one not in quiet]
    groups = [busy[first : first + choice.at_once] for first in range(0, len(busy), choice.at_once)]
    with ProcessPoolExecutor(len(choice.seeds), multiprocessing.get_context("spawn")) as background:
        pending = [background.submit(_quiet_round, scratch, kept, choice.command, one.name, seed, say) for one in quiet for seed in choice.seeds]
        rounds = [_punctual_round(scratch, kept, choice.command, some, seed, say) for seed in choice.seeds for some in groups]
        return rounds + [one.result() for one in pending]


def _quiet_round(scratch: str, kept: Path, command: list[str], name: str, seed: int, say: Callable[[str], None]) -> Round:
    """Takes a name, because a situation's functions cannot be sent to another process."""
    return _punctual_round(scratch, kept, command, [SITUATIONS[name]], seed, say)


def _punctual_round(scratch: str, kept: Path, command: list[str], some: list[Situation], seed: int, say: Callable[[str], None]) -> Round:
    for attempt in range(1, TRIES + 1):
        logs = kept / "-".join([f"seed{seed}", *(situation.name for situation in some)])
        logs.mkdir(parents=True)
        played = weightround.play(scratch, logs, command, some, seed)
        say(f"weights, seed {seed}. {_how_late(played.lateness)}\n{weightfigures.scores(_records(some, [played]))}")
        if not is_starved(played.lateness):
            return played
        say("weights: that round was starved of CPU, and does not count")
        logs.rename(kept / f"starved{attempt}-{logs.name}")
    raise Missed(f"weights: a round was starved {TRIES} times. Use a quiet machine, or a lower --at-once.")


def _records(some: list[Situation], rounds: list[Round]) -> weightfigures.Records:
    records: weightfigures.Records = {situation.name: {contender: [] for contender in situation.contenders()} for situation in some}
    for one in rounds:
        for (situation, contender), record in one.records.items():
            records[situation][contender].append(record)
    return records


def _how_late(lateness: list[float]) -> str:
    return f"The generator was {1000 * figures.percentile(lateness, 0.99):.0f} ms late at p99, and {1000 * max(lateness):.0f} ms at most."
