#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""instructions.py KPARSE [--write]: what `kparse report`, `lint` and `records` cost in instructions, beside the committed budget.

Counted by callgrind, so the machine's speed and load don't matter. Each sample is repeated, as conversations of other
ports: what 21 of them cost more than one is what traffic costs, without a program's start and warm-up. The budget (instructions.json) holds instructions per packet, per frame and per record of each
sample; more than 10 % above or below is a fault: a regression, or an improvement that nobody wrote down (--write does).
No budget may be above its figure in instructions_ceiling.json, which is never raised. --write records at most that figure.
Our code and the C library's are kept to their baseline; ISA-L (CRCs, gzip) has no such switch, so what it executes isn't counted.
Status 77: valgrind isn't there, or the build isn't the optimised one that the budget is for.
"""
import collections, json, os, re, shutil, struct, subprocess, sys, tempfile

from kit.packets import renumbered
from kit.tally import conclude

HERE = os.path.dirname(os.path.abspath(__file__))
SAMPLES = os.path.join(HERE, '..', '..', 'samples', 'captures')
BUDGET = os.path.join(HERE, 'instructions.json')
CEILING = os.path.join(HERE, 'instructions_ceiling.json')
NAMES = ['java-4.3-headers-lz4.pcap', 'otel-traceparent.pcap', 'kafka-0.8-message-sets.pcap', 'librdkafka-share-group.pcap']
CHATTY = os.path.join(HERE, 'one-record-batches.pcap')  # librdkafka and its mock cluster: the beginning of chatty
FETCHES = os.path.join(HERE, 'wide-fetches.pcap')  # a consumer of chatty: many partitions, all idle; a handshake was put in front
JAVA = os.path.join(SAMPLES, NAMES[0])
LINT = ['lint', '--no-config', '--fail-on', 'never']
REPORT = ['report', '--brief', '--format', 'json']
CASES = {name: (os.path.join(SAMPLES, name), REPORT, {}) for name in NAMES} | {
    'one-record-batches.pcap': (CHATTY, REPORT, {}),
    'one-record-batches.pcap, records': (CHATTY, ['records', '--format', 'ndjson'], {}),
    'wide-fetches.pcap': (FETCHES, REPORT, {}),
    'java-4.3-headers-lz4.pcap, default report': (JAVA, ['report', '--no-config'], {}),
    'one-record-batches.pcap, default report': (CHATTY, ['report', '--no-config'], {}),
    'java-4.3-headers-lz4.pcap, lint': (JAVA, LINT, {}),
    'one-record-batches.pcap, lint': (CHATTY, LINT, {}),
    # Were this no dearer, the tests that compare both ways would compare nothing.
    'one-record-batches.pcap, no short cuts': (CHATTY, REPORT, {'KPARSE_SHORT_CUTS': 'off'})}
TIMES = 21
TOLERANCE = 0.10
ENV = dict(os.environ, KPARSE_CPU='baseline', GLIBC_TUNABLES='glibc.cpu.hwcaps=-AVX512F,-AVX2,-AVX,-ERMS')


def by_object(profile):
    """The instructions of each program or library itself, from the lines of callgrind's output."""
    counts, name, of_call = collections.Counter(), '', False
    for line in profile:
        if line.startswith('ob='):
            name = os.path.basename(line[3:].strip())
        elif line[0].isdigit() and not of_call:
            counts[name] += int(line.split()[1])
        of_call = line.startswith('calls=')  # the next line has the callee's cost once more
    return counts


def instructions(command, environment):
    with tempfile.TemporaryDirectory() as folder:
        r = subprocess.run(['valgrind', '--tool=callgrind', f'--callgrind-out-file={folder}/out', '--compress-strings=no',
                            '--compress-pos=no', *command, '--threads', '1'], capture_output=True, text=True, env=ENV | environment)
        found = re.search(r'Collected : (\d+)', r.stderr)
        if r.returncode or not found:
            sys.exit(f'{command}: {r.stderr[-500:]}')
        with open(f'{folder}/out') as profile:
            counts = by_object(profile)
        if counts.total() != int(found[1]):
            sys.exit(f'{command}: the parts are {counts.total()} instructions, the whole {found[1]}')
        return sum(n for name, n in counts.items() if not name.startswith('libisal.'))


def repeated(data, times):
    """The capture so many times, one after the other: later clocks, other client ports and sequence numbers. Ethernet or raw IP."""
    order = '<' if data[:4] in (b'\xd4\xc3\xb2\xa1', b'\x4d\x3c\xb2\xa1') else '>'
    link = struct.unpack(order + 'I', data[20:24])[0] & 0xffff
    ip_at = {1: 14, 101: 0}[link]
    out = [data[:24]]
    for n in range(times):
        at = 24
        while at < len(data):
            seconds, fraction, size, wire = struct.unpack(order + '4I', data[at:at + 16])
            packet = bytearray(data[at + 16:at + 16 + size])
            at += 16 + size
            six = packet[ip_at] >> 4 == 6
            tcp = ip_at + (40 if six else (packet[ip_at] & 15) * 4)
            for where in (tcp, tcp + 2):
                port = int.from_bytes(packet[where:where + 2], 'big')
                if port > 20000:
                    packet[where:where + 2] = (20001 + (port - 20001 + n * 997) % 45000).to_bytes(2, 'big')
            out += [struct.pack(order + '4I', seconds + n * 3600, fraction, size, wire), renumbered(link, packet, n)]
    return b''.join(out)


def exceeds(figures, limits):
    return any(what not in limits or n > limits[what] for what, n in figures.items())


def check_ceiling(budget):
    """Prints and counts the budgets that are above their ceiling, or have none."""
    with open(CEILING) as f:
        ceiling = json.load(f)
    wrong = [name for name, figures in budget.items() if exceeds(figures, ceiling.get(name, {}))]
    for name in wrong:
        print(f'WRONG {name}: the budget is above its ceiling.')
    return len(wrong)


def capped(measured):
    with open(CEILING) as f:
        ceiling = json.load(f)
    return {name: {what: min(n, ceiling.get(name, {}).get(what, n)) for what, n in figures.items()}
            for name, figures in measured.items()}


def main():
    kparse = sys.argv[1]
    with open(BUDGET) as f:
        budget = json.load(f)
    if '--write' not in sys.argv and check_ceiling(budget):
        return 1
    if not shutil.which('valgrind'):
        print('skipped: no valgrind')
        return 77
    measured = {}
    for name, (path, command, environment) in CASES.items():
        data = open(path, 'rb').read()
        count, seen = {}, {}
        for times in (1, TIMES):
            with tempfile.NamedTemporaryFile(suffix='.pcap') as f:
                f.write(repeated(data, times))
                f.flush()
                count[times] = instructions([kparse, *command, f.name], environment)
                seen[times] = json.loads(subprocess.check_output([kparse, *REPORT, f.name]))['seen']
        one, all_ = seen[1], seen[TIMES]
        for what in ('packets', 'requests', 'responses', 'records'):
            if all_[what] != TIMES * one[what]:
                sys.exit(f'{name}: {all_[what]} {what} in {TIMES} times {one[what]}')
        cost = (count[TIMES] - count[1]) / (TIMES - 1)
        measured[name] = {'perPacket': round(cost / one['packets']), 'perFrame': round(cost / (one['requests'] + one['responses']))}
        if one['records']:
            measured[name]['perRecord'] = round(cost / one['records'])
    if '--write' in sys.argv:
        budget = capped(measured)
        for name in measured:
            if budget[name] != measured[name]:
                print(f'{name}: the count is above its ceiling, so the ceiling is recorded')
        with open(BUDGET, 'w') as f:
            json.dump(budget, f, indent=2)
            f.write('\n')
        if check_ceiling(budget):
            return 1
    wrong = 0
    for name, figures in measured.items():
        for what, now in figures.items():
            was = budget[name][what]
            off = now / was - 1
            bad = abs(off) > TOLERANCE
            wrong += bad
            print(f'{"WRONG " if bad else ""}{name} {what}: {now}, budget {was} ({off:+.1%})')
    return conclude(sum(map(len, measured.values())), wrong)


if __name__ == '__main__':
    sys.exit(main())
