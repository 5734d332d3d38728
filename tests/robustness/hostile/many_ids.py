#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Ten times as many ids cost about ten times as much, and no table grows beyond its limit.

A case is KINDS/SCENARIO, such as replica/behind or client+group/OffsetCommit. id_fields.py has the kinds, and
id_traffic.py the scenarios. Each case sends 3,000 and 30,000 values.

The cost is the instructions of `report --details`, if perf can count them. Otherwise it is the backward and indirect
jumps, which valgrind counts in a quarter of the time that it needs for instructions. Neither depends on the load.
"""

import argparse
import collections
import json
import re
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path

from id_fields import MODEL_APIS
from id_traffic import pairs_sent, write_capture
from kit.linux_only import exit_unless_linux
from kit.tally import conclude

FEW, MANY = 3_000, 30_000
MOST_GROWTH = 12.5  # Sorting and search trees add up to log(MANY) / log(FEW), which is 1.29.
REPORT = ["report", "--no-config", "--details", "--threads", "1", "--format", "json"]
# Under this budget, MANY values overflow every table that depends on it.
BUDGET_MIB = 8
# Packet buffers, and the tables with a fixed limit. Even a small budget allows so many open connections.
OUTSIDE_BUDGET_MIB, CONNECTIONS, CONNECTION_MIB = 24, 2_048, 20 / 1024

# Each case, and the cause, rule or limit that shows that its traffic had the intended effect.
# Together, the first five send every kind through every API. A kind shares its case only with those that do not
# divide its tables: there is one group with many members, and one partition with many groups.
CASES = {
    "client+member+instance+subtopology+producer+replica+session/every-api": "",
    "group+transactional_id/every-api": "",
    "topic/every-api": "",
    "topic_id/every-api": "",
    "partition/every-api": "",
    "replica/behind": "replica ids of a client",
    "client+host/starved": "readers that wait for one partition",
    "group/stuck": "commits-stalled",
    "member+instance/one-generation": "KP-ASSIGN-TWICE",
    "partition/assigned": "",
    "partition/lossy": "KP-GAP",
    "partition/committed": "",
    "client+topic/refused": "requests-refused",
    "transactional_id+partition/open": "stable-offset",
}
MORE_CASES = {
    **{f"{kind}/every-api": "" for kind in ("client", "replica", "member", "producer", "producer+transactional_id")},
    **{f"{kind}/one-message": "" for kind in ("topic", "topic_id", "partition", "group", "member", "replica")},
    **{f"{kind}/refused": "requests-refused" for kind in ("client", "topic", "partition", "group")},
    **{f"{kind}/retried": "requests-refused" for kind in ("topic", "group")},
    **{f"{kind}/throttled": "throttled" for kind in ("client", "topic")},
    **{f"{kind}/lagging": "short-responses" for kind in ("client+host", "topic", "partition")},
    **{f"{kind}/stuck": "commits-stalled" for kind in ("client+group+member", "topic+group")},
    **{f"{kind}/rebalancing": "group-changes" for kind in ("member", "group+member")},
    "session/incremental": "KP-SESSION-CHURN",
    "client+host/rejected": "closed-by-server",
    "client/slow": "no-response",
    "client+host+replica/behind": "incidents of one cause",
    "client+replica/pausing": "incidents of one cause",
    "producer+transactional_id/committed": "",
    "producer+transactional_id/aborted": "transactions-aborted",
    "producer+transactional_id/lossy": "KP-GAP",
    "client+topic+transactional_id/open": "stable-offset",
}

# The command that lists the ids of a kind, if the report does not, and how they appear. See id_messages.IDS.
GROUPS, TXNS = ("groups", "--all", "--format", "json"), ("txns", "--all", "--format", "json")
LISTED = {
    "client": ([], r"client-\d+"),
    "host": ([], r"\b11\.0\.\d+\.\d+"),
    "topic": ([], r"topic-\d+"),
    "topic_id": ([], r"bWFueS1pZHMt[\w-]+"),
    "partition": ([GROUPS, TXNS], r'"partition": ?\d+|\b\d+(?=[,\]])'),
    "group": ([], r"group-\d+"),
    "member": ([GROUPS], r"member-\d+"),
    "instance": ([GROUPS], r"instance-\d+"),
    "subtopology": ([GROUPS], r"subtopology-\d+"),
    "producer": ([TXNS], r"\b72\d{5}\b"),
    "transactional_id": ([TXNS], r"transaction-\d+"),
    "replica": ([], r"\b71\d{5}\b"),
}


def parse_case(case):
    kinds, _, scenario = case.partition("/")
    return set(kinds.split("+")), scenario


def missing_pairs():
    needed = {(api.name, kind) for api in MODEL_APIS for version in api.versions for kind in api.kinds(version)}
    for kinds, scenario in map(parse_case, CASES):
        needed -= pairs_sent(scenario, kinds)
    return sorted(needed)


def run(command):
    done = subprocess.run(command, capture_output=True, text=True)
    if done.returncode != 0:
        sys.exit(f"{command}: status {done.returncode}: {done.stderr[-500:]}")
    return done


def count_with_perf(command):
    done = run(["perf", "stat", "-x", ",", "-e", "instructions:u", *command])
    return sum(map(int, re.findall(r"^(\d+),,\S*instructions", done.stderr, re.M))), done.stdout


def count_with_valgrind(command):
    done = run(["valgrind", "--tool=none", "--stats=yes", *command])
    return int(re.search(r"scheduler: ([\d,]+) event checks", done.stderr)[1].replace(",", "")), done.stdout


def count_by_function(command):
    with tempfile.NamedTemporaryFile("r") as profile:
        options = ["--tool=cachegrind", "--cache-sim=no", f"--cachegrind-out-file={profile.name}"]
        done = run(["valgrind", *options, *command])
        counts, function = collections.Counter(), ""
        for line in profile:
            if line.startswith("fn="):
                function = line[3:].strip()
            elif line[0].isdigit():
                counts[function] += int(line.split()[1])
    for function, count in counts.most_common(8):
        print(f"  {count:15,} {function[:100]}")
    return counts.total(), done.stdout


def perf_counts_instructions():
    if not shutil.which("perf"):
        return False
    done = subprocess.run(["perf", "stat", "-x", ",", "-e", "instructions:u", "true"], capture_output=True, text=True)
    return bool(re.search(r"^[1-9]\d*,,\S*instructions", done.stderr, re.M))


def peak_of(command):
    """The largest resident size in MiB. A child of this process would start with the peak of this one."""
    done = run(["/usr/bin/time", "-f", "%M", *command])
    return int(done.stderr.split()[-1]) / 1024, done.stdout


def limits_in(report):
    return sorted(
        {limit.get("name") or limit["table"] for limit in report["seen"]["limits"] + report["details"]["limits"]}
    )


def check_seen(kparse, capture, kinds, requests, text, effect):
    """Yields what shows that the traffic did not reach the tables."""
    report = json.loads(text)
    if report["seen"]["undecoded"] or report["seen"]["requests"] != requests.total():
        yield f"not all of {requests.total()} requests were decoded: {report['seen']}"
    if effect and f'"{effect}"' not in text:
        yield f"the report lacks {effect}"
    if effect == "replica ids of a client" and f"too many {effect}" not in run([kparse, "report", capture]).stdout:
        yield "the text does not name the fixed limit as one"
    # Each group has committed the same offset of one partition, whether or not every change of its lag was followed.
    if kinds == {"group"} and effect == "commits-stalled":
        lags = collections.Counter(reader["lag"] for reader in report["readers"] if "group" in reader)
        if list(lags.values()) != [FEW]:
            yield f"the groups differ in their lag: {lags.most_common(3)}"
    if "session" in kinds and sum(row["opened"] for row in report["details"]["fetchSessions"]) < FEW:
        yield "too few fetch sessions were opened"
    for kind in sorted(kinds - {"session"}):
        commands, pattern = LISTED[kind]
        listed = set(re.findall(pattern, text + "".join(run([kparse, *words, capture]).stdout for words in commands)))
        if kind == "partition" and any(topic["partitions"] == FEW for topic in report["topics"]):
            continue
        # A table may have fewer, but then it must say so.
        if len(listed) < (FEW // 2 if kind not in ("replica", "host") or not limits_in(report) else 200):
            yield f"only {len(listed)} ids of the kind {kind} are listed"


def check_case(kparse, count, case, work, empty_mib):
    """Yields what is wrong."""
    kinds, scenario = parse_case(case)
    capture = str(work / "capture.pcap")
    requests = write_capture(capture, scenario, kinds, FEW)
    few, text = count([kparse, *REPORT, capture])
    yield from check_seen(kparse, capture, kinds, requests, text, (CASES | MORE_CASES).get(case))
    write_capture(capture, scenario, kinds, MANY)
    many, _ = count([kparse, *REPORT, capture])
    peak, text = peak_of([kparse, *REPORT, "--memory-budget", f"{BUDGET_MIB}M", capture])
    used, limits = max(peak - empty_mib, 0), limits_in(json.loads(text))
    print(f"{case}: {many / few:.1f} times the cost, {used:.0f} MiB, {len(limits)} limits reached", flush=True)
    if many > MOST_GROWTH * few:
        yield f"the cost grows from {few:,} to {many:,}; --functions shows where"
    if used > BUDGET_MIB and not limits:
        yield "it exceeds the budget, and does not say what it left out"
    if used > BUDGET_MIB + OUTSIDE_BUDGET_MIB + ("host" in kinds) * CONNECTIONS * CONNECTION_MIB:
        yield f"some table has no limit; these were reached: {limits}"


def main():
    exit_unless_linux("GNU time, and perf or valgrind")
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("kparse")
    parser.add_argument("cases", nargs="*", metavar="case", help="by default, those of CASES")
    parser.add_argument("--all", action="store_true", help="also those of MORE_CASES")
    parser.add_argument("--functions", action="store_true", help="count instructions by function, with cachegrind")
    options = parser.parse_intermixed_args()
    if missing := missing_pairs():
        sys.exit(f"no case sends these kinds of id through these APIs: {missing}")
    count = count_with_perf if perf_counts_instructions() else count_with_valgrind
    count = count_by_function if options.functions else count
    if count is not count_with_perf and not shutil.which("valgrind"):
        print("skipped: neither perf nor valgrind can count")
        return 77
    cases = options.cases or list(CASES | MORE_CASES if options.all else CASES)
    wrong = 0
    with tempfile.TemporaryDirectory() as folder:
        work = Path(folder)
        write_capture(work / "one.pcap", "Produce", {"client"}, 1)
        report = json.loads(run([options.kparse, *REPORT, str(work / "one.pcap")]).stdout)
        assert report["seen"]["requests"], "the capture that gives the baseline has no request"
        # Valgrind would take seconds to read the debug information for each run.
        kparse = str(work / "kparse")
        run(["strip", "--strip-debug", "-o", kparse, options.kparse])
        empty_mib, _ = peak_of([kparse, *REPORT, str(work / "one.pcap")])
        for case in cases:
            for problem in check_case(kparse, count, case, work, empty_mib):
                wrong += 1
                print(f"WRONG {case}: {problem}", flush=True)
    return conclude(len(cases), wrong)


if __name__ == "__main__":
    sys.exit(main())
