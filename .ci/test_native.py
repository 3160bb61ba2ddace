"""./verify compiles the native executable again after any change of what it is made of, and only then."""

import pathlib
import subprocess
import tempfile
import unittest

NATIVE = pathlib.Path(__file__).resolve().parent / "lib" / "native.sh"

KEPT_BUILD = """
    mkdir -p src/main/java src/main/resources src/test target graalvm/bin
    echo project >pom.xml; echo class >src/main/java/Main.java; echo page >src/main/resources/page.html
    printf '#!/bin/sh\\necho 25.0.2\\n' >graalvm/bin/native-image; chmod +x graalvm/bin/native-image
    echo executable >target/outrider
    keep_executable "$(executable_key graalvm)"
    rm -r target
"""


def executable_after(change: str) -> str:
    script = f"""set -euo pipefail; OUTRIDER_CACHE=$PWD/cache; . "{NATIVE}"; {KEPT_BUILD} {change}
        if take_kept_executable "$(executable_key graalvm)"; then cat target/outrider; fi"""
    with tempfile.TemporaryDirectory() as directory:
        return subprocess.run(["bash", "-c", script], cwd=directory, capture_output=True, text=True, check=True).stdout


class KeptExecutable(unittest.TestCase):
    def test_a_changed_test_or_a_new_checkout_needs_no_compiler(self) -> None:
        self.assertEqual(executable_after("echo test >src/test/MainTest.java; touch pom.xml"), "executable\n")

    def test_any_change_of_its_sources_or_of_the_compiler_does(self) -> None:
        for change in (
            "echo more >>pom.xml",
            "echo more >>src/main/java/Main.java",
            "mv src/main/resources/page.html src/main/resources/index.html",
            "touch src/main/resources/new.css",
            "sed -i s/25.0.2/25.0.3/ graalvm/bin/native-image",
        ):
            with self.subTest(change):
                self.assertEqual(executable_after(change), "")


if __name__ == "__main__":
    unittest.main()
