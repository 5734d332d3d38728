# SPDX-License-Identifier: MIT
"""An output is never more readable than its inputs and its content allow, and another user's settings do not count."""

import os
import shutil
import stat
import struct
import subprocess
import unittest
import zipfile

from kit.kparse_case import KPARSE, SAMPLES, UNDER_WINE, KparseCase

CAPTURE = SAMPLES / "java-4.3-headers-lz4.pcap"
EMBEDDED = SAMPLES / "../tls/tls12-embedded-secrets.pcapng"
OWNER, GROUP = 1234, 2345
needs_modes = unittest.skipIf(UNDER_WINE, "Windows has no modes")
needs_root = unittest.skipIf(UNDER_WINE or os.geteuid() != 0, "only root can give a file to another user")


@needs_modes
class Modes(KparseCase):
    def setUp(self):
        super().setUp()
        self.addCleanup(os.umask, os.umask(0o022))
        for name in "SSLKEYLOGFILE", "SUDO_UID":
            os.environ.pop(name, None)
        self.out = self.folder / "out"

    def put(self, name, mode, content=None):
        path = self.file(name, CAPTURE.read_bytes() if content is None else content)
        path.chmod(mode)
        return path

    def mode_after(self, *words, earlier=None, **how):
        self.out.unlink(missing_ok=True)
        if earlier is not None:
            self.put("out", earlier, "earlier")
        subprocess.run([KPARSE, *map(str, words), "-o", "out"], cwd=self.folder, capture_output=True, check=True, **how)
        self.assertNotIn(self.out.read_bytes(), (b"", b"earlier"))
        return stat.S_IMODE(self.out.stat().st_mode)

    def test_input_umask_and_earlier_file_each_limit_the_mode(self):
        for source, umask, earlier, expected in (
            (0o644, 0o022, None, 0o644),
            (0o444, 0o002, None, 0o664),
            (0o640, 0o022, None, 0o640),
            (0o640, 0o000, None, 0o660),
            (0o600, 0o000, None, 0o600),
            (0o644, 0o027, None, 0o640),
            (0o600, 0o022, 0o644, 0o600),
            (0o640, 0o022, 0o666, 0o660),
            (0o644, 0o077, 0o644, 0o600),
            (0o644, 0o022, 0o600, 0o600),
            (0o644, 0o022, 0o664, 0o664),
        ):
            with self.subTest(f"input {source:o}, umask {umask:o}, earlier {earlier or 0:o}"):
                (self.folder / "in").unlink(missing_ok=True)
                self.put("in", source)
                self.assertEqual(self.mode_after("records", "in", earlier=earlier, umask=umask), expected)

    def test_an_input_counts_however_it_is_named(self):
        self.put("days/a.pcap", 0o644)
        private = self.put("days/b.pcap", 0o644)
        (self.folder / "link").symlink_to(private)
        with zipfile.ZipFile(self.folder / "all.zip", "w") as archive:
            archive.write(CAPTURE, "a.pcap")
        self.run_kparse("report", CAPTURE, "--save", self.put("saved/a.kps", 0o644, ""))
        calls = [["frames", name] for name in ("days", "days/*.pcap", "d*/*", "link", "all.zip/a.pcap", "-")]
        calls += [
            ["frames", "days/a.pcap", "--topic-ids", "link"],
            ["report", "--separate", "days"],
            ["merge", "saved"],
        ]
        for mode in 0o644, 0o600:
            for name in private, "all.zip", "saved/a.kps":
                (self.folder / name).chmod(mode)
            for words in calls:
                with self.subTest(words, mode=oct(mode)), private.open("rb") as stdin:
                    self.assertEqual(self.mode_after(*words, stdin=stdin), mode)

    def test_pipes_and_settings_do_not_count(self):
        self.assertEqual(self.mode_after("frames", "--names", "all", "-", input=CAPTURE.read_bytes()), 0o644)
        self.put(".kparse.toml", 0o600, "")
        self.assertEqual(self.mode_after("lint", self.put("in", 0o644)), 0o644)

    def test_secrets_make_an_earlier_file_private(self):
        self.assertEqual(self.mode_after("dump", "--secrets", "show", CAPTURE, earlier=0o644), 0o600)
        self.assertEqual(self.mode_after("records", EMBEDDED, earlier=0o666), 0o600)
        target = self.put("target", 0o644, "earlier")
        (self.folder / "streams").mkdir()
        (self.folder / "streams/0-client.bin").symlink_to(target)
        self.run_kparse("decrypt", EMBEDDED, "--streams", "streams")
        self.assertEqual(stat.S_IMODE(target.stat().st_mode), 0o600)

    def test_a_report_of_a_private_encrypted_capture_can_be_repeated(self):
        self.put("in", 0o600, (SAMPLES / "../tls/tls13.pcap").read_bytes())
        self.assertEqual(self.mode_after("report", "in", earlier=0o600), 0o600)

    def test_a_named_pipe_and_a_descriptor_keep_their_modes(self):
        os.mkfifo(self.out)
        self.addCleanup(os.close, os.open(self.out, os.O_RDWR))
        self.run_kparse("frames", "--count", "1", "--secrets", "show", CAPTURE, "-o", "out")
        with self.put("log", 0o644, "").open("ab") as log:
            subprocess.run(
                [KPARSE, "frames", "--secrets", "show", CAPTURE, "-o", "/dev/stdout"], stdout=log, check=True
            )
        for name in "out", "log":
            self.assertEqual(stat.S_IMODE((self.folder / name).stat().st_mode), 0o644)

    def test_the_group_bits_of_an_access_control_list_are_no_permission(self):
        # acl(5): the owner, one other user, the owning group with no rights, the mask, and others.
        entries = (0x01, 6, -1), (0x02, 4, OWNER), (0x04, 0, -1), (0x10, 4, -1), (0x20, 0, -1)
        acl = struct.pack("<I", 2) + b"".join(struct.pack("<HHi", *entry) for entry in entries)
        try:
            os.setxattr(self.put("in", 0o600), "system.posix_acl_access", acl)
        except AttributeError, OSError:
            self.skipTest("this system has no such lists")
        self.assertEqual(self.mode_after("frames", "in"), 0o600)

    @needs_root
    def test_only_the_group_of_the_input_may_read(self):
        os.chown(self.put("in", 0o640), 0, GROUP)
        self.assertEqual(self.mode_after("frames", "in"), 0o600)
        os.chown(self.put("out", 0o644, "earlier"), 0, GROUP)
        self.run_kparse("frames", "in", "-o", "out")
        self.assertEqual((self.out.stat().st_gid, stat.S_IMODE(self.out.stat().st_mode)), (GROUP, 0o640))

    @needs_root
    def test_secrets_are_not_given_to_the_owner_of_an_earlier_file(self):
        for environment, expected in ({}, 0), ({"SUDO_UID": str(OWNER), "SUDO_GID": str(GROUP)}, OWNER):
            os.chown(self.put("out", 0o666, "earlier"), OWNER, GROUP)
            self.run_kparse("records", EMBEDDED, "-o", "out", **environment)
            self.assertEqual((self.out.stat().st_uid, stat.S_IMODE(self.out.stat().st_mode)), (expected, 0o600))


class Configuration(KparseCase):
    """The file sets fail-on, so the status shows whether it was obeyed."""

    def setUp(self):
        super().setUp()
        os.environ.pop("SUDO_UID", None)
        self.config = self.file(".kparse.toml", 'fail-on = "info"\n')

    def test_the_file_is_named(self):
        self.run_kparse("lint", CAPTURE, status=1)
        self.assertIn(".kparse.toml: using this configuration file", self.said)

    @needs_root
    def test_the_file_of_another_user_is_only_named(self):
        os.chown(self.config, OWNER, GROUP)
        self.run_kparse("lint", "--quiet", CAPTURE)
        self.assertRegex(self.said, r"\.kparse\.toml: not used, because it belongs to another user.*--config")
        self.assertEqual(self.said.count("not used"), 1)
        self.run_kparse("lint", "--config", self.config, CAPTURE, status=1)
        self.run_kparse("lint", CAPTURE, status=1, SUDO_UID=str(OWNER), SUDO_GID=str(GROUP))

    @needs_root
    def test_the_link_of_another_user_is_not_followed(self):
        self.config.rename(self.folder / "own.toml")
        self.config.symlink_to("own.toml")
        os.lchown(self.config, OWNER, GROUP)
        self.run_kparse("lint", CAPTURE)
        self.assertIn("belongs to another user", self.said)

    @needs_root
    def test_the_search_goes_on_to_the_file_of_root(self):
        self.folder.chmod(0o755)
        self.config.chmod(0o644)
        os.chown(self.file("inner/.kparse.toml", 'fail-on = "never"\n'), OWNER + 1, GROUP)
        words = [shutil.copy(KPARSE, self.folder), "lint", shutil.copy(CAPTURE, self.folder)]
        done = subprocess.run(words, cwd=self.folder / "inner", user=OWNER, capture_output=True, check=False)
        self.assertEqual(done.returncode, 1, done.stderr)


if __name__ == "__main__":
    unittest.main()
