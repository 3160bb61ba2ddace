"""Prints each test class with a key that changes with its source, and with every test source that it leads to.

    python3 .ci/class_keys.py src/test SHARED

SHARED is the key of all other inputs. A source leads to each class whose name stands in its code. The classes that META-INF/services names are
loaded for every test.
"""

import hashlib
import re
import sys
from collections.abc import Iterable, Mapping
from pathlib import Path

# Texts are matched first, so that the "//" of a URL begins no comment.
TEXT_OR_COMMENT = re.compile(r'("""(?:\\.|[^\\])*?"""|"(?:\\.|[^"\\\n])*"|\'(?:\\.|[^\'\\])\')|//[^\n]*|/\*.*?\*/', re.DOTALL)
NAME = re.compile(r"\b[A-Z]\w*")


def names_in(source: str) -> set[str]:
    return set(NAME.findall(TEXT_OR_COMMENT.sub(r"\1", source)))


def reached_from(names: Iterable[str], uses: Mapping[str, set[str]]) -> set[str]:
    reached: set[str] = set()
    new = uses.keys() & names
    while new:
        reached |= new
        new = set().union(*(uses[name] for name in new)) - reached
    return reached


def class_keys(tests: Path, shared: str) -> dict[str, str]:
    """Classes of the same simple name count as one, which only makes more tests run."""
    sources = {path: path.read_text(encoding="utf-8") for path in sorted((tests / "java").rglob("*.java"))}
    uses: dict[str, set[str]] = {path.stem: set() for path in sources}
    digests = dict.fromkeys(uses, "")
    for path, source in sources.items():
        uses[path.stem] |= names_in(source) & uses.keys()
        digests[path.stem] += hashlib.sha256(source.encode()).hexdigest()
    for_all = [name for file in tests.glob("resources/META-INF/services/*") for name in NAME.findall(file.read_text(encoding="utf-8"))]
    keys = {}
    for path in sources:
        inputs = shared + "".join(digests[name] for name in sorted(reached_from([path.stem, *for_all], uses)))
        keys[".".join(path.relative_to(tests / "java").with_suffix("").parts)] = hashlib.sha256(inputs.encode()).hexdigest()[:32]
    return keys


if __name__ == "__main__":
    for test_class, key in class_keys(Path(sys.argv[1]), sys.argv[2]).items():
        print(test_class, key)
