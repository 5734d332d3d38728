#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""planted_test.py KPARSE CAPTURES [SEED [PATTERN]]: lint finds an untrue value in one response of a real capture.

A value counts if an oracle finds that the rest of the capture contradicts it. Lint must name that response for at least
9 of 10, with and without complete-history=1. That setting must turn each notice into an error. PATTERN, a regular
expression, selects rows of the score.
"""

import copy
import random
import re
import sys
from collections import Counter
from itertools import chain, islice

import coordinator_oracle
import log_oracle
from kit.incident_run import Run
from plants import PLANTS, cleared
from recording import Recording, objects, read
from verdict import COMPLETE, LOSS, SERVER, Verdict, excuses_of, keep

CAPTURES = """
    k111-admin k231-transactions k281-transactions k231-java-clients-codecs k391-logappendtime k01103-logappendtime
    aiokafka-txn aiokafka-idem franz-go-39-main franz-go-regex848 kafka-go-main kafka-python-main kafkajs-39-txn
    kafkajs-gzip librdkafka-main librdkafka-share librdkafka-txn platformatic-39-main platformatic-txn sarama-39-txn
    sarama-main b-281-group-coop-on-431 b-440-admin-topics b-440-admin-transactions b-440-group-kip848
    b-440-share-renew b-acks1-snappy b-admin-transactions b-cluster-broker-restart b-cluster-replication
    b-fetch-session-incremental b-group-classic-roundrobin b-group-classic-static b-logappendtime-none b-share-group
    b-streams-kip1071 b-topic-recompress b-txn-tv1 b-txn-tv2 k0901-groups-admin kafkajs-main
""".split()
VALUES, TRIES = 6, 120  # For each row of the score.
MALFORMED = re.compile("KP-(CRC|BATCH-(COUNT|LEN|LOD|MAGIC)|REC-|ENCODING|GAP|FRAME|CORR|TAGBUF)")

run = Run()
SEED, PATTERN = "".join(sys.argv[3:4]) or "1", "".join(sys.argv[4:])


def contradiction(recording):
    return next(chain(log_oracle.contradictions(recording), coordinator_oracle.contradictions(recording)), None)


def recordings():
    paths = {path.stem: path for path in (run.shared / "real").rglob("*.pcap*")} if run.shared else {}
    if missing := [name for name in CAPTURES if name not in paths]:
        print("skipped: these captures are not here:", *missing)
    for name in sorted(paths.keys() & set(CAPTURES)):
        if not (capture := read(run, paths[name])):
            print(f"skipped: {name} needs editcap")
            continue
        recording = Recording(run, paths[name], capture)
        reason, verdict = contradiction(recording), Verdict(run, paths[name], *COMPLETE)
        run.expect(f"the oracles accept {name}", not reason, reason)
        run.expect(f"lint accepts {name}", not verdict.of(SERVER, LOSS), verdict)
        if not reason and not verdict.of(SERVER, LOSS):
            yield recording, verdict.rules


def candidates(originals, api, field, edit, dice):
    """Edited responses. Each capture has the same chance, whatever its size."""
    places, tried = {}, []
    for recording in originals:
        for e in recording.of(api):
            for n, o in enumerate(objects(e.response)):
                if field in o and bool(o.get("errorCode") or o.get("partitionErrorCode")) == (edit is cleared):
                    places.setdefault(recording, []).extend([(e, n)] * 3)
    while places:
        recording = dice.choice(list(places))
        e, n = places[recording].pop(dice.randrange(len(places[recording])))
        if not places[recording]:
            del places[recording]
        body = copy.deepcopy(e.response)
        holder = next(islice(objects(body), n, None))
        old = holder[field]
        edit(holder, field, dice, recording)
        if body != e.response and (e, body) not in tried:
            tried.append((e, body))
            yield recording, e, body, f" {old} to {holder[field]}" * (isinstance(old, int) and old != holder[field])


def worst(verdict, packet):
    found = {finding["severity"] for finding in verdict.naming(packet) if finding["rule"] in (SERVER, LOSS)}
    return next((severity for severity in ("error", "warning", "notice", "info") if severity in found), None)


def trials(originals, row, *plant):
    """For each contradicted value, the highest severity of the findings that name it, without and with the setting."""
    path = run.folder / "planted.pcap"
    for recording, e, body, change in islice(candidates(originals, *plant, random.Random(SEED + row)), TRIES):
        true, e.response = e.response, body
        reason = contradiction(recording)
        e.response = true
        if not reason or not recording.write(e, body, path):
            continue
        name = f"{row}{change} in {recording.path.stem} packet {e.packet}"
        verdict, complete = Verdict(run, path), Verdict(run, path, *COMPLETE)
        broken = list(filter(MALFORMED.match, verdict.rules - originals[recording]))
        run.expect(f"{name} is well-formed", not broken, broken)
        found = worst(verdict, e.packet), worst(complete, e.packet)
        run.expect(f"{name} is an error with the setting, not {found}", found[1] == (found[0] and "error"), complete)
        notices = [finding for finding in verdict.of(SERVER, LOSS) if finding["severity"] != "error"]
        run.expect(f"{name} is an error or has a legal explanation", all(map(excuses_of, notices)), verdict)
        if not found[0]:
            print(f"missed: {name}: {reason}{verdict}")
            keep(path, name)
        yield found


def main():
    originals = dict(recordings())
    if not run.checked:
        sys.exit(77)
    scores = {}
    for api, field, edit in PLANTS:
        row = f"{api} {edit.__name__}" if field == "count" else f"{api} {field} {edit.__name__}"
        if re.search(PATTERN, row):
            scores[row] = list(islice(trials(originals, row, api, field, edit), VALUES))
    for row, results in sorted(scores.items()):
        usual = [severity for severity, _ in results if severity]
        score = f"{len(usual)} of {len(results)}, {usual.count('error')} as errors"
        print(f"{row:52}", score if results else "no contradiction in these captures")
    results = list(chain(*scores.values()))
    for column, how in enumerate(["by default", "with the setting"]):
        found = Counter(result[column] for result in results if result[column])
        print(f"seed {SEED}, {how}: {found.total()} of {len(results)} found, {dict(found)}")
        run.expect(f"at least 9 of 10 are found {how}", results and found.total() >= 0.9 * len(results))
    run.finish()


main()
