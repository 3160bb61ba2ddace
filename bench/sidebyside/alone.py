"""The sidecar alone: what Outrider costs beside its HAProxy, without Traefik, Docker or peers."""

import contextlib
import functools
import os
import time
from collections.abc import Callable

from . import farm, figures, fleet, network, outrider, threads
from .processes import cpu_seconds, rss_mib
from .redisproxies import Driven

REDIS_HOSTS = ["redis1", "redis2", "redis3"]
SERVICES, BACKENDS = 4, 5
HOW = (
    f"One Outrider and its HAProxy have {SERVICES * BACKENDS} backends that get an HTTP check every 2 s, and one service of three Redis servers "
    "and three Sentinels on other hosts. No client comes, and nothing scrapes."
)


def measure(scratch: str, builds: list[outrider.Build], warm_up: int, window: int, say: Callable[[str], None]) -> str:
    if not network.available(lossy=False):
        return "Left out: it takes root and ip to make network namespaces.\n"
    with network.Lan(*REDIS_HOSTS, *(build.name for build in builds)) as lan, contextlib.ExitStack() as stack:
        hosts = [(lan.address(host), functools.partial(lan.on, host)) for host in REDIS_HOSTS]
        redis = fleet.Fleet(f"{scratch}/alone", hosts, down_after_ms=2000)
        stack.callback(redis.close)
        nodes = [_start(stack, lan, f"{scratch}/alone/{build.name}", build, redis) for build in builds]
        say(f"the sidecar alone: {warm_up} s of warm-up, then {window} s")
        time.sleep(warm_up)
        pids: dict[str, int] = {}
        for build, node in zip(builds, nodes, strict=True):
            pids |= {build.label("Outrider"): node.process.pid, build.label("HAProxy"): node.worker()}
        return _table(pids, window, say)


def _start(stack: contextlib.ExitStack, lan: network.Lan, directory: str, build: outrider.Build, redis: fleet.Fleet) -> Driven:
    os.makedirs(directory)
    with lan.entered(build.name):
        addresses = stack.enter_context(farm.nginx(directory)).addresses(SERVICES * BACKENDS)
    services = ""
    for number, group in enumerate(farm.groups_of("tcp", addresses, BACKENDS)):
        backends = ", ".join(f"{{host: {server.host}, port: {server.port}}}" for server in group.servers)
        services += f"  {group.name}: {{port: {8000 + number}, check: {{type: http, path: /}}, backends: [{backends}]}}\n"
    return Driven(stack, directory, lan, build.name, build, redis, services)


def _table(pids: dict[str, int], window: int, say: Callable[[str], None]) -> str:
    before = {pid: (cpu_seconds(pid), threads.Threads.of(pid)) for pid in pids.values()}
    time.sleep(window)
    rows, rates = [], {}
    for name, pid in pids.items():
        cpu, by_thread = before[pid]
        rates[name] = threads.Threads.of(pid).since(by_thread, window)
        counts = [sum(rates[name].wake_ups.values()), rss_mib(pid), rss_mib(pid, "RssAnon")]
        rows.append([name, f"{100 * (cpu_seconds(pid) - cpu) / window:.2f} %", *(f"{count:.0f}" for count in counts)])
    say("threads:\n" + threads.table({name: one for name, one in rates.items() if name.startswith("Outrider")}))
    return figures.table([f"idle for {window} s", "of a core", "wake-ups a second", "RSS, MiB", "anonymous"], rows)
