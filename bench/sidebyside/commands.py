"""How long `explain`, `drain` and `status` take beside a small and a large HAProxy."""

import contextlib
import json
import os
import subprocess
import tempfile
import time
from collections.abc import Callable, Iterator

from . import farm, figures, outrider
from .processes import Missed, await_that, free_port, running

SIZES = (500, 5000)
SERVERS_PER_SERVICE = 5
MAX_GROWTH = 2.0
MAX_SHARE_OF_EARLIER = 0.5
# The commands meet different moments of the checks, and most of the work for the last drain is done.
PAUSE = 0.5
HOW = (
    f"Each service has {SERVERS_PER_SERVICE} servers in a running HAProxy, which Outrider checks every 2 s. They are *listed* in services.yaml, "
    "or *followed* in a hand-written haproxy.cfg. Times are medians in milliseconds, and include the command's own start. `explain` names "
    "one service, and `drain` one of its servers. One sidecar runs at a time."
)


def measure(builds: list[outrider.Build], trials: int, say: Callable[[str], None]) -> str:
    *earlier, this = builds
    small, large = SIZES
    rows = []
    for kind in ("listed", "followed"):
        say(f"commands, {kind} servers")
        few, many = (_times(this, kind, size, trials) for size in SIZES)
        goals = {name: _goal("a ratio of", many[name] / few[name], MAX_GROWTH) for name in ("explain", "drain")}
        for build in earlier:
            with _node(build, kind, large) as node:
                # An earlier release may give up after two seconds, which only flatters it.
                before = figures.median([node.seconds("status", check=False) for _ in range(trials)])
            goals["status"] = _goal(f"the earlier build takes {1000 * before:.0f}, a share of", many["status"] / before, MAX_SHARE_OF_EARLIER)
        rows += [[f"`{name}`, {kind}", f"{1000 * few[name]:.0f}", f"{1000 * many[name]:.0f}", goals.get(name, "")] for name in many]
    return figures.table(["command", f"{small:,} servers", f"{large:,} servers", "goal"], rows)


def _times(build: outrider.Build, kind: str, size: int, trials: int) -> dict[str, float]:
    with _node(build, kind, size) as node:
        chosen = node.groups[:: len(node.groups) // trials][:trials]
        return {
            "explain": figures.median([node.seconds("explain", group.name) for group in chosen]),
            "status": figures.median([node.seconds("status") for _ in chosen]),
            "drain": figures.median([node.seconds("drain", f"{group.name}/{group.servers[0]}") for group in chosen]),
        }


def _goal(what: str, ratio: float, limit: float) -> str:
    return f"{what} {ratio:.2f}, at most {limit:g}: {'met' if ratio <= limit else 'missed'}"


class Node:
    """One sidecar's configuration directory, and the commands that ask it."""

    def __init__(self, build: outrider.Build, directory: str, groups: list[farm.Group], port: int) -> None:
        self.build, self.directory, self.groups, self.api = build, directory, groups, outrider.Api(port)

    def words(self, *words: str) -> list[str]:
        return [*self.build.command, *words, "--config", self.directory]

    def seconds(self, *words: str, check: bool = True) -> float:
        time.sleep(PAUSE)
        began = time.monotonic()
        done = subprocess.run(self.words(*words), env=os.environ | outrider.environment(self.build.artefact), capture_output=True, text=True)
        if check and done.returncode != 0:
            raise Missed(f"outrider {' '.join(words)} ended with {done.returncode}: {done.stdout}{done.stderr}")
        return time.monotonic() - began

    def is_well(self) -> bool:
        try:
            status = json.loads(self.api.get("/api/v1/status"))
        except OSError:
            return False
        servers = SERVERS_PER_SERVICE * len(self.groups)
        return bool(status["status"] == "ok" and status["haproxy"]["up"] and status["backends"]["healthy"] == servers)


@contextlib.contextmanager
def _node(build: outrider.Build, kind: str, size: int) -> Iterator[Node]:
    # The directory's name is short, because a UNIX socket's path has at most 107 bytes.
    with tempfile.TemporaryDirectory(prefix="ob") as directory, farm.nginx(directory) as nginx:
        groups = farm.groups_of("http", nginx.addresses(size), SERVERS_PER_SERVICE)
        node = Node(build, directory, groups, outrider.write_configuration(directory, groups if kind == "listed" else [], None))
        file = f"{directory}/haproxy.cfg"
        if kind == "listed":
            _append(
                f"{directory}/watcher.yaml",
                f'haproxy: {{socket: {directory}/s, master_socket: {directory}/m, http_bind: "127.0.0.1:{free_port()}"}}\n'
                f'templates: [{{input: "builtin:haproxy-http", output: {file}}}]\n',
            )
        else:
            os.remove(f"{directory}/services.yaml")
            _append(f"{directory}/watcher.yaml", f"haproxy: {{follow: {directory}/s}}\n")
            _append(file, _hand_written(f"{directory}/s", groups))
        with running(node.words("run"), f"{directory}/outrider.log", outrider.environment(build.artefact)) as sidecar:
            await_that("haproxy.cfg is there", lambda: os.path.exists(file), 90, sidecar)
            with running(["haproxy", "-W", "-db", "-S", f"{directory}/m", "-f", file], f"{file}.log"):
                await_that("all servers are healthy", node.is_well, 90, sidecar, pause=1)
                yield node


def _append(path: str, text: str) -> None:
    with open(path, "a") as file:
        file.write(text)


def _hand_written(socket: str, groups: list[farm.Group]) -> str:
    lines = [
        f"global\n  stats socket {socket} level admin",
        "defaults\n  mode http\n  timeout connect 1s\n  timeout client 10s\n  timeout server 10s",
        f"frontend web\n  bind 127.0.0.1:{free_port()}\n  use_backend %[req.hdr(host),lower]",
    ]
    for group in groups:
        lines.append(f"backend {group.name}\n  balance roundrobin\n  option httpchk GET /")
        lines += [f"  server s{number} {server} check inter 2s" for number, server in enumerate(group.servers)]
    return "\n".join(lines) + "\n"
