#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""The copies that count in a complete real capture are those that the applications logged as sent and as received."""

from collections import Counter, defaultdict

from kit import conformance

# The wire shows what a client library gets, but not whether the application then polls it. By capture, these are the
# deliveries that no application logged. Each must be a record that was fetched again, or lie past the last logged one.
NOT_POLLED = {
    # A member fetches ahead, and then leaves or loses the partition. Its successor fetches the records again.
    "b-391-group-coop-on-431": 4,
    "b-391-group-static-on-431": 11,
    "b-440-group-kip848": 2,
    "b-group-classic-roundrobin": 7,
    "b-group-classic-static": 7,
    "b-group-kip848-uniform": 2,
    # The consumer closes once it has the number of records that it waited for.
    "b-281-sasl-scram-on-431": 45,
    "b-streams-classic-alos": 1,
    "b-streams-kip1071": 1,
    "kcat-zstd": 1,
    # The listener seeks back after a failure, and a record is logged once.
    "spring-kafka": 8,
    # Two consumers read the topic, and the second stops early.
    "pykafka-39-gzip": 35,
    "pykafka-39-snappy": 39,
    # The transaction's own consumer, etl-in, logs nothing.
    "librdkafka-txn": 10,
}


def place(record):
    return record["topic"], record["partition"], record["offset"]


def aborted_by_markers(listed):
    """The places whose producer's next marker is an abort (KIP-98). Some applications do not log their transactions."""
    fetched = {place(row): row for row in listed if row["offset"] is not None and row["transactional"]}
    markers, aborted = {}, set()
    for where, row in sorted(fetched.items(), key=lambda item: -item[1]["offset"]):
        writer = (*where[:2], row["producerId"])
        if row["control"]:
            markers[writer] = row["control"]
        elif markers.get(writer) == "ABORT":
            aborted.add(where)
    return aborted


def check_produced(listed, log):
    found, expected = defaultdict(Counter), defaultdict(Counter)
    for row in listed:
        if row["via"] == "produce" and row["fate"] != "repeated":
            found[place(row)][row["fate"]] += 1
    aborted = aborted_by_markers(listed)
    for record in log:
        if record["dir"] == "produced" and record.get("offset") not in (None, -1) and not record.get("error"):
            written = record.get("txn", "committed") == "committed" and place(record) not in aborted
            expected[place(record)]["stored" if written else "aborted"] += 1
    return [f"{at}: {dict(found[at])}, truth {dict(fates)}" for at, fates in expected.items() if found[at] != fates]


def check_consumed(name, listed, log):
    # The Java client returns a record again when its lock is renewed, without a fetch (KIP-1222).
    got = Counter(place(r) for r in log if r["dir"] == "consumed" and r.get("ack") != "RENEW")
    last = {where[:2]: where[2] for where in sorted(got)}
    topics = {topic for topic, _ in last}
    fetched = [row for row in listed if row["via"] != "produce" and not row.get("follower") and row["topic"] in topics]
    delivered = Counter(place(row) for row in fetched if row["fate"] == "delivered")
    surplus = delivered - got
    problems = [f"{where} was received but not delivered" for where in got - delivered]
    problems += [f"{place(row)} has an unknown fate" for row in fetched if row["fate"] == "unknown"]
    problems += [f"{at} was passed over" for at in surplus if at not in got and at[2] < last.get(at[:2], -1)]
    if surplus.total() != NOT_POLLED.get(name, 0):
        problems.append(f"{surplus.total()} deliveries were not received, such as {list(surplus)[:3]}")
    return problems


def main():
    args = conformance.parser(__doc__).parse_args()
    tally = conformance.Tally(args)
    for entry in conformance.manifest(args):
        log = conformance.log(entry, "records")
        if not log or entry.get("complete") is False or entry.get("tls"):
            continue
        with tally.guard(entry["name"]):
            options = ["--format", "ndjson", "--bytes", "none", "--names", "all"]
            options += ["--keylog", entry["folder"] / entry["keylog"]] if "keylog" in entry else []
            listed = conformance.ndjson(conformance.run(args, "records", *options, conformance.capture(entry)), "")
            tally.add(entry["name"], check_produced(listed, log) + check_consumed(entry["name"], listed, log))
    tally.end()


if __name__ == "__main__":
    main()
