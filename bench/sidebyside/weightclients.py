"""Clients who come whether or not earlier ones have their answers."""

import contextlib
import functools
import random
import socket
import time
from collections.abc import Iterator

from .eventloop import Loop, receive
from .weightcases import GIVES_UP, Traffic
from .weightfigures import Outcome
from .weightservers import draw_page


def arrivals(seed: int, traffic: Traffic, until: float) -> Iterator[tuple[float, bytes]]:
    """The second and the text of each request."""
    chance = random.Random(seed)
    second = chance.expovariate(traffic.rate) - traffic.warm_up
    while second < until:
        yield second, f"GET {draw_page(chance)} HTTP/1.1\r\nHost: bench.test\r\n\r\n".encode()
        second += chance.expovariate(traffic.rate)


class Clients:
    """The clients of one pool. They reuse idle connections, and never retry."""

    def __init__(self, loop: Loop, port: int):
        self.outcomes: list[Outcome] = []
        self._loop, self._port = loop, port
        self._idle: list[socket.socket] = []
        self._waiting: dict[socket.socket, tuple[float, float, bytearray]] = {}

    def send(self, second: float, request: bytes) -> None:
        connection = self._idle.pop() if self._idle else self._connect()
        self._waiting[connection] = second, time.monotonic(), bytearray()
        with contextlib.suppress(ConnectionError):  # The next read counts the failure.
            connection.send(request)

    def are_waiting(self) -> bool:
        return bool(self._waiting)

    def give_up_overdue(self) -> None:
        limit = time.monotonic() - GIVES_UP
        for connection in [connection for connection, (_, sent, _) in self._waiting.items() if sent < limit]:
            self._close(connection)

    def _connect(self) -> socket.socket:
        connection = socket.create_connection(("127.0.0.1", self._port), GIVES_UP)
        self._loop.watch(connection, functools.partial(self._read, connection))
        return connection

    def _read(self, connection: socket.socket) -> None:
        more = receive(connection)
        if not more or connection not in self._waiting:
            self._close(connection)
            return
        second, sent, answer = self._waiting[connection]
        answer += more
        if answer.endswith((b"\r\n\r\npage", b"\r\n\r\nnone")):
            took = time.monotonic() - sent
            served = answer.startswith(b"HTTP/1.1 200") and answer.endswith(b"page") and took <= GIVES_UP
            self.outcomes.append(Outcome(second, 1000 * took if served else None))
            del self._waiting[connection]
            self._idle.append(connection)
        elif b"</html>" in answer:  # An error page of HAProxy's.
            self._close(connection)

    def _close(self, connection: socket.socket) -> None:
        self._loop.drop(connection)
        if connection in self._waiting:
            self.outcomes.append(Outcome(self._waiting.pop(connection)[0], None))
        else:
            self._idle.remove(connection)
