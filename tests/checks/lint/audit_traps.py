#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""audit_traps.py KPARSE: the scripts of audits/, crafted and audited through a pipe."""
import json, pathlib, subprocess, sys


def audit(name, target='4.0'):
    script = pathlib.Path(__file__).parent / 'audits' / (name + '.yaml')
    capture = subprocess.check_output([sys.argv[1], 'craft', script, '-o', '-'])
    done = subprocess.run([sys.argv[1], 'audit', '--format', 'json', '--target', target, '--fail-on', 'unknown', '-'],
                          input=capture, stdout=subprocess.PIPE)
    return json.loads(done.stdout) | {'status': done.returncode}


def expect(name, target, member, *rows):
    got = [(c['verdict'], c[member]) for c in audit(name, target)['clients']]
    assert got == list(rows), (name, got)


def blind(name, target):
    return [b['what'] for b in audit(name, target)['blind']]


expect('hosts', '4.0', 'addresses', ('refused', ['10.0.0.3']), ('ok', ['10.0.0.1', '10.0.0.2']))
expect('hosts-negotiate', '3.0', 'addresses', ('refused', ['10.0.0.2']), ('ok', ['10.0.0.1']))
expect('admin-abort', '4.0', 'interBroker', ('ok', False))
expect('java4-old-broker', '2.0', 'software', ('refused', 'apache-kafka-java'))
expect('java4-old-broker', '2.1', 'software', ('ok', 'apache-kafka-java'))
expect('confluent-java', '2.0', 'softwareVersion', ('ok', '7.4.0-ccs'))
expect('fallback', '4.0', 'software', ('refused', 'librdkafka'))
expect('hosts-old-target', '2.0', 'interBroker', ('refused', False), ('ok', False))
expect('midstream', '3.0', 'software', ('unknown', None))
expect('principal', '3.0', 'principal', ('ok', 'alice'))
expect('raw-gssapi', '3.9', 'interBroker', ('ok', False))
expect('raw-gssapi', '4.0', 'interBroker', ('refused', False))
expect('software', '4.0', 'software', ('refused', None), ('ok', 'apache-kafka-java'))
expect('too-new', '2.2', 'negotiates', ('refused', False))
expect('too-new', '4.0', 'negotiates', ('ok', False))
assert 'lower' in audit('too-new', '2.2')['clients'][0]['fix']
assert 'ignoresVersions' in blind('too-new', '4.0') and 'ignoresVersions' not in blind('fallback', '4.0')
assert 'begunBefore' in blind('midstream', '3.0') and 'begunBefore' not in blind('hosts', '3.0')
assert 'negotiated' not in blind('apiv-note', '3.0')
assert (audit('tls')['status'], audit('admin-abort')['status']) == (1, 0)
