# SPDX-License-Identifier: MIT
"""Reports and Parquet exports of many captures, on a Dask cluster.

    report = kparse.distributed.report("captures/", client=client)

A task reads the files of one host in order, and analyses the connections that this host serves. So a connection that
was captured at both ends counts once. Large hosts are split further by connection. The workers need this package, and
must be able to read the paths, which may be fsspec URLs. ``kparse-distributed`` is the same on the command line.
"""

from ._jobs import export, report

__all__ = ["export", "report"]
