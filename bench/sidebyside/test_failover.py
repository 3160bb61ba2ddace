"""How the part `failover` counts and judges."""

import unittest

from . import failovergoals
from .failoverfaults import CUT_5, KILL, LARGE, PLANNED, RESTART, Fault
from .failovergoals import EARLIER, THIS, Summary
from .failoversite import OWN_MODE, PLAIN
from .failoverwriter import Tally, Write, tally


class TallyTest(unittest.TestCase):
    def test_only_an_acknowledged_write_is_lost(self) -> None:
        writes = [Write("0", 1, None), Write("1", 2, None), Write("2", 3, "reset"), Write("3", 6, None)]
        self.assertEqual(Tally(lost=1, twice=1, errors=1, pause=4), tally(writes, ["0", "3", "3"], 1.5, 7, False))

    def test_what_came_before_the_fault_is_no_error_and_no_pause(self) -> None:
        writes = [Write("0", 0, None), Write("1", 1, "reset"), Write("2", 5, None), Write("3", 6, None)]
        self.assertEqual(Tally(lost=0, twice=0, errors=0, pause=1), tally(writes, ["0", "2", "3"], 5.5, 7, False))

    def test_a_client_that_never_writes_again_pauses_until_the_end(self) -> None:
        self.assertEqual(20, tally([Write("0", 1, None)], ["0"], 2, 21, False).pause)

    def test_a_client_that_is_cut_off_counts_with_its_losses_alone(self) -> None:
        trial = [Tally(lost=9, twice=0, errors=50, pause=8, cut_off=True), Tally(lost=1, twice=0, errors=1, pause=3)]
        self.assertEqual(Summary(lost=[10], pauses=[3], errors=[1], twice=0), failovergoals.summary([trial]))


def _met(fault: Fault, subjects: dict[str, Summary]) -> list[bool]:
    return [verdict.met for verdict in failovergoals.judge(fault, subjects)]


def _losing(*lost: int) -> Summary:
    return Summary(list(lost), [1], [1], 0)


class GoalsTest(unittest.TestCase):
    def test_a_planned_failover_may_lose_nothing_and_is_judged_by_both_pauses(self) -> None:
        self.assertEqual([False, True], _met(PLANNED, {THIS: Summary([0, 0, 1], [0.2, 0.3, 0.6], [1], 0)}))
        self.assertEqual([True, False], _met(PLANNED, {THIS: Summary([0, 0, 0], [0.2, 0.3, 0.7], [1], 0)}))
        self.assertEqual([True, True, False], _met(LARGE, {THIS: Summary([0], [0.2], [1], 0, reloaded=1)}))

    def test_a_restart_may_cut_a_connection_but_refuse_no_new_one(self) -> None:
        writes = [Write("0", 1, None), Write("1", 2, "reset"), Write("2", 3, "NOREPLICAS"), Write("3", 4, None)]
        for taken, met in ((writes, False), (writes[:2], True)):
            self.assertEqual([met], _met(RESTART, {THIS: failovergoals.summary([[tally(taken, [], 1.5, 5, False)]])}))

    def test_a_kill_is_judged_by_the_worst_connection_and_the_earlier_pause(self) -> None:
        this = Summary([0], [3.2], [1, 1, 2], 0)
        self.assertEqual([False, True], _met(KILL, {THIS: this}))
        self.assertEqual([False, False], _met(KILL, {THIS: this, EARLIER: Summary([0], [2.8], [30], 0)}))

    def test_a_partition_compares_the_losses_of_a_trial(self) -> None:
        self.assertEqual([True], _met(CUT_5, {THIS: _losing(30, 30), PLAIN: _losing(90)}))
        self.assertEqual([False], _met(CUT_5, {THIS: _losing(31), PLAIN: _losing(90, 90)}))

    def test_a_library_is_compared_with_its_own_sentinel_mode(self) -> None:
        subjects = {f"a 1, {THIS}": Summary([0], [1], [0], 1), f"a 1, {OWN_MODE}": _losing(0), f"a 1, {EARLIER}": _losing(0)}
        self.assertEqual([False], [verdict.met for verdict in failovergoals.judge_libraries(subjects)])
