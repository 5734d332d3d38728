# SPDX-License-Identifier: MIT
from collections import defaultdict
from itertools import groupby, pairwise

from reading.groups import MEMBER_APIS, departures, rebalances
from reading.lines import Span, grouped, overlapping
from reading.logs import commits, fetched_offsets, log_end, log_ends, spaced
from stable_offset import standstills

NOT_COORDINATOR = 16


def advances_elsewhere(capture, first, start, end):
    """The fourth sign."""
    own = grouped((c for c in commits(capture) if c.group == first.group), lambda c: c.partition)
    if first.partition in own or any(s.key == first.group for s in rebalances(capture)):
        return False
    steps = (step for (topic, _), others in own.items() if topic == first.partition[0] for step in pairwise(others))
    return any(b.offset > a.offset and start + 12 <= b.time <= end for a, b in steps)


def failure(capture, same, changes, start, end):
    first = same[0]
    if end - start < 15 or log_end(capture, first.partition, end) - log_end(capture, first.partition, start) < 20:
        return False
    if any(s.key == first.partition and s.start < end and start < s.end for s in standstills(capture)):
        return False
    if any(o.time - start >= (70 if o.exchange.api == "OffsetFetch" else 12) for o in same):
        return True
    if advances_elsewhere(capture, first, start, end):
        return True
    regular = len(changes) >= 3 and all(b - a <= (end - start) / 3 for a, b in pairwise(changes[-3:]))
    moves = [*departures(capture), *rebalances(capture)]
    return regular and not any(s.key == first.group and first.time <= s.start <= start + 12 for s in moves)


def spans(capture):
    committing = {c.group for c in commits(capture)}
    refusals = defaultdict(list)
    for x in capture.answered(*MEMBER_APIS):
        if NOT_COORDINATOR in x.errors:
            refusals[x.request.body["groupId"]].append(x.response.end)
    offsets = sorted((o for o in [*commits(capture), *fetched_offsets(capture)] if o.offset >= 0), key=lambda o: o.time)
    for (group, partition), own in grouped(offsets, lambda o: (o.group, o.partition)).items():
        steps = [list(same) for _, same in groupby(own, lambda o: o.offset)]
        for number, (same, following) in enumerate(pairwise([*steps, None])):
            end = following[0].time if following else capture.end
            end = end if group in committing else same[-1].time
            moved = [time for time in refusals[group] if same[-1].time < time < end]
            end = min(moved, default=end)
            ends = log_ends(capture)[partition]
            behind = next((t for t, offset in ends if offset >= same[0].offset + 10), end)
            from_the_start = number == 0 and same[0].exchange.api == "OffsetFetch" and ends and behind == ends[0][0]
            start = behind if from_the_start else max(same[0].time, behind)
            if end - start >= 12:
                changes = [o.time for o in spaced([step[0] for step in steps[: number + 1]])]
                yield Span(
                    group,
                    start,
                    end if following or moved else capture.end,
                    failure(capture, same, changes, start, end),
                )


def lines(capture):
    return overlapping(spans(capture))
