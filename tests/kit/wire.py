# SPDX-License-Identifier: MIT
"""Kafka messages, written by hand from the protocol guide so that they owe nothing to kparse's encoder."""

import struct

from kit.encoding import sized, string, uvarint

PRODUCE, FETCH, METADATA, FIND_COORDINATOR, HEARTBEAT = 0, 1, 3, 10, 12
SASL_HANDSHAKE, API_VERSIONS, DESCRIBE_CONFIGS, ALTER_CONFIGS, SASL_AUTHENTICATE, RENEW_TOKEN = 17, 18, 32, 33, 36, 39
NOT_LEADER_OR_FOLLOWER = 6
NO_TAGS = b"\0"


def numbers(layout, *values):
    return struct.pack(">" + layout, *values)


def compact(text):
    return b"\0" if text is None else uvarint(len(text) + 1) + text.encode()


def array(items):
    return numbers("i", len(items)) + b"".join(items)


def compact_array(structs):
    return uvarint(len(structs) + 1) + b"".join(item + NO_TAGS for item in structs)


def request(key, version, correlation, body=b"", client="test", flexible=False):
    return sized(numbers("hhi", key, version, correlation) + string(client) + NO_TAGS * flexible + body)


def response(correlation, body=b"", flexible=False):
    return sized(numbers("i", correlation) + NO_TAGS * flexible + body)


def heartbeat(correlation, client="test"):
    """Version 1."""
    return request(HEARTBEAT, 1, correlation, string("group") + numbers("i", 1) + string("member"), client)


def heartbeat_response(correlation, error=0, throttle=0):
    return response(correlation, numbers("ih", throttle, error))


def produce(correlation, topics, acks=-1, records=b""):
    """Version 3. `topics` maps names to partitions."""
    data = [string(name) + array([numbers("i", p) + sized(records) for p in parts]) for name, parts in topics.items()]
    return request(PRODUCE, 3, correlation, string(None) + numbers("hi", acks, 1000) + array(data))


def produce_response(correlation, topics):
    """`topics` maps names to lists of (partition, error, offset)."""
    data = [string(name) + array([numbers("ihqq", *p, -1) for p in parts]) for name, parts in topics.items()]
    return response(correlation, array(data) + numbers("i", 0))


def metadata(correlation):
    """Version 0, for all topics."""
    return request(METADATA, 0, correlation, array([]))


def metadata_response(correlation, brokers, surplus=b""):
    nodes = [numbers("i", n) + string(host) + numbers("i", port) for n, (host, port) in enumerate(brokers)]
    return response(correlation, array(nodes) + array([]) + surplus)


def api_versions_response(correlation, ranges):
    """Version 0."""
    return response(correlation, numbers("h", 0) + array([numbers("hhh", *entry) for entry in ranges]))
