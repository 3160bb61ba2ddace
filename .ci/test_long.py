"""./verify --long leaves out no test that the other modes leave out, the scheduled workflow runs all its parts, and it can be resumed."""

import os
import re
import shutil
import signal
import subprocess
import tempfile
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
    return bool(re.search(r"^ *@(\w*Test|TestFactory|Property)\b", text, re.MULTILINE)) and not re.search(
        rf"(abstract class|@interface) {source.stem}\b", text
    )


class LongTests(unittest.TestCase):
    def test_each_class_that_maven_does_not_find_by_its_name_is_in_a_part(self) -> None:
        classes = {source.stem for source in ROOT.glob("src/test/java/**/*.java") if not NOT_LONG.fullmatch(source.stem) and has_tests(source)}
        named = words('stage() { echo "$@"; }; for step in $(for part in "${LONG_PARTS[@]}"; do steps_of "$part"; done); do run_long "$step"; done')
        self.assertIn("TheSidecarAlone", classes)
        self.assertEqual(classes.difference(named), set())

    def test_the_workflow_has_a_job_for_each_part(self) -> None:
        parts = ", ".join(words('echo "${LONG_PARTS[@]}"'))
        self.assertIn(f"part: [{parts}]", (ROOT / ".github/workflows/long.yml").read_text(encoding="utf-8"))


# Stands in for Maven. It notes the class or test that it is asked for, and fails or waits if a file of that name says so.
MAVEN = """#!/bin/bash
for option; do
    if [[ $option =~ ^-D(it.)?test=([A-Za-z]+) ]]; then name=${BASH_REMATCH[2]}; fi
done
echo "$name" >>ran
if [ -e "$name.waits" ]; then echo waiting; exec sleep 60; fi
[ ! -e "$name.fails" ]
"""
# Nothing is installed or built.
WITHOUT_SET_UP = """
set_up() { level=unit; }
build() { :; }
prepare_stories() { set_up; story_options=(); }
with_programs() { "${@:2}"; }
"""


class ResumedRuns(unittest.TestCase):
    """The real scripts, in a checkout whose part "damage" has three classes."""

    def setUp(self) -> None:
        self.checkout = Path(self.enterContext(tempfile.TemporaryDirectory()))
        shutil.copy(ROOT / "verify", self.checkout)
        shutil.copytree(ROOT / ".ci/lib", self.checkout / ".ci/lib")
        self.write(".ci/lib/steps.sh", (ROOT / ".ci/lib/steps.sh").read_text(encoding="utf-8") + WITHOUT_SET_UP)
        self.write("mvnw", MAVEN)
        self.write(".ci/released", "#!/bin/sh\n")
        for name in ("LongA", "LongB", "LongC"):
            self.write(f"src/test/java/damage/{name}.java", "    @Test\n")

    def write(self, name: str, text: str = "") -> None:
        path = self.checkout / name
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_text(text, encoding="utf-8")
        path.chmod(0o755)

    def start(self, *arguments: str, **environment: str) -> subprocess.Popen[str]:
        self.write("ran")
        return subprocess.Popen(
            ["./verify", "--long", *arguments],
            cwd=self.checkout,
            env=os.environ | environment,
            stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT,
            text=True,
            start_new_session=True,
        )

    def verify(self, *arguments: str, **environment: str) -> tuple[int, list[str], str]:
        """Returns the exit code, the tests that ran, and the output."""
        run = self.start(*arguments, **environment)
        output = run.communicate(timeout=60)[0]
        return run.returncode, (self.checkout / "ran").read_text(encoding="utf-8").split(), output

    def test_the_next_call_runs_only_the_class_that_failed_and_says_so(self) -> None:
        self.write("LongB.fails")
        code, ran, output = self.verify("fuzz", "damage")
        self.assertEqual((code, ran), (1, ["HostileInputTest", "LongA", "LongB", "LongC"]), output)
        self.assertIn("verify: 1 of 4 steps are left: LongB\n", output)

        (self.checkout / "LongB.fails").unlink()
        code, ran, output = self.verify("fuzz", "damage")
        self.assertEqual((code, ran), (0, ["LongB"]), output)
        self.assertIn("unless you add --again: fuzz LongA LongC\n", output)
        self.assertIn("no step is left", output)

        self.assertEqual(self.verify("fuzz", "damage")[:2], (0, []))

    def test_a_stopped_run_says_what_is_left_and_goes_on_there(self) -> None:
        self.write("LongB.waits")
        with self.start("damage") as run:
            assert run.stdout is not None
            self.assertIn("waiting\n", run.stdout)
            os.killpg(run.pid, signal.SIGTERM)
            self.assertRegex(run.stdout.read(), "stopped.*2 of 3 steps are left: LongB LongC")
        self.assertEqual(run.returncode, 130)

        (self.checkout / "LongB.waits").unlink()
        self.assertEqual(self.verify("damage")[:2], (0, ["LongB", "LongC"]))

    def test_left_runs_nothing(self) -> None:
        self.verify("LongA")
        code, ran, output = self.verify("--left", "damage")
        self.assertEqual((code, ran), (0, []))
        self.assertIn("2 of 3 steps are left: LongB LongC", output)

    def test_again_forgets_the_named_steps_alone(self) -> None:
        self.verify("damage")
        self.write("LongA.fails")
        self.assertEqual(self.verify("--again", "LongA")[:2], (1, ["LongA"]))
        self.assertEqual(self.verify("damage")[:2], (1, ["LongA"]))

    def test_nothing_has_passed_on_changed_sources(self) -> None:
        self.verify("LongA")
        self.write("bench/RESULTS.md", "new figures")
        self.assertEqual(self.verify("LongA")[1], [])
        self.write("src/main/java/New.java")
        _, ran, output = self.verify("LongA")
        self.assertEqual(ran, ["LongA"])
        self.assertIn("the sources have changed", output)

    def test_a_step_has_not_passed_with_another_count_seed_or_build(self) -> None:
        self.verify("fuzz=5", "LongA")
        self.assertEqual(self.verify("fuzz", "LongA")[1], ["HostileInputTest"])
        self.assertEqual(self.verify("fuzz", "LongA", FUZZ_SEED="2")[1], ["HostileInputTest"])
        self.assertEqual(self.verify("--jvm", "LongA")[1], ["LongA"])
