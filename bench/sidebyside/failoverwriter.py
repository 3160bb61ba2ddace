"""Writes unique values through one client at a steady pace, and tells what became of them."""

import itertools
import random
import threading
import time
import uuid
from collections import Counter
from collections.abc import Callable
from dataclasses import dataclass

from .failoverclients import Client


@dataclass(frozen=True)
class Write:
    value: str
    ended: float
    error: str | None


@dataclass(frozen=True)
class Tally:
    """One client in one trial."""

    lost: int
    twice: int
    errors: int
    pause: float
    # A client that was cut off with the primary has errors and a pause for as long as the partition lasts.
    cut_off: bool = False
    # The errors that followed an error: the client has connected anew for each.
    refused: int = 0


def tally(writes: list[Write], held: list[str], fault: float, end: float, cut_off: bool) -> Tally:
    """`held` is the client's list on the final primary. The pause is the longest time without an acknowledgement, up to `end`."""
    copies = Counter(held)
    acknowledged = [write for write in writes if write.error is None]
    times = [write.ended for write in acknowledged] + [end]
    return Tally(
        lost=sum(write.value not in copies for write in acknowledged),
        twice=sum(count > 1 for count in copies.values()),
        errors=sum(write.error is not None and write.ended >= fault for write in writes),
        pause=max(after - before for before, after in itertools.pairwise(times) if after >= fault),
        cut_off=cut_off,
        refused=sum(bool(before.error and write.error) and write.ended >= fault for before, write in itertools.pairwise(writes)),
    )


class Writer(threading.Thread):
    """One write at a time. Those that fall due while it waits are left out."""

    def __init__(self, client: Client, period: float, enter_host: Callable[[], None]) -> None:
        super().__init__(daemon=True)
        self.key = uuid.uuid4().hex
        self.writes: list[Write] = []
        self.stopping = threading.Event()
        self._client, self._period, self._enter_host = client, period, enter_host
        self.start()

    def run(self) -> None:
        self._enter_host()
        due = time.monotonic() + random.uniform(0, self._period)
        while not self.stopping.wait(due - time.monotonic()):
            value = str(len(self.writes))
            error = self._client.push(self.key, value)
            self.writes.append(Write(value, time.monotonic(), error))
            due = max(due + self._period, time.monotonic())
        self._client.rest()

    def succeeds(self) -> bool:
        return bool(self.writes) and self.writes[-1].error is None
