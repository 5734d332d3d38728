# SPDX-License-Identifier: MIT
"""Kafka's wire protocol: reports on captures, tables of records and messages, and a decoder.

    report = kparse.report("capture.pcap")
    records = kparse.records("captures/", topic="orders")
    duckdb.sql("select partition, count(*) from records group by all")

Keyword options are those of the command with the same name, with underscores for dashes: ``max_batch="1G"`` is
``--max-batch 1G``. True gives a flag, a list repeats an option, and ``from_`` is ``--from``. ``kparse.keywords``
lists them with their types. For many machines, see ``kparse.distributed``.
"""

import contextlib as _contextlib

# A process has one OpenSSL. If Python brings a newer one than the system's, as conda's does, it must load first.
with _contextlib.suppress(ImportError):
    import _ssl  # noqa: F401

from . import _native, keywords
from ._codecs import decode_header_set, decode_xerial, encode_header_set, encode_xerial
from ._messages import check, check_exchange, decode, decode_all, encode
from ._reports import Report, SeparateReports, merge, report, save
from ._results import CaptureWarning, DataError, Error, InputError, UsageError
from ._tables import Table, findings, frames, records, timeline

__version__: str = _native.version()

__all__ = [
    "CaptureWarning",
    "DataError",
    "Error",
    "InputError",
    "Report",
    "SeparateReports",
    "Table",
    "UsageError",
    "check",
    "check_exchange",
    "decode",
    "decode_all",
    "decode_header_set",
    "decode_xerial",
    "encode",
    "encode_header_set",
    "encode_xerial",
    "findings",
    "frames",
    "keywords",
    "merge",
    "records",
    "report",
    "save",
    "timeline",
]
