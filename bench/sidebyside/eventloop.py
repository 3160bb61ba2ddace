"""A small event loop that records how late its timers run."""

import heapq
import itertools
import select
import socket
import time
from collections.abc import Callable

Action = Callable[[], None]


class Loop:
    """Timers and readable sockets, on one thread. Times are those of time.monotonic()."""

    def __init__(self) -> None:
        self.lateness: list[float] = []
        self._poll = select.epoll()
        self._readers: dict[int, tuple[socket.socket, Action]] = {}
        self._timers: list[tuple[float, int, Action]] = []
        self._order = itertools.count()

    def at(self, due: float, action: Action) -> None:
        heapq.heappush(self._timers, (due, next(self._order), action))

    def watch(self, connection: socket.socket, on_readable: Action) -> None:
        connection.setblocking(False)
        self._readers[connection.fileno()] = connection, on_readable
        self._poll.register(connection, select.EPOLLIN)

    def drop(self, connection: socket.socket) -> None:
        """Closes a watched socket, unless it is closed already."""
        if self._readers.pop(connection.fileno(), None):
            self._poll.unregister(connection)
            connection.close()

    def run_until(self, end: float) -> None:
        while True:
            while self._timers and self._timers[0][0] <= min(end, now := time.monotonic()):
                due, _, action = heapq.heappop(self._timers)
                self.lateness.append(now - due)
                action()
            wake = min(end, self._timers[0][0]) if self._timers else end
            for descriptor, _ in self._poll.poll(max(0.0, wake - time.monotonic()), 64):
                self._readers[descriptor][1]()
            if time.monotonic() >= end:
                return

    def close(self) -> None:
        for connection, _ in list(self._readers.values()):
            self.drop(connection)
        self._poll.close()


def receive(connection: socket.socket) -> bytes:
    """What a readable socket has; empty if it was closed or reset."""
    try:
        return connection.recv(4096)
    except ConnectionError:
        return b""
