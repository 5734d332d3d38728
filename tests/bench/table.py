#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""table.py RUN.json...: the ratios of runs of the comparison beside their goals, in Markdown; a missed one is bold."""
import json, sys

CODECS = ('snappy', 'lz4', 'zstd')
CAPTURES = ('none', *CODECS, 'gzip', 'chatty', 'many')
# Heading; which time over which; the goal is an upper bound; goals by capture.
COLUMNS = (
    ('`report` / refwalk', 'report', 'refwalk', True,
     {'none': 1.5, 'gzip': .75, 'chatty': 2, 'many': 2} | dict.fromkeys(CODECS, 1.15)),
    ('one thread / two', 'report', 'report -j2', False, {'none': 1.25, 'gzip': 1.7} | dict.fromkeys(CODECS, 1.7)),
    ('`records` / refwalk `--json`', 'records', 'refwalk --json', True, dict.fromkeys(CAPTURES, 1.5)),
    ('tshark `io,stat` / `report`', 'tshark io,stat', 'report', False, {'none': 40}),
    ('tshark export / `records`', 'tshark records', 'records', False, {'none': 60}))


def cell(times, over, under, at_most, goal):
    def shown(ratio):
        text = f'{ratio:.2f}' if ratio < 10 else f'{ratio:.0f}'
        return f'**{text}**' if goal and (ratio > goal if at_most else ratio < goal) else text
    ratios = ', '.join(shown(t[over] / t[under]) for t in times if over in t)
    return f'{ratios} ({"≤" if at_most else "≥"} {goal})' if ratios and goal else ratios


runs = [json.load(open(name)) for name in sys.argv[1:]]
print('| capture | ' + ' | '.join(column[0] for column in COLUMNS) + ' |')
print('|---' * (1 + len(COLUMNS)) + '|')
for capture in dict.fromkeys([*CAPTURES, *(name for run in runs for name in run)]):
    if times := [run[capture]['seconds'] for run in runs if capture in run]:
        print(f'| {capture} | ' + ' | '.join(cell(times, *column[1:4], column[4].get(capture)) for column in COLUMNS) + ' |')
