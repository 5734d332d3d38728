#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""threads.py KPARSE CAPTURE...: what a second thread gains, beside what the machine's second processor is worth.

A virtual machine's processors may share their cores with others. Two reports of one thread each, side by side, have nothing
in common: how much more they get done than one alone is about as much as two threads can. Medians of interleaved runs.
A folder is timed with the full report and --separate.

The manual's figure is for this folder:

  mkdir build/forty
  for n in $(seq 40); do cp tests/data/captures/incidents/healthy-a.pcap.zst build/forty/$n.pcap.zst; done
  tests/bench/threads.py build/release/bin/kparse build/forty
"""
import os, statistics, subprocess, sys, time

RUNS, FOLDER_RUNS = 21, 5


def seconds(commands):
    begun = time.perf_counter()
    running = [subprocess.Popen(c, stdout=subprocess.DEVNULL) for c in commands]
    if any([p.wait() for p in running]):
        sys.exit(f'{commands[0]} failed')
    return time.perf_counter() - begun


if len(sys.argv) < 3:
    sys.exit(__doc__)
print('| capture | two threads | two processes |\n|---|---|---|')
for capture in sys.argv[2:]:
    is_folder = os.path.isdir(capture)
    options = ['--separate', '--table', 'summary', '--quiet'] if is_folder else ['--brief', '--format', 'json']
    one, two = ([sys.argv[1], 'report', *options, '--threads', n, capture] for n in '12')
    runs = [[seconds(commands) for commands in ([one], [two], [one, one])] for _ in range(FOLDER_RUNS if is_folder else RUNS)]
    alone, threads, processes = map(statistics.median, zip(*runs))
    print(f'| {os.path.basename(capture)} | {alone / threads:.2f} | {2 * alone / processes:.2f} |', flush=True)
