"""The builds of the releases that today's is tested beside."""

import os
import pathlib
import subprocess
import tempfile
import unittest

SCRIPT = pathlib.Path(__file__).resolve().parent / "released"
RELEASES = ("0946195", "0c4a58c", "151b60d", "19d3e08", "633e50a", "7df14a8", "a2d4c0e", "a80d493")


def run_with(built):
    """Runs the script with those releases in its cache, and with a git that has no commit, so that nothing is built."""
    with tempfile.TemporaryDirectory() as home:
        for commit in built:
            program = pathlib.Path(home) / ".cache/outrider/released" / commit / "quarkus-app/quarkus-run.jar"
            program.parent.mkdir(parents=True)
            program.touch()
        environment = {key: value for key, value in os.environ.items() if key != "OUTRIDER_CACHE"}
        return subprocess.run(
            [SCRIPT], capture_output=True, text=True, env=environment | {"HOME": home, "GIT_DIR": home}
        )


class ReleasedTest(unittest.TestCase):
    def test_says_nothing_when_all_releases_are_built(self):
        ended = run_with(RELEASES)
        self.assertEqual((0, "", ""), (ended.returncode, ended.stdout, ended.stderr))

    def test_looks_for_each_release_that_is_not_built(self):
        for missing in RELEASES:
            with self.subTest(missing):
                ended = run_with(commit for commit in RELEASES if commit != missing)
                self.assertEqual(0, ended.returncode)
                self.assertRegex(ended.stderr, rf"\Areleased: {missing} is not in this clone.*\n\Z")


if __name__ == "__main__":
    unittest.main()
