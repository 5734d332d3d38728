# SPDX-License-Identifier: MIT
"""Checks that each written page stays within its budget of words, counted as by wc -w.

To make room on a page, move a fact that changes nothing for users beside the code that it describes.
"""

import sys

from kit.pages import ROOT
from kit.tally import conclude_with_problems

MOST_WORDS = 26_500
BUDGETS = {
    "CHANGELOG.md": 2650,
    "README.md": 550,
    "docs/README.md": 200,
    "docs/capturing.md": 1050,
    "docs/client-authors.md": 1050,
    "docs/commands/cluster.md": 750,
    "docs/commands/conform.md": 350,
    "docs/commands/craft.md": 150,
    "docs/commands/diff.md": 275,
    "docs/commands/proxy.md": 575,
    "docs/development/architecture.md": 975,
    "docs/development/contributing.md": 800,
    "docs/guarantees.md": 375,
    "docs/guide.md": 1850,
    "docs/incidents.md": 600,
    "docs/installing.md": 975,
    "docs/kip82.md": 350,
    "docs/large-captures.md": 600,
    "docs/library/README.md": 850,
    "docs/library/analysis.md": 525,
    "docs/limits.md": 525,
    "docs/output-formats.md": 1225,
    "docs/performance.md": 1450,
    "docs/python.md": 575,
    "docs/record-headers.md": 1375,
    "docs/record-values.md": 775,
    "docs/report.md": 875,
    "docs/security.md": 1300,
    "docs/tls.md": 475,
    "docs/wireshark-lua.md": 600,
    "docs/wireshark.md": 1475,
}


def written_pages():
    pages = [*ROOT.glob("*.md"), *(ROOT / "docs").rglob("*.md")]
    names = (page.relative_to(ROOT).as_posix() for page in pages)
    return {name for name in names if name != "docs/rules.md" and not name.startswith("docs/reference/")}


def main():
    pages = written_pages()
    problems = [f"{name} has a budget, but does not exist" for name in sorted(BUDGETS.keys() - pages)]
    for name in sorted(pages):
        words, budget = len((ROOT / name).read_text("utf-8").split()), BUDGETS.get(name, 0)
        if words > budget:
            problems.append(f"{name} has {words} words, and a budget of {budget}")
    if sum(BUDGETS.values()) > MOST_WORDS:
        problems.append(f"the budgets add up to {sum(BUDGETS.values())} words, which is over {MOST_WORDS}")
    return conclude_with_problems(len(pages) + 1, problems)


if __name__ == "__main__":
    sys.exit(main())
