"""The summary of ./verify names each test that passed only at its second try."""

import pathlib
import subprocess
import tempfile
import unittest

STAGES = pathlib.Path(__file__).resolve().parent / "lib" / "stages.sh"

# As Failsafe 3.5.4 prints it.
LOG = """\
[WARNING] org.bolabaden.outrider.Other has a warning of its own
[INFO] Results:
[WARNING] Flakes:\x20
[WARNING] org.bolabaden.outrider.blackbox.BrokenPushIT.aBrokenPush(Kind)[27]
[ERROR]   Run 1: BrokenPushIT.aBrokenPush:227 » ConditionTimeout
Expecting any elements of:
[INFO]   Run 2: PASS
[INFO]\x20
[WARNING] org.bolabaden.outrider.blackbox.DistributionIT.aCommitIsLive
[ERROR]   Run 1: DistributionIT.aCommitIsLive:126
[INFO]   Run 2: PASS
[WARNING] Tests run: 12, Failures: 0, Errors: 0, Skipped: 0, Flakes: 2
[WARNING] org.bolabaden.outrider.Later
"""


def second_tries(log: str) -> list[str]:
    script = f'set -euo pipefail; say() {{ :; }}; . "{STAGES}"; stage jvm printf %s "$1" >/dev/null; print_second_tries'
    with tempfile.TemporaryDirectory() as directory:
        done = subprocess.run(["bash", "-c", script, "-", log], cwd=directory, capture_output=True, text=True, check=True)
    return done.stdout.splitlines()


class SecondTries(unittest.TestCase):
    def test_each_is_named_with_its_stage(self):
        self.assertEqual(
            second_tries(LOG),
            [
                "verify: second try: jvm: BrokenPushIT.aBrokenPush(Kind)[27]",
                "verify: second try: jvm: DistributionIT.aCommitIsLive",
            ],
        )

    def test_a_run_without_any_says_so(self):
        self.assertEqual(second_tries("[INFO] Tests run: 12\n"), ["verify: no test needed a second try"])
