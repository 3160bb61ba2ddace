"""Finds Outrider's internal errors in logs, by the rule of the tests' InternalErrors. A figure that was measured beside one is void."""

import re
from pathlib import Path

ERROR = re.compile(
    r'"event":"\w+_fault"(?!.*(has logged a warning("|; javax?\.(n?io|net)\.)|more warnings within))'
    r'|"event":"(probe_(listener_failed|loop_failed|loop_died)|registry_reload_failed)"'
    r'|"event":"(traefik_api|registry_fetch|systemd_notify)_failed".*java\.(lang|util)\.\w+(Exception|Error)'
    r"|^\tat org\.bolabaden\."
)


def first_in(log: str, start: int = 0) -> str | None:
    """Returns the first internal error after that byte of the log."""
    with Path(log).open(errors="replace") as lines:
        lines.seek(start)
        return next((line.strip() for line in lines if ERROR.search(line)), None)
