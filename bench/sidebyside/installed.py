"""A node on the files that bootstrap.sh makes, with the lines of Traefik and HAProxy that compose.yaml names, but without Docker."""

import contextlib
import os
import re
import signal
import subprocess
from pathlib import Path

from . import outrider
from .hopfleet import PATIENCE, Host
from .network import Lan
from .processes import Missed, await_that

BUNDLE = Path(outrider.ROOT, "helm-free-deploy")
CACHE = Path(os.environ.get("OUTRIDER_CACHE", "~/.cache/outrider")).expanduser()


def program(name: str) -> Path:
    """Returns the cached executable of the line whose image compose.yaml names."""
    line = re.findall(rf"image: \S+/{name}:v?(\d+\.\d+)", (BUNDLE / "compose.yaml").read_text())[0]
    return Path(CACHE, name, line, name)


def release(name: str) -> str:
    """Returns the release of that executable, such as 3.2.26."""
    said = subprocess.check_output([program(name), "version" if name == "traefik" else "-v"], text=True)
    return str(re.findall(r"\d+\.\d+\.\d+", said)[0])


class InstalledNode(Host):
    """The node's directory is the root of its host. It orders no certificate, and its routers stand in files."""

    def __init__(self, stack: contextlib.ExitStack, lan: Lan, scratch: str, name: str) -> None:
        super().__init__(stack, lan, scratch, name)
        self.etc = Path(self._directory, "etc/bolabaden")
        self.haproxy_file = self.etc / "haproxy/conf.d/outrider.cfg"

    def install(self, nodes: list[str], peers_token: str) -> None:
        options = {
            "root": self._directory,
            "domain": "example.org",
            "email": "admin@example.org",
            "name": self.name,
            "address": self.address,
            "nodes": " ".join(f"{node}={self._lan.address(node)}" for node in nodes),
            "authority": f"https://{self.address}:14000/dir",
            "ca-file": f"{self._scratch}/nodes.pem",
        }
        words = [f"--{key}={value}" for key, value in options.items()]
        command = self._lan.on(self.name, str(BUNDLE / "bootstrap.sh"), "--no-input", "--private", *words)
        environment = {"PATH": os.environ["PATH"], "PEERS_TOKEN": peers_token}
        done = subprocess.run(command, env=environment, capture_output=True, text=True, check=False)
        if done.returncode != 0:
            raise Missed(f"bootstrap.sh failed for {self.name}:\n{done.stdout}{done.stderr}")
        self._resolve_mounts()
        self._leave_out_docker_and_orders()

    def _resolve_mounts(self) -> None:
        """Replaces each path of a container by the directory that compose.yaml mounts there."""
        mounts = {
            "/etc/bolabaden": str(self.etc),
            "/etc/traefik": f"{self.etc}/traefik",
            "/etc/haproxy": f"{self.etc}/haproxy",
            "/run/haproxy/admin.sock": self.haproxy.path,
            "/run/haproxy": self._sockets,
            "/var/lib/outrider": f"{self._directory}/var/lib/bolabaden/outrider",
        }
        for file in ("watcher.yaml", "traefik/traefik.yml", "traefik/dynamic/certificates.yaml"):
            path = self.etc / file
            path.write_text(re.sub("|".join(map(re.escape, mounts)), lambda found: mounts[found[0]], path.read_text()))

    def _leave_out_docker_and_orders(self) -> None:
        self._delete("watcher.yaml", r'^certificates:.*\n|docker: "[^"]*", ')
        self._delete("traefik/traefik.yml", r"^  docker:.*\n")
        if [int(part) for part in release("traefik").split(".")] < [3, 7, 12]:
            # An older Traefik does not start with this key.
            self._delete("traefik/traefik.yml", r"^ *http: \{aliasHeadersStrategy: delete\}\n|aliasHeadersStrategy: delete, ")
        (self.etc / "traefik/default.pem").write_bytes(Path(self._scratch, "both.pem").read_bytes())

    def _delete(self, file: str, pattern: str) -> None:
        path = self.etc / file
        path.write_text(re.sub(pattern, "", path.read_text(), flags=re.MULTILINE))

    def hop_to(self, node: str) -> str | None:
        """Returns the kind of hop by which HTTPS goes to that node, as Outrider says."""
        hops = self._get(9180, "/api/v1/discovered").get("hops", [])
        return next((str(hop["way"]) for hop in hops if hop["node"] == node and hop["scheme"] == "https"), None)

    def run(self, log: str, *command: str) -> None:
        """Runs a further program on this node until the fleet ends."""
        self._start(log, list(command))

    def start(self, artefact: str) -> None:
        self._start("traefik", [str(program("traefik")), f"--configfile={self.etc}/traefik/traefik.yml"])
        path = {"PATH": f"{program('haproxy').parent}:{os.environ['PATH']}"}
        self._start("outrider", [*outrider.command(artefact), "run", "--config", str(self.etc)], outrider.environment(artefact) | path)

    def start_haproxy(self) -> None:
        files = self.etc / "haproxy"
        await_that(f"{self.name} renders HAProxy's file", self.haproxy_file.exists, PATIENCE, self.started["outrider"], 0.1)
        options = ["-W", "-db", "-S", f"{self._sockets}/master.sock", "-f", f"{files}/base.cfg", "-f", f"{files}/conf.d"]
        # OpenSSL's own defaults, as in HAProxy's image.
        self._start("haproxy", [str(program("haproxy")), *options], {"OPENSSL_CONF": os.devnull})

    def reload_haproxy(self, text: str) -> None:
        """Runs HAProxy on another text of the rendered file, and ends the old worker so that no request passes both."""
        old = self._worker()
        self.haproxy_file.write_text(text)
        self.started["haproxy"].send_signal(signal.SIGUSR2)
        await_that("HAProxy has a new worker", lambda: self._worker() not in (old, []), PATIENCE, pause=0.2)
        with contextlib.suppress(ProcessLookupError):
            os.kill(int(old[0]), signal.SIGTERM)
        await_that("the old worker has ended", lambda: not Path("/proc", old[0]).exists(), PATIENCE, pause=0.1)

    def _worker(self) -> list[str]:
        try:
            return re.findall(r"^Pid: (\d+)", self.haproxy.ask("show info"), re.MULTILINE)
        except OSError:
            return []
