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


class ClassTimes(unittest.TestCase):
    LINE = "[INFO] Tests run: 3, Failures: 0, Errors: 0, Skipped: 0, Time elapsed: {} -- in org.bolabaden.outrider.{}\n"

    def times(self, *logs: tuple[str, str]) -> list[str]:
        stages = "".join(f"stage {name} printf %s '{log}'; " for name, log in logs)
        return [" ".join(line.split()) for line in printed(f"{{ {stages}}} >/dev/null; cat $CLASS_TIMES")]

    def test_each_class_of_each_stage_is_kept_with_the_slowest_first(self) -> None:
        unit = self.LINE.format("2.31 s", "plan.PlanTest")
        native = "CPU time: 80.5 s -- in org.bolabaden.outrider.oracle.OracleIT\n" + self.LINE.format("1,204 s <<< FAILURE!", "oracle.OracleIT")
        self.assertEqual(
            self.times(("unit", unit), ("build", ""), ("native", native)),
            ["1204.0 s 80.5 CPU native oracle.OracleIT", "2.3 s ? CPU unit plan.PlanTest"],
        )

    def test_a_class_that_runs_again_in_a_stage_has_its_last_time(self) -> None:
        first = self.LINE.format("9 s", "DrainIT") + self.LINE.format("8 s", "DnsIT")
        self.assertEqual(
            self.times(("jvm", self.LINE.format("7 s", "DrainIT")), ("native", first), ("native", self.LINE.format("3 s", "DrainIT"))),
            ["8.0 s ? CPU native DnsIT", "7.0 s ? CPU jvm DrainIT", "3.0 s ? CPU native DrainIT"],
        )


class QuietStages(unittest.TestCase):
    def test_a_failed_build_shows_the_warning_that_failed_it(self) -> None:
        log = "[INFO] Compiling\n[WARNING] /src/Plan.java:[3,5] [NullAway] returning null\n[ERROR] warnings found and -Werror specified"
        lines = printed('quiet=yes; compile() { echo "$1"; false; }; stage analysis compile "$1"', log)
        self.assertEqual(lines[:-1], log.splitlines()[1:])
        self.assertRegex(lines[-1], r"^verify: analysis +FAILED in \d+ s$")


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
