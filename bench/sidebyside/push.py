"""How long after a push to the registry's git repository a node serves that commit."""

import json
import os
import subprocess
import time

from . import figures, outrider
from .processes import await_that, free_port, running

INTERVAL = 2
PROMISED = 3
HOW = (
    f"One node follows a git repository on the same disk with `interval: {INTERVAL}s`. Counted from the end of `git push` until the "
    "node's API lists the pushed backend. The pushes are spread evenly over the interval."
)


def measure(scratch: str, artefact: str, trials: int, say) -> str:
    say("push")
    remote, work, node = (os.path.join(scratch, f"push-{name}") for name in ("remote", "work", "node"))
    _git(scratch, "init", "--bare", "--initial-branch=main", remote)
    _git(scratch, "init", "--initial-branch=main", work)
    _push(work, remote, free_port())
    api = outrider.Api(free_port())
    os.makedirs(node)
    _write(node, "watcher.yaml", f'node: bench\napi: {{listen: "127.0.0.1:{api.port}"}}\nstate_dir: {node}/state\nregistry_may: everything\n')
    _write(node, "distribution.yaml", f"method: git\nrepo: file://{remote}\ninterval: {INTERVAL}s\n")
    command = outrider.command(artefact) + ["run", "--config", node]
    delays = []
    with running(command, os.path.join(node, "outrider.log"), outrider.environment(artefact)) as process:
        await_that("the first commit is live", lambda: _backends(api), 60, process, 0.05)
        for trial in range(trials):
            time.sleep(INTERVAL * trial / trials)
            port = free_port()
            _push(work, remote, port)
            pushed = time.monotonic()
            await_that("the push is live", lambda: _backends(api) == [f"127.0.0.1:{port}"], 60, process, 0.02)
            delays.append(time.monotonic() - pushed)
    in_time = sum(delay <= PROMISED for delay in delays)
    row = [f"Outrider {artefact}", f"{figures.median(delays):.2f}", f"{max(delays):.2f}", f"{in_time} of {trials}"]
    return figures.table(["push to live", "median s", "worst s", f"within {PROMISED} s"], [row])


def _backends(api: outrider.Api) -> list[str]:
    try:
        return [backend["backend"] for backend in json.loads(api.get("/api/v1/backends"))]
    except OSError:
        return []


def _push(work: str, remote: str, port: int) -> None:
    _write(work, "services.yaml", f"version: 1\ntcp: {{app: {{port: 7101, backends: [{{host: 127.0.0.1, port: {port}}}]}}}}\n")
    _git(work, "add", "services.yaml")
    _git(work, "-c", "user.name=bench", "-c", "user.email=bench@example.org", "commit", "--no-gpg-sign", "-m", f"Use port {port}")
    _git(work, "push", remote, "main")


def _git(directory: str, *arguments: str) -> None:
    subprocess.run(["git", "-C", directory, *arguments], check=True, capture_output=True)


def _write(directory: str, name: str, text: str) -> None:
    with open(os.path.join(directory, name), "w") as file:
        file.write(text)
