#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Times every command on traffic of many shapes, at one size and at ten times that size.

  run.py KPARSE                                   all commands on all shapes: about 12 CPU minutes
  run.py KPARSE --shape names --task 'report*'    a part of the table
  run.py KPARSE --against OLD                     also another build, run in turns with the first
  run.py KPARSE --plugin kparse.so --lua kparse.lua --task 'plugin*' --task 'lua*'
  run.py --write wide 10 wide.pcap                only write one input

Each row has the CPU seconds and the peak MiB at both sizes, and two ratios:

  growth   the larger run's time over the smaller run's, without start-up. 10 is linear. It is left out if the smaller
           run is too short to judge
  ratio    the larger run's time over its baseline's: `report --brief` for commands that read captures, tshark's
           built-in dissector for the plugin and the Lua file, and `cat` for the rest

A `!` marks a row whose time or memory grew more than 15 times. Such a row is first measured again, because one slow
run on a shared machine is common; the least time counts. A `>` marks a run that reached --cap.
Exit status: 1 if a row of KPARSE has either mark or failed.

tshark gets inputs of a fifth of the size. No peak is below this script's own 17 MiB. Except for TLS, the same arguments
always give the same bytes. TLS needs the openssl command. The proxy talks to a mock on the loopback interface.
"""

import argparse
import fnmatch
import multiprocessing
import os
import resource
import shutil
import signal
import socket
import subprocess
import sys
import tempfile
from collections.abc import Callable, Iterable, Sequence
from dataclasses import dataclass
from pathlib import Path

from network import Network
from shapes import SCHEMAS, SHAPES, play, write_capture, write_message
from tasks import TASKS, Task, named

MOST_GROWTH, MOST_RUNS = 15, 4


@dataclass(frozen=True, order=True)
class Cost:
    seconds: float
    mib: float
    status: int

    @property
    def capped(self) -> bool:
        return self.status == -signal.SIGKILL

    def shown(self) -> str:
        return f"{'>' if self.capped else ''}{self.seconds:.2f}"


@dataclass(frozen=True)
class Row:
    small: Cost
    large: Cost
    baseline: Cost
    start_up: float

    @property
    def growth(self) -> float | None:
        work = self.small.seconds - self.start_up
        measurable = work > max(0.01, self.start_up / 4) and not self.small.capped
        return (self.large.seconds - self.start_up) / work if measurable else None

    @property
    def too_steep(self) -> bool:
        return max(self.growth or 0, self.large.mib / self.small.mib) > MOST_GROWTH

    @property
    def failed(self) -> bool:
        return self.large.status not in (0, 1, 3)  # 1 and 3 are verdicts on the traffic

    def shown(self) -> str:
        growth = f"{self.growth:.1f}" if self.growth else "-"
        return (
            f"{self.small.shown():>7}{self.large.shown():>8}{self.small.mib:6.0f}{self.large.mib:6.0f} {growth:>6}"
            f"{'!' if self.too_steep else ' '}{self.large.seconds / self.baseline.seconds:7.1f}"
            + (f"  status {self.large.status}" if self.failed and not self.large.capped else "")
        )


def in_child(function: Callable[..., None], *arguments: object) -> None:
    """A command inherits this process's peak memory, so inputs are made elsewhere."""
    child = multiprocessing.get_context("fork").Process(target=function, args=arguments)
    child.start()
    child.join()


class Bench:
    """Measures one build."""

    def __init__(self, kparse: str, options: argparse.Namespace, folder: Path) -> None:
        self.kparse, self.options, self.folder = kparse, options, folder
        self.costs: dict[tuple[str, str, int], Cost] = {}
        self.start_up: dict[str, float] = {}
        folder.chmod(0o755)
        (folder / "schemas").mkdir(exist_ok=True)
        for name, text in SCHEMAS.items():
            (folder / "schemas" / name).write_text(text)

    def program(self, task: Task) -> list[str]:
        who = task.name.split()[0]
        if who == "cat":
            return ["cat"]
        if who not in ("built-in", "plugin", "lua"):
            return [self.kparse]
        plugins = self.folder / f"plugins-{who}"
        if who == "plugin" and not plugins.exists():
            banner = subprocess.run(["tshark", "--version"], capture_output=True, text=True, check=True).stdout
            place = plugins / ".".join(banner.split()[2].split(".")[:2]) / "epan"
            place.mkdir(parents=True)
            shutil.copy(self.options.plugin, place)
        script = ["-X", f"lua_script:{shutil.copy(self.options.lua, self.folder)}"] if who == "lua" else []
        # Wireshark loads no plugin or script for root.
        user = "setpriv --reuid=65534 --regid=65534 --clear-groups".split() if os.geteuid() == 0 else []
        return [*user, "env", f"HOME={self.folder}", f"WIRESHARK_PLUGIN_DIR={plugins}", "tshark", *script]

    def run(self, line: Sequence[str], during: Callable[[subprocess.Popen[bytes]], None] | None = None) -> Cost:
        def limit() -> None:
            resource.setrlimit(resource.RLIMIT_CPU, (self.options.cap, self.options.cap))
            resource.setrlimit(resource.RLIMIT_AS, (8 << 30, 8 << 30))

        errors = subprocess.PIPE if during else subprocess.DEVNULL
        process = subprocess.Popen(line, cwd=self.folder, stdout=subprocess.DEVNULL, stderr=errors, preexec_fn=limit)
        if during:
            during(process)
        _, status, usage = os.wait4(process.pid, 0)
        process.returncode = os.waitstatus_to_exitcode(status)
        return Cost(usage.ru_utime + usage.ru_stime, usage.ru_maxrss / 1024, process.returncode)

    def run_proxy(self, line: list[str], shape: str, n: int) -> Cost:
        def during(process: subprocess.Popen[bytes]) -> None:
            assert process.stderr
            listener.accept()[0].close()  # The proxy first checks that it can reach the broker.
            port = int(process.stderr.readline().split(b"127.0.0.1:")[1].split()[0].strip(b",.;"))
            in_child(play, shape, n, listener, port)
            process.terminate()
            process.stderr.read()

        with socket.create_server(("127.0.0.1", 0)) as listener:
            listener.settimeout(20)
            return self.run([*line, f"127.0.0.1:{listener.getsockname()[1]}", "--listen", "0"], during)

    def prepare(self, task: Task, shape: str, n: int) -> str:
        """Writes the task's inputs, and returns their name without a suffix."""
        stem = self.folder / f"{shape}-{n}"
        if "IN.pcap" in task.words and not stem.with_suffix(".pcap").exists():
            in_child(write_capture, shape, n, stem.with_suffix(".pcap"))
        if "IN-tls" in task.words and not Path(f"{stem}-tls.pcap").exists():
            in_child(write_capture, shape, n, Path(f"{stem}-tls.pcap"), True)
        if task.baseline == "cat message" and not stem.with_suffix(".bin").exists():
            in_child(write_message, shape, n, stem)
        if task.after:
            self.cost(named(task.after), shape, n)
        return stem.name

    def cost(self, task: Task, shape: str, n: int, again: bool = False) -> Cost:
        key = task.name, shape, n
        if key in self.costs and not again:
            return self.costs[key]
        stem = self.prepare(task, shape, n)
        (self.folder / "out").unlink(missing_ok=True)
        # One build may not read what another saved.
        saved = f"{stem}-{'new' if self.kparse == self.options.kparse else 'old'}"
        words = task.words.replace("SAVED", saved).replace("OUT", "out").replace("IN", stem).split()
        line = self.program(task) + words
        cost = self.run_proxy(line, shape, n) if words[0] == "proxy" else self.run(line)
        self.costs[key] = min(cost, self.costs.get(key, cost))
        return self.costs[key]

    def idle(self, task: Task) -> float:
        """The time that the task's program needs to start."""
        who = " ".join(program := self.program(task))
        if who not in self.start_up:
            Network(self.folder / "empty.pcap").finish()
            words = ["-r", "empty.pcap"] if "tshark" in program else ["--version"]
            self.start_up[who] = min(self.run(program + words).seconds for _ in range(3))
        return self.start_up[who]

    def row(self, task: Task, shape: str) -> Row:
        n = round(1000 * self.options.scale / (5 if "-r" in task.words.split() else 1))  # tshark gets a fifth.
        for run in range(1, max(MOST_RUNS, self.options.runs) + 1):
            small, large = (self.cost(task, shape, size, again=run > 1) for size in (n, 10 * n))
            row = Row(small, large, self.cost(named(task.baseline), shape, 10 * n), self.idle(task))
            is_doubtful = row.too_steep and not large.capped and self.kparse == self.options.kparse
            if run >= self.options.runs and not is_doubtful:
                break
        return row


def matches(name: str, patterns: Iterable[str] | None) -> bool:
    return not patterns or any(fnmatch.fnmatch(name, pattern) for pattern in patterns)


def main() -> int:
    shapes = "\n".join(f"  {name:10}{shape.__doc__}" for name, shape in SHAPES.items())
    parser = argparse.ArgumentParser(
        description=__doc__, epilog="shapes:\n" + shapes, formatter_class=argparse.RawDescriptionHelpFormatter
    )
    parser.add_argument("kparse", nargs="?", type=os.path.abspath, help="the command's path")
    parser.add_argument("--against", type=os.path.abspath, metavar="OLD", help="another build of the command")
    parser.add_argument("--plugin", type=Path, help="kparse.so, to time it in tshark")
    parser.add_argument("--lua", type=Path, help="kparse.lua, to time it in tshark")
    parser.add_argument("--shape", action="append", metavar="GLOB", help="only these shapes")
    parser.add_argument("--task", action="append", metavar="GLOB", help="only these tasks")
    parser.add_argument("--scale", type=float, default=1, help="multiplies the sizes (default: 1)")
    parser.add_argument("--runs", type=int, default=1, help="runs of each row; the least time counts (default: 1)")
    parser.add_argument("--cap", type=int, default=15, help="CPU seconds for one run (default: 15)")
    parser.add_argument("--keep", type=Path, metavar="FOLDER", help="keep the inputs here for the next run")
    parser.add_argument("--write", nargs=3, metavar=("SHAPE", "SCALE", "FILE"))
    options = parser.parse_args()
    if options.write:
        write_capture(options.write[0], round(1000 * float(options.write[1])), Path(options.write[2]))
        return 0
    if not options.kparse:
        parser.error("give the path of kparse")
    absent = {"plugin": not options.plugin, "lua": not options.lua, "built-in": not (options.plugin or options.lua)}
    tasks = [t for t in TASKS if matches(t.name, options.task) and not absent.get(t.name.split()[0])]
    builds = [path for path in (options.kparse, options.against) if path]
    columns = f"{'s':>7}{'s x10':>8}{'MiB':>6}{'x10':>6} {'growth':>6} {'ratio':>7}"
    print(f"{'task':22}{'shape':10}" + "  |".join([columns] * len(builds)))
    status = 0
    with tempfile.TemporaryDirectory() as temporary:
        folder = (options.keep or Path(temporary)).resolve()
        folder.mkdir(exist_ok=True)
        benches = [Bench(path, options, folder) for path in builds]
        for shape in filter(lambda name: matches(name, options.shape), SHAPES):
            for task in filter(lambda t: shape in t.shapes, tasks):
                rows = [bench.row(task, shape) for bench in benches]
                print(f"{task.name:22}{shape:10}" + "  |".join(row.shown() for row in rows), flush=True)
                status |= rows[0].too_steep or rows[0].failed
    return status


if __name__ == "__main__":
    sys.exit(main())
