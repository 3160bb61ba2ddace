"""The situations and the contenders of the part `weights`, and what Outrider has to reach in each situation."""

from collections.abc import Callable
from dataclasses import dataclass
from typing import Literal

SERVERS = 5
RATE = 100  # Requests a second to each pool.
PAGE = 0.05  # The mean seconds of work for a page.
GIVES_UP = 5  # Seconds after which a visitor leaves.
WARM_UP = 2  # Seconds of visitors before the fault.
WINDOW = 38  # Seconds whose requests count. A fault begins at second 0.
RECOVERY_GOAL = 30

ALONE, TUNED, RETRYING, STEERED = "roundrobin", "tuned", "tuned-retry", "outrider"
TUNING = "weight 100 check observe layer7 error-limit 2 on-error mark-down slowstart 20s"
_PLAIN = ["balance roundrobin", "default-server check"]
CONTENDERS = {
    ALONE: _PLAIN,
    TUNED: ["balance leastconn", f"default-server {TUNING}"],
    RETRYING: ["balance leastconn", f"default-server {TUNING} maxconn 4", "retry-on all-retryable-errors"],
    STEERED: _PLAIN,
}


@dataclass(frozen=True)
class Goal:
    """Outrider's figure is at most `factor` times the rival's."""

    figure: Literal["failed", "mean", "p99"]
    factor: float
    rival: str


@dataclass(frozen=True)
class Situation:
    name: str
    what: str
    goals: tuple[Goal, ...]
    workers: int = 4
    affected: int = 1  # The fault is at so many servers, from the first on.
    slowdown: Callable[[float], float] = lambda _: 1  # Of the affected servers, by the second.
    slowdown_of_others: float = 1
    failing: float = 0  # The share of pages that an affected server answers with 500.
    gone_for: float = 0  # Seconds for which the first server refuses connections.
    times_recovery: bool = False  # The fault ends with the window, and the visitors go on.

    def factor(self, server: int, second: float) -> float:
        if not self._lasts(second):
            return 1
        return self.slowdown(second) if server < self.affected else self.slowdown_of_others

    def fails(self, server: int, second: float, luck: float) -> bool:
        return luck < self.failing and server < self.affected and self._lasts(second)

    def _lasts(self, second: float) -> bool:
        return second >= 0 and not (self.times_recovery and second >= WINDOW)


_FASTER = (Goal("mean", 0.9, TUNED), Goal("p99", 0.7, TUNED))
_AS_GOOD = (Goal("failed", 0, TUNED), Goal("mean", 1.15, TUNED))
_HARMLESS = (Goal("failed", 1, ALONE), Goal("mean", 1.1, ALONE))
_ALL = [
    Situation("slow", "one takes five times as long", _FASTER, workers=8, slowdown=lambda _: 5, times_recovery=True),
    Situation("choked", "and cannot do its share", _FASTER, slowdown=lambda _: 5),
    Situation("failing", "one fails a fifth of its pages", (Goal("failed", 0.5, TUNED),), failing=0.2, times_recovery=True),
    # Ten times slower when it is back, and warm 20 s later.
    Situation("cold", "one is slow after a restart", _AS_GOOD, gone_for=8, slowdown=lambda second: 1 + 0.45 * max(0, 28 - second)),
    Situation("needed", "two are slow, and cannot be spared", _AS_GOOD, workers=2, affected=2, slowdown=lambda _: 3, slowdown_of_others=1.3),
    Situation("overload", "all are too few for 25 s", _HARMLESS, affected=SERVERS, slowdown=lambda second: 4.3 if second < 25 else 1),
    Situation("stall", "all wait for 3 s", _HARMLESS, affected=SERVERS, slowdown=lambda second: 20 if second < 3 else 1),
    Situation("well", "nothing is wrong", _HARMLESS, affected=0),
]
SITUATIONS = {situation.name: situation for situation in _ALL}
