"""An application that writes to Redis 50 times a second, through its host's HAProxy or as a plain Sentinel client."""

import itertools
import socket
import threading
import time
from dataclasses import dataclass

from . import fleet, network, resp
from .redisproxies import OWN_PORT

KEY = "written"
PAUSE = 0.02
_numbers = itertools.count()


@dataclass(frozen=True)
class Write:
    """A write that Redis acknowledged."""

    at: float
    server: str
    member: str


class Application(threading.Thread):
    """Keeps its connection until a write fails, and then looks for the primary again."""

    def __init__(self, lan: network.Lan, host: str, redis: fleet.Fleet, plain: bool):
        super().__init__(daemon=True)
        self._lan, self.host, self._redis, self.plain = lan, host, redis, plain
        self.writes: list[Write] = []
        self.failures = 0
        self._stopped = threading.Event()
        self.start()

    def run(self) -> None:
        self._lan.enter(self.host)
        while not self._stopped.is_set():
            try:
                with self._by_sentinel() if self.plain else _connect("127.0.0.1", OWN_PORT) as connection:
                    self._write(connection)
            except (OSError, resp.Refused):
                self.failures += 1
                time.sleep(PAUSE)

    def _write(self, connection: resp.Connection) -> None:
        server = connection.ask("CONFIG", "GET", "bind")[1]
        while not self._stopped.wait(PAUSE):
            member = str(next(_numbers))
            connection.ask("SADD", KEY, member)
            self.writes.append(Write(time.time(), server, member))

    def _by_sentinel(self) -> resp.Connection:
        """Asks the Sentinel of its own host first, and checks the role, as Redis' guidelines for clients say."""
        own = self._lan.address(self.host)
        for sentinel in sorted(self._redis.sentinels, key=lambda one: one.address != own):
            try:
                with _connect(sentinel.address, sentinel.port, 0.3) as asked:
                    address, port = asked.ask("SENTINEL", "GET-MASTER-ADDR-BY-NAME", fleet.MASTER)
            except OSError:
                continue
            connection = _connect(address, int(port))
            if connection.ask("ROLE")[0] == "master":
                return connection
            connection.close()
        raise ConnectionError("no primary")

    def stop(self) -> None:
        self._stopped.set()
        self.join()


def _connect(address: str, port: int, timeout: float = 1.0) -> resp.Connection:
    return resp.Connection(socket.create_connection((address, port), timeout))
