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
# The commands meet different moments of the checks, and the planner's rest after the last drain is over.
PAUSE = 0.3
HOW = (
    f"Each service has {SERVERS_PER_SERVICE} servers in a running HAProxy, which Outrider checks every 2 s. They are *listed* in services.yaml, "
    "or *followed* in a hand-written haproxy.cfg. Times are medians in milliseconds, and include the command's own start. `explain` names "
    "one service, and `drain` one of its servers. One sidecar runs at a time."
)

type Times = dict[str, float]


def measure(builds: list[outrider.Build], trials: int, say: Callable[[str], None]) -> str:
    times: dict[tuple[str, str, int], Times] = {}
    for kind in ("listed", "followed"):
        for size in SIZES:
            for build in builds:
                say(f"commands, {size} {kind} servers, {build.name} build")
                with _node(build, kind, size) as node:
                    times[kind, build.name, size] = node.measure(trials)
    small, large = SIZES
    rows = []
    for kind in ("listed", "followed"):
        for command in ("explain", "drain", "status"):
            for build in builds:
                few, many = (times[kind, build.name, size][command] for size in SIZES)
                earlier = times.get((kind, "earlier", large), {}).get(command)
                goal = _goal(command, few, many, earlier) if build.name == "this" else ""
                rows.append([build.label(f"`{command}`, {kind}"), f"{1000 * few:.0f}", f"{1000 * many:.0f}", f"{many / few:.1f}", goal])
    return figures.table(["command", f"{small:,} servers", f"{large:,} servers", "ratio", "goal"], rows)


def _goal(command: str, few: float, many: float, earlier: float | None) -> str:
    if command != "status":
        return f"a ratio of at most {MAX_GROWTH:g}: {'met' if many <= MAX_GROWTH * few else 'missed'}"
    if earlier is None:
        return ""
    met = many <= MAX_SHARE_OF_EARLIER * earlier
    return f"{many / earlier:.2f} of the earlier build's time, at most {MAX_SHARE_OF_EARLIER:g}: {'met' if met else 'missed'}"


class Node:
    """One sidecar's configuration directory, and the commands that ask it."""

    def __init__(self, build: outrider.Build, directory: str, groups: list[farm.Group], port: int) -> None:
        self.build, self.directory, self.groups, self.api = build, directory, groups, outrider.Api(port)

    def words(self, *words: str) -> list[str]:
        return [*self.build.command, *words, "--config", self.directory]

    def seconds(self, *words: str) -> float:
        time.sleep(PAUSE)
        began = time.monotonic()
        done = subprocess.run(self.words(*words), env=os.environ | outrider.environment(self.build.artefact), capture_output=True, text=True)
        if done.returncode != 0:
            raise Missed(f"outrider {' '.join(words)} ended with {done.returncode}: {done.stdout}{done.stderr}")
        return time.monotonic() - began

    def is_well(self) -> bool:
        try:
            status = json.loads(self.api.get("/api/v1/status"))
        except OSError:
            return False
        servers = SERVERS_PER_SERVICE * len(self.groups)
        return bool(status["status"] == "ok" and status["haproxy"]["up"] and status["backends"]["healthy"] == servers)

    def measure(self, trials: int) -> Times:
        chosen = self.groups[:: len(self.groups) // trials][:trials]
        return {
            "explain": figures.median([self.seconds("explain", group.name) for group in chosen]),
            "status": figures.median([self.seconds("status") for _ in chosen]),
            "drain": figures.median([self.seconds("drain", f"{group.name}/{group.servers[0]}") for group in chosen]),
        }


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
