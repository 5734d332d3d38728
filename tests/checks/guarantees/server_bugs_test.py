#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""server_bugs_test.py KPARSE: lint names the response that shows each bug in server_bugs/."""

from pathlib import Path

from kit.incident_run import Run
from verdict import HIDDEN, OTHER_CLIENT, expect_blame

run = Run()
for name, cause, packets, legal in (
    ("deleted-offset-returns", "committed-offset", (86, 120), [OTHER_CLIENT]),
    ("commit-not-stored", "committed-offset", (56, 86), [OTHER_CLIENT]),
    ("offset-under-another-name", "committed-offset", (56, 86), [OTHER_CLIENT, HIDDEN]),
    ("later-epoch", "leader-epoch-order", (66, 68), []),
):
    capture = run.folder / f"{name}.pcapng"
    run.run("craft", Path(__file__).parent / "server_bugs" / f"{name}.yaml", "--output", capture)
    for got in expect_blame(run, name, capture, cause, legal):
        run.expect(f"{name} names its packets", bool(got.naming(*packets)), got)
run.finish()
