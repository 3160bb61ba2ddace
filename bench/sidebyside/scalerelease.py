"""This build beside an earlier release, each on its own installer's files, in fleets where most containers have a volume."""

import contextlib
import random
import statistics
import time
from collections import defaultdict
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from functools import partial

from . import figures, network, outrider, scale, scalefleet
from .hopfleet import PATIENCE
from .processes import await_that, cpu_seconds
from .scalefleet import ScaleNode
from .usualfleet import NODES

POLL = 0.01
REQUESTS_IN_A_SAMPLE = 40
# The other nodes and Traefik go on working after the first answer, which must not delay the next fleet's sample.
AFTER_A_CHANGE, AND_FOR_EACH_CONTAINER = 1.5, 0.003
LEAST_ROUNDS, RESAMPLES = 2, 2000
HOW = (
    "These are the growing fleets, with volumes on two thirds of the containers. Each build has a fleet on the files of its own installer. "
    "The two fleets of a size run at the same time, and take turns for each sample. The measured sites have a volume. At a boot, all programs of one "
    "node start at once, and that node is off between its samples. A sample of latency is the median of "
    f"{REQUESTS_IN_A_SAMPLE} requests on a kept connection, and a sample of CPU is one node. Each cell has the mean of its samples. The ratio's "
    "range is its 95 % confidence interval, from resampling the pairs."
)


@dataclass(frozen=True)
class Seconds:
    """How long each phase lasts. A slower machine takes fewer samples."""

    warms_up: bool
    rest: float
    requests: float
    new_containers: float
    boots: float


FULL = Seconds(True, scale.REST, 15, 80, 100)
QUICK = Seconds(False, 5, 2, 10, 10)


@dataclass(frozen=True)
class _Fleet:
    size: int
    build: outrider.Build
    nodes: list[ScaleNode]

    def settle(self) -> None:
        time.sleep(AFTER_A_CHANGE + AND_FOR_EACH_CONTAINER * self.size)

    def sites(self) -> dict[str, tuple[str, ScaleNode]]:
        """A site of the first node and one of the second, each with its node."""
        by_node = {owner.name: (site, owner) for site, owner in scalefleet.last_plain_sites(self.nodes, self.size)}
        return {"its own site": by_node[NODES[0]], "another node's site": by_node[NODES[1]]}


Sample = dict[str, float]
Samples = dict[tuple[str, int], dict[str, list[float]]]


def measure(scratch: str, builds: list[outrider.Build], sizes: list[int], seconds: Seconds, say: Callable[[str], None]) -> str:
    if not network.available(lossy=False):
        return "Left out: it takes root and ip to make network namespaces.\n"
    samples: Samples = defaultdict(lambda: defaultdict(list))
    for size in sizes:
        with contextlib.ExitStack() as stack:
            fleets = scale.install(stack, scratch, builds, size)
            _sample([_Fleet(size, build, nodes) for build, nodes in zip(builds, fleets, strict=True)], seconds, samples, say)
    rows = [[name, f"{size:,}", *_compare(of["earlier"], of["this"])] for size in sizes for (name, at), of in samples.items() if at == size]
    return figures.table(["", "containers", "earlier", "this", "ratio", "samples"], rows)


def _sample(fleets: list[_Fleet], seconds: Seconds, samples: Samples, say: Callable[[str], None]) -> None:
    size = fleets[0].size
    say(f"release: the fleets of {size} containers start")
    for fleet in fleets:
        scale.start(fleet.nodes, size)
    if seconds.warms_up:
        time.sleep(scale.WARM_UP + size / scale.CONTAINERS_SETTLED_PER_SECOND)
    say(f"release: {seconds.rest:.0f} s at rest")
    _rest(fleets, seconds.rest, samples)
    say("release: requests, new containers and boots")
    _take_turns(fleets, _requests, seconds.requests, samples)
    _take_turns(fleets, _new_container, seconds.new_containers, samples)
    # A node that has booted visits all sites, which would delay the other fleet's boot.
    for fleet in fleets:
        fleet.nodes[0].power_off()
    _take_turns(fleets, _boot, seconds.boots, samples)


def _keep(samples: Samples, fleet: _Fleet, sample: Sample) -> None:
    for name, value in sample.items():
        samples[name, fleet.size][fleet.build.name].append(value)


def _take_turns(fleets: list[_Fleet], phase: Callable[[_Fleet, int], Sample], seconds: float, samples: Samples) -> None:
    """Each round has another order, so that no build always follows the other's work."""
    end, number, order = time.monotonic() + seconds, 0, random.Random(1)
    while number < LEAST_ROUNDS or time.monotonic() < end:
        for fleet in order.sample(fleets, len(fleets)):
            _keep(samples, fleet, phase(fleet, number))
        number += 1


def _cpu(node: ScaleNode) -> Sample:
    sidecar = cpu_seconds(node.outrider.pid)
    others = cpu_seconds(node.started["traefik"].pid) + cpu_seconds(node.started["docker-filter"].pid) + cpu_seconds(node.haproxy_worker())
    return {"CPU of the sidecar for a second at rest, ms": sidecar, "the same with both proxies and the filter, ms": sidecar + others}


def _rest(fleets: list[_Fleet], seconds: float, samples: Samples) -> None:
    before = [(fleet, node, time.monotonic(), _cpu(node)) for fleet in fleets for node in fleet.nodes]
    time.sleep(seconds)
    for fleet, node, began, earlier in before:
        _keep(samples, fleet, {name: 1000 * (used - earlier[name]) / (time.monotonic() - began) for name, used in _cpu(node).items()})


def _requests(fleet: _Fleet, _: int) -> Sample:
    def latency(client: scalefleet.Client) -> float:
        began = time.perf_counter()
        await_that(f"{fleet.nodes[0].name} still serves {client.site}", client.is_served, 0)
        return 1000 * (time.perf_counter() - began)

    sample = {}
    for whose, (site, owner) in fleet.sites().items():
        with fleet.nodes[0].client(site, owner) as client:
            sample[f"a request for {whose}, ms"] = statistics.median(latency(client) for _ in range(REQUESTS_IN_A_SAMPLE))
    return sample


def _new_container(fleet: _Fleet, number: int) -> Sample:
    waited = scale.add_container(f"new{number}", fleet.nodes[1], fleet.nodes[0], POLL)
    fleet.settle()
    return {"until another node serves a new container, s": waited}


def _boot(fleet: _Fleet, _: int) -> Sample:
    node = fleet.nodes[0]
    began = time.monotonic()
    node.boot()

    def wait_for(site: str, owner: ScaleNode) -> float:
        with node.client(site, owner) as client:
            await_that(f"{node.name} serves {site} after a boot", client.is_served, PATIENCE, node.outrider, 2 * POLL)
        return time.monotonic() - began

    with ThreadPoolExecutor() as pool:
        waits = {f"from a boot until a node serves {whose}, s": pool.submit(partial(wait_for, *site)) for whose, site in fleet.sites().items()}
    node.power_off()
    fleet.settle()
    return {name: wait.result() for name, wait in waits.items()}


def _compare(earlier: list[float], this: list[float]) -> list[str]:
    pairs, draw = list(zip(earlier, this, strict=True)), random.Random(1)
    ratios = [_ratio(draw.choices(pairs, k=len(pairs))) for _ in range(RESAMPLES)]
    interval = f"{figures.percentile(ratios, 0.025):.2f} to {figures.percentile(ratios, 0.975):.2f}"
    return [f"{statistics.mean(earlier):.2f}", f"{statistics.mean(this):.2f}", f"{_ratio(pairs):.2f} ({interval})", str(len(pairs))]


def _ratio(pairs: list[tuple[float, float]]) -> float:
    return sum(this for _, this in pairs) / sum(earlier for earlier, _ in pairs)
