#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Times kparse::protocol, kafka-clients and franz-go on the same frames, and prints a Markdown table.

It needs a configured build with the kparse command, zstd, Java 25, Maven and Go 1.27. pom.xml and franz/go.mod pin
the peers, which are fetched on the first run. Exit status: 0, or 1 if a step failed or the readers disagree.

Each reader decodes a frame's header and body, checks each batch's CRC, decompresses it, and visits every record and
header. The timed loop adds up the offsets and the sizes of keys, values and header values. It counts the header keys
that are not empty, because Java knows their size only in characters.

  kparse         for_each_record_in_request() and for_each_record_in_response(), with a reused Scratch.
  kafka-clients  ProduceRequestData or FetchResponseData, ensureValid(), and streamingIterator() with a reused
                 BufferSupplier, as in its consumer, but without deserializers and ConsumerRecords. Its API copies a
                 header's key and value. Only the reading thread is timed, so garbage collection and the JIT are free.
  franz-go kgo   kmsg's UnsafeReadFrom() into a reused message, then kgo.ProcessFetchPartition(), as in its consumer,
                 with pools for records and decompressed bytes. Garbage collection is timed.
  franz-go kmsg  The same, but with a loop of our own over kmsg.RecordBatch and one reused kmsg.Record, in place of
                 ProcessFetchPartition(). It copies no string, and is the fastest way through franz-go's public API.

The frames come from captures of real clusters, with one exception. The repository has only a few frames with xerial
batches, and hardly any batch among them has ten records. So the cases marked "recompressed" are the medium and large
plain frames after kafka-clients has compressed their batches. The large batches have no headers, and their values
repeat, so they compress unusually well. In the other cases, a record has 0.8 to 2.3 headers on average. Each case has
100 frames, except that small xerial batches have 20 requests and one response. All readers must see the same records,
and reject a wrong CRC.

A reader is a process that answers each line "FILE ROUNDS" with one line: the CPU nanoseconds and the sum for reading
the file that often, or for 0 rounds the numbers of records and headers and a digest, or "error" and a reason.
In a file, each frame follows its API key and version, which have two bytes each.
"""

import argparse
import contextlib
import os
import statistics
import subprocess
import sys
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path

from frames import frames_with_records

HERE = Path(__file__).resolve().parent
TESTS = HERE.parents[1]
RECORDS_IN_A_BATCH = {"small": range(1, 10), "medium": range(10, 100), "large": range(100, 2**31)}
CAPTURES = {
    ("small", "none"): ["data/captures/incidents/healthy-a.pcap.zst"],
    ("medium", "none"): ["bench/busy-broker.pcap.zst"],
    ("large", "none"): ["bench/busy-broker.pcap.zst"],
    ("small", "snappy"): [f"data/captures/real/kafka4/b-{run}.pcap" for run in ("acks1-snappy", "txn-tv1", "txn-tv2")],
}
FRAMES_IN_A_CASE = 100
TURN_NS = 5_000_000
WARM_UP_TURNS = {"kafka-clients": 100}  # for each case
# A young generation that fits in the cache was faster than the default, with this collector or another.
JAVA = ["java", "-XX:+UseSerialGC", "-Xmn2m", "-cp", "lib/*:classes"]
WRONG_CRC = "wrong-crc"


@dataclass
class Case:
    title: str
    file: str
    frames: int
    records: int = 0
    headers: int = 0


class Reader:
    def __init__(self, name: str, process: "subprocess.Popen[str]") -> None:
        self.name, self.process = name, process
        self.rounds: dict[str, int] = {}

    def ask(self, file: str, rounds: int) -> str:
        assert self.process.stdin
        assert self.process.stdout
        print(file, rounds, file=self.process.stdin, flush=True)
        return self.process.stdout.readline().strip() or sys.exit(f"{self.name} ended on {file}")

    def numbers(self, file: str, rounds: int) -> tuple[int, ...]:
        answer = self.ask(file, rounds)
        if answer.startswith("error"):
            sys.exit(f"{self.name} on {file}: {answer}")
        return tuple(map(int, answer.split()))

    def turn(self, file: str) -> tuple[float, int]:
        """Reads the file for about TURN_NS. Returns the nanoseconds and the sum of one round."""
        rounds = self.rounds.get(file, 1)
        spent, total = self.numbers(file, rounds)
        self.rounds[file] = max(round(TURN_NS * rounds / max(spent, 1000)), 1)
        return spent / rounds, total // rounds


def run(*command: str | Path, folder: Path) -> None:
    done = subprocess.run(command, cwd=folder, capture_output=True, text=True, check=False)
    if done.returncode != 0:
        sys.exit(f"{' '.join(map(str, command))} failed\n{done.stdout}{done.stderr}")


def build_peers(work: Path) -> None:
    fetched, pom = work / "lib/pom.xml", (HERE / "pom.xml").read_text()
    if not fetched.exists() or fetched.read_text() != pom:
        for jar in work.glob("lib/*.jar"):
            jar.unlink()
        goal = "org.apache.maven.plugins:maven-dependency-plugin:2.8:copy-dependencies"
        run("mvn", "-q", "-B", "-f", HERE / "pom.xml", f"-DoutputDirectory={work / 'lib'}", goal, folder=work)
        fetched.write_text(pom)
    run("javac", "-cp", "lib/*", "-d", "classes", *HERE.glob("*.java"), folder=work)
    run("go", "build", "-buildvcs=false", "-o", work / "franz", ".", folder=HERE / "franz")


def write_cases(kparse: Path, work: Path) -> list[Case]:
    paths = {path for paths in CAPTURES.values() for path in paths}
    found = {path: list(frames_with_records(kparse, TESTS / path)) for path in paths}
    (work / WRONG_CRC).write_bytes(found[CAPTURES["small", "none"][0]][0].stored_with_wrong_crc())

    def case(api: str, size: str, codec: str) -> Case:
        frames = [frame for path in CAPTURES[size, codec] for frame in found[path] if frame.api == api]
        fitting = [frame for frame in frames if frame.has_only(codec, RECORDS_IN_A_BATCH[size])]
        count = min(len(fitting), FRAMES_IN_A_CASE) or sys.exit(f"no {api} frame has {size} {codec} batches")
        file = f"{api}-{size}-{codec}"
        (work / file).write_bytes(b"".join(fitting[i * len(fitting) // count].stored() for i in range(count)))
        return Case(f"{api}, {size}, {'plain' if codec == 'none' else codec}", file, count)

    def recompressed(plain: Case) -> Case:
        file = plain.file.replace("none", "snappy")
        run(*JAVA, "Recompress", plain.file, file, folder=work)
        return Case(plain.title.replace("plain", "snappy (recompressed)"), file, plain.frames)

    apis = "Produce", "Fetch"
    larger_plain = [case(api, size, "none") for size in ("medium", "large") for api in apis]
    small_plain, small_snappy = ([case(api, "small", codec) for api in apis] for codec in ("none", "snappy"))
    return [*small_plain, *larger_plain, *small_snappy, *map(recompressed, larger_plain)]


@contextlib.contextmanager
def started_readers(build: Path, work: Path) -> Iterator[list[Reader]]:
    commands: dict[str, list[str]] = {
        "kparse": [str(build / "tests/peers_reader")],
        "kafka-clients": [*JAVA, "Reader"],
        "franz-go kgo": [str(work / "franz"), "kgo"],
        "franz-go kmsg": [str(work / "franz"), "kmsg"],
    }
    environment = {**os.environ, "GOMAXPROCS": "1"}  # Idle threads of Go's collector would add CPU time.
    with contextlib.ExitStack() as stack:
        readers = []
        for name, command in commands.items():
            pipe = subprocess.PIPE
            process = subprocess.Popen(command, cwd=work, env=environment, stdin=pipe, stdout=pipe, text=True)
            readers.append(Reader(name, stack.enter_context(process)))
        yield readers


def verify(readers: list[Reader], cases: list[Case]) -> None:
    for reader in readers:
        answer = reader.ask(WRONG_CRC, 1)
        if not answer.startswith("error") or "crc" not in answer.lower():
            sys.exit(f"{reader.name} did not report a wrong CRC: {answer}")
    for case in cases:
        seen = {reader.name: reader.numbers(case.file, 0) for reader in readers}
        if len(set(seen.values())) != 1:
            sys.exit(f"{case.title}: the records, headers or digests differ: {seen}")
        case.records, case.headers, _ = seen["kparse"]


def measure(readers: list[Reader], cases: list[Case], turns: int) -> dict[str, list[list[float]]]:
    """Returns for each case and turn the nanoseconds that each reader took for one round."""
    for reader in readers:
        for case in cases * WARM_UP_TURNS.get(reader.name, 3):
            reader.turn(case.file)
    times: dict[str, list[list[float]]] = {case.file: [] for case in cases}
    for case in cases * turns:
        spent, sums = zip(*(reader.turn(case.file) for reader in readers), strict=True)
        if len(set(sums)) != 1:
            sys.exit(f"{case.title}: the sums of the timed loops differ: {sums}")
        times[case.file].append(list(spent))
    return times


def print_table(names: list[str], cases: list[Case], times: dict[str, list[list[float]]], work: Path) -> None:
    print("Median CPU nanoseconds for a record. All readers saw the same records, and rejected a wrong CRC.")
    print("The ratio is the median of the turns' ratios, with its quartiles.\n")
    columns = ["case", "frames", "bytes in a frame", "records in a frame", "headers in a record", *names]
    columns.append("fastest peer / kparse")
    print(f"| {' | '.join(columns)} |\n{'|---' * len(columns)}|")
    for case in cases:
        medians = [statistics.median(column) for column in zip(*times[case.file], strict=True)]
        fastest = medians.index(min(medians[1:]), 1)
        low, ratio, high = statistics.quantiles(turn[fastest] / turn[0] for turn in times[case.file])
        size = (work / case.file).stat().st_size / case.frames - 4
        cells = [case.title, str(case.frames), f"{size:,.0f}"]
        cells += [f"{case.records / case.frames:.1f}", f"{case.headers / case.records:.1f}"]
        cells += [f"{median / case.records:,.0f}" for median in medians]
        print(f"| {' | '.join(cells)} | {ratio:.2f} ({low:.2f} to {high:.2f}) |")


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("build", type=Path, help="the build folder, such as build/release")
    parser.add_argument("--turns", type=int, default=51, help="turns of each reader for each case (default: 51)")
    options = parser.parse_args()
    if options.turns < 3:
        parser.error("--turns must be at least 3")
    build = options.build.resolve()
    if not (build / "bin/kparse").exists():
        parser.error(f"{options.build} has no bin/kparse: build it first")
    work = build / "tests/peers"
    work.mkdir(parents=True, exist_ok=True)
    run("cmake", "--build", build, "--target", "peers_reader", folder=work)
    build_peers(work)
    cases = write_cases(build / "bin/kparse", work)
    # The timed processes are new ones, so that the JIT compiles them without the digest.
    with started_readers(build, work) as readers:
        verify(readers, cases)
    with started_readers(build, work) as readers:
        times = measure(readers, cases, options.turns)
    print_table([reader.name for reader in readers], cases, times, work)


if __name__ == "__main__":
    try:
        main()
    except (FileNotFoundError, subprocess.CalledProcessError) as error:
        sys.exit(str(error))
