#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""server_bugs_test.py KPARSE: lint names the response that shows each bug in server_bugs/."""

from pathlib import Path

from kit.incident_run import Run
from verdict import SERVER, Verdict

run = Run()
for name, cause, packets in (
    ("deleted-offset-returns", "committed-offset", (86, 120)),
    ("commit-not-stored", "committed-offset", (56, 86)),
    ("offset-under-another-name", "committed-offset", (56, 86)),
    ("later-epoch", "leader-epoch-order", (66, 68)),
):
    capture = run.folder / f"{name}.pcapng"
    run.run("craft", Path(__file__).parent / "server_bugs" / f"{name}.yaml", "--output", capture)
    got = Verdict(run, capture)
    run.expect(name, got.causes == {(SERVER, cause)} and bool(got.naming(*packets)), got)
run.finish()
