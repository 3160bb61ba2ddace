"""Draws the README's chart: what clients get in four situations from each baseline, alone and with Outrider. Pure."""

from typing import NamedTuple

from .weightcases import HAPROXY, OLD_TUNED, ON_TOP
from .weightfigures import Record, Records, median


class Panel(NamedTuple):
    situation: str
    figure: str
    title: str


PANELS = [
    Panel("slow", "mean", "One of five servers takes five times as long"),
    Panel("failing", "failed", "One fails a fifth of its pages"),
    Panel("needed", "mean", "Two are slow, and cannot be spared"),
    Panel("pauses", "mean", "Each pauses in turn"),
]
PAIRS = {baseline: managed for baseline, managed in ON_TOP.items() if baseline != OLD_TUNED}
UNITS = {"mean": "mean latency in ms", "failed": "failed requests"}
BARS = {f"HAProxy {HAPROXY} alone": "#afb8c1", "with Outrider": "#0969da"}
WIDTH, HEIGHT, MARGIN, TOP = 760, 440, 25, 75
PANEL_WIDTH, PANEL_HEIGHT = 370, 185
LABELS, MAX_BAR, BAR_HEIGHT, ROW = 85, 200, 15, 42
INK, FAINT = "#1f2328", "#59636e"


def svg(records: Records) -> str:
    """The picture has a background of its own, since it cannot know whether its page is light or dark."""
    parts = [
        f'<svg xmlns="http://www.w3.org/2000/svg" width="{WIDTH}" height="{HEIGHT}" viewBox="0 0 {WIDTH} {HEIGHT}" role="img"'
        f' font-family="sans-serif" font-size="13" fill="{INK}">',
        f"<title>What clients get from HAProxy {HAPROXY}, alone and with Outrider</title>",
        f'<rect width="{WIDTH}" height="{HEIGHT}" rx="8" fill="#fff"/>',
    ]
    for place, (label, colour) in enumerate(BARS.items()):
        x = MARGIN + 185 * place
        parts += [f'<rect x="{x}" y="22" width="24" height="{BAR_HEIGHT}" fill="{colour}"/>', f'<text x="{x + 32}" y="34">{label}</text>']
    parts.append(f'<text x="{MARGIN + PANEL_WIDTH}" y="34" fill="{FAINT}">Shorter is better.</text>')
    for place, panel in enumerate(PANELS):
        corner = f"{MARGIN + PANEL_WIDTH * (place % 2)} {TOP + PANEL_HEIGHT * (place // 2)}"
        parts += [f'<g transform="translate({corner})">', *_panel(panel, records[panel.situation]), "</g>"]
    return "\n".join([*parts, "</svg>\n"])


def _panel(panel: Panel, pools: dict[str, list[Record]]) -> list[str]:
    rows = {baseline: [median(pools[name], panel.figure) for name in (baseline, managed)] for baseline, managed in PAIRS.items()}
    highest = max(max(values) for values in rows.values()) or 1
    parts = [f'<text font-weight="bold">{panel.title}</text>', f'<text y="18" fill="{FAINT}">{UNITS[panel.figure]}</text>']
    for row, (baseline, values) in enumerate(rows.items()):
        y = 30 + ROW * row
        parts.append(f'<text y="{y + BAR_HEIGHT + 5}">{baseline}</text>')
        for value, colour in zip(values, BARS.values(), strict=True):
            width = MAX_BAR * value / highest
            parts.append(f'<rect x="{LABELS}" y="{y}" width="{width:.1f}" height="{BAR_HEIGHT}" fill="{colour}"/>')
            parts.append(f'<text x="{LABELS + width + 6:.1f}" y="{y + 12}">{value:,.0f}</text>')
            y += BAR_HEIGHT + 2
    return parts
