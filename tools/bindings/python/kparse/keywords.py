# SPDX-License-Identifier: MIT
# Generated from the command's table of options by tests/bindings/python/keywords.py. Do not edit.
"""The keyword options of each function, for editors and type checkers. None leaves an option out."""

from collections.abc import Iterable, Mapping
from datetime import datetime, timedelta
from os import PathLike
from typing import Literal, TypedDict

type _Path = str | PathLike[str]
type _Number = int | str
type _Time = datetime | timedelta | float | str
type _Binary = str | bytes | bytearray | memoryview
type _Pairs = str | Iterable[str] | Mapping[str, object]


class _CaptureOptions(TypedDict, total=False):
    quiet: bool | None
    """Print no warnings."""
    verbose: bool | None
    """Print more detail on standard error."""
    api: _Number | Iterable[_Number] | None
    """Only these APIs, by name (such as Produce) or key."""
    topic: str | Iterable[str] | None
    """Only these topics, by name, id or a pattern such as 'orders.*'."""
    group: str | Iterable[str] | None
    """Only these groups, by name or a pattern such as 'billing-*'."""
    client: str | Iterable[str] | None
    """Only these client ids, or a pattern such as 'checkout-*'."""
    client_id: str | Iterable[str] | None
    """Only these client ids, or a pattern such as 'checkout-*'."""
    host: str | Iterable[str] | None
    """Only connections with this IP, IP:PORT or network (10.0.0.0/24) at either end."""
    conversation: _Number | Iterable[_Number] | None
    """Only these connections, by the numbers in the conn column of kparse frames."""
    from_: _Time | None
    """Only messages from this time on: '2024-05-01 12:00:00' or 12:00:00 (UTC unless a zone follows), a Unix time, +30s
    after the first packet, or -5m before the last."""
    to: _Time | None
    """Only messages up to this time."""
    filter: str | None
    """Only packets that match this capture filter, in tcpdump's syntax."""
    port: _Number | Iterable[_Number] | None
    """Read only these TCP ports, such as 9092,19092-19094."""
    port_only: bool | None
    """Treat all traffic on --port as Kafka, without detection."""
    names: Literal["first", "all"] | None
    """With all, read the captures twice, so that earlier messages show topic names instead of topic ids."""
    topic_id: _Pairs | None
    """Give the name for a topic id, if the capture does not contain it."""
    topic_ids: _Path | Iterable[_Path] | None
    """Read the names for topic ids from the output of kafka-topics --describe, ID=NAME lines, a broker's log directory,
    or another capture."""
    keylog: _Path | Iterable[_Path] | None
    """Decrypt TLS with this key log. SSLKEYLOGFILE and secrets in pcapng files are used too."""
    threads: _Number | None
    """Number of threads (default: 0, one for each processor)."""
    max_batch: _Number | None
    """Skip record batches that decompress to more than SIZE (default: 256M). If given, it also limits archives."""
    max_ratio: _Number | None
    """Skip batches, and stop reading archives, that expand more than N times (default: 2000)."""
    memory_budget: _Number | None
    """Memory for incomplete messages, and the tables of clients, topics, groups and findings (default: 1G)."""


class _ValueOptions(TypedDict, total=False):
    draft_headers: str | None
    """Decode record headers as in a draft of KIP-82; kparse headers lists the profiles."""
    schemas: _Path | Iterable[_Path] | None
    """Read saved registry responses, .avsc and .proto files from DIR."""
    value_schema: _Pairs | None
    """Decode a topic's values by an .avsc, .proto[:MESSAGE], .desc[:MESSAGE] or .json schema, or as int32, int64,
    double, uuid, string or protobuf. TOPIC may have * and ?"""
    key_schema: _Pairs | None
    """Like --value-schema, but for a topic's keys."""
    registry: str | None
    """Ask this schema registry for schemas."""
    registry_user: str | None
    """Basic authentication (default: $KPARSE_REGISTRY_USER)."""
    registry_token: str | None
    """Bearer authentication (default: $KPARSE_REGISTRY_TOKEN)."""
    registry_header: str | Iterable[str] | None
    """Send this header with each request (default: the lines of $KPARSE_REGISTRY_HEADERS)."""
    registry_ca: _Path | None
    """Trust these certificates (PEM) for the registry."""
    registry_cert: _Path | None
    """Client certificate (PEM) for the registry."""
    registry_key: _Path | None
    """The key (PEM) of that certificate."""
    registry_timeout: _Time | None
    """Give up a request after this time (default: 10s)."""


class _LintOptions(TypedDict, total=False):
    select: str | Iterable[str] | None
    """Run only these rules: ids, or prefixes such as 'KP-BATCH-*'."""
    ignore: str | Iterable[str] | None
    """Skip these rules."""
    set: _Pairs | None
    """Set a rule's threshold; kparse rules RULE lists them."""
    compacted: str | Iterable[str] | None
    """Treat this topic as compacted."""
    config: _Path | Literal[False] | None
    """Read FILE instead of the nearest .kparse.toml (in this or a parent directory) that is yours or root's."""
    no_config: bool | None
    """Do not read .kparse.toml."""
    decode_values: bool | None
    """Decode Avro, Protobuf and JSON Schema keys and values with the schemas in the captured HTTP traffic of a
    registry. The options below imply it."""


class CheckOptions(TypedDict, total=False):
    response: str | None
    """The bytes are a response of this API, such as Fetch."""
    version: _Number | None
    """The version of the response's request."""
    records: bool | None
    """The bytes are the record batches that a producer sends to one partition."""
    ignore: str | Iterable[str] | None
    """Do not report these rules."""


class DecodeOptions(_ValueOptions, total=False):
    message: str | None
    """The message or its API, such as FetchResponse. Needed for a response without its request, and for a body without
    a header."""
    version: _Number | None
    """The message's version (default: the newest that fits)."""
    header: bool | None
    """The bytes include the request or response header (default: detected)."""
    frame: bool | None
    """The bytes start with the size prefix (default: detected)."""
    binary: bool | None
    """The file holds the bytes themselves, even if it looks like text."""
    records: bool | None
    """The bytes are record batches."""
    header_set: bool | None
    """The bytes are the headers of one record, from their count on."""
    payload: str | None
    """The bytes are the content of a field, such as consumer-assignment."""
    api_key: _Number | None
    """With --payload coordinator-value: the record type in its key."""
    unknown_tags: bool | None
    """Show tagged fields that the schema lacks as "$tags", which Kafka's own JSON omits (default: on)."""
    no_unknown_tags: bool | None
    """The opposite of unknown_tags."""
    raw_records: bool | None
    """Show record batches in base64, as kparse encode needs them."""
    fail_on: str | None
    """Exit with status 1 on a mistake in the bytes of this severity or worse, such as a wrong CRC: error (the default),
    warning or never."""
    quiet: bool | None
    """Print no warnings."""
    verbose: bool | None
    """Print more detail on standard error."""
    bytes: Literal["auto", "base64", "hex", "none"] | None
    """How to show keys, values and header values (default: auto, text where possible)."""
    header_register: _Path | None
    """Read the names of your own headers and header keys from FILE."""
    secrets: Literal["show"] | None
    """Show passwords, tokens and keys instead of redacting them."""
    max_batch: _Number | None
    """Skip record batches that decompress to more than SIZE (default: 256M). If given, it also limits archives."""
    max_ratio: _Number | None
    """Skip batches, and stop reading archives, that expand more than N times (default: 2000)."""


class EncodeOptions(TypedDict, total=False):
    message: str | None
    """Kafka's name of the message, such as FetchRequest (default: as in decode's JSON)."""
    version: _Number | None
    """The message's version."""
    header: bool | None
    """Include the header. The JSON is then {"header":{...},"body":{...}}, as decode --header prints it."""
    frame: bool | None
    """Include the header and the size prefix, ready for a socket."""
    defaults: bool | None
    """Give fields that the JSON leaves out their default values."""
    raw: bool | None
    """Write the bytes, not their hex digits."""
    quiet: bool | None
    """Print no warnings."""
    verbose: bool | None
    """Print more detail on standard error."""


class FindingsOptions(_CaptureOptions, _ValueOptions, _LintOptions, total=False):
    baseline: _Path | None
    """Hide the findings listed in FILE; --fail-on ignores them too."""
    allow_injected: bool | None
    """With --fail-on, do not count the faults that kparse proxy injected."""
    all: bool | None
    """List every finding in text output (default: 5 per rule, and only a count of infos)."""


class FramesOptions(_CaptureOptions, total=False):
    errors: bool | None
    """Only messages that have an error code or could not be decoded."""
    slower_than: _Time | None
    """Only responses that took longer than this, such as 250ms or 2s."""
    ends: bool | None
    """Also list how connections end in ndjson and CSV, as text does. With --errors, list only abnormal ends."""
    packet: _Number | Iterable[_Number] | None
    """Only messages with bytes in packet N or packets N-M; CAPTURE:N with several captures. May be repeated."""
    count: _Number | None
    """Stop after N messages."""
    secrets: Literal["show"] | None
    """Show passwords, tokens and keys instead of redacting them."""
    shard: str | tuple[int, int] | None
    """Divide the connections into N parts, and read only part I, counted from 0."""
    captured_on: str | Iterable[str] | None
    """The addresses of the host on which these files were captured."""
    captured_hosts: str | Iterable[str] | None
    """The addresses of all hosts whose captures are read in separate runs. A connection between two of them is counted
    only in the run for the server's host."""


class RecordsOptions(_CaptureOptions, _ValueOptions, total=False):
    key: _Binary | Iterable[_Binary] | None
    """Only records with this key: text with * and ? as wildcards, 0x and hex digits, or null."""
    partition: _Number | Iterable[_Number] | None
    """Only these partitions, such as 0,3-5."""
    offset: _Number | Iterable[_Number] | None
    """Only offset N, offsets N-M, or N- for N and later."""
    tombstones: bool | None
    """Only records whose value is null."""
    without_aborted: bool | None
    """Leave out the records of aborted transactions, whoever got them."""
    value: _Binary | Iterable[_Binary] | None
    """Only records whose value contains TEXT. Write bytes as 0x and hex digits; null also finds tombstones."""
    header: _Pairs | None
    """Only records with this header; * and ? are wildcards."""
    without_header: _Pairs | None
    """Only records that lack this header (transaction markers are left out)."""
    fate: str | Iterable[str] | None
    """Only these copies: stored, delivered, refused, repeated, aborted, skipped, damaged, unknown or all."""
    batches: bool | None
    """List batches, with their compression, sizes and CRC."""
    unverified: bool | None
    """Also list the complete records of batches that were only partly captured. They are marked, because their CRC
    cannot be checked."""
    unmatched: bool | None
    """Also list the batches of responses without a request. Their topic and partition are unknown."""
    count: _Number | None
    """Stop after N records."""
    header_type: _Pairs | None
    """Show and search these headers as TYPE: string, bytes, int, int8, int16, int32, int64, uint, float, double, int-
    le, uint-le, float-le, double-le, digits, bool, timestamp, uuid, amqp. NAME may have * and ?"""
    recognise: bool | None
    """Name the conventions that headers and values follow: trace contexts, CloudEvents, schema ids, wrappers."""
    bytes: Literal["auto", "base64", "hex", "none"] | None
    """How to show keys, values and header values (default: auto, text where possible)."""
    header_register: _Path | None
    """Read the names of your own headers and header keys from FILE."""
    secrets: Literal["show"] | None
    """Show passwords, tokens and keys instead of redacting them."""
    decode_values: bool | None
    """Decode Avro, Protobuf and JSON Schema keys and values with the schemas in the captured HTTP traffic of a
    registry. The options below imply it."""
    shard: str | tuple[int, int] | None
    """Divide the connections into N parts, and read only part I, counted from 0."""
    captured_on: str | Iterable[str] | None
    """The addresses of the host on which these files were captured."""
    captured_hosts: str | Iterable[str] | None
    """The addresses of all hosts whose captures are read in separate runs. A connection between two of them is counted
    only in the run for the server's host."""


class ReportOptions(_CaptureOptions, _ValueOptions, _LintOptions, total=False):
    header_register: _Path | None
    """Read the names of your own headers and header keys from FILE."""
    shard: str | tuple[int, int] | None
    """Divide the connections into N parts, and read only part I, counted from 0."""
    captured_on: str | Iterable[str] | None
    """The addresses of the host on which these files were captured."""
    captured_hosts: str | Iterable[str] | None
    """The addresses of all hosts whose captures are read in separate runs. A connection between two of them is counted
    only in the run for the server's host."""
    brief: bool | None
    """Print only the counts, without incidents, findings or the timeline (several times faster)."""
    details: bool | None
    """Add sections on groups, transactions, produce-to-fetch delay, leaders, throttling, stuck fetches and network
    problems."""
    all: bool | None
    """Show every table, row and header name, and the traffic between brokers."""
    lint: bool | None
    """Include lint findings (default: on, except with --brief)."""
    no_lint: bool | None
    """The opposite of lint."""
    max_events: _Number | None
    """With --save, the size limit for the individual events that are saved for --shard and --details (default: 64M). A
    value above the default also saves more samples of offsets, which makes lag more exact."""
    max_lag: _Time | None
    """A reader that stays behind for this time, without gaining, is an incident (default: 1m)."""
