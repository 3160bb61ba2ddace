"""Clients that keep one connection, repeat no write, and reconnect for the next write after any error."""

import socket
from collections.abc import Callable
from typing import Protocol

from . import fleet, resp
from .redisproxies import PORT

TIMEOUT = 5.0
SENTINEL_TIMEOUT = 0.3


class Client(Protocol):
    def push(self, key: str, value: str) -> str | None:
        """Appends the value to that list. Returns the error, or None if Redis acknowledged the write."""

    def rest(self) -> None:
        """Called at the end of a trial."""


class Reconnecting:
    """Connects in the network namespace of the thread that writes."""

    def __init__(self, connect: Callable[[], resp.Connection]) -> None:
        self._connect = connect
        self._connection: resp.Connection | None = None

    def push(self, key: str, value: str) -> str | None:
        try:
            self._connection = self._connection or self._connect()
            self._connection.ask("RPUSH", key, value)
        except (OSError, resp.Refused) as error:
            self.rest()
            return str(error)
        return None

    def rest(self) -> None:
        if self._connection:
            self._connection.close()
        self._connection = None


def through_haproxy() -> Client:
    return Reconnecting(lambda: _connect("127.0.0.1", PORT, TIMEOUT))


def by_sentinel(redis: fleet.Fleet, own_address: str) -> Client:
    """Asks the Sentinel of its own host first, and checks the role, as Redis' guidelines for clients say."""
    sentinels = sorted(redis.sentinels, key=lambda sentinel: sentinel.address != own_address)
    return Reconnecting(lambda: _find_primary(sentinels))


def _find_primary(sentinels: list[fleet.Server]) -> resp.Connection:
    for sentinel in sentinels:
        try:
            with _connect(sentinel.address, sentinel.port, SENTINEL_TIMEOUT) as asked:
                address, port = asked.ask("SENTINEL", "GET-MASTER-ADDR-BY-NAME", fleet.MASTER)
        except OSError:
            continue
        connection = _connect(address, int(port), SENTINEL_TIMEOUT)
        try:
            if connection.ask("ROLE")[0] != "master":
                raise ConnectionError("the server is no primary")
        except OSError, resp.Refused:
            connection.close()
            raise
        connection.socket.settimeout(TIMEOUT)
        return connection
    raise ConnectionError("no Sentinel answers")


def _connect(address: str, port: int, timeout: float) -> resp.Connection:
    return resp.Connection(socket.create_connection((address, port), timeout))
