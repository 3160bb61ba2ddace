"""Only a missed deadline, or programs that did not come up, give a test a second try."""

import unittest

from test_stages import printed

ORDINARY = "org.bolabaden.outrider.blackbox.MetricsIT"
OF_GUARDS = "org.bolabaden.outrider.blackbox.ReadTokenIT"
WRONG = "org.opentest4j.AssertionFailedError: \n\nexpected: 401\n but was: 200"
LATE = "org.awaitility.core.ConditionTimeoutException: Condition was not fulfilled within 1 minutes."
SLOW = "java.lang.AssertionError: \n\nExpecting actual:\n  2.31s\nto be less than:\n  2s"
STILL_WRONG = "org.awaitility.core.ConditionTimeoutException: Assertion condition defined as a Lambda \nexpected: 200\n but was: 502 within {}."
RED = ["yes", "verify: no test needed a second try"]


def log(*failures: tuple[str, str], unnamed: int = 0) -> str:
    """As Failsafe 3.5.4 prints it."""
    blocks = "".join(f"[ERROR] {test} -- Time elapsed: 1.2 s <<< ERROR!\n{trace}\n\n" for test, trace in failures)
    return f"{blocks}[INFO] Results:\n[ERROR] Tests run: 9, Failures: {unnamed}, Errors: {len(failures)}, Skipped: 0\n"


def after_failing_once(first_log: str) -> list[str]:
    """Runs a stage that fails with that log and would pass again. Returns whether the run has failed, and the second tries."""
    tests = 'first=$1; tests() { [ -e ran ] && return; touch ran; printf %s "$first"; false; }'
    return printed(f"{tests}; test_stage native tests >/dev/null; echo $failed; print_second_tries", first_log)


class SecondTry(unittest.TestCase):
    def test_a_wrong_answer_stands(self) -> None:
        for test_class in (ORDINARY, OF_GUARDS):
            self.assertEqual(after_failing_once(log((f"{test_class}.asks", WRONG))), RED)
            self.assertEqual(after_failing_once(log((test_class, WRONG))), RED)

    def test_a_missed_deadline_is_repeated_and_named(self) -> None:
        for trace in (LATE, SLOW):
            self.assertEqual(after_failing_once(log((f"{ORDINARY}.asks(String)[2]", trace))), ["no", "verify: second try: native: MetricsIT.asks"])

    def test_a_long_wait_that_ends_on_a_wrong_result_stands(self) -> None:
        for wait in ("30 seconds", "2 minutes"):
            self.assertEqual(after_failing_once(log((f"{ORDINARY}.asks", STILL_WRONG.format(wait)))), RED)

    def test_a_short_wait_or_one_without_a_response_is_repeated(self) -> None:
        for trace in (STILL_WRONG.format("5 seconds"), STILL_WRONG.format("1 minutes") + "\nCaused by: java.net.SocketTimeoutException"):
            self.assertEqual(after_failing_once(log((f"{ORDINARY}.asks", trace)))[0], "no")

    def test_an_internal_error_behind_a_missed_deadline_stands(self) -> None:
        trace = f"{LATE}\n\tSuppressed: java.lang.AssertionError: Outrider had an internal error: dns_fault"
        self.assertEqual(after_failing_once(log((ORDINARY, trace))), RED)

    def test_the_summary_has_the_message_of_each_failed_test(self) -> None:
        failed = log((f"{ORDINARY}.asks", f"{WRONG}\n\tat Some.frame(Some.java:1)"), (OF_GUARDS, LATE))
        summary = printed('tests() { printf %s "$1"; false; }; stage native tests "$1" >/dev/null; print_summary', failed)
        self.assertIn("verify: failure: native: MetricsIT.asks: AssertionFailedError: expected: 401 but was: 200", summary)
        self.assertIn(f"verify: failure: native: ReadTokenIT: {LATE.removeprefix('org.awaitility.core.')}", summary)

    def test_a_login_that_does_not_shut_in_time_stands(self) -> None:
        self.assertEqual(after_failing_once(log((f"{OF_GUARDS}.asks", LATE))), RED)

    def test_a_fleet_that_did_not_come_up_is_repeated_for_guards_too(self) -> None:
        self.assertEqual(after_failing_once(log((OF_GUARDS, LATE))), ["no", "verify: second try: native: ReadTokenIT"])

    def test_a_missed_deadline_does_not_cover_a_wrong_answer_beside_it(self) -> None:
        self.assertEqual(after_failing_once(log((f"{ORDINARY}.waits", LATE), (f"{ORDINARY}.asks", WRONG))), RED)

    def test_a_failure_that_the_log_does_not_name_stands(self) -> None:
        self.assertEqual(after_failing_once(log((f"{ORDINARY}.waits", LATE), unnamed=1)), RED)
        self.assertEqual(after_failing_once(log((f"{ORDINARY}.waits", LATE)) + "[ERROR] The forked VM terminated\n"), RED)
        self.assertEqual(after_failing_once("[ERROR] BUILD FAILURE\n"), RED)
