"""./verify --long leaves out no test that the other modes leave out, and the scheduled workflow runs all its parts."""

import re
import subprocess
import unittest
from pathlib import Path

ROOT = Path(__file__).resolve().parent.parent
# Recorders are tools, and LibraryRules is a part of ArchitectureTest.
NOT_LONG = re.compile(r".*(Test|IT|Recorder)|LibraryRules")


def words(commands: str) -> list[str]:
    script = f". .ci/lib/steps.sh; . .ci/lib/long.sh; {commands}"
    return re.findall(r"\w+", subprocess.run(["bash", "-c", script], cwd=ROOT, capture_output=True, text=True, check=False).stdout)


def has_tests(source: Path) -> bool:
    text = source.read_text(encoding="utf-8")
    return bool(re.search(r"^ *@(\w*Test|TestFactory|Property)\b", text, re.MULTILINE)) and f"abstract class {source.stem}" not in text


class LongTests(unittest.TestCase):
    def test_each_class_that_maven_does_not_find_by_its_name_is_in_a_part(self) -> None:
        classes = {source.stem for source in ROOT.glob("src/test/java/**/*.java") if not NOT_LONG.fullmatch(source.stem) and has_tests(source)}
        named = words('stage() { echo "$@"; }; for part in "${LONG_PARTS[@]}"; do run_long "$part"; done')
        self.assertIn("TheSidecarAlone", classes)
        self.assertEqual(classes.difference(named), set())

    def test_the_workflow_has_a_job_for_each_part(self) -> None:
        parts = ", ".join(words('echo "${LONG_PARTS[@]}"'))
        self.assertIn(f"part: [{parts}]", (ROOT / ".github/workflows/long.yml").read_text(encoding="utf-8"))
