"""Redis with the settings of helm-free-deploy: cuts of the primary's node, losses of all Sentinels, and kills of the primary."""

import contextlib
import os
import random
import statistics
import time

from . import figures, fleet, network, outrider, resp
from .redisapp import KEY, Application
from .redisproxies import Driven
from .redistrial import await_slowly

SET_UP = (
    "Three hosts in network namespaces each run a Redis and a Sentinel with the installer's settings. Beside each "
    "Outrider one client writes 50 times a second through HAProxy, and a plain Sentinel client does the same. "
)
HOW = {
    "cut": SET_UP + "Each host has an Outrider. The primary's host is partitioned for 6 s. The overlap runs from the first write that the "
    "new primary acknowledged to the last one of the old; a negative one is a gap.",
    "sentinels": SET_UP + "The primary's host has an Outrider. All Sentinels are killed, or in every second trial stopped, for 4 s. "
    "An outage is a trial in which Outrider withheld the primary.",
    "kill": SET_UP + "Each build of Outrider has a further host of its own.",
}
TITLES = {"cut": "A Redis primary is partitioned", "sentinels": "All Sentinels are lost", "kill": "A Redis primary is killed"}
HOSTS = ("node1", "node2", "node3")
CUT_FOR, SENTINELS_AWAY_FOR = 6.0, 4.0
# The bench has its own addresses, directories and no password.
OWN = ("bind", "port", "protected-mode", "dir", "requirepass", "masterauth", "announce-", "monitor", "auth-pass")


def _shipped(name: str) -> list[str]:
    with open(os.path.join(outrider.ROOT, "helm-free-deploy", "redis", f"{name}.conf.in")) as file:
        lines = [line.strip().replace("@MIN_REPLICAS@", "1") for line in file if not line.startswith("#")]
    return [line for line in lines if not line.removeprefix("sentinel ").removeprefix("replica-").startswith(OWN)]


class _Site:
    """The fleet. `programs` has the command of each host's Outrider; a host without Redis runs applications only."""

    def __init__(self, stack, directory: str, artefact: str, programs: dict[str, list[str] | None]):
        self.lan = stack.enter_context(network.Lan(*dict.fromkeys([*HOSTS, *programs])))
        places = [(self.lan.address(host), lambda *command, host=host: self.lan.on(host, *command)) for host in HOSTS]
        self.redis = stack.enter_context(
            fleet.Fleet(f"{directory}/f", places, redis_lines=_shipped("redis"), sentinel_lines=_shipped("sentinel"))
        )
        self.driven = {}
        for host, program in programs.items():
            os.makedirs(f"{directory}/{host}")
            self.driven[host] = Driven(stack, f"{directory}/{host}", self.lan, host, artefact, self.redis, program)

    def _well(self) -> fleet.Server | None:
        primary = self.redis.quiet()
        return primary if primary and all(one.serving() == [str(primary)] for one in self.driven.values()) else None

    @contextlib.contextmanager
    def trial(self):
        """The primary, and applications that write. The pause lets a fault fall anywhere between the servers' heartbeats."""
        primary = await_slowly("all is well", self._well, 90)
        applications = [Application(self.lan, host, self.redis, plain) for host in self.driven for plain in (False, True)]
        try:
            await_slowly("all applications write", lambda: all(one.writes for one in applications), 30)
            time.sleep(2 + random.random())
            yield primary, applications
        finally:
            for application in applications:
                application.stop()

    def successor(self, old: fleet.Server) -> fleet.Server:
        others = [server for server in self.redis.redis if server is not old]
        return await_slowly("a new primary", lambda: next((one for one in others if one.role() == "master"), None), 90)


def _demote(old: fleet.Server, new: fleet.Server) -> None:
    """Makes the old primary a replica at once. The Sentinels would take 10 s more."""
    with contextlib.suppress(OSError, resp.Refused):
        old.ask("REPLICAOF", new.address, str(new.port))


def _cut(site: _Site) -> dict[bool, tuple[int, float, float]]:
    """By whether the clients are plain: lost writes, seconds with two primaries (negative: a gap), seconds until the old one's last write."""
    with site.trial() as (old, applications):
        host = next(host for host in HOSTS if site.lan.address(host) == old.address)
        site.lan.unplug(host)
        began = time.time()
        try:
            time.sleep(CUT_FOR)
            new = site.successor(old)
            await_slowly("writes reach it", lambda: all(one.writes[-1].server == new.address for one in applications if one.host != host), 90)
        finally:
            site.lan.plug(host)
        await_slowly("the cut host follows", lambda: site.driven[host].serving() == [str(new)], 60)
    kept = set(new.ask("SMEMBERS", KEY))
    new.ask("DEL", KEY)
    _demote(old, new)
    outcome = {}
    for plain in (False, True):
        writes = [write for one in applications if one.plain == plain for write in one.writes]
        last_old = max(write.at for write in writes if write.server == old.address)
        first_new = min(write.at for write in writes if write.server == new.address)
        outcome[plain] = sum(write.member not in kept for write in writes), round(last_old - first_new, 3), round(last_old - began, 3)
    return outcome


def _lose_sentinels(site: _Site, kill: bool) -> tuple[bool, int]:
    """Whether the primary was withheld on any host, and how many writes through HAProxy failed."""
    with site.trial() as (_, applications):
        began, failed = time.time(), sum(one.failures for one in applications if not one.plain)
        for sentinel in site.redis.sentinels:
            sentinel.kill() if kill else sentinel.freeze()
        time.sleep(SENTINELS_AWAY_FOR)
        for sentinel in site.redis.sentinels:
            # A frozen Sentinel would be in TILT mode for 30 s after it resumes, so it is restarted too.
            sentinel.kill()
            sentinel.start()
        await_slowly("the Sentinels are back", site.redis.quiet, 60)
        time.sleep(2)
    withheld = any(one.since("primary_withheld", began) for one in site.driven.values())
    return withheld, sum(one.failures for one in applications if not one.plain) - failed


def _kill(site: _Site) -> dict[str, float]:
    """Seconds until the next acknowledged write, by host, and of the first plain client."""
    with site.trial() as (old, applications):
        began = time.time()
        old.kill()
        await_slowly("all write again", lambda: all(one.writes[-1].server != old.address for one in applications), 90)
    new = site.successor(old)
    old.start()
    old.await_answer()
    _demote(old, new)
    first = {one: next(write.at for write in one.writes if write.server != old.address) - began for one in applications}
    return {one.host: at for one, at in first.items() if not one.plain} | {"plain": min(at for one, at in first.items() if one.plain)}


def measure(scratch: str, artefact: str, fault: str, trials: int, earlier: list[str] | None, say) -> str:
    """`earlier` is the command of another build, which is measured beside this one in the kills."""
    if not network.available(lossy=False):
        return "Not measured: this takes root and ip.\n"
    programs, trial, table = {
        "cut": (dict.fromkeys(HOSTS), lambda site, _: _cut(site), _cut_table),
        "sentinels": (dict.fromkeys(HOSTS[:1]), lambda site, number: _lose_sentinels(site, number % 2 == 0), _loss_table),
        "kill": ({"this": None} | ({"earlier": earlier} if earlier else {}), lambda site, _: _kill(site), _kill_table),
    }[fault]
    with contextlib.ExitStack() as stack:
        site, outcomes = _Site(stack, f"{scratch}/bundle-{fault}", artefact, programs), []
        for number in range(trials):
            outcomes.append(trial(site, number))
            say(f"bundle-redis: {fault} {number + 1} of {trials}: {outcomes[-1]}")
    return table(outcomes)


def _cut_table(cuts: list) -> str:
    rows = []
    for plain, name in ((False, "through HAProxy"), (True, "plain Sentinel clients")):
        lost, two, stopped = zip(*(cut[plain] for cut in cuts))
        rows.append([name, str(sum(lost)), f"{statistics.median(lost):g} / {max(lost)}", str(sum(one > 0 for one in two)), f"{max(two):+.2f}", f"{statistics.median(stopped):.2f} / {max(stopped):.2f}"])
    head = [f"{len(cuts)} cuts of the primary's node", "acknowledged writes lost", "a cut, median / worst", "cuts with two primaries", "longest overlap, s", "last write to the old one, median / worst s"]
    return figures.table(head, rows)


def _loss_table(losses: list) -> str:
    outages, failed = zip(*losses)
    return figures.table([f"{len(losses)} losses of all Sentinels", "outages", "failed writes"], [["through HAProxy", str(sum(outages)), str(sum(failed))]])


def _kill_table(kills: list) -> str:
    names = {"this": "through HAProxy", "earlier": "through HAProxy, the earlier build", "plain": "plain Sentinel clients"}
    rows = [[names[side], f"{statistics.median(kill[side] for kill in kills):.2f} / {max(kill[side] for kill in kills):.2f}"] for side in kills[0]]
    return figures.table([f"{len(kills)} kills of the primary", "next write after, median / worst s"], rows)
