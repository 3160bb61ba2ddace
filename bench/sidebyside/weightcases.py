"""The situations and the contenders of the part `weights`, and what Outrider has to reach in each situation."""

from collections.abc import Callable
from dataclasses import dataclass
from typing import Literal

SERVERS = 5
RATE = 100  # Requests a second to each pool.
PAGE = 0.05  # The mean seconds of work for a page.
GIVES_UP = 5  # Seconds after which a client leaves.
WARM_UP = 2  # Seconds of clients before the fault.
WINDOW = 38  # Seconds whose requests count. A fault begins at second 0.
RECOVERY_GOAL = 30

HAPROXY, OLD_HAPROXY = "3.4", "2.6"
RANDOM, ALONE, TUNED, RETRYING = "random", "roundrobin", "tuned", "tuned-retry"
TUNING = "weight 100 check observe layer7 error-limit 2 on-error mark-down slowstart 20s"
OLD_TUNED = f"{TUNED}-{OLD_HAPROXY}"
_SETTINGS = {
    RANDOM: ["balance random", "default-server check"],
    ALONE: ["balance roundrobin", "default-server check"],
    TUNED: ["balance leastconn", f"default-server {TUNING}"],
    OLD_TUNED: ["balance leastconn", f"default-server {TUNING}"],
}
# Each baseline runs alone, and once more with `outrider run --haproxy`.
ON_TOP = {baseline: f"{baseline}+outrider" for baseline in _SETTINGS}
MANAGED, LISTED = ON_TOP[ALONE], f"{ALONE}+listed"
TIMED = (MANAGED, ON_TOP[TUNED])  # Those whose recovery is timed.
CONTENDERS = {
    **{name: lines for baseline, lines in _SETTINGS.items() for name in (baseline, ON_TOP[baseline])},
    RETRYING: ["balance leastconn", f"default-server {TUNING} maxconn 4", "retry-on all-retryable-errors"],
    LISTED: _SETTINGS[ALONE],
}


type Figure = Literal["failed", "mean", "p95", "p99"]


@dataclass(frozen=True)
class Traffic:
    rate: float = RATE
    warm_up: int = WARM_UP
    window: int = WINDOW


BUSY, QUIET = Traffic(), Traffic(rate=1, warm_up=90, window=180)


@dataclass(frozen=True)
class Goal:
    """The contender's figure is at most `factor` times the rival's."""

    figure: Figure
    factor: float
    rival: str
    contender: str = MANAGED


@dataclass(frozen=True)
class Situation:
    name: str
    what: str
    goals: tuple[Goal, ...]
    traffic: Traffic = BUSY
    servers: int = SERVERS
    workers: int = 4
    affected: int = 1  # The fault is at so many servers, from the first on.
    slowdown: Callable[[float], float] = lambda _: 1  # Of the affected servers, by the second.
    slowdown_of_others: float = 1
    stagger: float = 0  # Seconds by which each affected server is ahead of the one before.
    hollow: bool = False  # An affected server answers 200 without the page.
    failing: float = 0  # The share of pages that an affected server answers with 500.
    gone_for: float = 0  # Seconds for which the first server refuses connections.
    times_recovery: bool = False  # The fault ends with the window, and the clients go on.

    def contenders(self) -> list[str]:
        return [name for name in CONTENDERS if name != LISTED or any(goal.contender == LISTED for goal in self.goals)]

    def body(self, server: int, second: float) -> bytes:
        return b"none" if self.hollow and server < self.affected and self._lasts(second) else b"page"

    def factor(self, server: int, second: float) -> float:
        if not self._lasts(second):
            return 1
        return self.slowdown(second + server * self.stagger) if server < self.affected else self.slowdown_of_others

    def fails(self, server: int, second: float, luck: float) -> bool:
        return luck < self.failing and server < self.affected and self._lasts(second)

    def _lasts(self, second: float) -> bool:
        return second >= 0 and not (self.times_recovery and second >= WINDOW)


def release(contender: str) -> str:
    return OLD_HAPROXY if contender.startswith(OLD_TUNED) else HAPROXY


def _on_top(figure: Figure, factor: float) -> tuple[Goal, ...]:
    return tuple(Goal(figure, factor, tuned, ON_TOP[tuned]) for tuned in (TUNED, OLD_TUNED))


_FASTER = (Goal("mean", 0.9, TUNED), Goal("p99", 0.7, TUNED), *_on_top("p99", 0.55))
_NO_WORSE_ON_TOP = (*_on_top("failed", 1.05), *_on_top("mean", 1.05))
_AS_GOOD = (Goal("failed", 0, TUNED), Goal("mean", 1.15, TUNED), *_NO_WORSE_ON_TOP)
_HARMLESS = (Goal("failed", 1, ALONE), Goal("mean", 1.1, ALONE), *_NO_WORSE_ON_TOP)
_ALL = [
    Situation("slow", "one takes five times as long", _FASTER, workers=8, slowdown=lambda _: 5, times_recovery=True),
    Situation("choked", "and cannot do its share", _FASTER, slowdown=lambda _: 5),
    # Among five servers, leastconn gives it too few requests to show at p95.
    Situation("crawling", "one of three takes ten times as long", _on_top("p95", 0.5), servers=3, workers=8, slowdown=lambda _: 10),
    Situation("failing", "one fails a fifth of its pages", (Goal("failed", 0.5, TUNED), *_on_top("failed", 0.3)), failing=0.2, times_recovery=True),
    # Ten times slower when it is back, and warm 20 s later.
    Situation("cold", "one is slow after a restart", _AS_GOOD, gone_for=8, slowdown=lambda second: 1 + 0.45 * max(0, 28 - second)),
    Situation("needed", "two are slow, and cannot be spared", _AS_GOOD, workers=2, affected=2, slowdown=lambda _: 3, slowdown_of_others=1.3),
    Situation("overload", "all are too few for 25 s", _HARMLESS, affected=SERVERS, slowdown=lambda second: 4.3 if second < 25 else 1),
    Situation("stall", "all wait for 3 s", _HARMLESS, affected=SERVERS, slowdown=lambda second: 20 if second < 3 else 1),
    Situation(
        "pauses",
        "each pauses in turn",
        (Goal("mean", 1.1, ALONE), Goal("mean", 1.1, ALONE, LISTED), *_NO_WORSE_ON_TOP),
        workers=2,
        affected=SERVERS,
        slowdown=lambda second: 15 if second % 10 < 0.5 else 1.3,
        stagger=2,
    ),
    Situation(
        "broken",
        "one of three sends a wrong 200 at once",
        (Goal("failed", 1, ALONE), *_NO_WORSE_ON_TOP),
        servers=3,
        slowdown=lambda _: 0,
        hollow=True,
    ),
    Situation(
        "quiet",
        "one of two is slow, at a request a second",
        (Goal("mean", 0.7, ALONE), *_NO_WORSE_ON_TOP),
        QUIET,
        servers=2,
        workers=8,
        slowdown=lambda _: 5,
    ),
    Situation("well", "nothing is wrong", _HARMLESS, affected=0),
]
SITUATIONS = {situation.name: situation for situation in _ALL}
