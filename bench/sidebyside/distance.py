"""The PROXY hop over a long link, beside a hand-written router."""

import os
import shutil
import time
from collections import Counter
from collections.abc import Callable, Iterable, Iterator
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass, replace

from . import figures, installed, network
from .distancefleet import GRPC, HAND_WRITTEN, PROXY_HOP, ROUTES, TITLES, WEB, Fleet, fleet
from .h2load import Failed, Requests

ROUND_TRIPS = [0, 30, 100]
# Most hosts have CUBIC, under which a connection that has been idle starts slowly again.
CONGESTION_CONTROLS = ["cubic", "bbr"]
PAUSE = 40.0
KB, MB = 1000, 1000_000
HOW = (
    "Two nodes in network namespaces, on the files that `bootstrap.sh` makes, without Docker. A relay delays each frame between them, and "
    "loses or limits nothing on purpose. Clients connect to the node that lacks the container, by h2load over HTTP/2, each from an address of its "
    "own; their own handshake is left out. Two routes take turns: the *PROXY hop*, and a *hand-written* router from Traefik to Traefik, whose "
    "HTTP/2 connection all clients share, and behind which the backend sees a node's address. A *new* client has never connected before, and a "
    f"*returning* one is the same client at least {PAUSE:g} s later. A page is one request and then thirty at once. nginx serves the files, "
    "and nghttpd answers the gRPC calls with a recorded message and its trailer. *Handshakes* are the connections that the PROXY hop opened "
    "for each client. Each table has new nodes, because the clients of all tables would need more connections than HAProxy keeps. Both nodes, "
    "the relay and the clients share the machine's processors."
)


@dataclass(frozen=True)
class Load:
    """What each visitor asks for, step after step. At most `together` visits run at a time, so that they do not pile up on a busy machine."""

    title: str
    server: str
    steps: tuple[Requests, ...]
    together: int
    visitors: int = 50

    def requests(self) -> int:
        return self.visitors * sum(step.count for step in self.steps)


LOADS = [
    Load("one request", WEB, (Requests(KB),), together=3),
    Load("a page of 30 files of 20 kB", WEB, (Requests(20 * KB), Requests(20 * KB, 30, 30)), together=3),
    Load("a download of 1 MB", WEB, (Requests(MB),), together=3),
    Load("a gRPC call", GRPC, (Requests(KB),), together=3),
    Load("20 requests in a row", WEB, (Requests(KB, 20),), together=50),
    Load("a download of 32 MB", WEB, (Requests(32 * MB),), together=1, visitors=3),
    Load("a gRPC answer of 32 MB", GRPC, (Requests(32 * MB),), together=1, visitors=3),
]

# A route, and the seconds that a visit by it took or the reason for its failure.
Visit = tuple[str, float | str]


@dataclass(frozen=True)
class Round:
    """One visit of each visitor by each route."""

    load: Load
    routes: list[str]
    began: float
    visits: list[Visit]
    handshakes: float
    past_haproxy: int

    def cells(self) -> list[str]:
        seconds = {route: [taken for by, taken in self.visits if by == route and isinstance(taken, float)] for route in self.routes}
        if not all(seconds.values()):
            return ["all visits of a route failed", "", ""]
        medians = {route: figures.median(times) for route, times in seconds.items()}
        times = " / ".join(f"{1000 * medians[route]:,.{1 if medians[route] < 0.01 else 0}f}" for route in self.routes)
        ratio = f"{medians[PROXY_HOP] / medians[HAND_WRITTEN]:.2f}" if HAND_WRITTEN in medians else ""
        return [times, ratio, f"{self.handshakes:.1f}"]

    def failures(self) -> list[str]:
        return [f"{TITLES[route]}, {self.load.title}, {reason}" for route, reason in self.visits if isinstance(reason, str)]


def lacking() -> str:
    """Says what this machine lacks for the fleet; empty if nothing."""
    if not network.available(lossy=False):
        return "Left out: it takes root and ip to make network namespaces.\n"
    if not all(map(shutil.which, ["h2load", "nghttpd", str(installed.program("traefik")), str(installed.program("haproxy"))])):
        return "Left out: it takes h2load, nghttpd, and the proxies that `.ci/traefik 3.7.1` and `.ci/haproxy-versions` fetch.\n"
    return ""


def proxies() -> str:
    return f"The proxies of this part are Traefik {installed.release('traefik')} and HAProxy {installed.release('haproxy')}.\n"


def conditions(nodes: Fleet) -> str:
    seen = " and ".join(sorted(nodes.congestion_controls()))
    return f"TCP's congestion control between the nodes was {seen}. The machine's load was {os.getloadavg()[0]:.0f}."


def measure(scratch: str, artefact: str, most_visitors: int, links: Iterable[tuple[int, str]], say: Callable[[str], None]) -> str:
    """Makes one table for each link, which is a round trip in milliseconds and a congestion control."""
    if lack := lacking():
        return lack
    loads = [replace(load, visitors=min(load.visitors, most_visitors)) for load in LOADS]
    sizes = {step.size for load in loads for step in load.steps}
    # Visitor 0 only waits for the routes.
    visitor_count = 1 + sum(load.visitors for load in loads)
    parts = [proxies()]
    for round_trip, congestion in links:
        say(f"distance, {artefact}: two nodes are installed, {round_trip} ms apart, under {congestion}")
        directory = os.path.join(scratch, f"distance{round_trip}{congestion}")
        os.makedirs(directory)
        with fleet(directory, artefact, sizes, visitor_count, congestion) as nodes, nodes.link(round_trip):
            nodes.await_routes()
            parts.append(_table(nodes, round_trip, loads, iter(range(1, visitor_count))))
    return "\n".join(parts)


def _table(nodes: Fleet, round_trip: int, loads: list[Load], strangers: Iterator[int]) -> str:
    crowds = {load: [next(strangers) for _ in range(load.visitors)] for load in loads}
    new = {load: visit_all(nodes, load, crowd, ROUTES) for load, crowd in crowds.items()}
    rows, rounds = [], list(new.values())
    for load, crowd in crowds.items():
        time.sleep(max(0, new[load].began + PAUSE - time.monotonic()))
        rounds.append(visit_all(nodes, load, crowd, ROUTES))
        rows.append([f"{load.title} ({load.visitors}, {min(load.together, load.visitors)})", *new[load].cells(), *rounds[-1].cells()])
    routes, others = " / ".join(TITLES.values()), ["PROXY hop to hand-written", "handshakes"]
    head = [f"round trip of {round_trip} ms; median, ms (clients, at once)", f"new: {routes}", *others, f"returning: {routes}", *others]
    return f"{figures.table(head, rows)}\n{_remarks(rounds, nodes.hop_count('srv_icur'))} {conditions(nodes)}\n"


def _remarks(rounds: list[Round], kept: int) -> str:
    failures = Counter(failure for one in rounds for failure in one.failures())
    failed = "; ".join(f"{count} ({failure})" for failure, count in failures.items()) or "none"
    past = sum(one.past_haproxy for one in rounds)
    return f"Failed visits: {failed}. Requests of the PROXY hop that went past HAProxy: {past}. Connections that HAProxy kept at the end: {kept:,}."


def visit_all(nodes: Fleet, load: Load, crowd: list[int], routes: list[str]) -> Round:
    began, connections, requests = time.monotonic(), nodes.hop_count("connect"), nodes.hop_count("stot")
    if load.together >= len(crowd):
        batches = [[(visitor, route) for visitor in crowd] for route in routes]
    else:
        # Each route is the first in turn: a request is faster after one that has woken the same programs.
        batches = [[(visitor, routes[(visitor + turn) % len(routes)]) for visitor in crowd for turn in range(len(routes))]]
    with ThreadPoolExecutor(load.together) as pool:
        visits = [visit for batch in batches for visit in pool.map(lambda turn: _visit(nodes, load, *turn), batch)]
    handshakes = (nodes.hop_count("connect") - connections) / len(crowd)
    return Round(load, routes, began, visits, handshakes, max(0, load.requests() - (nodes.hop_count("stot") - requests)))


def _visit(nodes: Fleet, load: Load, visitor: int, route: str) -> Visit:
    try:
        return route, sum(nodes.ask(visitor, route, load.server, step) for step in load.steps)
    except Failed as failed:
        return route, str(failed)
