#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""same_output.py KPARSE: frames of many packets, which threads share, and runs of like records, which have short cuts.
The numbers are those that went in, and no output depends on threads or on the processor."""
import gzip, json, os, random, re, resource, select, subprocess, sys, tempfile, time

from kit.linux_only import has_linux
from ways import compare, with_threads

random.seed(1)
GOOD = '00-' + '1' * 32 + '-' + '2' * 16 + '-01'
written = []


def batch():
    records = []
    for _ in range(random.choice([1, 3, 40])):
        trace = GOOD if random.random() < .9 else random.choice([GOOD[:-1] + 'X', GOOD[:-1] + '"', 'short'])
        value = {'text': '{"n":%d}' % random.randrange(1000), 'times': random.choice([1, 30, 300])}
        records.append({'value': value, 'headers': [['traceparent', trace], ['n', str(random.randrange(10))]]})
    written.extend(records)
    return {'codec': random.choice(['none', 'none', 'lz4', 'gzip']), 'records': records}


def produce(batches):
    partitions = [{'index': n, 'records': [b]} for n, b in enumerate(batches)]
    return {'request': 'Produce', 'version': 9, 'body': {'acks': 0, 'topicData': [{'name': 't', 'partitionData': partitions}]}}


def run(*arguments, **environment):
    return subprocess.run([sys.argv[1], *arguments], capture_output=True, text=True, check=True, env=os.environ | environment)


steps = [produce([batch() for _ in range(random.randint(1, 4))]) for _ in range(400)]
intact = list(written)  # Lint does not judge the records of a batch with a wrong CRC.
steps.append(produce([batch() | {'crcValid': False}]))
with tempfile.TemporaryDirectory() as folder:
    script, capture = folder + '/script.json', folder + '/capture.pcapng'
    with open(script, 'w') as f:
        json.dump({'mss': 1448, 'steps': steps}, f)
    run('craft', script, '--output', capture)

    report = ['report', '--format', 'json', capture]
    one = run(*report, '--threads', '1').stdout
    seen = json.loads(one)['seen']
    assert (seen['records'], seen['crcBad']) == (len(written), 1), seen
    assert compare([[sys.argv[1], *report]], with_threads(1, 2, 3, 8))
    assert os.path.getsize(capture) > 4 << 20  # threads read on their own from the second MiB on
    data = open(capture, 'rb').read()
    with gzip.open(capture + '.gz', 'wb', 1) as f:
        f.write(data)
    assert json.loads(run(*report[:-1], capture + '.gz', '--threads', '3').stdout)['seen'] == seen

    # Whichever thread waits for the pipe, an interrupt ends the reading.
    for size in range(2 << 20, 4 << 20, 270_000):
        with subprocess.Popen([sys.argv[1], *report[:-1], '--threads', '3', '-'], stdin=subprocess.PIPE, stdout=subprocess.PIPE, bufsize=0) as p:
            p.stdin.write(data[:size])
            time.sleep(.1)
            p.terminate()
            assert select.select([p.stdout], [], [], 60)[0] and json.load(p.stdout)['seen']['records'] > 0

    assert run(*report, KPARSE_CPU='baseline').stdout == one

    # A thread's stack is as large as the limit says: none can start.
    def no_threads():
        resource.setrlimit(resource.RLIMIT_STACK, (1 << 30, 1 << 30))
        resource.setrlimit(resource.RLIMIT_AS, (1 << 29, 1 << 29))
    if has_linux('RLIMIT_AS') and b'__asan_init' not in open(sys.argv[1], 'rb').read() and resource.getrlimit(resource.RLIMIT_STACK)[1] < 0:
        assert subprocess.check_output([sys.argv[1], *report, '--threads', '8'], text=True, preexec_fn=no_threads) == one

    lines = run('records', '--format', 'ndjson', capture)
    assert [(r['value'], r['headers']) for r in map(json.loads, lines.stdout.splitlines())] == [
        (r['value']['text'] * r['value']['times'], r['headers']) for r in written]
    assert '1 batch with a wrong CRC' in lines.stderr, lines.stderr
    assert run('records', '--format', 'ndjson', capture, KPARSE_CPU='baseline').stdout == lines.stdout

    findings = json.loads(run(*report, '--lint').stdout)['findings']
    linted = json.loads(run('lint', '--format', 'json', capture).stdout)['findings']
    for finding in linted:  # A report has no bytes of records.
        for mistake in finding.get('mistakes') or []:
            mistake.update(expected='', excerpt='*' * len(mistake['excerpt']))
        finding['message'] = re.sub(r': ".*"(?= \()', '', finding['message'])
    assert findings == linted
    assert [f['count'] for f in findings if f['rule'] == 'KP-HDR-TRACE-BAD'] == [sum(r['headers'][0][1] != GOOD for r in intact)]
