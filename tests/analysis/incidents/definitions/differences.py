# SPDX-License-Identifier: MIT
"""The captures in which a kind's module and kparse disagree, and why. Some are in the optional collection.

Remove an entry by correcting kparse or the definition, and then the module.
"""

# (kind, reason, captures)
DIFFERENCES = [
    (
        "unacknowledged",
        "kparse ends the line at packet 1416, although the repeats go on until packet 2382. Each gets a reset.",
        "leak-and-address.jobs.10-40",
    ),
    (
        "retransmissions",
        "The definition does not say when messages are recognised. kparse takes more than one exchange.",
        "packet-loss-a-client-late loss-and-transaction.jobs.20-50 loss-and-transaction.broker-3.20-50",
    ),
    (
        "slow-acks",
        "kparse also times acknowledgements that carry data.",
        "saturated-link-a-client zone-latency.broker-1.30-60",
    ),
    (
        "slow-acks",
        "kparse misses the first slow acknowledgements of connections that are older than the capture.",
        "zone-latency.pay.30-60",
    ),
    ("no-reply", "The definition does not say which sizes are a producer's.", "under-min-isr-a-broker"),
    (
        "tls-handshake-failed",
        "kparse counts clients that close before the server's first flight, as in packet 1857.",
        "tls-expired.jobs.0-30",
    ),
    (
        "not-enough-replicas",
        "kparse has no line, although a transactional write gets only this code for more than a second.",
        "rolling-restart.jobs.70-100 rolling-restart.broker-2.70-100",
    ),
    (
        "no-response",
        "kparse misses some of the requests that TCP never acknowledged.",
        "controller-lost-a-client one-way-a-client",
    ),
    (
        "slow-responses",
        "The definition does not say how writes are estimated under TLS.",
        "updated-a slow-disk-a-broker",
    ),
    (
        "slow-responses",
        "kparse counts the time until the retransmission in packet 183.",
        "loss-and-transaction.jobs.20-50",
    ),
    (
        "slow-responses",
        "kparse leaves out the last slow response, which follows several fast ones.",
        "rolling-restart.broker-2.70-100 rolling-restart.jobs.70-100",
    ),
    (
        "fetch-gap",
        "The definition does not say how fetches are estimated under TLS.",
        "tls-loop.broker-1.20-50 tls-loop.jobs.20-50",
    ),
    (
        "empty-responses",
        "kparse has no line for three empty responses and nine writes over 10.01 s.",
        "zombie-leader.broker-2.0-30",
    ),
    (
        "old-records",
        "kparse dates a response that is cut off by the end of the capture, not by its last packet.",
        "slow-reader-a-client",
    ),
    ("commits-trailing", "kparse has no line for these transactional commits.", "exactly-once-progress-a"),
    (
        "stable-offset",
        "The definition does not say that failures and other times are joined separately.",
        "under-min-isr-a-broker",
    ),
    (
        "hot-partition",
        "kparse counts high watermarks, although the capture has writes to one partition of the topic.",
        "disk-full-a.broker-2.0-45",
    ),
    (
        "hot-partition",
        "The definition does not say where windows begin.",
        "quota-and-loop.broker-3.0-30 quota-and-loop.broker-3.20-50 hot-key-a-broker under-min-isr-a-broker",
    ),
    (
        "hot-partition",
        "kparse leaves out the first hot window, in which the partition has a third of the records.",
        "hot-key-a-client",
    ),
]
KNOWN = {(kind, name): reason for kind, reason, names in DIFFERENCES for name in names.split()}
