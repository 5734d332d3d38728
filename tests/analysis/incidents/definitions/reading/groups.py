# SPDX-License-Identifier: MIT
"""The members of groups, and their changes."""

from functools import lru_cache

from reading.lines import Span

HEARTBEATS = "ConsumerGroupHeartbeat", "ShareGroupHeartbeat", "StreamsGroupHeartbeat"
MEMBER_APIS = *HEARTBEATS, "Heartbeat", "JoinGroup", "SyncGroup", "LeaveGroup", "OffsetCommit"
UNKNOWN_MEMBER_ID, FENCED_MEMBER_EPOCH = 25, 110


@lru_cache(1)
def group_of(capture):
    """The group of each client."""
    return {x.client: x.request.body.get("groupId") for x in capture.requests(*MEMBER_APIS, "ShareFetch")}


def departures(capture):
    """A span for each departure, with the group as its key and the client as its value."""
    gone = set()
    for x in capture.requests(*MEMBER_APIS):
        body = x.request.body
        if x.api == "LeaveGroup" or (x.api in HEARTBEATS and body.get("memberEpoch", 0) < 0):
            time = x.request.end
        elif x.errors & {UNKNOWN_MEMBER_ID, FENCED_MEMBER_EPOCH}:
            time = x.response.end
        else:
            if x.api in HEARTBEATS and body.get("memberEpoch") == 0:
                gone.discard(body["memberId"])  # These members keep their id when they join again.
            continue
        for member in body.get("members") or [body]:
            if member.get("memberId") and member["memberId"] not in gone:
                gone.add(member["memberId"])
                yield Span(body["groupId"], time, time, x.client)


def rebalances(capture):
    """A span for each new generation or new highest member epoch."""
    highest = {}
    for x in capture.answered("JoinGroup", "Heartbeat", *HEARTBEATS):
        group, asked, got = x.request.body.get("groupId"), x.request.body, x.response.body
        highest[group] = max(highest.get(group, 0), asked.get("generationId", asked.get("memberEpoch", 0)))
        if not x.errors and (number := got.get("generationId", got.get("memberEpoch", 0))) > highest[group]:
            highest[group] = number
            yield Span(group, x.response.end, x.response.end)
