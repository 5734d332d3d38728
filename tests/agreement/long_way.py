#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""long_way.py KPARSE [CAPTURE...]: no byte of a report, of records or of findings depends on the short cuts, on the
processor or on threads. Without captures: of one made here, of many producers that pipeline small requests and of
consumers of mostly idle partitions, where the offsets of the records are known too.
The last line is "N checked, N wrong"."""
import base64, json, random, subprocess, sys, tempfile

from ways import compare

COMMANDS = (['report', '--format', 'json'], ['records', '--format', 'ndjson'], ['lint', '--format', 'ndjson'])
SLOWEST = ('1', {'KPARSE_SHORT_CUTS': 'off', 'KPARSE_CPU': 'baseline'})
OTHERS = (('1', {}), ('2', {}), ('7', {}))
IDS = {name: base64.urlsafe_b64encode(name.encode().ljust(16)).decode().rstrip('=') for name in ('orders', 'bills', '_own')}
METADATA = {'request': 'Metadata', 'version': 12, 'answer': {'topics': [{'name': n, 'topicId': i} for n, i in IDS.items()]}}
kparse = sys.argv[1]


def producer(number, expected):
    """`expected` gets each record's value, with its topic, partition and offset."""
    version, acks = random.choice([3, 7, 9, 13]), random.choice([-1, -1, 1, 0])
    topic = {'topicId': IDS['orders']} if version >= 13 else {'name': 'orders'}
    steps = [METADATA]
    for n in range(12):
        asked, answered = [], []
        for partition in random.sample(range(5), random.choice([1, 1, 1, 3])):
            base, error = random.randrange(1000), random.choice([0] * 9 + [6])
            values = [f'{number} {n} {partition} {i}' for i in range(random.choice([1, 1, 1, 2]))]
            for i, value in enumerate(values):
                expected[value] = 'orders', partition, base + i if acks and not error else None
            headers = [['content-type', random.choice(['text/plain'] * 30 + ['text"plain', 'text'])]]
            asked.append({'index': partition, 'records': [{'records': [{'value': v, 'headers': headers} for v in values]}]})
            answered.append({'index': partition, 'errorCode': error, 'baseOffset': base})
        steps.append({'request': 'Produce', 'version': version, 'body': {'acks': acks, 'topicData': [topic | {'partitionData': asked}]}})
        if acks:
            random.shuffle(answered)
            steps[-1] |= {'answer': {'responses': [topic | {'partitionResponses': answered}]}, 'pipelined': True, 'took': '5ms'}
    return {'clientId': f'producer-{number % 3}', 'mss': random.choice([100, 1448]), 'steps': steps}


def consumer(number, expected):
    version = [4, 11, 12, 13, 16][number % 5]
    steps = [METADATA]
    for n in range(10):
        asked, answered = [], []
        for name in random.sample(list(IDS), random.randint(1, 3)):
            topic = {'topicId': IDS[name]} if version >= 13 else {'topic': name}
            partitions = random.sample(range(200), random.randint(2, 6))
            asked.append(topic | {'partitions': [{'partition': p} for p in partitions]})
            answered.append(topic | {'partitions': []})
            for partition in partitions[1:]:
                base = random.randrange(1000)
                values = [f'fetched {number} {n} {name} {partition} {i}' for i in range(random.choice([0, 0, 0, 1, 1, 3]))]
                expected.update({value: (name, partition, base + i) for i, value in enumerate(values)})
                batch = {'baseOffset': base, 'codec': random.choice(['none', 'none', 'lz4']), 'records': [{'value': v} for v in values]}
                answered[-1]['partitions'].append({'partitionIndex': partition, 'records': [batch] if values else random.choice([[], None])})
        steps.append({'request': 'Fetch', 'version': version, 'body': {'maxWaitMs': 10, 'topics': asked},
                      'answer': {'responses': answered}, 'took': '10ms'})
    return {'clientId': f'consumer-{number % 4}', 'steps': steps}


def make_capture(folder):
    random.seed(1)
    expected = {}
    script, capture = folder + '/script.json', folder + '/capture.pcapng'
    with open(script, 'w') as f:
        producers = [producer(n, expected) for n in range(150)]  # enough for the look ahead
        json.dump({'connections': producers + [consumer(n, expected) for n in range(20)]}, f)
    subprocess.run([kparse, 'craft', script, '--output', capture], check=True)
    lines = [json.loads(line) for line in subprocess.check_output([kparse, *COMMANDS[1], capture]).splitlines()]
    assert sorted((r['value'], (r['topic'], r['partition'], r['offset'])) for r in lines) == sorted(expected.items())
    return capture


with tempfile.TemporaryDirectory() as work:
    commands = [[kparse, *words, name, '--quiet'] for name in sys.argv[2:] or [make_capture(work)] for words in COMMANDS]
    sys.exit(0 if compare(commands, [SLOWEST, *OTHERS]) else 1)
