"""Client libraries with their default settings, each in a small program of bench/redisclients.

A program's arguments are the primary's name and the Sentinels' addresses, or `-` and the address of one server. For each line
`KEY VALUE` that it reads it calls RPUSH once, and prints `ok` or the error on one line."""

import contextlib
import re
import subprocess
import sys
from dataclasses import dataclass
from pathlib import Path

from . import outrider
from .processes import Missed, stop


@dataclass(frozen=True)
class Library:
    name: str
    release: str
    command: list[str]

    def __str__(self) -> str:
        return f"{self.name} {self.release}"


def home() -> Path:
    """Builds the programs in the cache, unless they are there, and returns their directory."""
    done = subprocess.run([Path(outrider.ROOT, ".ci/redis-clients")], stdout=subprocess.PIPE, text=True, check=False)
    if done.returncode != 0:
        raise Missed("the client libraries cannot be built, see above; --faults without `libraries` and `celery` leaves them out")
    return Path(done.stdout.strip())


def fetch() -> list[Library]:
    built = home()

    def pinned(file: str, before: str) -> str:
        return str(re.findall(re.escape(before) + r"(\d+\.\d+\.\d+)", (built / file).read_text())[0])

    java = ["java", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "--enable-native-access=ALL-UNNAMED", "-cp", f"{built}/java:{built}/java/*"]
    return [
        Library("redis-py", pinned("requirements.txt", "redis=="), ["env", f"PYTHONPATH={built}/python", sys.executable, f"{built}/push.py"]),
        Library("ioredis", pinned("package.json", '"ioredis": "'), ["node", f"{built}/push.js"]),
        Library("go-redis", pinned("go.mod", "go-redis/v9 v"), [f"{built}/push"]),
        Library("Lettuce", pinned("ivy.xml", 'rev="'), [*java, "Push"]),
    ]


class Program:
    """A client that runs from trial to trial, like an application."""

    def __init__(self, stack: contextlib.ExitStack, command: list[str], log: Path) -> None:
        with log.open("w") as errors:
            process = stack.enter_context(subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=errors, bufsize=0))
        stack.callback(stop, process)
        assert process.stdin and process.stdout
        self._requests, self._answers = process.stdin, process.stdout

    def push(self, key: str, value: str) -> str | None:
        try:
            self._requests.write(f"{key} {value}\n".encode())
            answer = self._answers.readline().decode().strip()
        except OSError, ValueError:
            answer = ""
        return None if answer == "ok" else answer or "the program has ended"

    def rest(self) -> None:
        """The library keeps its connections."""
