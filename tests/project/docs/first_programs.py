# SPDX-License-Identifier: MIT
"""first_programs.py COMPILER [OPTION...]: the manual starts with two short samples, and a slip in one is explained."""

import subprocess
import sys
from pathlib import Path

ROOT = Path(__file__).resolve().parents[3]


def sample(name):
    return (ROOT / f"samples/code/{name}.cpp").read_text("utf-8").partition("\n")[2]


for name, page in (("request_headers", "docs/library/README.md"), ("capture_headers", "docs/library/analysis.md")):
    program = sample(name)
    assert program.count("\n") <= 16 and program.count('#include "kparse') == 1, program
    assert (ROOT / page).read_text("utf-8").partition("```cpp\n")[2].startswith(program), program
for name in ("xerial", "header_set"):
    program = sample(name)
    assert program.count(";") <= 5 and program in (ROOT / "docs/guide.md").read_text("utf-8"), program
assert "samples/code/request_headers.cpp)" in (ROOT / "docs/library/README.md").read_text("utf-8")

SLIPS = """#include "kparse/for_each_record.h"
struct Misspelt : kparse::RecordSink { void on_record(const kparse::Batch&, const kparse::Record&) {} };
void slips(kparse::Bytes bytes) {
  (void)kparse::for_each_record_in_set(bytes, Misspelt());
  (void)kparse::for_each_record_in_set(bytes, [](const auto&) { return 1; });
  kparse::for_each_record_in_set(bytes, [](const auto&) {});
}"""
command = [*sys.argv[1:], "-std=c++20", "-fsyntax-only", "-xc++", "-"]
errors = subprocess.run(command, input=SLIPS, capture_output=True, text=True).stderr
for text in "must take one argument", "must return nothing", "nodiscard":
    assert text in errors, errors
