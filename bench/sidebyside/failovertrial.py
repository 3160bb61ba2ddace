"""One trial: a site that is well, writers, a fault, and what the final primary holds of their writes."""

import contextlib
import functools
import random
import time
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path

from . import fleet
from .failoverfaults import Fault
from .failoversite import Application, Site
from .failoverwriter import Tally, Writer, tally
from .processes import Missed, await_that

# After a split vote the Sentinels wait a minute. A new site is ready sooner.
PROMOTION_WITHIN = 8.0
# Longer than the 10 s after which the Sentinels demote an old primary, and end its clients' connections.
RESUMPTION_WITHIN = 20.0


@dataclass(frozen=True)
class Trial:
    # By subject, one for each of its clients.
    tallies: dict[str, list[Tally]]
    promotions: int
    reloads: int
    # The distinct errors, for the log.
    errors: list[str]


def run(site: Site, fault: Fault, period: float) -> Trial:
    """Each client writes once in `period` seconds. After Missed, the site is of no further use."""
    old = site.await_well()
    victims, promoted_before, reloaded_before = fault.victims(site, old), site.promotions(), site.reloads()
    cut_off = [site.host_of(server) for server in victims if fault.partitions]
    with _writing(site, period) as writers:
        _settle(site, fault, old)
        connected = [writer for application, writer in writers if application.host not in cut_off]
        began = time.monotonic()
        with fault.inflict(site, victims):
            if fault.promotes:
                new = _await_successor(site, victims, fault.lasts or PROMOTION_WITHIN)
            if not fault.lasts:
                _await_resumption(new, connected)
            time.sleep(max(0.0, began + fault.lasts - time.monotonic()))
        time.sleep(fault.aftermath)
        if fault.partitions:
            # The smaller side writes for the same time in each trial, however long the larger one takes.
            for _, writer in writers:
                if writer not in connected:
                    writer.stopping.set()
            _await_resumption(new, connected)
        ended = time.monotonic()
    if fault.promotes and new.role() == "master":
        _demote(victims, new)
    primary = site.redis.await_quiet()
    tallies: dict[str, list[Tally]] = {}
    for application, writer in writers:
        held = primary.ask("LRANGE", writer.key, "0", "-1")
        tallies.setdefault(application.subject, []).append(tally(writer.writes, held, began, ended, application.host in cut_off))
    errors = {f"{application.subject}: {write.error}" for application, writer in writers for write in writer.writes if write.error}
    return Trial(tallies, site.promotions() - promoted_before, site.reloads() - reloaded_before, sorted(errors))


@contextlib.contextmanager
def _writing(site: Site, period: float) -> Iterator[list[tuple[Application, Writer]]]:
    writers = [Writer(one.client, period, functools.partial(site.lan.enter, one.host)) for one in site.applications]
    try:
        for application, writer in zip(site.applications, writers, strict=True):
            await_that(f"{application.subject}: a first write", writer.succeeds, 45, pause=0.05)
        yield list(zip(site.applications, writers, strict=True))
    finally:
        for writer in writers:
            writer.stopping.set()
    await_that("the last writes end", lambda: not any(writer.is_alive() for writer in writers), 60, pause=0.05)


def _settle(site: Site, fault: Fault, primary: fleet.Server) -> None:
    """Lets the last failover fade, and the fault fall anywhere between the servers' heartbeats."""
    old_workers = [proxy.reload() for proxy in site.proxies if fault.after_reload]
    time.sleep(2 + random.random())
    if site.await_well() is not primary:
        raise Missed("the primary was replaced before the fault")
    if not all(Path("/proc", str(worker)).exists() for worker in old_workers):
        raise Missed("an old worker has ended before the fault")


def _await_successor(site: Site, victims: list[fleet.Server], seconds: float) -> fleet.Server:
    others = [server for server in site.redis.redis if server not in victims]

    def promoted() -> fleet.Server | None:
        # A promotion ends all connections to the server.
        with contextlib.suppress(ConnectionError):
            return next((server for server in others if server.role() == "master"), None)
        return None

    successor: fleet.Server = await_that("the Sentinels promote a replica", promoted, seconds, pause=0.2)
    return successor


def _await_resumption(primary: fleet.Server, writers: list[Writer]) -> None:
    """Waits until each writer's list grows on the new primary. One that does not shows as a long pause, or as lost writes."""
    before = {writer.key: primary.ask("LLEN", writer.key) for writer in writers}
    with contextlib.suppress(Missed):
        await_that("all write again", lambda: all(primary.ask("LLEN", key) > length for key, length in before.items()), RESUMPTION_WITHIN, pause=0.2)


def _demote(servers: list[fleet.Server], primary: fleet.Server) -> None:
    """Does at once what the Sentinels would do after 10 to 30 s. Nobody writes any more, so it changes no figure."""
    for server in servers:
        with contextlib.suppress(ConnectionError):
            server.ask("REPLICAOF", primary.address, str(primary.port))
            server.ask("CONFIG", "REWRITE")
            server.ask("CLIENT", "KILL", "TYPE", "normal")
