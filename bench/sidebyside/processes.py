"""Starts processes, reads what they cost, and stops them by their id."""

import contextlib
import os
import signal
import socket
import subprocess
import sys
import time

from . import internalerrors


class Missed(Exception):
    """Something that had to happen did not happen in its time."""


def free_port() -> int:
    """A port that is free on all loopback addresses now; below the ephemeral range, so that no check takes it."""
    for port in range(20000 + os.getpid() % 5000, 32000):
        with socket.socket() as probe:
            probe.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
            try:
                probe.bind(("0.0.0.0", port))
            except OSError:
                continue
        if port not in _handed_out:
            _handed_out.add(port)
            return port
    raise Missed("no free port between 20000 and 32000")


_handed_out: set[int] = set()


def await_that(what: str, condition, seconds: float, process: subprocess.Popen | None = None, pause: float = 0.005):
    """Returns the condition's first true value; raises when it takes longer, or when the process ends meanwhile."""
    deadline = time.monotonic() + seconds
    while True:
        value = condition()
        if value:
            return value
        if process is not None and process.poll() is not None:
            raise Missed(f"{what}: process ended with {process.returncode}")
        if time.monotonic() > deadline:
            raise Missed(f"{what}: not within {seconds:g} s")
        time.sleep(pause)


@contextlib.contextmanager
def running(command: list[str], log_path: str, env: dict[str, str] | None = None, pass_fds: tuple[int, ...] = ()):
    """The process of a command, its output in a file; stopped when the block ends, however it ends. An internal error of Outrider's raises."""
    with open(log_path, "ab") as log:
        start = log.tell()
        process = subprocess.Popen(
            command, stdin=subprocess.DEVNULL, stdout=log, stderr=log, env={**os.environ, **(env or {})}, pass_fds=pass_fds
        )
    try:
        yield process
    except Missed as missed:
        raise Missed(f"{missed}\n{log_path} ends with:\n{tail(log_path)}") from None
    finally:
        stop(process)
    if error := internalerrors.first_in(log_path, start):
        raise Missed(f"Outrider had an internal error: {log_path}: {error}")


def stop(process: subprocess.Popen) -> None:
    """Sends SIGTERM, and SIGKILL after five seconds."""
    if process.poll() is not None:
        return
    process.send_signal(signal.SIGCONT)
    process.terminate()
    try:
        process.wait(5)
    except subprocess.TimeoutExpired:
        process.kill()
        process.wait(5)


def kill_with_children(process: subprocess.Popen) -> None:
    """Sends SIGKILL to the process and to those that it has started."""
    children = subprocess.run(["pgrep", "--parent", str(process.pid)], stdout=subprocess.PIPE).stdout.split()
    process.kill()
    for child in children:
        with contextlib.suppress(ProcessLookupError):
            os.kill(int(child), signal.SIGKILL)
    process.wait(5)


def end_tidily() -> None:
    """Makes SIGTERM raise SystemExit, so that child processes are stopped. A second SIGTERM is ignored during the clean-up."""
    signal.signal(signal.SIGTERM, _end)


def _end(*_) -> None:
    signal.signal(signal.SIGTERM, signal.SIG_IGN)
    sys.exit(1)


def tail(path: str, size: int = 2000) -> str:
    with open(path, "rb") as file:
        file.seek(max(0, os.path.getsize(path) - size))
        return file.read().decode(errors="replace")


def cpu_seconds(pid: int) -> float:
    """CPU time of all threads, ended ones too, in nanosecond steps: /proc/PID/stat only has steps of 10 ms, and a
    small set of checks costs less than that in a window."""
    process_cpu_clock = (~pid << 3) | 2  # clock_getcpuclockid(3)
    return time.clock_gettime(process_cpu_clock)


def rss_mib(pid: int, part: str = "VmRSS") -> float:
    """The resident memory, or a part of it such as RssAnon."""
    with open(f"/proc/{pid}/status") as status:
        return next(int(line.split()[1]) for line in status if line.startswith(f"{part}:")) / 1024


def cpu_of_command(command: list[str], env: dict[str, str]) -> float:
    """Runs a command that must succeed, and returns its CPU time in seconds."""
    with subprocess.Popen(command, stdin=subprocess.DEVNULL, stdout=subprocess.DEVNULL, env={**os.environ, **env}) as process:
        _, status, usage = os.wait4(process.pid, 0)
        process.returncode = os.waitstatus_to_exitcode(status)
    if process.returncode != 0:
        raise Missed(f"{' '.join(command)} ended with {process.returncode}")
    return usage.ru_utime + usage.ru_stime
