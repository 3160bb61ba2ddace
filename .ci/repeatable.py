"""Reads the log of a failed stage, and prints the test classes that may run again. Exits with 1 if any failure must stand.

    python3 .ci/repeatable.py LOG

A busy machine explains two things: a test's programs did not come up, or a deadline passed. It never explains a wrong answer. A class that is
marked @GuardsOrWrites may be waiting for a login to shut, so its missed deadlines stand too. So does an internal error of Outrider's,
and a wait that has seen nothing but wrong results for half a minute or more.
"""

import re
import sys
from dataclasses import dataclass
from pathlib import Path

TESTS = Path(__file__).resolve().parent.parent / "src/test/java"

# The heading of a failure and its stack trace, as Surefire and Failsafe print them.
FAILURE = re.compile(
    r"^\[ERROR\] ((?:[a-z0-9]+\.)+[A-Z]\w*)(?:\$\w+)*([^\n]*?) -- Time elapsed[^\n]*<<< (?:FAILURE|ERROR)!\n(.*?)(?=^\[[A-Z]+\] |\Z)",
    re.MULTILINE | re.DOTALL,
)
TOTALS = re.compile(r"^\[ERROR\] Tests run: \d+, Failures: (\d+), Errors: (\d+), Skipped: \d+$", re.MULTILINE)
CRASH = re.compile(r"forked VM terminated|error in the forked process")
TIMEOUT = re.compile(r"^(Caused by: )?[\w.]+TimeoutException\b", re.MULTILINE)
# AssertJ's words for a Duration above its bound.
TOO_LONG = re.compile(r"Expecting actual:\s+\d[\d.hm]*s\s+to be less than", re.IGNORECASE)
NOT_STARTED = re.compile(r"\A[^\n]*(?:did|does) not start: |^(Caused by: )?java\.net\.BindException", re.MULTILINE)
# Awaitility's words for a wait that has a result to show. A plain condition has none.
WRONG_RESULT = re.compile(r"ConditionTimeoutException: .*(?:[Aa]ssertion condition| but was | for input of )")
LONG_WAIT = re.compile(r" within (?:\d+ (?:minutes|hours)|(?:[3-9]\d|\d{3,}) seconds)")
NO_RESPONSE = re.compile(r"^Caused by: java\.(?:net|io)\.", re.MULTILINE)
INTERNAL_ERROR = "Outrider had an internal error"
WHILE_STARTING = re.compile(r"^\s+at org\.bolabaden\.[\w.$]+\.(?:<init>|start)\(", re.MULTILINE)


@dataclass(frozen=True)
class Failure:
    """A failed test. Its method is empty if the set-up of the whole class failed."""

    test_class: str
    method: str
    trace: str

    def is_late(self) -> bool:
        return bool(TIMEOUT.search(self.trace) or TOO_LONG.search(self.trace))

    def never_came_up(self) -> bool:
        starting = not self.method or bool(WHILE_STARTING.search(self.trace))
        return bool(NOT_STARTED.search(self.trace)) or (starting and self.is_late())

    def is_steadily_wrong(self) -> bool:
        return bool(WRONG_RESULT.search(self.trace) and LONG_WAIT.search(self.trace) and not NO_RESPONSE.search(self.trace))

    def judges_guards_or_writes(self) -> bool:
        return "@GuardsOrWrites" in (TESTS / f"{self.test_class.replace('.', '/')}.java").read_text(encoding="utf-8")

    def may_run_again(self) -> bool:
        if INTERNAL_ERROR in self.trace:
            return False
        return self.never_came_up() or (self.is_late() and not self.is_steadily_wrong() and not self.judges_guards_or_writes())


def repeatable_classes(log: str) -> list[str]:
    """Returns none if a failure must stand, or if the log does not show them all."""
    failures = [Failure(*found) for found in FAILURE.findall(log)]
    counted = sum(int(wrong) + int(errors) for wrong, errors in TOTALS.findall(log))
    if CRASH.search(log) or counted != len(failures) or not all(failure.may_run_again() for failure in failures):
        return []
    return sorted({failure.test_class for failure in failures})


if __name__ == "__main__":
    classes = repeatable_classes(Path(sys.argv[1]).read_text(encoding="utf-8", errors="replace"))
    print(",".join(classes))
    sys.exit(0 if classes else 1)
