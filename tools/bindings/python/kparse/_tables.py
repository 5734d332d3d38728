# SPDX-License-Identifier: MIT
"""Tables of records, messages, findings and the timeline."""

import errno
import os
from collections.abc import Iterable, Iterator, Mapping
from typing import Any, BinaryIO, Unpack

from . import _native
from ._files import has_earlier_result, kept_error, replaced, warns_of_no_kafka
from ._options import Path, Paths, option_words, path_words
from ._results import InputError, Status, checked, exception
from .keywords import FindingsOptions, FramesOptions, RecordsOptions, ReportOptions

_STATUS_OF_ERRNO = {
    errno.EINVAL: Status.BAD_ARGUMENT,
    errno.EIO: Status.UNREADABLE_INPUT,
    errno.ENOMEM: Status.OUT_OF_MEMORY,
}
_ROW_GROUP_BYTES = 64 << 20


def import_pyarrow() -> Any:
    try:
        import pyarrow
        import pyarrow.parquet
    except ImportError as error:
        raise ImportError("this needs pyarrow: pip install pyarrow") from error
    return pyarrow


class Table:
    """Rows that are read from the captures each time they are used, in batches, with bounded memory.

    Pass it to DuckDB, Polars or pyarrow, or iterate over it for dicts. What the captures lack is issued as a
    CaptureWarning at the end of a reading.
    """

    __module__ = "kparse"

    def __init__(self, name: str, paths: Paths, options: Mapping[str, object], *, announce: bool = True) -> None:
        self._name = name
        self._paths = path_words(paths)
        self._folder = os.getcwdb()
        self._options = option_words(options)
        self._announce = announce
        self._warnings = _native.Warnings()
        self.columns: list[str] = self._open().columns()
        """The names of the columns."""

    @property
    def warnings(self) -> list[str]:
        """The warnings of the readings so far."""
        return self._warnings.messages()

    def _open(self) -> _native.Stream:
        stream = _native.Stream()
        moved = os.getcwdb() != self._folder
        paths = [os.path.join(self._folder, path) for path in self._paths] if moved else self._paths
        checked(stream.open(self._name, paths, self._options, self._warnings, self._announce))
        return stream

    def __arrow_c_stream__(self, requested_schema: object = None) -> object:
        """Begins a new reading. Nothing is read before the first batch is asked for."""
        return self._open().into_capsule()

    def __iter__(self) -> Iterator[dict[str, Any]]:
        stream = self._open()
        while True:
            number, message, rows = stream.next_rows()
            if number:
                raise exception(_STATUS_OF_ERRNO.get(number, -1), message)
            if not rows:
                return
            yield from rows

    def __bool__(self) -> bool:
        """Whether there is a row. It reads the captures as far as the first batch, in a reading of its own."""
        return next(iter(self), None) is not None

    def __repr__(self) -> str:
        return f"<kparse.Table of {self._name} in {', '.join(map(os.fsdecode, self._paths))}>"

    def __reduce__(self) -> tuple[Any, ...]:
        raise TypeError("a kparse.Table cannot be pickled; pass its paths and options, or pyarrow.table(table)")

    def scan_polars(self) -> Any:
        """A polars.LazyFrame that reads the captures for each scan. It needs pyarrow.

        Polars' own scan_arrow_c_stream() reads only once, so a self-join or a second collect() on it lacks rows.
        """
        import polars
        from polars.io.plugins import register_io_source

        def scan(
            columns: list[str] | None, predicate: Any, limit: int | None, _batch_size: int | None
        ) -> Iterator[Any]:
            batches = Batches(self)
            for batch in batches:
                frame = polars.DataFrame(batch if limit is None else batch.slice(0, limit))
                limit = None if limit is None else limit - frame.height
                frame = frame if predicate is None else frame.filter(predicate)
                yield frame if columns is None else frame.select(columns)
                if limit == 0:
                    return
            if batches.unreadable:
                raise batches.unreadable

        return register_io_source(scan, schema=polars.DataFrame(Batches(self).schema.empty_table()).schema)

    def to_parquet(self, path: Path, **parquet_options: Any) -> int:
        """Writes a Parquet file through pyarrow's ParquetWriter, which gets the options. Returns the number of rows.

        The file is replaced only when it is complete. If some captures cannot be read, it gets the rows of the others,
        and InputError is raised afterwards. Captures without Kafka traffic leave an earlier file, and raise it too.
        """
        batches = Batches(self)
        captures = [os.path.join(self._folder, name) for name in self._paths]
        with replaced(path, captures, self._options, self._name) as file:
            rows = write_parquet(file, batches.schema, batches, parquet_options)
            if batches.unreadable and rows == 0:
                raise batches.unreadable
            if warns_of_no_kafka(self.warnings) and has_earlier_result(path):
                raise kept_error(path)
        if batches.unreadable:
            raise batches.unreadable
        return rows


class Batches:
    """One reading of a table as pyarrow's record batches."""

    def __init__(self, table: Table) -> None:
        self._arrow = import_pyarrow()
        self._reader = self._arrow.RecordBatchReader.from_stream(table)
        self.schema = self._reader.schema
        self.unreadable: InputError | None = None
        """Set at the end, if some captures could not be read."""

    def __iter__(self) -> Iterator[Any]:
        try:
            yield from self._reader
        except self._arrow.ArrowInvalid as error:
            raise exception(Status.BAD_ARGUMENT, str(error)) from None
        except OSError as error:
            made = exception(Status.UNREADABLE_INPUT, str(error))
            assert isinstance(made, InputError)
            self.unreadable = made
        finally:
            self._reader.close()


def write_parquet(file: BinaryIO, schema: Any, batches: Iterable[Any], options: Mapping[str, Any]) -> int:
    """Returns the number of rows."""
    arrow = import_pyarrow()
    rows = size = 0
    group: list[Any] = []
    with arrow.parquet.ParquetWriter(file, schema, **{"compression": "zstd", **options}) as writer:
        for batch in batches:
            group.append(batch)
            rows += batch.num_rows
            size += batch.nbytes
            if size >= _ROW_GROUP_BYTES:
                writer.write_table(arrow.Table.from_batches(group))
                group, size = [], 0
        if group:
            writer.write_table(arrow.Table.from_batches(group))
    return rows


def records(paths: Paths, **options: Unpack[RecordsOptions]) -> Table:
    """A row for each produced or fetched record, or each in a broker's log segments. See ``kparse records``.

    The column ``fate`` says which copies count. With ``batches=True``, there is a row for each batch.
    """
    return Table("records", paths, options)


def frames(paths: Paths, **options: Unpack[FramesOptions]) -> Table:
    """A row for each request and response, with the options of ``kparse frames``."""
    return Table("frames", paths, options)


def findings(paths: Paths, **options: Unpack[FindingsOptions]) -> Table:
    """A row for each finding, with the options of ``kparse lint``."""
    return Table("findings", paths, options)


def timeline(paths: Paths, **options: Unpack[ReportOptions]) -> Table:
    """A row for each time step of each series in the report's timeline, with the options of ``kparse report``."""
    return Table("timeline", paths, options)
