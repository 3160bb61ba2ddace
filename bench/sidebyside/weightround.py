"""One round of the part `weights`: fresh processes, one seed, and some situations at all contenders at once."""

import collections
import contextlib
import datetime
import functools
import gc
import itertools
import math
import tempfile
import time
from pathlib import Path
from typing import NamedTuple

from . import network
from .eventloop import Loop
from .weightcases import CONTENDERS, LISTED, ON_TOP, TIMED, Situation, Traffic
from .weightclients import arrivals
from .weightfigures import HELD, RECOVERY_LIMIT, Record
from .weightproxies import NETWORK, Pool, Proxy, Sidecar

READINGS = 4  # A second, of the HAProxys whose recovery is timed. The others are read once a second.


class Round(NamedTuple):
    records: dict[tuple[str, str], Record]  # By situation and contender.
    lateness: list[float]  # By how many seconds each request and answer was late.


def play(scratch: str, logs: Path, command: list[str], situations: list[Situation], seed: int) -> Round:
    """Plays situations that have the same traffic."""
    with network.Lan("weights") as lan, lan.entered("weights"), contextlib.closing(Loop()) as loop, contextlib.ExitStack() as stack:
        lan.route(f"{NETWORK}.0/24", "weights")
        directory = Path(tempfile.mkdtemp(dir=scratch))
        pools = {name: [Pool(loop, name, one) for one in situations if name in one.contenders()] for name in CONTENDERS}
        proxies = {name: Proxy(stack, directory / name, logs, some) for name, some in pools.items() if some}
        sidecars = [Sidecar(stack, command, proxies[name], logs) for name in (*ON_TOP.values(), LISTED) if name in proxies]
        for sidecar in sidecars:
            sidecar.await_managing(loop)
        gc.disable()  # A collection would hold up every server.
        stack.callback(gc.enable)
        load = _Load(loop, proxies, situations[0].traffic, seed)
        load.run()
        for sidecar in sidecars:
            sidecar.require_running()
    for pool in load.pools:
        (logs / f"{pool.situation.name}-{pool.contender}.tsv").write_text(f"# Second 0 is {load.began.isoformat()}.\n{pool.record.series()}")
    return Round({(pool.situation.name, pool.contender): pool.record for pool in load.pools}, loop.lateness)


class _Load:
    """Sends each request to all pools, and after the window only to those whose recovery is still being timed."""

    def __init__(self, loop: Loop, proxies: dict[str, Proxy], traffic: Traffic, seed: int):
        self.pools = collections.deque(pool for proxy in proxies.values() for pool in proxy.pools)
        self._loop, self._proxies, self._traffic = loop, proxies, traffic
        self._last_second = traffic.window + RECOVERY_LIMIT + HELD
        self._recovering = [pool for name in TIMED for pool in proxies[name].pools if pool.situation.times_recovery]
        self._arrivals = arrivals(seed, traffic, self._last_second)
        self._zero = time.monotonic() + traffic.warm_up
        self.began = datetime.datetime.now(datetime.UTC) + datetime.timedelta(seconds=traffic.warm_up)

    def run(self) -> None:
        for pool in self.pools:
            for server in pool.servers:
                server.schedule_fault(self._zero)
        self._loop.lateness.clear()
        self._schedule_request()
        for tick in itertools.count(-self._traffic.warm_up * READINGS):
            second = tick / READINGS
            self._loop.run_until(self._zero + second)
            self._read(second)
            if second > self._traffic.window and not self._recovering and not any(pool.clients.are_waiting() for pool in self.pools):
                return

    def _read(self, second: float) -> None:
        for name, proxy in self._proxies.items():
            if name in TIMED or second % 1 == 0.5:
                proxy.read_weights(second)
        for pool in self.pools:
            pool.clients.give_up_overdue()
        self._recovering = [pool for pool in self._recovering if second < self._last_second and math.isinf(pool.record.recovery())]

    def _schedule_request(self) -> None:
        if arrival := next(self._arrivals, None):
            self._loop.at(self._zero + arrival[0], functools.partial(self._send, *arrival))

    def _send(self, second: float, request: bytes) -> None:
        self.pools.rotate()  # No contender is always the first.
        for pool in self.pools if second < self._traffic.window else self._recovering:
            pool.clients.send(second, request)
        self._schedule_request()
