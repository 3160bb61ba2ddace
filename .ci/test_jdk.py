"""The scripts choose the JDK of the build's version, also beside a newer one."""

import os
import pathlib
import subprocess
import tempfile
import unittest

LIBRARY = pathlib.Path(__file__).resolve().parent / "lib" / "jdk.sh"
# No real JDK has this program, so those of the machine are never chosen.
PROGRAM = "javac-of-this-test"


def chosen(function: str, **versions: int) -> str:
    """Returns which JDK the function prints: "home" is JAVA_HOME, "path" is on the PATH, and "jdk" is in the cache."""
    with tempfile.TemporaryDirectory() as root:
        for name, version in versions.items():
            home = pathlib.Path(root, name)
            (home / "bin").mkdir(parents=True)
            (home / "bin" / PROGRAM).touch(0o755)
            (home / "release").write_text(f'JAVA_VERSION="{version}.0.1"\n')
        environment = {"JAVA_HOME": f"{root}/home", "PATH": f"{root}/path/bin:{os.environ['PATH']}", "OUTRIDER_CACHE": root}
        script = f'set -euo pipefail; . "$0"; {function} {PROGRAM} || echo none'
        return pathlib.Path(subprocess.check_output(["bash", "-c", script, LIBRARY], env=environment, text=True).strip()).name


class JdkTest(unittest.TestCase):
    def test_a_newer_or_an_older_one_does_not_go_first(self) -> None:
        for function in ("find_jdk", "find_jdk_or_newer"):
            for other in (21, 27):
                self.assertEqual("jdk", chosen(function, home=other, path=other, jdk=25))

    def test_java_home_goes_before_the_path_and_that_before_the_cache(self) -> None:
        self.assertEqual("home", chosen("find_jdk", home=25, path=25, jdk=25))
        self.assertEqual("path", chosen("find_jdk", path=25, jdk=25))

    def test_a_newer_one_alone_serves_the_launcher_but_not_the_tests(self) -> None:
        self.assertEqual("none", chosen("find_jdk", path=27))
        self.assertEqual("path", chosen("find_jdk_or_newer", home=21, path=27))
