# SPDX-License-Identifier: MIT
"""The captures in which a kind's module and kparse disagree, and why. Some are in the optional collection.

Remove an entry by correcting kparse or the definition, and then the module.
"""

# (kind, reason, captures)
DIFFERENCES = [
    (
        "unacknowledged",
        "kparse stops following a connection some seconds after a reset, although its repeats go on.",
        "leak-and-address.jobs.10-40",
    ),
    (
        "unacknowledged",
        "kparse begins at the second retransmission if new bytes follow the first.",
        "idle-dropped-a-client",
    ),
    (
        "retransmissions",
        "kparse misses the first exchanges of a connection that is older than the capture.",
        "packet-loss-a-client-late loss-and-transaction.jobs.20-50 loss-and-transaction.broker-3.20-50",
    ),
    (
        "retransmissions",
        "kparse begins one retransmission later.",
        "loss-and-transaction.broker-3.0-30 saturated-link-a-broker",
    ),
    (
        "slow-acks",
        "kparse misses the first slow acknowledgements of the capture.",
        "zone-latency.broker-1.30-60 zone-latency.pay.30-60",
    ),
    (
        "no-reply",
        "The definition does not say which sizes are a consumer's.",
        "tls-loop.broker-1.20-50 under-min-isr-a-broker",
    ),
    (
        "tls-handshake-failed",
        "kparse joins the connections to one address, however they end.",
        "tls-expired.jobs.0-30",
    ),
    (
        "not-enough-replicas",
        "kparse has no line, although a transactional batch is refused for more than a second.",
        "rolling-restart.jobs.70-100",
    ),
    (
        "no-response",
        "kparse counts the throttle time of a response whose request was not captured.",
        "quota-a-client-late",
    ),
    (
        "no-response",
        "kparse misses some of the requests that TCP never acknowledged.",
        "controller-lost-a-client one-way-a-client",
    ),
    (
        "slow-responses",
        "The definition does not say that kparse estimates this kind under TLS.",
        "updated-a slow-disk-a-broker",
    ),
    (
        "slow-responses",
        "kparse counts the time of retransmissions at the start of the capture.",
        "loss-and-transaction.jobs.20-50",
    ),
    (
        "slow-responses",
        "kparse leaves out the last slow response, which follows several fast ones.",
        "rolling-restart.broker-2.70-100 rolling-restart.jobs.70-100",
    ),
    (
        "fetch-gap",
        "The definition does not say that kparse estimates this kind under TLS.",
        "tls-loop.broker-1.20-50 tls-loop.jobs.0-30 tls-loop.jobs.20-50 controller-lost-a-broker",
    ),
    (
        "short-responses",
        "kparse takes the first high watermark for the offset of a reader whose offset is unknown.",
        "flat-lag-a.jobs.0-35 throttled-follower-a.broker-1.0-35",
    ),
    (
        "empty-responses",
        "kparse has no line for three empty responses over 10.0 s, seven offsets behind.",
        "zombie-leader.broker-2.0-30",
    ),
    ("old-records", "kparse ends the line after the last complete response.", "slow-reader-a-client"),
    ("commits-trailing", "kparse has no line for these transactional commits.", "exactly-once-progress-a"),
    (
        "hot-partition",
        "kparse skips the windows between the hot ones.",
        "disk-full-a.broker-2.0-45 throttled-follower-a.broker-1.0-35 quota-and-loop.jobs.20-50 "
        "hanging-txn-a-broker leader-election-a-broker",
    ),
    (
        "hot-partition",
        "The definition does not say where windows begin, or whether each needs most of its records in the partition.",
        "quota-and-loop.broker-3.0-30 quota-and-loop.broker-3.20-50 hot-key-a-client "
        "hot-key-a-broker under-min-isr-a-broker",
    ),
]
KNOWN = {(kind, name): reason for kind, reason, names in DIFFERENCES for name in names.split()}
