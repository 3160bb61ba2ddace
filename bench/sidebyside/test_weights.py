"""The queues, the judge and the chart of the part `weights`."""

import math
import unittest
from xml.etree import ElementTree

from . import weightchart
from .weightcases import CONTENDERS, MANAGED, PAGE, SITUATIONS, WINDOW
from .weightfigures import Outcome, Reading, Record, goals
from .weights import is_starved
from .weightservers import Workers

PLAIN, SCALED, SHED = [1] * 5, [100] * 5, [3, 100, 100, 100, 100]


def answered_in(*milliseconds: float | None) -> Record:
    return Record([Outcome(1, each) for each in milliseconds], [])


def after_the_fault(weights: list[list[int]]) -> Record:
    return Record([], [Reading(WINDOW + second, each, []) for second, each in enumerate(weights)])


def judged(situation: str, ours: list[Record], theirs: Record) -> str:
    return goals({situation: {name: ours if name == MANAGED else [theirs] for name in CONTENDERS}})


class QueueTest(unittest.TestCase):
    def test_a_request_waits_for_a_free_worker(self) -> None:
        workers = Workers(SITUATIONS["choked"], 0)
        self.assertEqual([workers.take(0, PAGE, 1)[0] for _ in range(5)], [0.25] * 4 + [0.5])

    def test_a_server_fails_only_while_its_fault_lasts(self) -> None:
        workers = Workers(SITUATIONS["failing"], 0)
        self.assertEqual([workers.take(second, PAGE, 0.1)[1] for second in (-1, 1, WINDOW)], [200, 500, 200])

    def test_the_servers_pause_in_turn(self) -> None:
        paused = [[server for server in range(5) if SITUATIONS["pauses"].factor(server, second) > 2] for second in (0, 1, 2, 4)]
        self.assertEqual(paused, [[0], [], [4], [3]])


class JudgeTest(unittest.TestCase):
    def test_each_mode_is_judged_by_its_own_requests(self) -> None:
        table = judged("pauses", [answered_in(200)], answered_in(100))
        self.assertIn("mean at most 1.1 times that of roundrobin | 2.00 | **missed**", table)
        self.assertIn("mean of roundrobin+listed at most 1.1 times that of roundrobin | 1.00 | met", table)

    def test_only_the_window_counts_and_a_failure_has_no_time(self) -> None:
        outcomes = [Outcome(-1, 900), Outcome(0, 40), Outcome(1, None), Outcome(2, 60), Outcome(WINDOW, None)]
        self.assertEqual(Record(outcomes, []).score(), {"failed": 1, "mean": 50, "p95": 60, "p99": 60})

    def test_goals_are_judged_by_the_median_of_the_seeds(self) -> None:
        table = judged("choked", [answered_in(10), answered_in(80), answered_in(900)], answered_in(100))
        self.assertIn("mean at most 0.9 times that of tuned | 0.80 | met", table)
        self.assertIn("p99 at most 0.7 times that of tuned | 0.80 | **missed**", table)

    def test_one_failure_is_too_many_where_the_rival_has_none(self) -> None:
        self.assertIn("1 against 0 | **missed**", judged("stall", [answered_in(50, None)], answered_in(50)))

    def test_recovery_compares_shares_and_ignores_a_short_return(self) -> None:
        self.assertEqual(after_the_fault([SHED, SCALED, SHED] + [SCALED] * 3 + [PLAIN] * 3).recovery(), 3)

    def test_a_pool_without_servers_has_not_recovered(self) -> None:
        self.assertEqual(after_the_fault([[0] * 5] * 10).recovery(), math.inf)

    def test_scaled_weights_are_not_those_of_the_file(self) -> None:
        self.assertTrue(after_the_fault([PLAIN, PLAIN]).kept_weights())
        self.assertFalse(after_the_fault([PLAIN, SCALED, PLAIN]).kept_weights())

    def test_a_round_is_starved_by_many_delays_or_by_one_long_pause(self) -> None:
        punctual = [0.001] * 1000
        self.assertEqual([is_starved(punctual + more) for more in ([0.1], [0.1] * 20, [1.0])], [False, True, True])


class ChartTest(unittest.TestCase):
    def test_each_contender_has_a_bar_from_zero_with_its_figure(self) -> None:
        records = {panel.situation: {name: [answered_in(10)] for name in CONTENDERS} for panel in weightchart.PANELS}
        shown = [name for pair in weightchart.PAIRS.items() for name in pair]
        records["slow"] = {name: [answered_in(each)] for name, each in zip(shown, (60, 30, 120, 30, 60, 90), strict=True)}

        panel = ElementTree.fromstring(weightchart.svg(records)).findall("{*}g")[0]

        self.assertEqual([float(bar.attrib["width"]) / weightchart.MAX_BAR for bar in panel.findall("{*}rect")], [0.5, 0.25, 1, 0.25, 0.5, 0.75])
        words = [text.text for text in panel.findall("{*}text")]
        self.assertEqual(words[2:], ["random", "60", "30", "roundrobin", "120", "30", "tuned", "60", "90"])

    def test_a_panel_without_a_failed_request_has_empty_bars(self) -> None:
        records = {panel.situation: {name: [answered_in(10)] for name in CONTENDERS} for panel in weightchart.PANELS}

        failing = ElementTree.fromstring(weightchart.svg(records)).findall("{*}g")[1]

        self.assertEqual({bar.attrib["width"] for bar in failing.findall("{*}rect")}, {"0.0"})
