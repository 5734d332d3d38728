# SPDX-License-Identifier: MIT
"""Each way in which a test can end with a stand-in gets the right outcome."""

import os
import select
import unittest

import trial

KPARSE = "/build/bin/kparse"


def try_script(script, program="true", seconds=60):
    test = trial.Test("example", ["sh", "-c", script, KPARSE], {"KPARSE": KPARSE})
    return trial.try_with(program, test, KPARSE, seconds)


class Outcomes(unittest.TestCase):
    def test_each_ending(self):
        for script, expected in {
            '"$0" --version | grep .': trial.FAILED,
            '"$KPARSE" --version | grep .': trial.FAILED,
            '"$0"': trial.PASSED,
            "exit 0": trial.PASSED,
            "exit 77": trial.LACKS_PREREQUISITE,
            '"$0"; exit 77': trial.SKIPPED,
            "exit 1": trial.FAILED_WITHOUT_COMMAND,
        }.items():
            with self.subTest(script):
                self.assertEqual(try_script(script)[0], expected)

    def test_false_fails(self):
        self.assertEqual(try_script('"$0"', "false")[0], trial.FAILED)

    def test_a_hang_is_no_failure(self):
        self.assertEqual(try_script('"$0"; sleep 600', seconds=0.2)[0], trial.TIMED_OUT)

    def test_processes_that_a_test_leaves_are_stopped(self):
        reading, writing = os.pipe()
        trial.run_and_clean_up(["sh", "-c", "sleep 600 &"], 60, stdout=writing)
        os.close(writing)
        with open(reading, "rb") as pipe:
            self.assertTrue(select.select([pipe], [], [], 60)[0], "the pipe is still held open")

    def test_only_the_command_is_replaced(self):
        for word, given in {
            KPARSE: True,
            f"--kparse={KPARSE}": True,
            f"{KPARSE}.so": False,
            f"/x{KPARSE}": False,
        }.items():
            self.assertEqual(trial.Test("example", [word]).is_given(KPARSE), given, word)


if __name__ == "__main__":
    unittest.main()
