# SPDX-License-Identifier: MIT
"""Times the C interface and the Python package, each beside the command that does the same work.

  python3 tests/bindings/python/environment.py build/release tests/bench/interfaces.py [CAPTURE]

Each figure is the least CPU time of three runs, on all threads. The command's includes its start, which is most of it
for a small input. C is called through ctypes, which adds about 2 microseconds to a call.
"""

import collections
import ctypes
import os
import resource
import subprocess
import sys
import tempfile
import time
import warnings
from collections.abc import Callable
from pathlib import Path

import pyarrow

import kparse

TESTS = Path(__file__).resolve().parents[1]
COMMAND = Path(os.environ["KPARSE"])
LIBRARY = ctypes.CDLL(str(COMMAND.parents[1] / "lib/libkparse_c.so"))
type Work = Callable[[], object]


def cpu_seconds() -> float:
    children = resource.getrusage(resource.RUSAGE_CHILDREN)
    return time.process_time() + children.ru_utime + children.ru_stime


def seconds_of(work: Work) -> float:
    def one_run() -> float:
        start, calls = cpu_seconds(), 0
        while (spent := cpu_seconds() - start) < 0.05:
            for _ in range(batch := max(calls, 1)):
                work()
            calls += batch
        return spent / calls

    return min(one_run() for _ in range(3))


def program(*words: str | Path) -> Work:
    def run() -> None:
        done = subprocess.run(words, stdout=subprocess.DEVNULL, stderr=subprocess.PIPE, check=False)
        if done.returncode not in (0, 1):  # 1 means findings.
            sys.exit(done.stderr.decode())

    return run


def c_call(name: str, data: bytes) -> Work:
    function = LIBRARY[name]
    function.argtypes, function.restype = (ctypes.c_char_p, ctypes.c_size_t, ctypes.c_void_p), ctypes.c_void_p

    def run() -> None:
        result = ctypes.c_void_p(function(data, len(data), None))
        status = LIBRARY.kparse_result_status(result)
        LIBRARY.kparse_result_free(result)
        if status != 0:
            sys.exit(f"{name} failed with status {status}")

    return run


def compare(title: str, command: Work, **interfaces: Work) -> None:
    base = seconds_of(command)
    for name, work in interfaces.items():
        own = seconds_of(work)
        print(f"| {title} | {name} | {own * 1e3:,.3f} | {base * 1e3:,.1f} | {own / base:.3f} |", flush=True)


def compare_messages(folder: Path, topics: int) -> None:
    body = {"topics": [{"name": f"topic-{n}"} for n in range(topics)]}
    header = {"correlation_id": 1, "client_id": "bench"}
    wire = kparse.encode({"message": "MetadataRequest", "version": 9, "header": header, "body": body}, defaults=True)
    message = kparse.decode(wire)
    (folder / "message").write_bytes(wire)
    decode = program(COMMAND, "decode", "--binary", "--format", "json", folder / "message")
    title = f"{len(wire):,} bytes"
    compare(f"decode {title}", decode, C=c_call("kparse_decode", wire), Python=lambda: kparse.decode(wire))
    compare(f"check {title}", decode, C=c_call("kparse_check", wire), Python=lambda: kparse.check(wire))
    program(COMMAND, "decode", "--binary", "--format", "json", folder / "message", "-o", folder / "message.json")()
    encode = program(COMMAND, "encode", "--raw", folder / "message.json")
    compare(f"encode {title}", encode, Python=lambda: kparse.encode(message))


def compare_capture(capture: Path) -> None:
    def drain(rows: object) -> None:
        collections.deque(rows, maxlen=0)

    for table in (kparse.records, kparse.frames):
        rows = table(capture)
        compare(
            f"{table.__name__} of {capture.name}",
            program(COMMAND, table.__name__, "--format", "ndjson", capture),
            Arrow=lambda rows=rows: drain(pyarrow.RecordBatchReader.from_stream(rows)),
            dicts=lambda rows=rows: drain(rows),
        )
    report = program(COMMAND, "report", "--format", "json", capture)
    compare(f"report on {capture.name}", report, Python=lambda: kparse.report(capture))


def main() -> None:
    warnings.simplefilter("ignore", kparse.CaptureWarning)
    print("| work | interface | ms | ms of the command | ratio |\n|---|---|---|---|---|")
    compare("import", program(sys.executable, "-c", "pass"), Python=program(sys.executable, "-c", "import kparse"))
    with tempfile.TemporaryDirectory() as folder:
        for topics in (1, 50_000):
            compare_messages(Path(folder), topics)
    compare_capture(TESTS / "data/captures/real/kafka4/b-acks1-snappy.pcap")
    compare_capture(Path(sys.argv[1]) if sys.argv[1:] else TESTS / "bench/busy-broker.pcap.zst")


if __name__ == "__main__":
    main()
