"""An application that streams small events, each with the time at which it was sent, and a visitor who reads them."""

import contextlib
import http.client
import ssl
import threading
import time
from collections.abc import Iterator
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

COUNT = 15
# Longer than the 200 ms for which the kernel may hold a piece back, so that no event pushes the one before.
PAUSE = 0.25


class _Application(BaseHTTPRequestHandler):
    disable_nagle_algorithm = True

    def do_GET(self) -> None:
        self.send_response(200)
        self.send_header("Content-Type", "text/event-stream")
        self.end_headers()
        for _ in range(COUNT if self.path == "/events" else 0):
            time.sleep(PAUSE)
            self.wfile.write(f"data: {time.monotonic()}\n\n".encode())

    def log_message(self, *_: object) -> None:
        pass


@contextlib.contextmanager
def serving(port: int) -> Iterator[None]:
    """Runs the application on the loopback of the calling thread's host."""
    with ThreadingHTTPServer(("127.0.0.1", port), _Application) as server:
        threading.Thread(target=server.serve_forever, daemon=True).start()
        try:
            yield
        finally:
            server.shutdown()


def delays(address: str, host: str) -> list[float]:
    """Returns the seconds that each event of one stream took to a visitor of the node at that address."""
    tls = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    tls.check_hostname, tls.verify_mode = False, ssl.CERT_NONE
    with contextlib.closing(http.client.HTTPSConnection(address, context=tls, timeout=30)) as connection:
        connection.request("GET", "/events", headers={"Host": host})
        return [time.monotonic() - float(line.split()[1]) for line in connection.getresponse() if line.startswith(b"data:")]
