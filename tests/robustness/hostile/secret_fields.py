# SPDX-License-Identifier: MIT
"""secret_fields.py KPARSE [PLUGIN]: a made-up secret in each secret field of the schema appears in no output.

The messages are whole, cut, segmented, unmatched and malformed. With PLUGIN, it searches the trees of both dissectors,
and otherwise the outputs of all commands. KPARSE_MUTANTS sets the number of malformed copies of each message.
"""

import base64
import json
import os
import random
import re
import struct
import subprocess
import sys
import tempfile
from pathlib import Path

from everything import craft, outputs, with_joined_bytes
from kit.paths import ROOT, import_from
from kit.tally import conclude

import_from(ROOT / "tests/dissector")
KPARSE = str(Path(sys.argv[1]).resolve())
SECRET = b"QZJXKV" * 5
PIECE = SECRET[:6]  # Any eleven bytes of the secret contain it.
FORMS = [PIECE, *(PIECE.hex(*separator).encode() for separator in ("", ":", " ")), PIECE.hex().upper().encode()]
FORMS += [base64.b64encode(SECRET[shift : shift + 6]) for shift in range(6)]
NAMES = ["ssl.key.password", "plugin.clientSecret", "AZURE_ACCOUNT_KEY", "store.connectionString"]
rng = random.Random(1)


def kparse(*words, stdin=b""):
    done = subprocess.run([KPARSE, *words], input=stdin, capture_output=True)
    assert done.returncode in (0, 1, 2), (words, done.stderr)
    return done


def planted(fields, version):
    """A body with the secret in each of its secret fields. Empty if it has none."""
    body = {}
    for field in fields:
        span = re.findall(r"\d+", field["versions"])
        if not span or version < int(span[0]) or (version > int(span[-1]) and not field["versions"].endswith("+")):
            continue
        if field["secret"]:
            body[field["name"]] = base64.b64encode(SECRET).decode()
        elif field["name"] == "value" and field["type"] == "string" and any(f["name"] == "name" for f in fields):
            body |= {"name": rng.choice(NAMES), "value": SECRET.decode()}
        elif inner := planted(field.get("fields", []), version):
            body[field["name"]] = [inner, inner] if "[]" in field["type"] else inner
    return body


def messages():
    """The schema, version and bytes of each message with a secret, in its first and last version."""
    listing = json.loads(kparse("schema", "--format", "json").stdout)
    names = [api["api"] + kind for api in listing["apis"] for kind in ("Request", "Response")]
    names += re.findall(r"\b[A-Z]\w+Record\b", (ROOT / "libkparse/schema/metadata_records.k").read_text())
    for name in dict.fromkeys(names):
        schema = json.loads(kparse("schema", "--format", "json", name).stdout or "{}")
        for version in sorted({int(number) for number in re.findall(r"\d+", schema.get("versions", ""))}):
            if (body := planted(schema["fields"], version)) and schema["kind"] in ("request", "response", "metadata"):
                words = ["encode", "--raw", "--defaults", "--message", name, "--version", str(version)]
                done = kparse(*words, json.dumps(body))
                assert SECRET in done.stdout, (name, done.stderr)
                yield schema, version, done.stdout


def malformed(schema, version, body):
    """Copies with a wrong length or count. One that still decodes is another message, and is left out."""
    places = [at for at, byte in enumerate(body) if byte < 32]
    copies = [body[:at] + bytes([(body[at] + step) % 256]) + body[at + 1 :] for at in places for step in (-25, 1, 30)]
    copies += [
        body[:at] + edit + body[at + 1 :] for at in places for edit in (b"", b"\1", b"\0\0\0" + body[at : at + 1])
    ]
    lines = "".join(json.dumps({"hex": copy.hex()}) + "\n" for copy in copies).encode()
    words = ["decode", "--batch", "--message", schema["name"], "--version", str(version)]
    results = map(json.loads, kparse(*words, stdin=lines).stdout.splitlines())
    broken = [copy for copy, result in zip(copies, results, strict=True) if {"error", "notes"} & result.keys()]
    return rng.sample(broken, min(len(broken), int(os.environ.get("KPARSE_MUTANTS", "16"))))


def tags(schema, version):
    flexible = re.findall(r"\d+", schema["flexible"] or "")
    return b"\0" if flexible and version >= int(flexible[0]) else b""


def request(schema, version, body, surplus=0):
    return struct.pack(">hhih", schema["apiKey"], version, 7, 3 + surplus) + b"app" + tags(schema, version) + body


def steps_of(schema, version, body):
    """The ways in which the message travels, each as the steps of a connection."""
    if schema["kind"] == "request":
        frame = {"hex": request(schema, version, body).hex()}
        yield [{"frame": frame["hex"]}]
        yield [{"request": "Envelope", "version": 0, "body": {"requestData": frame}}]
    elif schema["kind"] == "response":
        frame = struct.pack(">i", 7) + tags(schema, version) + body
        asked = {"request": schema["api"], "version": version, "correlationId": 7}
        yield [asked, {"frame": frame.hex(), "from": "server"}]
    else:
        value = {"hex": (bytes([1, schema["recordType"], version]) + body).hex()}
        topic = {"topic": "__cluster_metadata", "partitions": [{"records": [{"records": [{"value": value}] * 2}]}]}
        yield [{"request": "Fetch", "version": 12, "answer": {"responses": [topic]}}]


def scripts(cases):
    def script(all_steps, **settings):
        hello = {"request": "ApiVersions", "version": 0, "answer": {}}
        return {"clientId": "app", "connections": [{"steps": [hello, *steps]} for steps in all_steps], **settings}

    whole = [steps for case, _ in cases for steps in steps_of(*case)]
    broken = [steps for case, copies in cases for copy in copies for steps in steps_of(*case[:2], copy)]
    requests = [case for case, _ in cases if case[0]["kind"] == "request"]
    headers = [request(schema, 99, body) for schema, _, body in requests]
    headers += [request(*case, surplus=len(case[2]) - less) for case in requests for less in (0, 1, 3)]
    yield "whole", script(whole)
    for size in 110, 150, 220:
        yield f"cut at {size}", script(whole, snaplen=size)
    yield "segmented", script(whole, mss=50)
    yield "with losses", script(whole, mss=30, trouble={"loss": 0.15}, seed=3)
    yield "unmatched", script(steps[1:] for steps in whole if len(steps) > 1)
    yield "wrong headers", script([{"frame": frame.hex()}] for frame in headers)
    yield "malformed", script(broken)
    yield "malformed and cut", script(broken, snaplen=150)
    yield (
        "malformed after a gap",
        script([{"gap": 40}, {"request": "Metadata", "version": 1, "answer": {}}, *steps] for steps in broken[::3]),
    )


def trees(capture):
    from lua_wireshark import LuaWireshark
    from wireshark import Wireshark

    with Wireshark(sys.argv[2]) as plugin, LuaWireshark() as lua:
        for name, shark in ("plugin", plugin), ("Lua", lua):
            lint = ["-o", "kparse.lint:TRUE"] if shark is plugin else []
            for words in ["-P", "-O", "kparse"], ["-2", "-T", "pdml", "-J", "kparse", *lint]:
                text = shark.run(
                    "-n", "-r", shark.readable(capture), "-Y", "kparse", *words, check=True, text=False
                ).stdout
                assert b"Correlation" in text and b"Lua Error" not in text and b"Dissector bug" not in text, (
                    name,
                    words,
                )
                yield f"{name} {words}", text


def texts(folder):
    cases = [(case, malformed(*case)) for case in messages()]
    assert len({schema["name"] for (schema, _, _), _ in cases}) >= 14
    capture = f"{folder}/capture.pcapng"
    for what, script in scripts(cases):
        craft(KPARSE, script, capture)
        assert PIECE in Path(capture).read_bytes(), what
        if len(sys.argv) > 2:
            yield from ((f"{what}: {how}", text) for how, text in trees(capture))
        else:
            yield from ((f"{what}: {how}", out + err) for how, _, out, err in outputs(KPARSE, capture, folder))
    for (schema, version, body), copies in cases if len(sys.argv) == 2 else []:
        for copy in body, body[:-9], *copies:
            for form in "json", "text":
                words = ["decode", "--format", form, "--message", schema["name"], "--version", str(version), copy.hex()]
                done = kparse(*words)
                yield " ".join(words), with_joined_bytes(done.stdout) + done.stderr


def main():
    checked = wrong = 0
    with tempfile.TemporaryDirectory() as folder:
        for what, text in texts(folder):
            checked += 1
            if places := [text.find(form) for form in FORMS if form in text]:
                wrong += 1
                print(what, text[max(places[0] - 250, 0) : places[0] + 30])
    return conclude(checked, wrong)


if __name__ == "__main__":
    sys.exit(main())
