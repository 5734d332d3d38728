# SPDX-License-Identifier: MIT
"""All commands of kparse in all their formats over one capture."""
import json
import os
import re
import subprocess

OTHER = os.path.join(os.path.dirname(os.path.abspath(__file__)), "..", "..", "..", "samples", "captures", "otel-traceparent.pcap")

# Arguments for each command, "FORMAT" being each of its formats. None: what it shows is what the user gave it, or
# nothing of a capture. A command that isn't here is an error: new ones have to be looked at.
RUNS = {
    "report": [["--details", "--lint"], ["--separate"]] + [["--table", t] for t in ("incidents", "events", "topics", "brokers", "errors")],
    "top": [["--by", by] for by in ("topic", "client", "broker", "group")],
    "frames": [[]],
    "dump": [["--records", r, "--bytes", b] for r, b in (("none", "auto"), ("batches", "hex"), ("full", "auto"), ("full", "base64"), ("full", "hex"))]
            + [["--annotate"], ["--annotate", "--records", "batches"]],
    "records": [["--bytes", b, "--recognise"] for b in ("auto", "base64", "hex", "none")] + [["--full"]],
    "headers": [["--all"], ["--require", "absent"]],
    "groups": [["--all"], [], ["--table", "offsets"]],
    "txns": [["--all"], ["--table", "transactions"]],
    "trace": [["--list"], ["--by", "key", "--list"], ["--by", "trace", "--list"]],
    "diff": [[OTHER]],
    "lint": [["--all"], []],
    "audit": [[]],
    "decode": None, "encode": None, "schema": None, "xerial": None, "rules": None, "explain": None, "craft": None,
    "merge": None,      # outputs() runs it on a saved summary
    "man": None, "completions": None,
    "conform": None,    # reads no capture
    "proxy": None,      # reads no capture
    "decrypt": None,    # copies the inside of TLS: no text of its own
    "extract": [["--redact", "--from", "0"]],
}


def commands(kparse):
    text = subprocess.run([kparse, "--help"], capture_output=True, text=True, check=True).stdout
    names = re.findall(r"^  ([a-z]+) {2,}", text.split("Options:")[0], re.M)
    unknown = set(names) ^ set(RUNS)
    if unknown:
        raise RuntimeError(f"commands that this test doesn't know, or that are gone: {sorted(unknown)}")
    return [n for n in names if RUNS[n] is not None]


def formats(kparse, command):
    text = subprocess.run([kparse, command, "--help"], capture_output=True, text=True, check=True).stdout
    found = re.search(r"^  --format ([a-z|]+)", text, re.M)
    return found.group(1).split("|") if found else [None]


def with_joined_bytes(view: bytes) -> bytes:
    """Adds the bytes of an annotated view as one line of hex, because the view has at most eight in a row."""
    rows = re.findall(rb"^(?:[0-9a-f]{4,} |\+[0-9a-f]{4,})((?: [0-9a-f]{2})+)(?= |$)", view, re.M)
    return view + b"".join(rows).replace(b" ", b"") + b"\n"


def outputs(kparse, capture, folder, captures_only=False):
    """(what was run, format, standard output and what was written, standard error), in an empty folder of its own."""
    for command in commands(kparse):
        for form in formats(kparse, command):
            for run in RUNS[command]:
                if form == "html" and "--separate" in run:  # one page has one report
                    continue
                if form != "text" and "--annotate" in run:
                    continue
                if form != "csv" and "--table" in run:
                    continue
                words = [kparse, command] + (["--format", form] if form else []) + run
                written = None
                if command == "extract":
                    written = os.path.join(folder, "out.pcapng")
                    words += ["-o", written]
                p = subprocess.run(words + [capture], capture_output=True, cwd=folder, timeout=120)
                if p.returncode not in (0, 1, 3):
                    raise RuntimeError(f"{words}: status {p.returncode}: {p.stderr.decode(errors='replace')[:300]}")
                out = with_joined_bytes(p.stdout) if "--annotate" in run else p.stdout
                if written:
                    with open(written, "rb") as f:
                        out += f.read()
                    os.remove(written)
                yield " ".join(words[1:]), form, out, p.stderr
    for form in ("text", "json"):
        report = os.path.join(folder, "report.json")
        with open(report, "wb") as f:
            f.write(subprocess.run([kparse, "report", "--format", "json", capture], capture_output=True, check=True).stdout)
        p = subprocess.run([kparse, "diff", "--format", form, OTHER, report], capture_output=True, cwd=folder)
        yield f"diff {form} of reports", form, p.stdout, p.stderr
        os.remove(report)
    saved = os.path.join(folder, "saved.kps")
    subprocess.run([kparse, "report", "--details", "--lint", "--save", saved, capture], capture_output=True, cwd=folder)
    for form in formats(kparse, "merge"):
        p = subprocess.run([kparse, "merge", "--format", form, saved], capture_output=True, cwd=folder)
        yield f"merge {form}", form, p.stdout, p.stderr
    os.remove(saved)
    for words in (["dump", "--output", "no/such/folder"], ["dump", "--keylog", capture], ["craft", "-o", "no/such/folder"], ["decode", "--records"]):
        p = subprocess.run([kparse, *words, capture], capture_output=True, cwd=folder)  # what is said of a failure
        yield " ".join(words), "text", b"", p.stderr
    baseline = os.path.join(folder, "baseline.json")
    p = subprocess.run([kparse, "lint", "--write-baseline", baseline, capture], capture_output=True, cwd=folder)
    with open(baseline, "rb") as f:
        yield "lint --write-baseline", "json", f.read(), p.stderr
    os.remove(baseline)


def craft(kparse, script, path):
    p = subprocess.run([kparse, "craft", "-", "-o", path], input=json.dumps(script).encode(), capture_output=True)
    if p.returncode != 0:
        raise RuntimeError(f"craft: {p.stderr.decode(errors='replace')}")
