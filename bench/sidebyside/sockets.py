"""Outrider's own system calls against the JDK's channels, in the native executable."""

import contextlib
import os
import time
from collections.abc import Callable

from . import cpu, farm, figures, outrider
from .processes import cpu_seconds

SIZE, WARM_UP = 1000, 10
WAYS = {"own": (), "jdk": ("-Doutrider.sockets=jdk",)}
HOW = f"Two processes of the native executable check the same {SIZE:,} backends at the same time, every 2 s. One runs with `-Doutrider.sockets=jdk`."


def measure(scratch: str, window: int, say: Callable[[str], None]) -> str:
    rows = []
    with farm.nginx(scratch) as nginx:
        for kind in ("http", "tcp"):
            say(f"sockets, {kind}")
            own, jdk = _costs(scratch, farm.groups_of(kind, nginx.addresses(SIZE), cpu.GROUP_SIZE), window)
            rows.append([kind.upper(), f"{own:.0f}", f"{jdk:.0f}", f"{100 * (1 - own / jdk):.0f} %"])
    return figures.table(["CPU ms per 1,000 checks", "own system calls", "the JDK's channels", "saved"], rows)


def _costs(scratch: str, groups: list[farm.Group], window: int) -> list[float]:
    with contextlib.ExitStack() as stack:
        both = [
            stack.enter_context(outrider.outrider("native", os.path.join(scratch, f"sockets-{groups[0].kind}-{way}"), groups, options=options))
            for way, options in WAYS.items()
        ]
        time.sleep(WARM_UP)
        before = [(api.probes(), cpu_seconds(process.pid)) for process, api in both]
        time.sleep(window)
        return [1e6 * (cpu_seconds(process.pid) - used) / (api.probes() - checks) for (process, api), (checks, used) in zip(both, before)]
