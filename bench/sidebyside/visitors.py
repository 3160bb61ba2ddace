"""Visitors of a node's Traefik, each with an address of its own, over TLS."""

import asyncio
import itertools
import re
import ssl
import threading
import time
from dataclasses import dataclass

CROWD = 20
GIVES_UP = 2.0
_Connection = tuple[asyncio.StreamReader, asyncio.StreamWriter]


def address(number: int) -> str:
    """Returns a visitor's address, from the range that is reserved for benchmarks."""
    return f"198.18.{number // 250}.{1 + number % 250}"


def tls() -> ssl.SSLContext:
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    context.check_hostname, context.verify_mode = False, ssl.CERT_NONE
    return context


@dataclass(frozen=True)
class Visit:
    began: float
    visitor: str
    status: int  # 0: no answer in time
    body: str

    @property
    def failed(self) -> bool:
        """An answer that names another visitor's address is a failure too."""
        return self.status != 200 or self.body.split(",")[0] != self.visitor


class Crowd:
    """Sends requests at a steady rate, whether or not earlier ones are answered, and never repeats one. Every other is a POST,
    which a proxy may not repeat either. Connections are kept."""

    def __init__(self, node: str, host: str, rate: int) -> None:
        self._node, self._host, self._rate = node, host, rate
        self._tls = tls()
        self._idle: dict[str, list[_Connection]] = {address(number): [] for number in range(CROWD)}
        self._ended = False
        self._thread = threading.Thread(target=lambda: asyncio.run(self._run()))
        self.visits: list[Visit] = []

    def __enter__(self) -> "Crowd":
        self._thread.start()
        return self

    def __exit__(self, *_: object) -> None:
        self._ended = True
        self._thread.join()

    async def _run(self) -> None:
        due = time.monotonic()
        async with asyncio.TaskGroup() as under_way:
            for method, visitor in itertools.cycle(itertools.product(["GET", "POST"], self._idle)):
                if self._ended:
                    break
                under_way.create_task(self._visit(method, visitor))
                due += 1 / self._rate
                await asyncio.sleep(max(0.0, due - time.monotonic()))
        for _, writer in itertools.chain(*self._idle.values()):
            writer.transport.abort()

    async def _visit(self, method: str, visitor: str) -> None:
        began, idle = time.monotonic(), self._idle[visitor]
        connection = idle.pop() if idle else None
        try:
            async with asyncio.timeout(GIVES_UP):
                connection = connection or await asyncio.open_connection(self._node, 443, ssl=self._tls, server_hostname=self._host, local_addr=(visitor, 0))
                self.visits.append(Visit(began, visitor, *await self._exchange(connection, method)))
            idle.append(connection)
        except (OSError, EOFError, asyncio.TimeoutError) as error:
            self.visits.append(Visit(began, visitor, 0, type(error).__name__))
            if connection:
                connection[1].transport.abort()

    async def _exchange(self, connection: _Connection, method: str) -> tuple[int, str]:
        reader, writer = connection
        rest = "Content-Length: 4\r\n\r\nform" if method == "POST" else "\r\n"
        writer.write(f"{method} / HTTP/1.1\r\nHost: {self._host}\r\n{rest}".encode())
        head = (await reader.readuntil(b"\r\n\r\n")).decode()
        length = re.search(r"(?i)\r\ncontent-length: (\d+)", head)
        if not length:
            raise EOFError("an answer without a length")
        return int(head.split()[1]), (await reader.readexactly(int(length[1]))).decode()
