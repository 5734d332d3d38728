# SPDX-License-Identifier: MIT
"""The scripts and the dissector's tests name AppArmor if, and only if, a mock of /sys enforces a profile for tshark."""

import os
import shutil
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

ROOT = Path(__file__).resolve().parents[3]
CURE = "/etc/apparmor.d/local/tshark"
# It may read no capture, and loads no plugin.
TSHARK = """case $* in
  --version) echo 'TShark (Wireshark) 4.6.0' ;;
  '-G folders') printf 'Personal %s:\\t%s\\n' Plugins "$HOME/plugins" configuration "$HOME/config" ;;
  '-G plugins') ;;
  *) echo "tshark: You don't have permission to read the file." >&2; exit 3 ;;
esac"""
STAND_INS = {
    "tshark": TSHARK,
    "id": "echo 1000",
    "uname": "echo Linux",
    "cmake": ":",
    "dpkg-query": "echo installed",
    "strip": 'echo stripped >"$1"',
}


class ConfinedTshark(unittest.TestCase):
    def setUp(self):
        self.home = Path(self.enterContext(tempfile.TemporaryDirectory(dir="/tmp")))
        self.home.chmod(0o755)
        for name, body in STAND_INS.items():
            self.write(f"bin/{name}", f"#!/bin/sh\n{body}\n")
        self.set_mode("tcpdump.3", "enforce")

    def write(self, name, text):
        path = self.home / name
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_text(text, "utf-8")
        path.chmod(0o755)

    def set_mode(self, profile, mode):
        self.write(f"sys/kernel/security/apparmor/policy/profiles/{profile}/mode", mode + "\n")

    def run_script(self, *command):
        env = {"PATH": f"{self.home}/bin:{os.environ['PATH']}", "HOME": self.home, "KPARSE_SYSFS": self.home / "sys"}
        done = subprocess.run(command, cwd=ROOT, env=env, capture_output=True, encoding="utf-8", check=False)
        return done.returncode, done.stdout + done.stderr

    def test_the_demo(self):
        self.assertNotIn("AppArmor", self.run_script("tools/demo-records.sh")[1])
        for mode, is_confined in ("complain", False), ("enforce", True), ("kill", True):
            self.set_mode("tshark.12", mode)
            status, printed = self.run_script("tools/demo-records.sh")
            self.assertEqual((status, CURE in printed), (0, is_confined), printed)

    @unittest.skipUnless(sys.platform == "linux", "the plugin is built only on Linux")
    def test_the_installer(self):
        for name in "tools/install-plugin.sh", "tools/packages.sh", "tools/apparmor.sh":
            self.write(name, (ROOT / name).read_text("utf-8"))
        self.write("tools/toolchain.sh", "install_toolchain() { :; }\n")
        shutil.copytree(ROOT / "dissector/profile", self.home / "dissector/profile")
        self.write("build/plugin/CMakeCache.txt", f"Wireshark_DIR:PATH={self.home}\n")
        self.write("WiresharkConfig.cmake", 'set(Wireshark_VERSION "4.6.0")\n')
        self.write("build/plugin/plugins/kparse.so", "with symbols")
        command = (self.home / "tools/install-plugin.sh", "--without-command", "--profile")
        status, printed = self.run_script(*command)
        self.assertEqual((status, "doesn't load it" in printed, "AppArmor" in printed), (1, True, False), printed)
        self.set_mode("tshark.12", "enforce")
        status, printed = self.run_script(*command)
        self.assertEqual((status, CURE in printed), (0, True), printed)
        self.assertEqual((self.home / "plugins/4.6/epan/kparse.so").read_text("utf-8"), "stripped\n")
        self.assertTrue((self.home / "config/profiles/Kafka/preferences").exists())

    def test_the_dissectors_tests_skip_themselves(self):
        command = (sys.executable, "-B", "tests/dissector/tshark.py", "dissector/kparse.lua", "-r", "README.md")
        self.assertEqual(self.run_script(*command)[0], 3)
        self.set_mode("tshark.12", "enforce")
        status, printed = self.run_script(*command)
        self.assertEqual(status, 77)
        self.assertRegex(printed, f"^skipped: AppArmor .*{CURE}")
        # Local rules let it read.
        self.write("bin/tshark", "#!/bin/sh\necho 'TShark (Wireshark) 4.6.0'\n")
        self.assertEqual(self.run_script(*command)[0], 0)

    def test_the_manual_has_the_rules(self):
        self.assertRegex((ROOT / "docs/installing.md").read_text("utf-8"), f"\n## AppArmor\n[^#]*{CURE}")


if __name__ == "__main__":
    unittest.main()
