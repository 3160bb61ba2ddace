"""How the time and memory of each job grow with the registry."""

import json
import os
import subprocess
import time
from collections.abc import Callable

from . import farm, figures, outrider
from .processes import await_that, running

NODES = 3
ROUTES = ["/api/v1/status", "/api/v1/overview", "/api/v1/page", "/api/v1/services", "/metrics"]
HOW = (
    f"Services with {NODES} HTTP backends each, checked every 2 s, and Traefik's file. Seconds of one run; the commands' include their own "
    "start. Change: a service is added, until the file has it. Lost: how many of its servers the file lacks at any moment of a restart."
)


def measure(scratch: str, artefacts: list[str], sizes: list[int], say: Callable[[str], None]) -> str:
    columns = {}
    for artefact in artefacts:
        for size in sizes:
            say(f"growth, {size} services, {artefact}")
            columns[f"{size:,}, {artefact}"] = _measure(os.path.join(scratch, f"growth-{artefact}-{size}"), artefact, size)
    jobs = next(iter(columns.values()))
    return figures.table(["services", *columns], [[job, *(column[job] for column in columns.values())] for job in jobs])


def _seconds(job: Callable[[], object]) -> str:
    began = time.monotonic()
    job()
    return f"{time.monotonic() - began:.2f}"


def _text(path: str) -> str:
    try:
        with open(path) as file:
            return file.read()
    except FileNotFoundError:
        return ""


def _measure(directory: str, artefact: str, size: int) -> dict[str, str]:
    os.makedirs(os.path.join(directory, "traefik"))
    output, log = os.path.join(directory, "traefik", "all.yaml"), os.path.join(directory, "outrider.log")
    environment = outrider.environment(artefact)

    def command(*words: str) -> list[str]:
        return [*outrider.command(artefact), *words, "--config", directory]

    def run(*words: str) -> str:
        return _seconds(lambda: subprocess.run(command(*words), env={**os.environ, **environment}, check=True, capture_output=True))

    def until(what: str, holds: Callable[[], bool]) -> str:
        return _seconds(lambda: await_that(what, lambda: holds() or bool(time.sleep(0.1)), 180, process))

    def checked() -> bool:
        try:
            lines = api.get("/metrics/meters").splitlines()
            return sum(float(line.split()[-1]) for line in lines if line.startswith("outrider_probes_total")) >= size * NODES
        except OSError:
            return False

    def rendered() -> bool:
        servers.append(_text(output).count("url:"))
        return checked() and [one["state"] for one in json.loads(api.get("/api/v1/page?service=none"))["outputs"]] == ["live"]

    with farm.nginx(directory) as nginx:
        nodes = [farm.Address(address.host, nginx.port) for address in nginx.addresses(NODES)]
        api = outrider.Api(outrider.write_configuration(directory, [farm.Group(f"s{i}.bench", "http", nodes) for i in range(size)], None))
        with open(os.path.join(directory, "watcher.yaml"), "a") as file:
            file.write(f'templates: [{{input: "builtin:traefik-http", output: {output}}}]\n')
        found = {"lint": run("lint")}
        with running(command("run"), log, environment) as process:
            found["start, until as many checks as backends"] = until("all are checked", checked)
            found["then until the file is there"] = until("the file is there", lambda: os.path.exists(output))
            with open(os.path.join(directory, "services.yaml"), "a") as file:
                file.write(f'  new.bench: {{backends: ["{nodes[0].host}:{nginx.port}"]}}\n')
            found["change"] = until("the file has it", lambda: "new.bench" in _text(output))
            found |= {route: _seconds(lambda: api.get(route)) for route in ROUTES}
            found["drain"] = run("drain", f"s0.bench/{nodes[0].host}:{nginx.port}")
            found["render"] = run("render")
            found["most memory, MiB"] = str(int(_text(f"/proc/{process.pid}/status").split("VmHWM:")[1].split()[0]) // 1024)
        servers = [_text(output).count("url:")]
        with running(command("run"), log, environment) as process:
            until("it has rendered again", rendered)
            rendered()
        return found | {"servers lost by a restart": str(servers[0] - min(servers))}
