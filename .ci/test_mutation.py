"""The mutation run is too long for CI, so this test notices when a class that it lists is moved or renamed."""

import os
import subprocess
import unittest


class MutationTest(unittest.TestCase):
    def test_every_listed_class_and_test_exists(self):
        script = os.path.join(os.path.dirname(os.path.abspath(__file__)), "mutation")
        done = subprocess.run([script, "--list"], capture_output=True, text=True, check=False)
        self.assertEqual(done.returncode, 0, done.stderr)
