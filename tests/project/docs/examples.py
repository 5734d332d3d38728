# SPDX-License-Identifier: MIT
"""examples.py KPARSE: runs the console examples of every page and compares their output with the page.

In a console block, a line that starts with "$ " is a command, and the lines after it are its standard output and
error. A line "..." stands for one or more omitted lines. A yaml block that starts with "# NAME.yaml" is saved under
that name for the commands after it. Each page runs in its own folder, with a copy of the samples.
"""

import os
import re
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path

from kit.pages import ROOT, all_pages, code_blocks
from kit.tally import conclude_with_problems


def matches(shown, printed):
    pattern = "".join(r"(?:.*\n)+?" if line == "..." else re.escape(line + "\n") for line in shown.splitlines())
    return re.fullmatch(pattern, printed) is not None


def run_examples(blocks, kparse, folder):
    """Yields each command with the output that the page shows and the output that it printed."""
    # Some commands write files, so a wrong example must not be able to reach the real samples.
    shutil.copytree(ROOT / "samples", folder / "samples")
    (folder / "bin").mkdir()
    (folder / "bin/kparse").symlink_to(kparse)
    environment = {"PATH": f"{folder / 'bin'}:{os.environ['PATH']}", "LC_ALL": "C.UTF-8"}
    for language, content in blocks:
        if language == "yaml" and (name := re.match(r"# (\w+\.yaml)\n", content)):
            (folder / name[1]).write_text(content, encoding="utf-8")
        elif language == "console":
            before, *examples = re.split(r"^\$ ", content, flags=re.MULTILINE)
            assert not before, f"a console block must start with a command:\n{content}"
            for example in examples:
                command, _, shown = example.partition("\n")
                done = subprocess.run(
                    ["bash", "-c", command],
                    cwd=folder,
                    env=environment,
                    stdin=subprocess.DEVNULL,
                    stdout=subprocess.PIPE,
                    stderr=subprocess.STDOUT,
                    check=False,
                )
                yield command, shown, done.stdout.decode()


def main():
    assert matches("a\n...\nd\n", "a\nb\nc\nd\n")
    assert not any(matches("a\n...\nd\n", printed) for printed in ("a\nd\n", "a\nb\nd\ne\n", "a\nb\nxd\n", ""))
    kparse = Path(sys.argv[1]).resolve()
    checked, problems = 0, []
    for page in all_pages():
        blocks = code_blocks(page)
        if not any(language == "console" for language, _ in blocks):
            continue
        with tempfile.TemporaryDirectory() as folder:
            for command, shown, printed in run_examples(blocks, kparse, Path(folder)):
                checked += 1
                if not matches(shown, printed):
                    problems.append(f"{page.relative_to(ROOT)}: $ {command}\nshows:\n{shown}printed:\n{printed}")
    return conclude_with_problems(checked, problems)


if __name__ == "__main__":
    sys.exit(main())
