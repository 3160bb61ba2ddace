"""The PROXY hop in a crowd of browsers and of gRPC clients, and what it does to streamed answers."""

import itertools
import os
from collections import Counter
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from dataclasses import replace

from . import distance, figures
from .distance import KB, MB, Load
from .distancefleet import GRPC, HAND_WRITTEN, PROXY_HOP, WEB, Fleet, fleet
from .h2load import Requests

ROUND_TRIP = 30
HOW = (
    f"Two nodes run on the installer's files, {ROUND_TRIP} ms of round trip apart, and clients connect to the one that lacks the container. "
    "The *PROXY hop* is Outrider's way to the other node. The *hand-written* way is a router from Traefik to Traefik, whose one connection all "
    "clients share. The steps follow each other on one HAProxy, and leave out the client's own handshake. *Handshakes* are those between the "
    "nodes for each client, and *kept* are the connections in HAProxy's pool. A page is one request and then thirty at once, and a gRPC client "
    "makes ninety calls, thirty at a time. A streamed event crosses the link once on either way. The downloads run without the link's delay, "
    "with and without HAProxy's `option http-no-delay`. The times of pages and gRPC calls vary by a factor of two or more between runs."
)
BOTH = [PROXY_HOP, HAND_WRITTEN]
REQUEST = Load("one request", WEB, (Requests(KB),), together=1)
PAGE = Load("a page", WEB, (Requests(20 * KB), Requests(20 * KB, 30, 30)), together=3)
CALLS = Load("gRPC calls", GRPC, (Requests(20 * KB, 90, 30),), together=50)
DOWNLOADS = {"1 MB": (WEB, Requests(MB, 10)), "32 MB": (WEB, Requests(32 * MB)), "32 MB by gRPC": (GRPC, Requests(32 * MB))}
# With those before them, their pages need more connections than the installer's HAProxy keeps.
FILLERS = 200
VISITORS = 500


def measure(scratch: str, artefact: str, congestion: str, say: Callable[[str], None]) -> str:
    if lack := distance.lacking():
        return lack
    directory = os.path.join(scratch, "crowd")
    os.makedirs(directory)
    say(f"crowd, {artefact}: two nodes are installed")
    with fleet(directory, artefact, {KB, 20 * KB, MB, 32 * MB}, VISITORS, congestion) as nodes:
        with nodes.link(ROUND_TRIP):
            nodes.await_routes()
            parts = [distance.proxies(), _events(nodes), _crowds(nodes, say)]
        with nodes.link(0):
            return "\n".join([*parts, _downloads(nodes)])


def _steps() -> Iterator[tuple[str, Load, list[int], list[str]]]:
    strangers = iter(range(1, VISITORS))
    early, readers, crowd, clients, fillers, late, last = (list(itertools.islice(strangers, n)) for n in (50, 50, 50, 50, FILLERS, 10, 10))
    yield "early clients make one request", replace(REQUEST, together=3), early, [PROXY_HOP]
    yield "others load a page", PAGE, readers, [PROXY_HOP]
    yield "a crowd loads a page", replace(PAGE, together=len(crowd)), crowd, [PROXY_HOP]
    yield "**the early clients return**", REQUEST, early, BOTH
    yield "**gRPC clients call**", CALLS, clients, BOTH
    yield "**they call again**", CALLS, clients, BOTH
    yield "pages fill the pool", replace(PAGE, together=5), fillers, [PROXY_HOP]
    yield "late clients load a page", PAGE, late, [PROXY_HOP]
    yield "they load it again", PAGE, late, BOTH
    yield "the last clients make one request", REQUEST, last, [PROXY_HOP]
    yield "they return", REQUEST, last, BOTH


def _crowds(nodes: Fleet, say: Callable[[str], None]) -> str:
    rows = []
    for title, load, crowd, routes in _steps():
        done = distance.visit_all(nodes, load, crowd, routes)
        failed = "; ".join(f"{count} ({failure})" for failure, count in Counter(done.failures()).items()) or "0"
        rows.append([f"{title} ({len(crowd)}, {load.together})", *done.cells(), f"{nodes.hop_count('srv_icur'):,}", failed])
        say(" | ".join(rows[-1]))
    head = ["step (clients, at once)", "median, ms: PROXY hop / hand-written", "PROXY hop to hand-written", "handshakes", "kept", "failed visits"]
    return f"{figures.table(head, rows)}\n{distance.conditions(nodes)}\n"


def _events(nodes: Fleet) -> str:
    with ThreadPoolExecutor() as pool:
        own, other = (_spread(delays) for delays in pool.map(nodes.event_delays, (nodes.owner, nodes.entry)))
    return figures.table(["median (least to most), ms", "at its own node", "through the other node"], [["a streamed event", own, other]])


def _downloads(nodes: Fleet) -> str:
    rendered = nodes.entry.haproxy_file.read_text()
    files = {"as rendered": rendered, "without the option": rendered.replace("  option http-no-delay\n", "")}
    seconds: dict[tuple[str, str], list[float]] = {key: [] for key in itertools.product(DOWNLOADS, files)}
    for form in [*files, *reversed(files)] * 2:
        nodes.entry.reload_haproxy(files[form])
        for title, (server, requests) in DOWNLOADS.items():
            # The first one opens the connection.
            seconds[title, form] += [nodes.ask(0, PROXY_HOP, server, requests) / requests.count for _ in range(3)][1:]
    rows = [[f"a download of {title}", *(_spread(seconds[title, form]) for form in files)] for title in DOWNLOADS]
    return figures.table(["median (least to most), ms", *files], rows)


def _spread(seconds: list[float]) -> str:
    return f"{1000 * figures.median(seconds):.1f} ({1000 * min(seconds):.1f} to {1000 * max(seconds):.1f})"
