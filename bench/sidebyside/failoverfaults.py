"""What happens to a Redis fleet in a trial."""

import contextlib
import random
from collections.abc import Callable, Iterator
from dataclasses import dataclass

from . import fleet
from .failoversite import Site


@dataclass(frozen=True)
class Fault:
    name: str
    title: str
    # Inflicts the fault on the given servers, of which the first is the primary, and repairs it when the block ends.
    inflict: Callable[[Site, list[fleet.Server]], contextlib.AbstractContextManager[None]]
    nodes: int = 3
    # Seconds until the repair (0: until all clients write to a new primary), and for which the clients go on writing after it.
    lasts: float = 0.0
    aftermath: float = 0.5
    after_reload: bool = False
    partitions: bool = False
    promotes: bool = True
    megabytes: int = 0

    def victims(self, site: Site, primary: fleet.Server) -> list[fleet.Server]:
        """The primary, and in a partition as many others as leave the rest a majority."""
        others = [server for server in site.redis.redis if server is not primary]
        return [primary, *random.sample(others, self.nodes // 2 - 1 if self.partitions else 0)]


@contextlib.contextmanager
def _fail_over(site: Site, _: list[fleet.Server]) -> Iterator[None]:
    random.choice(site.redis.sentinels).ask("SENTINEL", "FAILOVER", fleet.MASTER)
    yield


@contextlib.contextmanager
def _killed(servers: list[fleet.Server]) -> Iterator[None]:
    for server in servers:
        server.kill()
    yield
    for server in servers:
        server.start()
        server.await_answer()


@contextlib.contextmanager
def _restart(_: Site, victims: list[fleet.Server]) -> Iterator[None]:
    victims[0].restart()
    yield


@contextlib.contextmanager
def _hang(_: Site, victims: list[fleet.Server]) -> Iterator[None]:
    victims[0].freeze()
    yield
    victims[0].thaw()


@contextlib.contextmanager
def _partition(site: Site, victims: list[fleet.Server]) -> Iterator[None]:
    hosts = [site.host_of(server) for server in victims]
    site.lan.split_off(hosts)
    yield
    for host in hosts:
        site.lan.plug(host)


PLANNED = Fault("planned", "`SENTINEL FAILOVER`", _fail_over)
RELOAD = Fault("reload", "`SENTINEL FAILOVER` after a reload", _fail_over, after_reload=True)
LARGE = Fault("large", "`SENTINEL FAILOVER` with 200 MB of data", _fail_over, megabytes=200)
RESTART = Fault("restart", "the primary restarts", _restart, lasts=3, promotes=False)
KILL = Fault("kill", "the primary is killed", lambda _, victims: _killed(victims))
CUT_3 = Fault("cut3", "one of three nodes is cut off for 6 s", _partition, lasts=6, aftermath=1.5, partitions=True)
CUT_5 = Fault("cut5", "two of five nodes are cut off for 8 s", _partition, nodes=5, lasts=8, aftermath=1.5, partitions=True)
HANG = Fault("hang", "the primary hangs", _hang, aftermath=1.5)
SENTINELS = Fault("sentinels", "all Sentinels are away for 4 s", lambda site, _: _killed(site.redis.sentinels), lasts=4, aftermath=2, promotes=False)

USUAL = [PLANNED, RELOAD, LARGE, RESTART, KILL, CUT_3, CUT_5]
ALL = [*USUAL, HANG, SENTINELS]
OF_LIBRARIES = [PLANNED, KILL]
