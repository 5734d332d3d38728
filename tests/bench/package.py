# SPDX-License-Identifier: MIT
"""package.py CAPTURE HOST...: Arrow against ndjson, and one Dask worker against two.

Run it through tests/bindings/python/environment.py. CAPTURE is an Ethernet pcap of a cluster on IPv4, and the hosts
are its brokers. Each gets the packets that it would have captured, and a twin in a second cluster with other addresses.
"""

import ipaddress
import os
import statistics
import struct
import subprocess
import sys
import tempfile
import time
import warnings
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack
from pathlib import Path

import pyarrow

import kparse
import kparse.distributed
from kparse.distributed._cluster import connected

ROUNDS = 3


def write_hosts(capture, hosts, folder):
    with ExitStack() as stack, open(capture, "rb") as source:
        head = source.read(24)
        files = {}
        for host in hosts:
            pair = [stack.enter_context(open(folder / f"{host}-{twin}.pcap", "wb")) for twin in "ab"]
            files[ipaddress.ip_address(host).packed] = pair
            for file in pair:
                file.write(head)
        while record := source.read(16):
            packet = source.read(struct.unpack("<I", record[8:12])[0])
            twin = bytearray(packet)
            twin[27] ^= 0x80
            twin[31] ^= 0x80
            # Other sequence numbers, or the twin would be taken for a copy behind NAT.
            twin[38] ^= 0x55
            twin[42] ^= 0x55
            for address in {packet[26:30], packet[30:34]} & files.keys():
                files[address][0].write(record + packet)
                files[address][1].write(record + twin)


def medians(jobs):
    """Runs the jobs in turns, so that a busy machine slows all alike."""
    times = {name: [] for name in jobs}
    for _ in range(ROUNDS):
        for name, job in jobs.items():
            start = time.perf_counter()
            job()
            times[name].append(time.perf_counter() - start)
    result = [statistics.median(values) for values in times.values()]
    for name, seconds in zip(jobs, result, strict=True):
        print(f"{name:32} {seconds:6.2f} s  {result[0] / seconds:.2f} times as fast as the first")


def main(capture, *hosts):
    warnings.simplefilter("ignore", kparse.CaptureWarning)

    def command(*words):
        subprocess.run([os.environ["KPARSE"], *words, "-q"], stdout=subprocess.DEVNULL, check=True)

    def arrow():
        return sum(
            batch.num_rows for batch in pyarrow.RecordBatchReader.from_stream(kparse.records(capture, threads=1))
        )

    print(f"{arrow():,} records")
    medians(
        {
            "records as ndjson": lambda: command("records", "--format", "ndjson", "--threads", "1", capture),
            "records as Arrow": arrow,
        }
    )
    with ThreadPoolExecutor(2) as pool:
        # What the machine allows: two processes that share nothing.
        twice = [("report", "--threads", "1", capture)] * 2
        medians(
            {
                "two reports in turn": lambda: [command(*words) for words in twice],
                "two reports at once": lambda: list(pool.map(lambda words: command(*words), twice)),
            }
        )
    with tempfile.TemporaryDirectory() as name, connected(None, 1) as one, connected(None, 2) as two:
        write_hosts(capture, hosts, Path(name))
        print(f"{2 * len(hosts)} hosts, {sum(file.stat().st_size for file in Path(name).iterdir()) / 1e6:.0f} MB")
        medians(
            {
                "kparse report, one thread": lambda: command("report", "--threads", "1", name),
                "one worker": lambda: kparse.distributed.report(name, one, progress=False),
                "two workers": lambda: kparse.distributed.report(name, two, progress=False),
            }
        )


if __name__ == "__main__":
    main(*sys.argv[1:])
