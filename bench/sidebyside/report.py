"""The page of results: each part with the command and the day it was measured, so that one can be measured again alone."""

import os
import re

HEAD = "# Results\n"


def write(path: str, measured: dict[str, str]) -> None:
    """Writes the sections, by title. An existing page keeps its introduction, and the sections that were not measured now."""
    head, sections = _read(path)
    sections.update(measured)
    parts = [f"{head.strip()}\n"] + [f"## {title}\n\n{text.strip()}\n" for title, text in sections.items()]
    with open(path, "w") as file:
        file.write("\n".join(parts))


def titles(path: str) -> set[str]:
    return set(_read(path)[1])


def _read(path: str) -> tuple[str, dict[str, str]]:
    if not os.path.exists(path):
        return HEAD, {}
    with open(path) as file:
        head, *rest = re.split(r"^## ", file.read(), flags=re.MULTILINE)
    return head, {title: text for title, _, text in (part.partition("\n") for part in rest)}
