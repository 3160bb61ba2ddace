"""As much of Docker's API as Traefik and Outrider ask for, with containers that never stop."""

import contextlib
import http.server
import itertools
import json
import re
import socketserver
import threading
import time
from collections.abc import Iterator
from dataclasses import dataclass
from typing import Any

API_VERSION = "1.47"


@dataclass(frozen=True)
class Container:
    """A running container in the default bridge network, which exposes one port and may mount one volume."""

    name: str
    address: str
    port: int
    labels: dict[str, str]
    volume: str = ""

    def listed(self) -> dict[str, Any]:
        state = {"Names": [f"/{self.name}"], "Image": "application", "State": "running", "Status": "Up 2 days"}
        return self._common() | state | {"Labels": self.labels, "Ports": [{"PrivatePort": self.port, "Type": "tcp"}]}

    def inspected(self) -> dict[str, Any]:
        return self._common() | {"Name": f"/{self.name}", "State": {"Running": True, "Status": "running"}, "Config": {"Labels": self.labels}}

    def _common(self) -> dict[str, Any]:
        network = {"Networks": {"bridge": {"IPAddress": self.address}}, "Ports": {f"{self.port}/tcp": []}}
        mount = {"Type": "volume", "Name": self.volume, "Source": f"/var/lib/docker/volumes/{self.volume}/_data", "Driver": "local"}
        mounts = [mount | {"Destination": "/data", "Mode": "rw", "RW": True}] if self.volume else []
        return {"Id": self.name, "HostConfig": {"NetworkMode": "bridge"}, "NetworkSettings": network, "Mounts": mounts}


def _new_volume(name: str) -> dict[str, Any]:
    now = time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime())
    return {"Name": name, "Driver": "local", "Options": None, "Labels": None, "Scope": "local", "CreatedAt": now}


class Engine:
    """The containers of one host, and the clients that wait for its events."""

    def __init__(self, containers: list[Container]) -> None:
        self._containers = list(containers)
        self._inspected = {f"/containers/{one.name}/json": one.inspected() for one in containers}
        self._volumes = [_new_volume(one.volume) for one in containers if one.volume]
        self._events: list[dict[str, Any]] = []
        self._changed = threading.Condition()
        self._ended = False

    def start(self, container: Container) -> None:
        if container.volume:
            self._volumes.append(_new_volume(container.volume))
            self._tell("volume", "create", container.volume, {"driver": "local"})
            self._tell("volume", "mount", container.volume, {"driver": "local", "container": container.name, "read/write": "true"})
        self._inspected[f"/containers/{container.name}/json"] = container.inspected()
        self._containers.append(container)
        self._tell("container", "start", container.name, {"name": container.name})

    def _tell(self, kind: str, action: str, actor: str, attributes: dict[str, str]) -> None:
        with self._changed:
            self._events.append({"Type": kind, "Action": action, "Actor": {"ID": actor, "Attributes": attributes}, "timeNano": time.time_ns()})
            self._changed.notify_all()

    def end_streams(self) -> None:
        with self._changed:
            self._ended = True
            self._changed.notify_all()

    def subscribe(self, request: str) -> Iterator[bytes]:
        """Returns the events of the types that the request's filter names, from now on or from its `since`."""
        since = re.search(r"[?&]since=(\d+)", request)
        first = int(since[1]) * 10**9 if since else time.time_ns()
        return (json.dumps(event).encode() + b"\n" for event in self._all_events() if event["timeNano"] >= first and event["Type"] in request)

    def _all_events(self) -> Iterator[dict[str, Any]]:
        for number in itertools.count():
            with self._changed:
                while number == len(self._events) and not self._ended:
                    self._changed.wait()
            if self._ended:
                return
            yield self._events[number]

    def answer(self, path: str) -> Any:
        """Returns None for an unknown path."""
        if path == "/volumes":
            return {"Volumes": self._volumes}
        if path == "/containers/json":
            return [one.listed() for one in self._containers]
        return {"/_ping": "OK", "/version": {"ApiVersion": API_VERSION, "Version": "27.5.1"}}.get(path) or self._inspected.get(path)


@contextlib.contextmanager
def serving(socket: str, containers: list[Container]) -> Iterator[Engine]:
    """Answers at that UNIX socket until the block ends."""
    engine = Engine(containers)

    class Handler(http.server.BaseHTTPRequestHandler):
        protocol_version = "HTTP/1.1"

        def do_GET(self) -> None:
            path = re.sub(r"^/v[0-9.]+|\?.*", "", self.path)
            if path == "/events":
                events = engine.subscribe(self.path)
                self._begin(200, "Transfer-Encoding", "chunked")
                for event in events:
                    self.wfile.write(b"%x\r\n%s\r\n" % (len(event), event))
                self.close_connection = True
            else:
                answer = engine.answer(path)
                body = json.dumps({"message": "not found"} if answer is None else answer).encode()
                self._begin(404 if answer is None else 200, "Content-Length", str(len(body)))
                self.wfile.write(body)

        def do_HEAD(self) -> None:
            self._begin(200, "Content-Length", "0")

        def _begin(self, status: int, header: str, value: str) -> None:
            self.send_response_only(status)
            for name, text in {"Content-Type": "application/json", "Api-Version": API_VERSION, header: value}.items():
                self.send_header(name, text)
            self.end_headers()

        def handle(self) -> None:
            with contextlib.suppress(ConnectionError):
                super().handle()

    class Server(socketserver.ThreadingUnixStreamServer):
        daemon_threads = True
        request_queue_size = 128

    with Server(socket, Handler) as server:
        threading.Thread(target=server.serve_forever, daemon=True).start()
        try:
            yield engine
        finally:
            engine.end_streams()
            server.shutdown()
