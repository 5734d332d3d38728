# SPDX-License-Identifier: MIT
"""terminal_width.py KPARSE [FOLDER]: runs the text views on the samples in terminals of several widths.

No line may be wider than the terminal unless it is a single word, and every word of the piped output must still be
there. The captures in FOLDER, if it exists, are checked too, with the report at 80 columns.
"""

import collections
import subprocess
import sys
import unicodedata
from pathlib import Path

from kit.tally import conclude_with_problems
from kit.terminal import ENVIRONMENT, in_terminal

SAMPLES = Path(__file__).resolve().parents[3] / "samples"
EMPTY_TITLES = ("assignment", "errors", "group", "software", "state")


def columns(line):
    return sum(2 if unicodedata.east_asian_width(c) in "WF" else 1 for c in line if not unicodedata.combining(c))


def words(text):
    """A column's title gains a colon when its cells move below their rows, and list separators end with the line."""
    return collections.Counter(word.rstrip(":") for word in text.split() if word != "·")


def problems_of(command, widths):
    piped = subprocess.run(command, env=ENVIRONMENT, capture_output=True, check=False).stdout.decode()
    if not piped:
        yield "no output"
    for width in widths:
        text = in_terminal(command, width)
        for line in text.splitlines():
            if columns(line) > width and (len(line.split()) > 1 or line.startswith(" ")):
                yield f"wider than {width} columns: {line}"
        # The title of a column that is empty in every row has no place below the rows.
        lost = words(piped) - words(text) - collections.Counter(dict.fromkeys(EMPTY_TITLES, len(piped)))
        if lost:
            yield f"lost at {width} columns: {dict(lost)}"


def main():
    kparse = sys.argv[1]
    captures = sorted(str(path) for path in (SAMPLES / "captures").glob("*.pcap*"))
    assert len(captures) > 10
    runs = [(["report", "--details", capture], (40, 60, 80, 120)) for capture in captures]
    others = [*(SAMPLES / "tls").glob("*.pcap*"), *(SAMPLES / "incidents").glob("*.pcap*")]
    others += [*Path(sys.argv[2]).glob("*.pcap*")] if len(sys.argv) > 2 else []
    runs += [(["report", "--details", str(capture)], (80,)) for capture in sorted(others)]
    views = (["report", "--all"], ["groups"], ["txns"], ["trace", "--list"], ["audit"])
    runs += [([*view, *captures], (40, 60, 80, 120)) for view in views]
    runs.append((["diff", captures[0], captures[2]], (40, 80)))
    problems = [f"{' '.join(run)}: {text}" for run, widths in runs for text in problems_of([kparse, *run], widths)]
    return conclude_with_problems(len(runs), problems)


if __name__ == "__main__":
    sys.exit(main())
