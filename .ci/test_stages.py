"""The summary of ./verify names each test that was skipped, or that passed only at its second try."""

import pathlib
import subprocess
import tempfile
import unittest

STAGES = pathlib.Path(__file__).resolve().parent / "lib" / "stages.sh"


def second_tries(log: str) -> list[str]:
    return printed('stage jvm printf %s "$1" >/dev/null; print_second_tries', log)


def printed(commands: str, log: str = "") -> list[str]:
    script = f'set -euo pipefail; say() {{ :; }}; . "{STAGES}"; {commands}'
    with tempfile.TemporaryDirectory() as directory:
        done = subprocess.run(["bash", "-c", script, "-", log], cwd=directory, capture_output=True, text=True, check=True)
    return done.stdout.splitlines()


class IdleStages(unittest.TestCase):
    def test_only_that_stage_has_idle_priority(self):
        idle, other = printed("policy() { sh -c 'chrt --pid $$' | grep policy; }; when_idle policy; policy")
        self.assertIn("SCHED_IDLE", idle)
        self.assertNotIn("SCHED_IDLE", other)

    def test_its_failure_fails_the_run(self):
        self.assertEqual(printed("begin lint when_idle false; stage lint await lint; echo $failed"), ["yes"])


class SecondTries(unittest.TestCase):
    def test_an_undescribed_answer_that_a_waiting_test_swallowed_is_one(self):
        self.assertEqual(
            printed("mkdir target; echo 'GET / answered 418' >$MISMATCHES; print_second_tries"),
            ["verify: second try: differs from the OpenAPI document: GET / answered 418"],
        )

    def test_a_run_without_any_says_so(self):
        self.assertEqual(second_tries("[INFO] Tests run: 12\n"), ["verify: no test needed a second try"])


class Skipped(unittest.TestCase):
    # A function that starts a program, as the stages of ./verify are.
    SKIP = """skip() { sh -c 'echo "PageIT: no chromium" | tee -a "$OUTRIDER_SKIPPED" >>"$OUTRIDER_SKIPPED"'; }; """

    def test_each_is_named_once_with_its_stage_and_reason(self):
        stages = "{ begin acceptance skip; stage native skip; stage unit true; stage acceptance await acceptance; } >/dev/null"
        self.assertEqual(
            printed(f"{self.SKIP}{stages}; print_skipped"),
            ["verify: skipped: native: PageIT: no chromium", "verify: skipped: acceptance: PageIT: no chromium"],
        )

    def test_what_an_earlier_run_skipped_is_not_named(self):
        stages = "{ (stage unit skip); stage unit true; } >/dev/null"
        self.assertEqual(printed(f"{self.SKIP}{stages}; print_skipped"), ["verify: no test was skipped"])


class Slowest(unittest.TestCase):
    def test_the_ten_slowest_classes_of_all_stages_are_named(self) -> None:
        line = "[INFO] Tests run: 3, Failures: 0, Errors: 0, Skipped: 0, Time elapsed: {} -- in org.bolabaden.outrider.{}\n"
        log = "".join(line.format(f"{seconds}.25 s", f"plan.Of{seconds}Test") for seconds in range(12))
        failed = line.format("1,204 s <<< FAILURE!", "oracle.OracleIT")
        lines = printed(f'{{ stage unit printf %s "$1"; stage native echo "{failed}"; }} >/dev/null; print_slowest', log)
        self.assertEqual(lines[:2], ["verify: slowest: 1204 s  native: OracleIT", "verify: slowest:   11 s  unit: Of11Test"])
        self.assertEqual(len(lines), 10)

    def test_a_run_without_tests_names_none(self) -> None:
        self.assertEqual(printed("stage build true; print_slowest"), [])


class Count(unittest.TestCase):
    # Prints Surefire's totals for RUN FAILED SKIPPED, and fails as Maven does.
    TESTS = 'tests() { echo "[INFO] Tests run: $1, Failures: 0, Errors: $2, Skipped: $3"; [ $2 = 0 ]; }; '

    def last_line(self, stages):
        return printed(f"{self.TESTS}{stages}; print_summary")[-1]

    def test_the_summary_ends_with_the_tests_of_all_stages(self):
        self.assertEqual(self.last_line("stage unit tests 10 2 1; stage jvm tests 5 0 0"), "verify: 12 passed, 2 failed, 1 skipped")

    def test_a_second_try_decides_and_counts_no_test_twice(self):
        stages = "stage unit tests 5 1 0; attempt native tests 10 3 0 || second_try native tests 4 1 0"
        self.assertEqual(self.last_line(stages), "verify: 13 passed, 2 failed, 0 skipped")

    def test_a_second_try_keeps_the_failures_of_a_stage_in_between(self) -> None:
        stages = "attempt native tests 10 3 0 || true; stage fleets tests 5 1 0; second_try native tests 4 0 0"
        self.assertEqual(self.last_line(stages), "verify: 14 passed, 1 failed, 0 skipped")
