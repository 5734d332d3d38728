# SPDX-License-Identifier: MIT
from reading.lines import Line, Span, grouped
from reading.logs import reads
from reading.requests import batches

FENCED = {47, 90}  # INVALID_PRODUCER_EPOCH and PRODUCER_FENCED


def outcomes(capture):
    """A span for each end of a transaction, by producer id and source. Its value is true for a commit."""
    seen = set()
    for r in reads(capture):
        for b in batches(r.fields):
            if b.get("control") and b.get("records") and (place := (r.partition, b["baseOffset"])) not in seen:
                seen.add(place)
                yield Span((b["producerId"], r.partition), r.time, r.time, b["records"][0]["control"] == "COMMIT")
    for x in capture.answered("EndTxn", "WriteTxnMarkers", "AddPartitionsToTxn", "AddOffsetsToTxn", "TxnOffsetCommit"):
        body, time = x.request.body, x.response.end
        if x.errors & FENCED and "producerId" in body:
            if (epoch := (body["producerId"], body["producerEpoch"])) not in seen:
                seen.add(epoch)
                yield Span((body["producerId"], "client"), time, time, False)
        elif x.api == "EndTxn" and not x.errors:
            yield Span((body["producerId"], "client"), time, time, body["committed"])
        for marker in body.get("markers", ()):
            yield Span((marker["producerId"], x.server), time, time, marker["transactionResult"])


def series(own):
    aborts, between, commits = [], 0, 0
    for s in own:
        if s.value:
            between += 1
            continue
        if aborts and (between >= 5 or s.start - aborts[-1] > 70):
            yield aborts, commits
            aborts = []
        commits, between = commits + between if aborts else 0, 0
        aborts.append(s.start)
    yield aborts, commits


def lines(capture):
    for own in grouped(outcomes(capture), lambda s: s.key[0]).values():
        sources = [[s for s in series(ends) if len(s[0]) >= 3] for ends in grouped(own, lambda s: s.key).values()]
        for aborts, commits in max(sources, key=lambda found: sum(len(s[0]) for s in found)):
            yield Line(aborts[0], aborts[-1], len(aborts) >= commits and aborts[-1] - aborts[0] >= 5)
