# SPDX-License-Identifier: MIT
"""Lets the library read captures at fsspec URLs, without copies on disk."""

import functools
import io
import logging
import threading
from collections.abc import Mapping
from contextlib import suppress
from http import HTTPStatus
from typing import Any

from .. import _native
from .._urls import public_name, redact_log_record, redacting_errors
from ._plan import Capture

# Each open file holds a connection and a block of this size.
_MOST_OPEN = 128
_BLOCK_BYTES = 2 << 20


def is_url(path: str) -> bool:
    return "://" in path


def file_system(url: str, storage_options: Mapping[str, Any]) -> tuple[Any, str]:
    import fsspec

    if not is_url(url):
        return fsspec.filesystem("file"), url
    if public_name(url) != url:
        # These log whole URLs at the level DEBUG.
        for logger in ("fsspec", "fsspec.http", "fsspec.cached"):
            logging.getLogger(logger).addFilter(redact_log_record)
    with redacting_errors(url):
        system, path = fsspec.core.url_to_fs(url, **storage_options)
    return system, path


def is_local(system: Any) -> bool:
    from fsspec.implementations.local import LocalFileSystem

    return isinstance(system, LocalFileSystem)


class _Stream:
    """An open file of a system that can seek."""

    def __init__(self, system: Any, file: Any) -> None:
        self._system = system  # That of an archive closes its files when it is freed.
        self._file = file
        self._position = 0

    def reaches(self, offset: int) -> bool:
        """False if it is better to open the file again."""
        return True

    def read(self, offset: int, size: int) -> bytes:
        if offset != self._position:
            self._file.seek(offset)
            self._position = offset
        return self._take(size)

    def _take(self, size: int) -> bytes:
        data = bytes(self._file.read(size))
        self._position += len(data)
        return data

    def close(self) -> None:
        with suppress(Exception):
            self._file.close()


class _HttpStream(_Stream):
    """One GET from an offset to the end. A server without ranges sends the whole file, whose start is then skipped."""

    def __init__(self, system: Any, path: str, offset: int) -> None:
        import aiohttp

        headers = {**system.kwargs.get("headers", {}), "Range": f"bytes={offset}-", "Accept-Encoding": "identity"}
        # By default aiohttp ends a response after five minutes.
        timeout = aiohttp.ClientTimeout(total=None, sock_connect=60, sock_read=300)
        timeout = system.kwargs.get("timeout", system.client_kwargs.get("timeout", timeout))
        try:
            # With any size, fsspec does not ask for the real one.
            super().__init__(system, system.open(path, "rb", block_size=0, size=1, headers=headers, timeout=timeout))
            self._has_ranges = self._file.r.status == HTTPStatus.PARTIAL_CONTENT
        except aiohttp.ClientResponseError as error:
            if error.status != HTTPStatus.REQUESTED_RANGE_NOT_SATISFIABLE:
                raise
            super().__init__(system, io.BytesIO())
            self._has_ranges = True
        self._position = offset if self._has_ranges else 0

    def reaches(self, offset: int) -> bool:
        return offset >= self._position and not (self._has_ranges and offset > self._position + _BLOCK_BYTES)

    def read(self, offset: int, size: int) -> bytes:
        while self._position < offset:
            if not self._take(min(offset - self._position, _BLOCK_BYTES)):
                return b""
        return self._take(size)


def _open(url: str, offset: int, storage_options: Mapping[str, Any]) -> _Stream:
    system, path = file_system(url, storage_options)
    if "http" in system.protocol:
        return _HttpStream(system, path, offset)
    return _Stream(system, system.open(path, "rb", block_size=_BLOCK_BYTES))


class RemoteFiles:
    """Gives URLs paths that the library can read, until close()."""

    def __init__(self, storage_options: Mapping[str, Any]) -> None:
        self._storage_options = storage_options
        self._files: list[_native.File] = []
        self._streams: dict[str, _Stream] = {}  # The one that was read last is last.
        self._lock = threading.Lock()
        self.error: str | None = None
        """The first failure to read a file. The library takes it for damage, and goes on with the others."""

    def path_of(self, capture: Capture, limit: int | None = None) -> str:
        """With `limit`, the file seems to end after so many bytes."""
        if not is_url(capture.location):
            return capture.location
        self._files.append(_native.File(capture.size, functools.partial(self._read, capture, limit)))
        return self._files[-1].path()

    def close(self) -> None:
        self._files.clear()  # This waits for reads on other threads, and ends further ones.
        while self._streams:
            self._streams.popitem()[1].close()

    def _read(self, capture: Capture, limit: int | None, offset: int, size: int) -> bytes | None:
        if limit is not None:
            size = min(size, limit - offset)
        if size <= 0:
            return b""
        with self._lock:
            if self.error is not None:
                return None
            try:
                with redacting_errors(capture.location):
                    return self._read_or_reopen(capture, offset, size)
            except Exception as error:
                self.error = f"{capture.name}: {str(error) or type(error).__name__}"
                return None

    def _read_or_reopen(self, capture: Capture, offset: int, size: int) -> bytes:
        if known := self._streams.pop(capture.location, None):
            # A server may have closed a connection that waited for its file's turn.
            with suppress(Exception):
                if known.reaches(offset):
                    return self._read_from(known, capture, offset, size)
            known.close()
        if len(self._streams) == _MOST_OPEN:
            self._streams.pop(next(iter(self._streams))).close()
        return self._read_from(_open(capture.location, offset, self._storage_options), capture, offset, size)

    def _read_from(self, stream: _Stream, capture: Capture, offset: int, size: int) -> bytes:
        data = stream.read(offset, size)
        if not data and offset < capture.size:
            raise OSError(f"it ended after {offset:,} of {capture.size:,} bytes")
        if data:
            self._streams[capture.location] = stream
        else:
            stream.close()
        return data
