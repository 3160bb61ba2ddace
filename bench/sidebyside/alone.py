"""The sidecar alone: what Outrider costs beside its HAProxy, without Traefik, Docker or peers."""

import contextlib
import functools
import os
import time
from collections.abc import Callable
from pathlib import Path
from typing import NamedTuple

from . import farm, figures, fleet, network, outrider, threads
from .processes import await_that, cpu_seconds, rss_mib, running
from .redisproxies import PORT, Driven, Proxy

REDIS_HOSTS = ["redis1", "redis2", "redis3"]
SERVICES, BACKENDS = 4, 5
WINDOWS = 3
HOW = (
    f"One Outrider and its HAProxy have {SERVICES * BACKENDS} backends that get an HTTP check every 2 s, and one service of three Redis servers "
    "and three Sentinels on other hosts. They are *followed* in a hand-written haproxy.cfg by `run --haproxy`, or *listed* in services.yaml. "
    f"All run at the same time. No client comes, and nothing scrapes. Each figure is the median of {WINDOWS} windows."
)
HAND_WRITTEN = r"""
global
  stats socket {socket} mode 600 level admin

defaults
  mode tcp
  timeout connect 250ms
  timeout client 1h
  timeout server 1h

listen {master}
  bind 127.0.0.1:{port}
  option tcp-check
  tcp-check send info\ replication\r\n
  tcp-check expect string role:master
"""


class Followed(Proxy):
    """A HAProxy with a hand-written file as the manual has it, and the Outrider that follows it."""

    def __init__(
        self, stack: contextlib.ExitStack, directory: str, lan: network.Lan, host: str, build: outrider.Build, redis: fleet.Fleet, pools: str
    ) -> None:
        super().__init__(stack, directory, redis)
        servers = "".join(f"  server {server} {server} check inter 1s\n" for server in redis.redis)
        self.file.write_text(HAND_WRITTEN.format(socket=self.runtime.path, master=fleet.MASTER, port=PORT) + servers + pools)
        self._start(stack, lan, host)
        sentinels = ", ".join(f'"{sentinel}"' for sentinel in redis.sentinels)
        Path(directory, "services.yaml").write_text(f"tcp:\n  {fleet.MASTER}:\n    sentinel: {{master: {fleet.MASTER}, sentinels: [{sentinels}]}}\n")
        Path(directory, "watcher.yaml").write_text(f"source: {directory}/services.yaml\nnode: {host}\nstate_dir: {directory}/state\n")
        command = lan.on(host, *build.command, "run", "--config", directory, "--haproxy", self.runtime.path)
        log = Path(directory, "outrider.log")
        self.process = stack.enter_context(running(command, str(log), outrider.environment(build.artefact)))
        await_that("Outrider has proven the primary", lambda: "primary_offered" in log.read_text(), 60, self.process, 0.2)


class Idle(NamedTuple):
    """What a sidecar and its HAProxy have cost in one window."""

    percent: float
    haproxy_percent: float
    wake_ups: float
    threads: float
    rss: float
    anonymous: float


def measure(scratch: str, builds: list[outrider.Build], warm_up: int, window: int, say: Callable[[str], None]) -> str:
    if not network.available(lossy=False):
        return "Left out: it takes root and ip to make network namespaces.\n"
    forms = {build.name + form[0]: (form, build) for form in ("followed", "listed") for build in builds}
    with network.Lan(*REDIS_HOSTS, *forms) as lan, contextlib.ExitStack() as stack:
        hosts = [(lan.address(host), functools.partial(lan.on, host)) for host in REDIS_HOSTS]
        redis = fleet.Fleet(f"{scratch}/alone", hosts, down_after_ms=2000)
        stack.callback(redis.close)
        nodes = {build.label(form): _start(stack, lan, f"{scratch}/alone/{host}", form, build, redis) for host, (form, build) in forms.items()}
        say(f"the sidecar alone: {warm_up} s of warm-up, then {WINDOWS} windows of {window // WINDOWS} s")
        time.sleep(warm_up)
        pids = {name: (node.process.pid, node.worker()) for name, node in nodes.items()}
        windows = [_window(pids, window / WINDOWS, say) for _ in range(WINDOWS)]
    head = ["idle", "of a core", "its HAProxy", "times its HAProxy", "wake-ups a second", "threads", "RSS, MiB", "anonymous"]
    return figures.table(head, [_row(name, [one[name] for one in windows]) for name in pids])


def _start(stack: contextlib.ExitStack, lan: network.Lan, directory: str, form: str, build: outrider.Build, redis: fleet.Fleet) -> Driven | Followed:
    host = os.path.basename(directory)
    os.makedirs(directory)
    with lan.entered(host):
        addresses = stack.enter_context(farm.nginx(directory)).addresses(SERVICES * BACKENDS)
    services = pools = ""
    for number, group in enumerate(farm.groups_of("tcp", addresses, BACKENDS)):
        backends = ", ".join(f"{{host: {server.host}, port: {server.port}}}" for server in group.servers)
        services += f"  {group.name}: {{port: {8000 + number}, check: {{type: http, path: /}}, backends: [{backends}]}}\n"
        pools += f"\nlisten {group.name}\n  bind 127.0.0.1:{8000 + number}\n  option httpchk GET /\n"
        pools += "".join(f"  server s{at} {server.host}:{server.port} check\n" for at, server in enumerate(group.servers))
    if form == "followed":
        return Followed(stack, directory, lan, host, build, redis, pools)
    return Driven(stack, directory, lan, host, build, redis, services)


def _window(pids: dict[str, tuple[int, int]], seconds: float, say: Callable[[str], None]) -> dict[str, Idle]:
    cpu = {pid: cpu_seconds(pid) for pair in pids.values() for pid in pair}
    by_thread = {name: threads.Threads.of(sidecar) for name, (sidecar, _) in pids.items()}
    time.sleep(seconds)
    percent = {pid: 100 * (cpu_seconds(pid) - before) / seconds for pid, before in cpu.items()}
    rates = {name: threads.Threads.of(sidecar).since(by_thread[name], seconds) for name, (sidecar, _) in pids.items()}
    say("threads:\n" + threads.table(rates))
    return {
        name: Idle(
            percent[sidecar],
            percent[haproxy],
            sum(rates[name].wake_ups.values()),
            len(os.listdir(f"/proc/{sidecar}/task")),
            rss_mib(sidecar),
            rss_mib(sidecar, "RssAnon"),
        )
        for name, (sidecar, haproxy) in pids.items()
    }


def _row(name: str, windows: list[Idle]) -> list[str]:
    idle = Idle(*(figures.median(list(values)) for values in zip(*windows, strict=True)))
    ratio = figures.median([one.percent / one.haproxy_percent for one in windows])
    counts = (f"{count:.0f}" for count in (idle.wake_ups, idle.threads, idle.rss))
    return [name, f"{idle.percent:.2f} %", f"{idle.haproxy_percent:.2f} %", f"{ratio:.1f}", *counts, f"{idle.anonymous:.1f}"]
