# SPDX-License-Identifier: MIT
"""A client's encoder under test with pytest. docs/client-authors.md walks through it."""

import struct

import kparse


def find_coordinator(group: str, *, with_header_tags: bool = True) -> bytes:
    """A FindCoordinator v3 request, for a name of under 127 bytes. Your encoder takes its place."""
    client_id, name = b"demo", group.encode()
    header = struct.pack(">hhih", 10, 3, 1, len(client_id)) + client_id + (b"\0" if with_header_tags else b"")
    key_type, tagged_fields = 0, 0
    body = bytes([len(name) + 1]) + name + bytes([key_type, tagged_fields])
    return struct.pack(">i", len(header) + len(body)) + header + body


def assert_valid(request: bytes) -> None:
    findings = kparse.check(request)
    assert not findings, "\n".join(finding["text"] for finding in findings)


def test_writes_valid_requests() -> None:
    assert_valid(find_coordinator("billing"))
    assert_valid(find_coordinator("größe"))


def test_writes_the_name_of_the_group() -> None:
    assert kparse.decode(find_coordinator("größe"))["body"]["key"] == "größe"


def test_a_mistake_is_named() -> None:
    [finding] = kparse.check(find_coordinator("billing", with_header_tags=False))
    [mistake] = finding["mistakes"]
    assert (mistake["kind"], mistake["offset"], mistake["expected"]) == ("missing-tag-buffer", 18, "00")
