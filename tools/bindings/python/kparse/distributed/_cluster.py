# SPDX-License-Identifier: MIT
"""Running tasks on Dask, which schedules them and repeats those of a lost worker."""

import logging
import os
import sys
import time
from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager
from typing import Any

from .._results import Error
from ._worker import Outcome

type Progress = bool | Callable[[str, int, int], object] | None


def _import_dask() -> Any:
    try:
        import distributed
    except ImportError as error:
        raise ImportError("kparse.distributed needs Dask: pip install 'dask[distributed]' pyarrow") from error
    return distributed


def _local_cluster_class() -> Any:
    """A LocalCluster that always waits for a crashed worker to restart.

    Its base class, SpecCluster, drops a worker that is absent 15 s after a crash, because its restart is slow or it has
    crashed again. A job without workers would wait forever. The setting for that delay affects the whole process.

    The overridden method is private, so pyproject.toml limits Dask to a range whose ends have been tested.
    """
    dask = _import_dask()

    class PatientCluster(dask.LocalCluster):  # type: ignore[name-defined,misc]
        def _update_worker_status(self, op: str, msg: Any) -> None:
            super(dask.SpecCluster, self)._update_worker_status(op, msg)

    return PatientCluster


@contextmanager
def connected(client: Any, workers: int | None) -> Iterator[Any]:
    """`client` is a Dask client, a scheduler's address or cluster, or None for a cluster on this machine."""
    dask = _import_dask()
    if isinstance(client, dask.Client):
        yield client
    elif client is not None:
        with dask.Client(client, set_as_default=False) as own:
            yield own
    else:
        with (
            _local_cluster_class()(
                n_workers=workers or os.cpu_count(),
                threads_per_worker=1,
                host="127.0.0.1",
                # Dask serves HTTP even without a dashboard. These keep it on free loopback ports.
                dashboard_address="127.0.0.1:0",
                worker_dashboard_address=None,
                scheduler_kwargs={"dashboard": False},
                silence_logs=logging.ERROR,
            ) as cluster,
            dask.Client(cluster, set_as_default=False) as own,
        ):
            yield own


class _ProgressLine:
    """Rewrites one line on a terminal. Elsewhere it prints a line for each finished task."""

    def __init__(self) -> None:
        self._start = time.monotonic()

    def __call__(self, stage: str, done: int, total: int) -> None:
        line = f"kparse: {stage}: {done} of {total} tasks done, {time.monotonic() - self._start:.0f} s"
        rewrites = sys.stderr.isatty()
        start, end = ("\r\033[K" if rewrites else ""), ("" if rewrites and done < total else "\n")
        print(start + line, end=end, file=sys.stderr, flush=True)


class Runner:
    def __init__(self, client: Any, progress: Progress) -> None:
        self._client = client
        if progress is None:
            progress = sys.stderr.isatty() or "ipykernel" in sys.modules
        self._progress = _ProgressLine() if progress is True else progress or None

    def threads(self) -> int:
        """How many tasks the cluster can run at once."""
        return max(1, sum(self._client.nthreads().values()))

    def run(
        self,
        stage: str,
        function: Callable[..., Outcome],
        calls: Sequence[tuple[Any, ...]],
        priorities: Sequence[int] | None = None,
    ) -> list[Outcome]:
        """Calls the function with each tuple of arguments. Returns the outcomes in the same order."""
        futures = [
            self._client.submit(_Call(function, call), pure=False, priority=priorities[index] if priorities else 0)
            for index, call in enumerate(calls)
        ]
        outcomes = {}
        try:
            if self._progress and futures:
                self._progress(stage, 0, len(futures))
            for future in _import_dask().as_completed(futures, loop=self._client.loop):
                outcome = future.result()
                if isinstance(outcome, Error):
                    raise outcome
                outcomes[future.key] = outcome
                # A later loss of its worker must not make Dask repeat it.
                future.release()
                if self._progress:
                    self._progress(stage, len(outcomes), len(futures))
        finally:
            self._client.cancel([future for future in futures if future.key not in outcomes])
        return [outcomes[future.key] for future in futures]


class _Call:
    """Hides the arguments from Dask, which would search them for tasks and keys."""

    def __init__(self, function: Callable[..., Outcome], arguments: tuple[Any, ...]) -> None:
        self.__name__ = "kparse-" + function.__name__
        self._function = function
        self._arguments = arguments

    def __call__(self) -> Outcome | Error:
        try:
            return self._function(*self._arguments)
        except Error as error:
            return error  # Raising it would fill the worker's log with a traceback for a mistake of the caller.
