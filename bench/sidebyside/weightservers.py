"""Web servers with a few workers and one queue. They wait instead of working, so one thread plays all of them."""

import contextlib
import functools
import heapq
import math
import random
import socket
import time

from .eventloop import Loop, receive
from .weightcases import PAGE, Situation

HEALTH_PATH = "/health"
HEALTH_WORK = 0.001


def draw_page(chance: random.Random) -> str:
    """A path that carries its page's work and luck, so that a request costs the same at every contender."""
    return f"/page?{chance.gammavariate(4, PAGE / 4):.4f}&{chance.random():.3f}"


class Workers:
    """The queue of one server. It follows planned times, so a busy machine delays answers but takes no capacity away."""

    def __init__(self, situation: Situation, number: int):
        self._situation, self._number = situation, number
        self._free_at = [-math.inf] * situation.workers

    def take(self, second: float, work: float, luck: float) -> tuple[float, int]:
        """Queues a request, and returns the second and the status of its answer."""
        start = max(second, self._free_at[0])
        end = start + work * self._situation.factor(self._number, start)
        heapq.heapreplace(self._free_at, end)
        return end, 500 if self._situation.fails(self._number, start, luck) else 200


class Server:
    """Its health path waits in the clients' queue, as in gunicorn or PHP-FPM."""

    def __init__(self, loop: Loop, address: tuple[str, int], situation: Situation, number: int):
        self.address = address
        self._loop, self._situation, self._number = loop, situation, number
        self._zero = time.monotonic() + 86_400  # No fault begins before it is scheduled.
        self._workers = Workers(situation, number)
        self._chance = random.Random(number)
        self._unread: dict[socket.socket, bytes] = {}
        self._listen()

    def schedule_fault(self, zero: float) -> None:
        self._zero = zero
        if self._situation.gone_for and self._number == 0:
            self._loop.at(zero, self._crash)
            self._loop.at(zero + self._situation.gone_for, self._listen)

    def _listen(self) -> None:
        self._listener = socket.create_server(self.address, backlog=1024)
        self._loop.watch(self._listener, self._accept)

    def _crash(self) -> None:
        for connection in [self._listener, *self._unread]:
            self._loop.drop(connection)
        self._unread.clear()

    def _accept(self) -> None:
        connection, _ = self._listener.accept()
        self._unread[connection] = b""
        self._loop.watch(connection, functools.partial(self._read, connection))

    def _read(self, connection: socket.socket) -> None:
        before, more = self._unread.pop(connection), receive(connection)
        if not more:
            self._loop.drop(connection)
            return
        *requests, self._unread[connection] = (before + more).split(b"\r\n\r\n")
        for request in requests:
            second, status = self._workers.take(time.monotonic() - self._zero, *self._demand(request.split(b" ", 2)[1].decode()))
            self._loop.at(self._zero + second, functools.partial(_answer, connection, status, self._situation.body(self._number, second)))

    def _demand(self, path: str) -> tuple[float, float]:
        if path == HEALTH_PATH:
            return HEALTH_WORK, 1
        page = path if path.startswith("/page?") else draw_page(self._chance)
        work, luck = page.removeprefix("/page?").split("&")
        return float(work), float(luck)


def _answer(connection: socket.socket, status: int, body: bytes) -> None:
    with contextlib.suppress(OSError):  # The client may have left.
        connection.send(b"HTTP/1.1 %d Done\r\nContent-Length: 4\r\n\r\n%s" % (status, body))
