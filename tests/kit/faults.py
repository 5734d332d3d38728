# SPDX-License-Identifier: MIT
"""The kinds of events that can show each injected fault, by the fault's label in a manifest of captures."""

KINDS = {
    "broker-down": {"connect-failed", "closed-by-server", "unacknowledged", "no-response"},
    "broker-stall": {"no-response", "no-reply"},
    "connections-rejected": {"closed-by-server", "tls-handshake-failed"},
    "consumer-lag": {"commits-trailing", "short-responses", "old-records", "full-window"},
    "consumer-stopped": {"fetch-gap", "commits-stalled", "refetched"},
    "open-transaction": {"open-transaction", "stable-offset"},
    "packet-loss": {"retransmissions", "unacknowledged"},
    "rebalance-storm": {"group-changes"},
    "request-storm": {"new-connections", "repeated-requests"},
    "slow-network": {"slow-acks"},
    "slow-replication": {"slow-follower", "slow-responses", "no-response"},
    "slow-requests": {"slow-responses", "no-response", "slow-transfer", "long-join"},
    "unreachable": {"connect-failed", "unacknowledged"},
}


def kinds_of(fault):
    """Any other label is the name of a kind."""
    return {kind for label in (fault["cause"], *fault.get("accept", ())) for kind in KINDS.get(label, [label])}


def host_of(party):
    return party.get("address", "").rsplit(":", 1)[0]


def shows(line, fault):
    """Whether a line has a kind of the fault, and is about the party into which it was injected."""
    about, party = line["subject"], fault["culprit"]
    if line["cause"] not in kinds_of(fault):
        return False
    if "topicPartition" in party:
        return f"{about.get('topic')}-{about.get('partition')}" == party["topicPartition"]
    named = any(key in party and about.get(key) == party[key] for key in ("broker", "clientId", "group"))
    return named or host_of(about) == host_of(party)
