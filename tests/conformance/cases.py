#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Runs the cases of a set's cases.json, in the set's folder. There are three kinds.

With `check`: kparse runs with `args` (or tshark does, if `program` says so). `check` is a shell command that must
succeed on its output; $rc is the exit status and $err standard error. `expect` states the right result in words.
No check may pass on empty output: see cases_need_output.py.

With `args` but no `check`: the result must equal that of the arguments in `reference`. If `expect` is "message", a
message that matches `regex` will do too. Optional members: `stdin` (a file), `env`, `also` (more members of the
report's `seen` to compare), `times` (multiplies the reference's counts), `where` ("output": search standard output).

Without `args`: lint reads NAME.pcap, and must report the rule in `expect` unless that is "ok". Other warnings and
errors must be listed in `also`. The rules in `never` must not be reported at any severity.
"""

import json
import os
import re
import subprocess

from kit import conformance
from kit.conformance import brief

SEVERITIES = conformance.table("rules/rules.tsv")
# Lint may lower the severity of these where a client's habit does no harm.
HABITS = {"KP-SNAPPY-RAW", "KP-SNAPPY-AMBIG", "KP-DUP-TOPIC", "KP-RETRANS", "KP-FRAME-TRAIL", "KP-ERR-RETRY"}


def read_cases(folder):
    cases = conformance.load(folder / "cases.json")
    return cases if isinstance(cases, list) else [{"name": name, **case} for name, case in cases.items()]


def execute(command, folder, data=b"", **variables):
    """Returns the exit status, standard output as bytes, and standard error as text."""
    env = {**os.environ, "TZ": "UTC", "NO_COLOR": "1", **variables}
    done = subprocess.run(command, cwd=folder, env=env, input=data, capture_output=True, timeout=120)
    return done.returncode, done.stdout, done.stderr.decode(errors="replace")


def run_case(program, case, *options):
    data = (case["folder"] / case["stdin"]).read_bytes() if case.get("stdin") else b""
    first, *rest = case["args"]
    return execute([*program, first, *options, *rest], case["folder"], data, **case.get("env", {}))


def run_check(case, kparse, status, output, errors):
    """Returns whether the check passed, and what it complained of."""
    shell = ["bash", "-c", case["check"]]
    failed, _, complaint = execute(shell, case["folder"], output, KPARSE=kparse, rc=str(status), err=errors)
    empty = case["check"].startswith("jq -e") and not output.strip()  # jq 1.6 accepts empty input
    return not (failed or empty), complaint


def check_with_shell(args, case):
    status, output, errors = run_case(conformance.tshark(args.plugin) if args.plugin else [args.kparse], case)
    passed, complaint = run_check(case, args.kparse, status, output, errors)
    if not passed or not 0 <= status <= 3:
        printed = complaint + errors + output.decode(errors="replace")
        return [f"expected: {case['expect']} Got status {status}: {brief(printed)}"]
    return []


def result_of(args, case):
    """Like run_case, but reduces a report to its counts and a decoded message to its body."""
    command = case["args"][0]
    status, output, errors = run_case([args.kparse], case, *(["--format", "json"] if command == "report" else []))
    try:
        if command == "report":
            seen = json.loads(output)["seen"]
            output = {name: seen[name] for name in ("requests", "responses", "records", *case.get("also", ()))}
        elif command == "decode":
            output = list(map(json.loads, output.splitlines())) if "--batch" in case["args"] else json.loads(output)
            output = output.get("body", output) if isinstance(output, dict) else output
    except ValueError, KeyError:
        pass  # compare the bytes
    return status, output, errors


def names_the_cause(args, case, message):
    if case["args"][0] == "report":
        message += run_case([args.kparse], case)[1].decode(errors="replace")
    # A message must not pass just by repeating a file's name.
    for name in sorted(case["args"][1:], key=len, reverse=True):
        if name == case["file"] or (len(name) > 2 and os.path.lexists(case["folder"] / name[:200])):
            message = message.replace(name, "")
    return re.search(case["regex"], " ".join(message.split()), re.I)


def check_with_reference(args, case):
    status, output, errors = result_of(args, case)
    expected = None
    if case.get("reference"):
        expected_status, expected, _ = result_of(args, {**case, "args": case["reference"], "stdin": None, "env": {}})
        no_requests = isinstance(expected, dict) and expected.get("requests") == 0
        if expected_status not in (0, 1) or not expected or no_requests:
            return ["the reference gives no result"]
        if "times" in case:
            expected = {name: count * case["times"] for name, count in expected.items()}
        if (status, output) == (expected_status, expected):
            return []
    if case["expect"] == "message" and 0 <= status <= 3:
        if names_the_cause(args, case, output.decode(errors="replace") if case.get("where") == "output" else errors):
            return []
    return [f"status {status}: {brief(output)}, {brief(errors)}; reference: {brief(expected)}"]


def check_lint(args, case):
    capture = case["folder"] / f"{case['name']}.pcap"
    result = json.loads(conformance.run(args, "lint", "--format", "json", capture, statuses=(0, 1)))
    findings, verdict = result["findings"], result["verdict"]
    required, forbidden = {case["expect"]} - {"ok"}, set(case.get("never", []))
    allowed = required | set(case["also"])
    problems = [f"{rule} is not in rules.tsv" for rule in (allowed | forbidden) - SEVERITIES.keys()]
    problems += [f"{rule} is missing" for rule in required - {finding["rule"] for finding in findings}]
    if not (required or verdict["requests"] or verdict["coverage"] == "encrypted"):
        problems.append("lint has read no request")
    for finding in findings:
        rule, severity = finding["rule"], finding["severity"]
        serious = severity in ("warning", "error")
        where = f"packet {finding.get('packet')}: {severity} {rule}"
        if severity != SEVERITIES.get(rule, severity) and (serious or rule not in HABITS):
            problems.append(f"{where}: rules.tsv says {SEVERITIES[rule]}")
        if rule in forbidden or (serious and rule not in allowed):
            problems.append(f"{where} is not expected")
        if not finding["message"].strip():
            problems.append(f"{where} has no message")
    return problems


def main():
    parser = conformance.parser(__doc__)
    parser.add_argument("--plugin", type=os.path.abspath, help="run the cases for tshark instead, with this plugin")
    args = parser.parse_args()
    os.environ.pop("SSLKEYLOGFILE", None)
    tally = conformance.Tally(args)
    for case in conformance.entries(args, read_cases):
        if (case.get("program") == "tshark") == bool(args.plugin):
            check = check_with_shell if "check" in case else check_with_reference if "args" in case else check_lint
            with tally.guard(case["name"]):
                tally.add(case["name"], check(args, case))
    tally.end()


if __name__ == "__main__":
    main()
