"""Dry runs of .ci/run, the first and later ones, and of ./verify --long breadth, with a Maven that only notes how it is called."""

import fnmatch
import itertools
import os
import re
import shutil
import subprocess
import tempfile
import unittest
from dataclasses import dataclass
from pathlib import Path

ROOT = Path(__file__).resolve().parent.parent
MAVEN = """
echo "begins $*" >>../calls
mkdir -p target/quarkus-app target/test-classes
touch target/quarkus-app/quarkus-run.jar
case $* in
    *quarkus:build*) [ -e ../compiled ] || sleep 1; touch ../compiled ;;
    *surefire:test* | *failsafe:*) seq 1000; echo "[INFO] Tests run: 2, Failures: 0, Errors: 0, Skipped: 0" ;;
esac
# The stage "fleets" has these classes. One fails or is skipped if its source says so.
for class in AIT BIT; do
    classes=$(grep -o -e '-Dit.test=[^ ]*' <<<"$*" | tail -n 1)
    if [[ $* != *run=fleets* || $classes == *"!fleet.$class"* || ! $classes =~ regex|$class ]]; then continue; fi
    failures=$(grep -c fails src/test/java/fleet/$class.java) skipped=$(grep -c skips src/test/java/fleet/$class.java)
    echo "[INFO] Tests run: 1, Failures: $failures, Errors: 0, Skipped: $skipped, Time elapsed: 1 s -- in fleet.$class"
    echo "runs $class" >>../calls
    if [ $skipped != 0 ]; then echo $class >>"$OUTRIDER_SKIPPED"; fi
    if [ $failures != 0 ]; then status=1; fi
done
echo "ends $*" >>../calls
exit ${status:-0}
"""
STAND_INS = {
    "mvnw": MAVEN,
    ".ci/released": 'echo "begins released $*" >>../calls; echo "ends released $*" >>../calls',
    ".ci/setup": "",
    "bench/check": "",
    "jdk/bin/javac": "",
    "jdk/bin/native-image": "",
}
FILES = {
    "jdk/release": 'JAVA_VERSION="25"',
    ".ci/test_nothing.py": "import unittest\nclass Nothing(unittest.TestCase):\n    def test(self): pass",
    "pom.xml": "",
    ".mvn/jvm.config": "",
    "src/main/java/Main.java": "",
    "src/main/resources/page.html": "",
    "src/test/java/MainTest.java": "",
    "src/test/java/fleet/AIT.java": "class AIT { Rig rig; } // Unlike BIT",
    "src/test/java/fleet/BIT.java": "class BIT {}",
    "src/test/java/fleet/Rig.java": "class Rig { Node node; }",
    "src/test/java/fleet/Node.java": "class Node {}",
}
COMPUTES = re.compile(r"quarkus:build|compiler:compile|released|-Dgroups=untimed| package ")


@dataclass(frozen=True)
class DryRun:
    output: list[str]
    calls: list[str]

    def stages_that_run(self, test_class: str, tags: set[str]) -> int:
        return sum(selects(call, test_class, tags) for call in self.calls if call.startswith("begins "))

    def classes(self) -> list[str]:
        return [call.removeprefix("runs ") for call in self.calls if call.startswith("runs ")]

    def checks(self) -> list[str]:
        return [call for call in self.calls if re.match("begins .*(surefire:|failsafe:|spotless:|compiler:)", call)]


class Clone:
    """The real scripts, with stand-ins for all that they start."""

    def __init__(self, home: str) -> None:
        self.home = Path(home)
        self.root = self.home / "clone"
        shutil.copytree(ROOT / ".ci/lib", self.root / ".ci/lib")
        for name in ("verify", ".ci/run", ".ci/programs", ".ci/class_keys.py", ".ci/repeatable.py"):
            shutil.copy(ROOT / name, self.root / name)
        for name, text in (FILES | {name: f"#!/bin/bash\n{script}" for name, script in STAND_INS.items()}).items():
            self.write(name, text)

    def write(self, name: str, text: str) -> None:
        (self.root / name).parent.mkdir(parents=True, exist_ok=True)
        (self.root / name).write_text(text + "\n", encoding="utf-8")
        (self.root / name).chmod(0o755)

    def run(self, *command: str, code: int = 0, **variables: str) -> DryRun:
        (self.home / "calls").write_text("", encoding="utf-8")
        environment = {"PATH": os.environ["PATH"], "HOME": str(self.home), "JAVA_HOME": f"{self.root}/jdk"} | variables
        done = subprocess.run(command, cwd=self.root, env=environment, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, check=False)
        if done.returncode != code:
            raise AssertionError(done.stdout)
        return DryRun(done.stdout.splitlines(), (self.home / "calls").read_text(encoding="utf-8").splitlines())


def dry_run(*command: str) -> DryRun:
    with tempfile.TemporaryDirectory() as home:
        return Clone(home).run(*command)


def selects(call: str, test_class: str, tags: set[str]) -> bool:
    """Whether Surefire or Failsafe, called in that way, runs a test of that class with those tags."""
    options = dict(re.findall(r"-D([\w.]+)=(\S+)", call))
    is_unit = test_class.endswith("Test")
    if ("surefire:test" if is_unit else "failsafe:integration-test") not in call:
        return False
    if is_unit and "test" not in options and "!quick" not in call:
        left_out = re.findall(r"<outrider.test.left-out>(.*)<", (ROOT / "pom.xml").read_text(encoding="utf-8"))
        options["excludedGroups"] = left_out[0]
    patterns = options.get("test" if is_unit else "it.test", "*Test,*IT").split(",")
    return (
        any(matches(pattern, test_class) for pattern in patterns)
        and not any(matches(pattern[1:], test_class) for pattern in patterns if pattern.startswith("!"))
        and ("groups" not in options or not tags.isdisjoint(options["groups"].split(",")))
        and tags.isdisjoint(options.get("excludedGroups", "").split(","))
    )


def matches(pattern: str, test_class: str) -> bool:
    if pattern.startswith("%regex["):
        return bool(re.fullmatch(pattern.removeprefix("%regex[")[:-1], f"{test_class}.class"))
    return fnmatch.fnmatchcase(Path(test_class).name, pattern)


def tests() -> list[tuple[str, set[str]]]:
    """Each black-box class and a unit test, with each set of tags that it may have beside "long"."""
    sources = ROOT / "src/test/java"
    black_box = [str(source.relative_to(sources).with_suffix("")) for source in sources.rglob("*IT.java")]
    unit = itertools.product(["org/bolabaden/outrider/core/plan/PlannerTest"], [set(), {"slow"}, {"untimed"}, {"slow", "untimed"}])
    return [*unit, *((test_class, set()) for test_class in black_box)]


class Gate(unittest.TestCase):
    gate: DryRun

    @classmethod
    def setUpClass(cls) -> None:
        cls.gate = dry_run(".ci/run")

    def test_it_runs_each_test_once_unless_that_is_tagged_long(self) -> None:
        for test_class, tags in tests():
            with self.subTest(test_class, tags=tags):
                self.assertEqual(self.gate.stages_that_run(test_class, tags), 1)
                self.assertEqual(self.gate.stages_that_run(test_class, tags | {"long"}), 0)

    @unittest.skipUnless(os.geteuid() == 0, "./verify --long breadth needs root")
    def test_the_long_run_has_each_test_that_is_tagged_long(self) -> None:
        breadth = dry_run("./verify", "--long", "--jvm", "breadth")
        for test_class, tags in tests():
            with self.subTest(test_class, tags=tags):
                self.assertEqual(breadth.stages_that_run(test_class, tags | {"long"}), 1)

    def test_no_test_with_a_deadline_runs_beside_a_compiler_or_a_simulation(self) -> None:
        running: set[str] = set()
        for call in self.gate.calls:
            event, command = call.split(" ", 1)
            running = running | {f" {command}"} if event == "begins" else running - {f" {command}"}
            timed = {other for other in running if re.search("surefire|failsafe", other) and not COMPUTES.search(other)}
            self.assertFalse(timed and any(COMPUTES.search(other) for other in running), running)

    def test_a_run_that_passes_prints_one_screen_that_ends_with_the_count(self) -> None:
        self.assertLessEqual(len(self.gate.output), 30, self.gate.output)
        self.assertRegex(self.gate.output[-1], r"^verify: \d+ passed, 0 failed, 0 skipped$")


class ResumedGate(unittest.TestCase):
    def setUp(self) -> None:
        self.clone = Clone(self.enterContext(tempfile.TemporaryDirectory()))

    def test_it_repeats_only_what_a_change_can_reach_and_in_ci_everything(self) -> None:
        first = self.clone.run(".ci/run")
        self.assertEqual(self.clone.run(".ci/run").checks(), [])

        self.clone.write("src/test/java/fleet/BIT.java", "class BIT { int edited; }")
        edited = self.clone.run("./verify", "--all")
        self.assertEqual(edited.classes(), ["BIT"])
        self.assertNotIn("compiler:", " ".join(edited.checks()))

        self.clone.write("src/test/java/fleet/Node.java", "class Node { int edited; }")
        self.assertEqual(self.clone.run("./verify", "--rest").classes(), ["AIT"])

        self.assertCountEqual(self.clone.run(".ci/run", CI="true").checks(), first.checks())
        self.assertEqual(self.clone.run("./verify", "--rest", "--again").classes(), ["AIT", "BIT"])

    def test_it_begins_with_the_class_that_failed_and_stops_while_that_fails(self) -> None:
        self.clone.write("src/test/java/fleet/BIT.java", "class BIT { int fails; }")
        self.clone.run(".ci/run", code=1)
        still_failing = self.clone.run(".ci/run", code=1)
        self.assertEqual((still_failing.classes(), len(still_failing.checks())), (["BIT"], 1))

        self.clone.write("src/test/java/fleet/BIT.java", "class BIT {}")
        self.clone.write("src/main/java/Main.java", "class Main {}")
        mended = self.clone.run(".ci/run")
        self.assertEqual(mended.classes(), ["BIT", "AIT"])
        self.assertIn("-Dit.test=fleet.BIT", mended.checks()[0])

    def test_a_skipped_test_has_not_passed(self) -> None:
        self.clone.write("src/test/java/fleet/BIT.java", "class BIT { int skips; }")
        self.clone.run("./verify", "--rest")
        self.assertEqual(self.clone.run("./verify", "--rest").classes(), ["BIT"])
