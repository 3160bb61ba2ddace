"""Celery's worker, which exits for good on NOREPLICAS or READONLY, through the manual's rolling restart."""

import contextlib
import os
import subprocess
import sys
from pathlib import Path

from . import failoverlibraries, figures, fleet, network, outrider
from .failoversite import Site
from .processes import Missed, await_that, running
from .redisproxies import PORT

TITLE = "Celery through a rolling restart of Redis"
HOW = "A worker with Celery's default settings takes 20 tasks a second through Outrider, while each of three nodes types the manual's commands."


def measure(directory: str, build: outrider.Build) -> str:
    home = failoverlibraries.home()
    environment = {**os.environ, "PYTHONPATH": f"{home}/python:{home}"}
    network.PREFIX = f"ob{os.getpid()}"
    with contextlib.ExitStack() as stack:
        site = Site(stack, directory, 3, build)
        site.start_proxies(names_master_socket=True, drains=True)
        site.await_well()
        log = Path(directory, "worker.log")
        worker = stack.enter_context(
            running(site.lan.on("node1", sys.executable, "-m", "celery", "-A", "tasks", "worker", "-c1"), str(log), environment)
        )
        stack.enter_context(running(site.lan.on("node2", sys.executable, "-m", "tasks"), f"{directory}/sender.log", environment))
        await_that("the worker does a task", lambda: "done" in log.read_text(), 60, worker, 0.2)
        for host, server in zip(site.hosts, site.redis.redis, strict=True):
            for command in _commands():
                _type(command, site, host, server, [*build.command], f"{directory}/{host}")
        before = log.read_text().count("done")
        with contextlib.suppress(Missed):
            await_that("the worker goes on", lambda: log.read_text().count("done") > before + 40, 30, worker, 0.2)
        after = log.read_text().count("done") - before
        verdict = "met" if worker.poll() is None and after > 40 else "**missed**"
        row = ["the worker lives, and does tasks afterwards", str(site.promotions()), str(after), verdict]
    return figures.table(["goal", "moves of the primary", "tasks done afterwards", "verdict"], [row])


def _commands() -> list[list[str]]:
    section = Path(outrider.ROOT, "docs/databases.md").read_text().split("## Restart Redis")[1]
    return [line.removeprefix("sudo ").split() for line in section.split("```")[1].splitlines()[1:]]


def _type(command: list[str], site: Site, host: str, server: fleet.Server, program: list[str], config: str) -> None:
    match command:
        case ["export", *_]:
            return
        case ["docker", "restart", _]:
            server.restart()
            return
        case ["outrider", verb, _, *options]:
            words = [*program, verb, f"{fleet.MASTER}/{server}", *options, "--config", config]
        case ["redis-cli", "-h", _, *arguments]:
            words = ["redis-cli", "-e", "-p", str(PORT), *arguments]
        case _:
            raise Missed(f"the bench cannot type the manual's '{' '.join(command)}'")
    done = subprocess.run(site.lan.on(host, *words), capture_output=True, text=True, timeout=90, check=False)
    if done.returncode != 0:
        raise Missed(f"'{' '.join(command)}' fails on {host}: {done.stdout}{done.stderr}")
