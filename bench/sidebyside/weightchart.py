"""Draws the README's chart: what visitors wait while one server is slow, at three contenders. Pure."""

import collections
import math
import statistics
from typing import NamedTuple

from .weightcases import ALONE, SERVERS, STEERED, TUNED, WARM_UP, WINDOW
from .weightfigures import Record

SITUATION = "slow"
STEP = 2  # Seconds whose visits make one point.
WIDTH, HEIGHT = 760, 320
LEFT, RIGHT, TOP, BOTTOM = 70, 735, 85, 270  # The edges of the plot.
INK, GRID = "#1f2328", "#d8dee4"
TITLE = f"Mean latency while one of {SERVERS} servers takes five times as long"


class Line(NamedTuple):
    label: str
    colour: str
    dashes: str  # They tell the lines apart without their colours.


LINES = {
    ALONE: Line("HAProxy alone", "#b35900", "2 4"),
    TUNED: Line("HAProxy, tuned", "#6e7781", "8 4"),
    STEERED: Line("HAProxy with Outrider", "#0969da", "none"),
}


def points(records: list[Record]) -> list[tuple[float, float]]:
    """The middle second of each step, and the mean milliseconds of its good answers with all seeds."""
    steps = collections.defaultdict(list)
    for record in records:
        for second, milliseconds in record.visits:
            if milliseconds is not None and -WARM_UP <= second < WINDOW:
                steps[second // STEP].append(milliseconds)
    return [((step + 0.5) * STEP, statistics.fmean(times)) for step, times in sorted(steps.items())]


def svg(pools: dict[str, list[Record]]) -> str:
    """The picture has a background of its own, since it cannot know whether its page is light or dark."""
    series = {contender: points(pools[contender]) for contender in LINES}
    highest = max((milliseconds for line in series.values() for _, milliseconds in line), default=1)
    top = 20 * math.ceil(highest / 20)
    parts = [
        f'<svg xmlns="http://www.w3.org/2000/svg" width="{WIDTH}" height="{HEIGHT}" viewBox="0 0 {WIDTH} {HEIGHT}" role="img"'
        f' font-family="sans-serif" font-size="14" fill="{INK}">',
        f"<title>{TITLE}</title>",
        f'<rect width="{WIDTH}" height="{HEIGHT}" rx="8" fill="#fff"/>',
        f'<text x="{LEFT}" y="30" font-size="16" font-weight="bold">{TITLE}</text>',
        *_axes(top),
    ]
    for place, (contender, line) in enumerate(LINES.items()):
        parts += _line(line, place, [(_x(second), _y(milliseconds, top)) for second, milliseconds in series[contender]])
    return "\n".join([*parts, "</svg>\n"])


def _x(second: float) -> float:
    return LEFT + (RIGHT - LEFT) * (second + WARM_UP) / (WARM_UP + WINDOW)


def _y(milliseconds: float, top: int) -> float:
    return BOTTOM - (BOTTOM - TOP) * milliseconds / top


def _axes(top: int) -> list[str]:
    parts = [f'<rect x="{_x(0):.1f}" y="{TOP}" width="{RIGHT - _x(0):.1f}" height="{BOTTOM - TOP}" fill="#f6f8fa"/>']
    for milliseconds in range(0, top + 1, top // 4):
        y = _y(milliseconds, top)
        parts.append(f'<path d="M{LEFT} {y:.1f}H{RIGHT}" stroke="{GRID}"/>')
        parts.append(f'<text x="{LEFT - 8}" y="{y + 5:.1f}" text-anchor="end">{milliseconds} ms</text>')
    parts += [f'<text x="{_x(second):.1f}" y="{BOTTOM + 20}" text-anchor="middle">{second}</text>' for second in range(0, WINDOW, 5)]
    return [*parts, f'<text x="{(LEFT + RIGHT) // 2}" y="{BOTTOM + 40}" text-anchor="middle">seconds since the server became slow</text>']


def _line(line: Line, place: int, corners: list[tuple[float, float]]) -> list[str]:
    stroke = f'fill="none" stroke="{line.colour}" stroke-width="2.5" stroke-dasharray="{line.dashes}" stroke-linejoin="round"'
    legend = LEFT + 190 * place
    path = " ".join(f"{x:.1f},{y:.1f}" for x, y in corners)
    return [
        f'<path d="M{legend} 55h32" {stroke}/>',
        f'<text x="{legend + 40}" y="60">{line.label}</text>',
        f'<polyline points="{path}" {stroke}/>',
    ]
