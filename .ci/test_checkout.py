"""A checkout has the committed bytes, however Git is set to end lines."""

import pathlib
import shutil
import subprocess
import tempfile
import unittest

ROOT = pathlib.Path(__file__).resolve().parent.parent
FILES = (
    "demo",
    "verify",
    ".mvn/jvm.config",
    "helm-free-deploy/sidecar/config/haproxy.cfg",
    "src/main/docker/outrider-jvm",
    "src/main/resources/templates/haproxy-tcp.qute",
    "src/test/resources/corpus/probe-http1/chunked.http",
)


class CheckoutTest(unittest.TestCase):
    def test_autocrlf_changes_no_file(self) -> None:
        with tempfile.TemporaryDirectory() as directory:
            clone = pathlib.Path(directory)
            for name in (".gitattributes", *FILES):
                (clone / name).parent.mkdir(parents=True, exist_ok=True)
                shutil.copy(ROOT / name, clone / name)
            for command in ("init", "add .", "checkout-index --all --prefix=out/"):
                subprocess.run(["git", "-c", "core.autocrlf=true", *command.split()], cwd=clone, check=True, capture_output=True)
            self.assertEqual([], [name for name in FILES if (clone / "out" / name).read_bytes() != (ROOT / name).read_bytes()])
