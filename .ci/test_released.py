"""The build of the release that today's is tested beside."""

import os
import pathlib
import subprocess
import tempfile
import unittest

SCRIPT = pathlib.Path(__file__).resolve().parent / "released"
RELEASE = "b64fe6d"


def run_with(built):
    """Runs the script with that commit in its cache, and with a git that has no commit, so that nothing is built."""
    with tempfile.TemporaryDirectory() as home:
        program = pathlib.Path(home) / ".cache/outrider/released" / built / "quarkus-app/quarkus-run.jar"
        program.parent.mkdir(parents=True)
        program.touch()
        environment = {key: value for key, value in os.environ.items() if key != "OUTRIDER_CACHE"}
        return subprocess.run(
            [SCRIPT], capture_output=True, text=True, env=environment | {"HOME": home, "GIT_DIR": home}
        )


class ReleasedTest(unittest.TestCase):
    def test_says_nothing_when_the_release_is_built(self):
        ended = run_with(RELEASE)
        self.assertEqual((0, "", ""), (ended.returncode, ended.stdout, ended.stderr))

    def test_looks_for_the_release_when_only_another_is_built(self):
        ended = run_with("19d3e08")
        self.assertEqual(0, ended.returncode)
        self.assertRegex(ended.stderr, rf"\Areleased: {RELEASE} is not in this clone.*\n\Z")


if __name__ == "__main__":
    unittest.main()
