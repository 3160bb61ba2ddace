"""A benchmark fails if a program that it started logs an internal error."""

import tempfile
import unittest

from .processes import Missed, running


def run_printing(event: str) -> None:
    with tempfile.NamedTemporaryFile() as log, running(["echo", f'{{"event":"{event}"}}'], log.name) as process:
        process.wait()


class InternalErrors(unittest.TestCase):
    def test_only_an_internal_error_ends_the_benchmark(self) -> None:
        run_printing("backend_down")
        with self.assertRaisesRegex(Missed, "outlier_fault"):
            run_printing("outlier_fault")
