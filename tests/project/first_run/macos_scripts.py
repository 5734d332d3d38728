# SPDX-License-Identifier: MIT
"""Runs tools/demo.sh and tests/run.sh with stand-ins for a Mac's programs, and looks for what a Mac does not have."""

# On Linux, this uses the system's bash and GNU tools, so it does not prove that bash 3.2 and the BSD tools work.

import os
import re
import shutil
import subprocess
import tempfile
import unittest
from pathlib import Path

ROOT = Path(__file__).resolve().parents[3]
SCRIPTS = [
    "tests/run.sh",
    *(f"tools/{name}.sh" for name in ("apparmor", "demo", "demo-records", "demo-report", "packages", "toolchain")),
]
# The scripts find only these programs, which macOS has too, and the stand-ins.
TOOLS = "awk cat chmod dirname env find grep head install mkdir mktemp perl rm sed sort tail tee"
STAND_INS = {
    "bin/uname": 'if [ "$1" = -m ]; then echo arm64; else echo Darwin; fi',
    "bin/id": "echo 501",
    "bin/brew": 'if [ "$1" = --prefix ]; then echo "$HOME"; else for name; do mkdir -p "$HOME/opt/$name"; done; fi',
    "bin/cmake": '[ "$1" != -P ] || echo 2',
    "bin/python3": "echo 4 checked, 0 wrong, 1 skipped",
    "bin/tshark": r"printf '    [Records: 1]\n        Record [0] orders-0@7\n'",
    "build/release/bin/kparse": ": >build/report.txt",
    "tests/project/portability.sh": "case $1 in arm) exit 77 ;; wheel) exit 1 ;; esac",
}
# Each pattern has an example, which proves that it can match.
NOT_ON_MACOS = {
    r"\b(mapfile|readarray|coproc|globstar|lastpipe|inherit_errexit|BASHPID|EPOCH\w+)\b": "mapfile lines",
    r"\b(declare|local) -\w*[Aglnu]|\bwait -n|\[ -v ": "local -A map",
    r"\$\{\w+(\[.\])?(,|\^|@\w)|\$\{\w+\[-\d": "${name,,}",
    r"\|&|&>>|;&|(?<!\$)\{\w+\}[<>]": "make |& tee",
    r"\b(sed -\w*[iz]|grep -\w*P|install -\w*[DT]|head -[cn] ?-|mktemp -p|env -C)": "sed -i s/a/b/",
    r"\b(awk|cat|chmod|env|head|install|mkdir|mktemp|rm|sed|tail|tee)(?<!brew install) --\w": "rm --force",
    r"\bsed -n .*\\[+?|sSwWb]|\bfind .* -(printf|regextype|xtype)": r"sed -n '/a\+/p'",
}


class MacScripts(unittest.TestCase):
    def setUp(self):
        self.home = Path(self.enterContext(tempfile.TemporaryDirectory())).resolve()
        for name in [*SCRIPTS, "tools/install-plugin.sh"]:
            # On a real Mac, the scripts must not find the real Homebrew or Wireshark.
            self.write(name, re.sub("/opt/homebrew|/Applications", "/nonexistent", (ROOT / name).read_text("utf-8")))
        for name, body in STAND_INS.items():
            self.write(name, f'#!/bin/sh\necho "${{0##*/}} $*" >>"$HOME/calls"\n{body}\n')
        for name in "dissector/kparse.lua", "samples/captures/group-rebalance.pcap.gz":
            self.write(name, "")
        for name in TOOLS.split():
            (self.home / "bin" / name).symlink_to(shutil.which(name, path=os.defpath) or name)

    def write(self, name, text):
        path = self.home / name
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_text(text, "utf-8")
        path.chmod(0o755)

    def run_script(self, *command, status=0):
        """Returns what it printed, and the calls of the stand-ins."""
        self.write("calls", "")
        env = {"PATH": str(self.home / "bin"), "HOME": str(self.home), "BASH_COMPAT": "32"}
        done = subprocess.run(command, cwd=self.home, env=env, capture_output=True, encoding="utf-8", check=False)
        self.assertEqual(done.returncode, status, done.stdout + done.stderr)
        self.assertNotIn("not found", done.stderr)
        return done.stdout + done.stderr, (self.home / "calls").read_text("utf-8")

    def test_demo(self):
        printed, calls = self.run_script("tools/demo.sh")
        self.assertRegex(printed, "(?s)orders-0@7.*wireshark-lua.md")
        self.assertRegex(calls, "brew install .* abseil ")
        self.assertRegex(calls, "cmake --preset release .*-DKPARSE_PLUGIN=OFF .*/opt/libarchive;")
        self.assertNotIn("brew install", self.run_script("tools/demo.sh")[1])

    def test_demo_on_a_folder(self):
        self.write("my captures/notes", "")
        self.assertIn("no file is named like a capture", self.run_script("tools/demo.sh", "my captures")[0])
        for number in 2, 10:
            self.write(f"my captures/a.pcap{number}", "")
        self.assertIn(f"of {self.home}/my captures/a.pcap2:", self.run_script("tools/demo.sh", "my captures")[0])

    def test_only_the_quick_part_runs(self):
        printed, calls = self.run_script("tests/run.sh", "--full")
        self.assertIn("4 passed, 0 failed, 7 skipped", printed)
        self.assertIn("--target quick_tests", calls)
        self.assertNotRegex(calls, "brew install .*(-dev|wireshark)")
        self.assertIn("0 passed, 0 failed, 1 skipped", self.run_script("tests/run.sh", "slow")[0])

    def test_without_wireshark(self):
        (self.home / "bin/tshark").unlink()
        self.assertRegex(self.run_script("tests/run.sh")[1], "brew install .* wireshark")

    def test_without_homebrew(self):
        (self.home / "bin/brew").unlink()
        for script in "tools/demo.sh", "tests/run.sh":
            self.assertIn("come from Homebrew", self.run_script(script, status=1)[0])

    def test_the_plugin_names_its_alternative(self):
        self.assertIn("kparse.lua", self.run_script("tools/install-plugin.sh", status=1)[0])

    def test_without_symbolic_links(self):
        self.write("tests/conformance/kit", "../kit")
        self.assertIn("core.symlinks", self.run_script("tests/run.sh", status=1)[0])

    def test_linux_runs_the_platforms(self):
        self.write("bin/uname", "#!/bin/sh\necho Linux\n")
        self.write("tools/toolchain.sh", "install_toolchain() { :; }\n")
        self.assertIn("4 passed, 1 failed, 1 skipped", self.run_script("tests/run.sh", "platforms", status=1)[0])

    def test_nothing_needs_bash_4_or_gnu(self):
        for name in SCRIPTS:
            code = re.sub(r"(?m)(^|\s)# .*", "", (ROOT / name).read_text("utf-8"))
            for pattern, example in NOT_ON_MACOS.items():
                self.assertRegex(example, pattern)
                self.assertIsNone(re.search(pattern, code), name)
            # Under `set -u`, bash 3.2 fails on an empty array. BASH_COMPAT does not imitate that.
            for array in re.findall(r"(\w+)=\(\)", code):
                if f"[ ${{#{array}[@]}} -gt 0 ] ||" not in code:
                    self.assertIsNone(re.search(rf'(?<!\+")\$\{{{array}\[[@*]\]\}}', code), name)


if __name__ == "__main__":
    unittest.main()
