"""The PROXY hop beside the hop by headers: what a request costs, what reloads of HAProxy lose, how soon a dead twin is out."""

import contextlib
import http.client
import itertools
import os
import random
import socket
import time
from collections.abc import Callable
from dataclasses import dataclass, field

from . import figures, network, visitors
from .hopfleet import BY_HEADERS, BY_PROXY, NODES, OWNER, PATIENCE, PLAIN_NAME, SINGLE_NAME, TWIN, TWINS_NAME, VISITORS, VISITORS_NETWORK, Node, fleet
from .processes import Missed, await_that

KEPT_REQUESTS, NEW_VISITORS = 3000, 200
RELOADS, RELOAD_RATE = 20, 500
TWIN_RATE = 50
POLL = 0.02
HOW = (
    "Four nodes in network namespaces, each a Traefik and an Outrider, on the files that Outrider renders. Two have a container. Of the other two, "
    "one has a HAProxy (with OpenSSL's default groups, whatever the machine's openssl.cnf says) and so the PROXY hop, and one has the hop by headers. *Time:* the three routes get requests in turn, over TLS; a new client has "
    "a new address, and the time of its own handshake is left out. *Reloads:* each is caused by a change of services.yaml; "
    f"{visitors.CROWD} clients keep their connections, and every other request is a POST. A request has failed unless it gets 200 and its own "
    f"client's address within {visitors.GIVES_UP:g} s. *A dead copy:* the same two containers are copies by their routers and plain backends by "
    f"services.yaml, so one fault hits all rows at once. Each row gets {TWIN_RATE} requests a second. Checks are the default ones, and no Docker tells "
    "the owner's Traefik of the death. Out is counted until HAProxy's socket, or Traefik's API, shows it at the first node."
)


def measure(scratch: str, artefact: str, trials: int, say: Callable[[str], None]) -> str:
    if not network.available(lossy=False):
        return "Left out: it takes root and ip to make network namespaces.\n"
    directory = os.path.join(scratch, "hop")
    os.makedirs(directory)
    say(f"hop, {artefact}: four nodes start")
    with network.Lan(*NODES, VISITORS) as lan, lan.entered(VISITORS):
        lan.route(VISITORS_NETWORK, VISITORS)
        with fleet(lan, directory, artefact) as nodes:
            pools = _pools(nodes)
            _await_all_in(pools, nodes)
            say("hop: time of a request")
            times = _times(nodes)
            say(f"hop: {RELOADS} reloads")
            reloads = _reloads(nodes[BY_PROXY])
            say("hop: a copy dies")
            return "\n".join([times, reloads, _deaths(lan, nodes, trials)])


def _connect(node: Node, visitor: str) -> http.client.HTTPConnection:
    connection = http.client.HTTPConnection(SINGLE_NAME)
    connection.sock = visitors.tls().wrap_socket(socket.create_connection((node.address, 443), 5, (visitor, 0)), server_hostname=SINGLE_NAME)
    connection.sock.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
    return connection


def _millis(node: Node, connection: http.client.HTTPConnection, visitor: str) -> float:
    """The time of one request. The addresses in its answer prove which way it went."""
    began = time.perf_counter()
    connection.request("GET", "/")
    seen = connection.getresponse().read().decode()
    taken = time.perf_counter() - began
    expected = f"{visitor}, {node.address}" if node.name == BY_HEADERS else visitor
    if seen != expected:
        raise Missed(f"{node.name} answered {seen!r}, expected {expected!r}")
    return 1000 * taken


def _times(nodes: dict[str, Node]) -> str:
    ways = {"at the owner": nodes[OWNER], "hop by headers": nodes[BY_HEADERS], "PROXY hop": nodes[BY_PROXY]}
    kept: dict[str, list[float]] = {way: [] for way in ways}
    new: dict[str, list[float]] = {way: [] for way in ways}
    # Every order in turn: a request is faster after one that has woken the same programs.
    orders = itertools.cycle(itertools.permutations(ways))
    with contextlib.ExitStack() as stack:
        connections = {way: stack.enter_context(contextlib.closing(_connect(node, visitors.address(0)))) for way, node in ways.items()}
        for order in itertools.islice(orders, KEPT_REQUESTS):
            for way in order:
                kept[way].append(_millis(ways[way], connections[way], visitors.address(0)))
    for number, order in enumerate(itertools.islice(orders, NEW_VISITORS), visitors.CROWD):
        for way in order:
            with contextlib.closing(_connect(ways[way], visitors.address(number))) as connection:
                new[way].append(_millis(ways[way], connection, visitors.address(number)))
    rows = [[way, *(f"{figures.median(times[way]):.2f} / {figures.percentile(times[way], 0.99):.2f}" for times in (kept, new))] for way in ways]
    more = [f"{figures.median(times['PROXY hop']) - figures.median(times['hop by headers']):+.2f}" for times in (kept, new)]
    head = ["median / p99, ms", f"over a kept connection ({KEPT_REQUESTS:,})", f"a new client's first request ({NEW_VISITORS})"]
    return figures.table(head, [*rows, ["PROXY less headers, median", *more]])


def _reloads(node: Node) -> str:
    with visitors.Crowd(node.address, SINGLE_NAME, RELOAD_RATE) as crowd:
        began = time.monotonic()
        for number in range(RELOADS):
            time.sleep(0.7)
            before = node.haproxy.worker()
            node.write_services(tcp_port=7000 + number)
            await_that("HAProxy has a new worker", lambda: node.haproxy.worker() not in (0, before), PATIENCE, pause=POLL)
        time.sleep(1)
        seconds = time.monotonic() - began
    node.write_services()
    visits = crowd.visits
    row = [str(RELOADS), f"{len(visits):,}", f"{len(visits) / seconds:.0f}", _failures(visits)]
    return figures.table(["reloads of HAProxy under the PROXY hop", "requests", "a second", "failed"], [row])


def _failures(visits: list[visitors.Visit]) -> str:
    """How many failed, and with which statuses."""
    statuses = [str(visit.status or "no answer") for visit in visits if visit.failed]
    return f"{len(statuses)} ({', '.join(sorted(set(statuses)))})" if statuses else "0"


@dataclass
class _Pool:
    """The two containers as one node's proxy has them, and what the trials of one fault have shown there."""

    title: str
    node: Node
    host: str
    in_rotation: Callable[[str, str], bool]
    out_after: list[float] = field(default_factory=list)
    last_failure: list[float] = field(default_factory=list)
    visits: list[visitors.Visit] = field(default_factory=list)

    def has(self, owner: Node) -> bool:
        return self.in_rotation(self.host, owner.address)


def _pools(nodes: dict[str, Node]) -> list[_Pool]:
    by_proxy, by_headers = nodes[BY_PROXY], nodes[BY_HEADERS]
    return [
        _Pool("copy by the PROXY hop", by_proxy, TWINS_NAME, by_proxy.in_haproxy),
        _Pool("copy by headers", by_headers, TWINS_NAME, by_headers.in_traefik),
        _Pool("backend of services.yaml", by_proxy, PLAIN_NAME, by_proxy.in_traefik),
    ]


def _await_all_in(pools: list[_Pool], nodes: dict[str, Node]) -> None:
    for pool in pools:
        await_that(f"{pool.title}: both containers are in", lambda: pool.has(nodes[OWNER]) and pool.has(nodes[TWIN]), PATIENCE, pause=0.1)
    # Let the checks return to their regular interval. The random pause spreads the faults over that interval.
    time.sleep(random.uniform(1, 3))


def _deaths(lan: network.Lan, nodes: dict[str, Node], trials: int) -> str:
    twin = nodes[TWIN]
    faults = {"container killed": (twin.kill_container, twin.start_container), "node silent": (lambda: lan.unplug(TWIN), lambda: lan.plug(TWIN))}
    rows = []
    for fault, (begin, end) in faults.items():
        pools = _pools(nodes)
        for _ in range(trials):
            _trial(pools, nodes, begin)
            end()
        for pool in pools:
            times = [f"{figures.median(seconds):.2f} / {max(seconds):.2f}" for seconds in (pool.out_after, pool.last_failure)]
            rows.append([f"{fault}: {pool.title}", *times, _failures(pool.visits)])
    return figures.table([f"{trials} trials; median / worst, s", "out", "last failed request", "failed requests in all trials"], rows)


def _trial(pools: list[_Pool], nodes: dict[str, Node], fault: Callable[[], None]) -> None:
    _await_all_in(pools, nodes)
    with contextlib.ExitStack() as stack:
        crowds = [stack.enter_context(visitors.Crowd(pool.node.address, pool.host, TWIN_RATE)) for pool in pools]
        # Each visitor has its connection by then.
        time.sleep(0.5)
        fault()
        moment, waiting = time.monotonic(), list(pools)
        while waiting:
            if time.monotonic() - moment > PATIENCE:
                raise Missed(f"{waiting[0].title}: the dead container stays in rotation")
            for pool in [pool for pool in waiting if not pool.has(nodes[TWIN])]:
                pool.out_after.append(time.monotonic() - moment)
                waiting.remove(pool)
            time.sleep(POLL)
        # Requests that fail although the proxy says "out" are counted too.
        time.sleep(0.5)
    for pool, crowd in zip(pools, crowds):
        pool.visits += crowd.visits
        pool.last_failure.append(max([0.0, *(visit.began - moment for visit in crowd.visits if visit.failed)]))
