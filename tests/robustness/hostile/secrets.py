#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Secrets planted in captures come out nowhere: SASL tokens of all mechanisms, delegation tokens, SCRAM credentials,
sensitive configs, in requests, answers, envelopes, records of the metadata log; credentials in record headers, in
Connect's records and group data, in URLs, PEM keys and error messages; whole, cut by the snapshot length, with
packets lost, begun in the middle. All commands in all formats; raw, base64 at any alignment, hex.

usage: secrets.py KPARSE
"""
import base64
import copy
import json
import os
import random
import struct
import subprocess
import sys
import tempfile

from everything import craft, outputs, with_joined_bytes  # noqa: E402
from kit.encoding import uvarint
from kit.packets import Packet, segment_of
from kit.tally import conclude

rng = random.Random(4)
planted = {}


def secret(name):
    """Bytes that nothing else has; letters and digits, so that they look alike as text and inside JSON."""
    planted[name] = ("Zq" + "".join(rng.choice("abcdefghkmnpqrstuvwxyzABCDEFGHKLMNPQRSTUVWXYZ23456789") for _ in range(22))).encode()
    return planted[name].decode()


def b64(text):
    return base64.b64encode(text.encode() if isinstance(text, str) else text).decode()


def token(text):
    return {"text": text}


def sasl(mechanism, client, server, version=1):
    """SaslHandshake, then the tokens: in SaslAuthenticate, or (handshake version 0) raw."""
    steps = [{"request": "SaslHandshake", "version": version, "body": {"mechanism": mechanism}, "answer": {"mechanisms": [mechanism]}}]
    for c, s in zip(client, server):
        if version == 0:
            steps.append({"token": c})
            steps.append({"token": s, "from": "server"})
        else:
            steps.append({"request": "SaslAuthenticate", "version": 2, "body": {"authBytes": token(c)},
                          "answer": {"authBytes": token(s), "errorMessage": None}})
    return steps


def scram(n, version):
    proof, salt, signature = b64(secret(f"scram proof {n}")), b64(secret(f"scram salt {n}")), b64(secret(f"scram signature {n}"))
    return ([f"n,,n=alice,r=fyko{n}", f"c=biws,r=fyko{n}rest,p={proof}"], [f"r=fyko{n}rest,s={salt},i=4096", f"v={signature}"])


def jwt(n):
    part = base64.urlsafe_b64encode(json.dumps({"sub": "carol", "jti": secret(f"jwt id {n}")}).encode()).decode().rstrip("=")
    return f"eyJhbGciOiJIUzI1NiJ9.{part}.{secret(f'jwt signature {n}')}"


def metadata_record(kparse, key, message, body):
    """As __cluster_metadata holds it (KIP-631): frame version, type, version."""
    out = subprocess.run([kparse, "encode", "--message", message, "--version", "0", "-"], input=json.dumps(body).encode(), capture_output=True, check=True).stdout.strip()
    return {"hex": (b"\x01" + uvarint(key) + b"\x00").hex() + out.decode()}


def conversations(kparse):
    yield sasl("PLAIN", [f"\0alice\0{secret('plain')}"], [""])
    yield sasl("PLAIN", [f"alice\0{secret('plain, malformed')}\0"], [""])
    yield sasl("PLAIN", [f"\0alice\0{secret('plain raw')}"], [""], 0)
    for version in (1, 0):
        for mechanism in ("SCRAM-SHA-256", "SCRAM-SHA-512"):
            yield sasl(mechanism, *scram(f"{mechanism} {version}", version), version)
        yield sasl("OAUTHBEARER", [f"n,a=carol,\1auth=Bearer {jwt(version)}\1\1"], [""], version)
        yield sasl("GSSAPI", ["\x60\x1a\x06\x09*\x02" + secret(f"gssapi client {version}")], ["\x05\x04" + secret(f"gssapi server {version}")], version)
        yield sasl("X-OWN", [secret(f"unknown mechanism {version}")], [secret(f"unknown mechanism's answer {version}")], version)
    yield [{"request": "CreateDelegationToken", "version": 3, "body": {"maxLifetimeMs": -1},
            "answer": {"tokenId": "t", "hmac": token(secret("hmac created"))}},
           {"request": "RenewDelegationToken", "version": 2, "body": {"hmac": token(secret("hmac renewed")), "renewPeriodMs": 1}, "answer": {}},
           {"request": "ExpireDelegationToken", "version": 2, "body": {"hmac": token(secret("hmac expired")), "expiryTimePeriodMs": 1}, "answer": {}},
           {"request": "DescribeDelegationToken", "version": 3, "body": {"owners": None},
            "answer": {"tokens": [{"tokenId": "t", "hmac": token(secret("hmac described")), "renewers": []}]}}]
    config = {"name": "ssl.keystore.password", "value": secret("config altered")}
    jaas = {"name": "listener.name.x.plain.sasl.jaas.config", "configOperation": 0, "value": f'org.x required password="{secret("jaas")}";'}
    plugins = [{"name": name, "value": secret(name)} for name in ("basic.auth.user.info", "azure.account.key", "azure.connection.string")]
    yield [{"request": "AlterConfigs", "version": 2, "body": {"resources": [{"resourceType": 4, "resourceName": "1", "configs": [config, *plugins]}]},
            "answer": {"responses": []}},
           {"request": "IncrementalAlterConfigs", "version": 1, "body": {"resources": [{"resourceType": 4, "resourceName": "1", "configs": [jaas]}]},
            "answer": {"responses": []}},
           {"request": "DescribeConfigs", "version": 4, "body": {"resources": [{"resourceType": 4, "resourceName": "1", "configurationKeys": None}]},
            "answer": {"results": [{"resourceType": 4, "resourceName": "1", "errorMessage": None, "configs": [
                {"name": "my.own.setting", "value": secret("config described"), "isSensitive": True,
                 "synonyms": [{"name": "my.own.setting", "value": secret("synonym"), "source": 1}]}]}]}},
           {"request": "CreateTopics", "version": 5, "body": {"topics": [{"name": "t", "numPartitions": 1, "replicationFactor": 1,
            "configs": [{"name": "x.ssl.key.password", "value": secret("config of a new topic")},
                        {"name": "SSL_KEYSTORE_KEY", "value": secret("config in upper case")}]}]}, "answer": {"topics": []}},
           {"request": "AlterUserScramCredentials", "version": 0, "body": {"deletions": [], "upsertions": [
               {"name": "bob", "mechanism": 1, "iterations": 4096, "salt": token(secret("salt")), "saltedPassword": token(secret("salted password"))}]},
            "answer": {"results": []}}]
    records = [metadata_record(kparse, 11, "UserScramCredentialRecord", {
        "name": "bob", "mechanism": 1, "salt": b64(secret("record salt")), "storedKey": b64(secret("record stored key")),
        "serverKey": b64(secret("record server key")), "iterations": 4096}),
        metadata_record(kparse, 4, "ConfigRecord", {"resourceType": 4, "resourceName": "1", "name": "ssl.truststore.password", "value": secret("record config")})]
    yield [{"request": "Fetch", "version": 4, "body": {"replicaId": 1, "maxWaitMs": 1, "minBytes": 1, "topics": [
        {"topic": "__cluster_metadata", "partitions": [{"partition": 0, "fetchOffset": 0, "partitionMaxBytes": 1000}]}]},
        "answer": {"responses": [{"topic": "__cluster_metadata", "partitions": [{"partitionIndex": 0, "highWatermark": 9, "lastStableOffset": 9,
            "abortedTransactions": None, "records": [{"baseOffset": 3, "records": [{"value": r} for r in records]}]}]}]}}]


def records_with_credentials():
    pem = f"-----BEGIN PRIVATE KEY-----\n{secret('PEM in a value')}\n-----END PRIVATE KEY-----"
    headers = [["Authorization", f"Bearer {secret('bearer')}"], ["Cookie", f"id={secret('cookie')}"], ["x-api-key", secret("API key")],
               ["source", f"amqp://app:{secret('URL in a header')}@mq"], ["caller", jwt("in a header")], ["tenant", "acme"],
               ["traceparent", f"https://h/?token={secret('URL in a header that lint quotes')}"]]
    config = {"properties": {"database.user": "cdc", "database.password": secret("Connect's config")}}
    records = [{"key": "k", "value": pem, "headers": headers}, {"key": "connector-db", "value": json.dumps(config)},
               {"key": "session-key", "value": json.dumps({"key": secret("Connect's session key"), "algorithm": "HmacSHA256"})},
               {"key": "k", "value": json.dumps({"url": f"jdbc:mysql://db/a?user=u&password={secret('URL in a value')}"})}]
    cookie = json.dumps(secret("Spring's embedded header")).encode()
    event = {"specversion": "1.0", "id": "1", "source": "/s", "type": "t", "authorization": secret("CloudEvent")}
    attributes = [["ce_specversion", "1.0"], ["ce_id", "1"], ["ce_source", "/s"], ["ce_type", "t"], ["ce_authtoken", secret("attribute")]]
    records += [{"value": {"hex": (b"\xff\1\6Cookie" + struct.pack(">i", len(cookie)) + cookie + b"payload").hex()}},
                {"value": json.dumps(event), "headers": attributes},
                {"value": f'\0\0\0\0\1["amqp://app:{secret("JSON behind a schema id")}@mq"]'},
                {"key": json.dumps(["jdbc", {"url": f"jdbc:pg://a:{secret('URL in a key')}@db"}]), "value": "1"},
                {"key": f"pg://a:{secret('URL in a long key')}{'x' * 300}@db", "value": "1"}]
    for codec in ("none", "snappy"):
        batches = [{"codec": codec, "records": records}]
        yield [{"request": "Produce", "version": 9, "body": {"acks": -1, "topicData": [{"name": "t", "partitionData": [{"records": batches}]}]},
                "answer": {"responses": [{"name": "t", "partitionResponses": [{"index": 0, "baseOffset": 0}]}]}},
               {"request": "Fetch", "version": 4, "body": {"topics": [{"topic": "t", "partitions": [{"partition": 0, "fetchOffset": 0}]}]},
                "answer": {"responses": [{"topic": "t", "partitions": [{"partitionIndex": 0, "highWatermark": 9, "records": batches}]}]}}]


def connect_payloads(place):
    """A worker's metadata and assignment, in version 0 of ConnectProtocol."""
    def url(name):
        text = f"http://a:{secret(f'{name} {place}')}@w:8083/".encode()
        return struct.pack(">H", len(text)) + text

    return {"connect-metadata": b"\0\0" + url("worker URL") + bytes(8),
            "connect-assignment": b"\0\0\0\0\0\1m" + url("leader URL") + bytes(12)}


def connect_groups():
    """The second connection does not show the protocol type."""
    metadata, assignment = ({"hex": data.hex()} for data in connect_payloads("in a group").values())
    sync = {"request": "SyncGroup", "version": 3, "answer": {"assignment": assignment},
            "body": {"groupId": "g", "memberId": "m", "assignments": [{"memberId": "m", "assignment": assignment}]}}
    yield [{"request": "JoinGroup", "version": 5,
            "body": {"groupId": "g", "protocolType": "connect", "protocols": [{"name": "default", "metadata": metadata}]},
            "answer": {"protocolName": "default", "leader": "m", "memberId": "m", "members": [{"memberId": "m", "metadata": metadata}]}},
           sync,
           {"request": "DescribeGroups", "version": 0, "body": {"groups": ["g"]}, "answer": {"groups": [
               {"groupId": "g", "protocolType": "connect",
                "members": [{"memberId": "m", "memberMetadata": metadata, "memberAssignment": assignment}]}]}}]
    yield [{**sync, "body": {**sync["body"], "groupId": "other"}}]


def unread_records():
    """Batches that decode cannot read to the end: a cut one, and one whose record has a wrong length."""
    def fetch(records):
        return [{"request": "Fetch", "version": 4, "body": {"topics": [{"topic": "t", "partitions": [{"partition": 0}]}]},
                 "answer": {"responses": [{"topic": "t", "partitions": [{"partitionIndex": 0, "records": {"hex": records.hex()}}]}]}}]

    def batch(name, length_error):
        record = b"\0\0\0\1\1\2\x0cCookie\x30" + secret(name).encode()
        body = struct.pack(">ibIhiqqqhii", 0, 2, 0, 0, 0, 0, 0, -1, -1, -1, 1) + bytes([2 * (len(record) + length_error)]) + record
        return struct.pack(">qi", 0, len(body)) + body

    return [fetch(batch("cut batch", 0)[:-2]), fetch(batch("broken record", -34))]


def batch_lines(kparse):
    """What decode --batch prints of a request and of the response that repeats its secret."""
    step = next(repeated_in_errors())[0]
    lines = "".join(json.dumps({"message": step["request"] + kind, "version": 1, "json": step[part]}) + "\n"
                    for kind, part in (("Request", "body"), ("Response", "answer")))
    encode = [kparse, "encode", "--batch", "--defaults"]
    encoded = subprocess.run(encode, input=lines.encode(), capture_output=True, check=True).stdout
    return subprocess.run([kparse, "decode", "--batch"], input=encoded, capture_output=True, check=True).stdout


def repeated_in_errors():
    """Kafka's JaasConfig names only the word at which it failed."""
    word, url = secret("word of a JAAS line"), f"https://svc:{secret('URL in a config')}@metrics/push"
    pem = f"-----BEGIN RSA PRIVATE KEY-----\n{secret('PEM in a config')}\n-----END RSA PRIVATE KEY-----"
    configs = [{"name": n, "configOperation": 0, "value": v} for n, v in
               (("sasl.jaas.config", f"org.x required password=a {word};"), ("metrics.push.url", url), ("my.key", pem))]
    messages = [f"Value not specified for key '{word}' in JAAS config", f"Cannot reach {url}",
                f"No route to postgres://admin:{secret('URL in an error message')}@db"]
    yield [{"request": "IncrementalAlterConfigs", "version": 1, "body": {"resources": [{"resourceType": 4, "resourceName": "1", "configs": configs}]},
            "answer": {"responses": [{"errorCode": 40, "errorMessage": m, "resourceType": 4, "resourceName": "1"} for m in messages]}}]


def pasted(kparse, steps, work):
    """What decode prints of a connection's messages, given in hex."""
    capture = os.path.join(work, "pasted.pcapng")
    craft(kparse, {"steps": steps, "mss": 32768}, capture)
    with open(capture, "rb") as f:
        data, at, payloads = f.read(), 0, []
    while at < len(data):
        kind, size = struct.unpack_from("<II", data, at)
        if kind == 1:  # An Interface Description Block.
            link = struct.unpack_from("<H", data, at + 8)[0]
        elif kind == 6:  # An Enhanced Packet Block.
            packet = data[at + 28:][:struct.unpack_from("<I", data, at + 20)[0]]
            segment = segment_of(link, Packet(0, packet, len(packet)))
            payloads.append(packet[segment.payload:segment.end].hex())
        at += size
    for options in (["--format", "text"], ["--format", "json"], ["--raw-records"], ["--bytes", "hex"]):
        p = subprocess.run([kparse, "decode", *options], input="\n".join(filter(None, payloads)).encode(), capture_output=True)
        if steps[0]["request"].encode() not in p.stdout:
            raise RuntimeError(f"decode {options}: {p.stderr.decode(errors='replace')[:300]}")
        yield f"decode {options}", p.stdout + p.stderr


def envelope(kparse):
    """AlterConfigs as a controller gets it from a broker: header and body inside bytes (KIP-590)."""
    inner = {"resources": [{"resourceType": 4, "resourceName": "1", "configs": [
        {"name": "sasl.jaas.config", "value": secret("config in an envelope")}]}], "validateOnly": False}
    out = subprocess.run([kparse, "encode", "--message", "AlterConfigsRequest", "--version", "2", "-"], input=json.dumps(inner).encode(), capture_output=True, check=True).stdout
    data = "0021000200000007" + "0005" + b"admin".hex() + "00" + out.decode().strip()
    return [{"request": "Envelope", "version": 0, "body": {"requestData": {"hex": data}, "requestPrincipal": None,
             "clientHostAddress": {"hex": "0a000001"}}, "answer": {"responseData": None}}]


def needles(value):
    yield "raw", value
    for shift in range(3):
        encoded = base64.b64encode(b"\0" * shift + value)
        # What depends on the neighbours is left off.
        core = encoded[(shift * 8 + 5) // 6:len(encoded) - 4]
        yield "base64", core
        yield "base64url", core.replace(b"+", b"-").replace(b"/", b"_")
    yield "hex", value.hex().encode()
    yield "HEX", value.hex().upper().encode()
    yield "escaped", "".join(f"\\x{b:02x}" for b in value).encode()


def found(text, name):
    value = planted[name]
    # Those of SCRAM and in a JWT are base64 on the wire: that form is a secret, too, and may be encoded once more.
    values = [value] + ([n for how, n in needles(value) if how.startswith("base64")] if name.startswith(("scram", "jwt id")) else [])
    for v in values:
        for how, n in needles(v):
            # A short piece suffices: text may be cut.
            if n in text or (how in ("raw", "hex") and n[:len(n) // 2] in text):
                return how
    return None


def main():
    kparse = os.path.abspath(sys.argv[1])
    checked = wrong = 0
    with tempfile.TemporaryDirectory() as work:
        all_steps = [*conversations(kparse), envelope(kparse), *records_with_credentials(), *repeated_in_errors(),
                     *connect_groups()]
        connections = [{"steps": s} for s in all_steps]
        whole = os.path.join(work, "whole.pcapng")
        craft(kparse, {"connections": connections}, whole)
        shown = subprocess.run([kparse, "dump", "--format", "ndjson", "--secrets", "show", "--bytes", "base64", whole], capture_output=True, check=True).stdout
        annotated = subprocess.run([kparse, "dump", "--annotate", "--secrets", "show", whole], capture_output=True, check=True).stdout
        for name in planted:  # else the test would prove nothing
            checked += 1
            beyond_view = name.startswith("jwt signature")  # The view has only the start of a long field.
            if not found(shown, name) or not (beyond_view or found(with_joined_bytes(annotated), name)):
                wrong += 1
                print(f"{name}: isn't in the capture, or --secrets show doesn't show it")
        unread = unread_records()
        for steps in all_steps + unread:
            for ran, out in pasted(kparse, steps, work):
                checked += 1
                if seen := [(n, how) for n in planted for how in [found(with_joined_bytes(out), n)] if how]:
                    wrong += 1
                    print(f"{ran}: {seen}")
        variants = {"whole": {"connections": connections}, "unread records": {"connections": [{"steps": s} for s in unread]}}
        for snaplen in (100, 140):
            variants[f"snaplen {snaplen}"] = {"connections": connections, "snaplen": snaplen}
        variants["in small packets, some lost"] = {"connections": connections, "mss": 40, "trouble": {"loss": 0.15}, "seed": 3}
        middle = copy.deepcopy(connections)
        for c in middle:
            c["handshake"] = False
            c["steps"] = c["steps"][1:] if len(c["steps"]) > 1 else c["steps"]
        variants["begun in the middle"] = {"connections": middle}
        answers = copy.deepcopy(connections)
        for c in answers:
            for s in c["steps"]:
                s.pop("answer", None)
        variants["never answered"] = {"connections": answers}
        for what, script in variants.items():
            capture = os.path.join(work, "capture.pcapng")
            craft(kparse, script, capture)
            with tempfile.TemporaryDirectory() as empty:
                p = subprocess.run([kparse, "records", "-f", "%k %s %h %H{Authorization}", capture], capture_output=True, check=True)
                for ran, _, out, err in [("a template", None, p.stdout, p.stderr), *outputs(kparse, capture, empty)]:
                    checked += 1
                    seen = [(n, how) for n in planted for how in [found(out + err, n)] if how]
                    if seen:
                        wrong += 1
                        print(f"{what}: {ran.replace(capture, 'CAPTURE')}: {seen}")
                if os.listdir(empty):
                    wrong += 1
                    print(f"{what}: files were left: {os.listdir(empty)}")
        # The annotated view shows the bytes up to a cut, so it is tried with many.
        for snaplen in range(70, 700, 9):
            craft(kparse, {"connections": connections, "snaplen": snaplen}, capture)
            view = subprocess.run([kparse, "dump", "--annotate", capture], capture_output=True).stdout
            checked += 1
            if (seen := [n for n in planted if found(with_joined_bytes(view), n)]) or b"size = " not in view:
                wrong += 1
                print(f"snaplen {snaplen}: dump --annotate: {seen}")
    lines = batch_lines(kparse)
    checked += 1
    if b"Value not specified" not in lines or any(found(lines, name) for name in planted):
        wrong += 1
        print(f"decode --batch: {lines}")
    for kind, data in connect_payloads("in a payload").items():
        hidden, shown = (subprocess.run([kparse, "decode", "--payload", kind, *options], input=data.hex().encode(),
                                        capture_output=True, check=True).stdout for options in ([], ["--secrets", "show"]))
        checked += 1
        if b'"http://a:(redacted)@w:8083/"' not in hidden or any(found(hidden, name) for name in planted) or b"http://a:Zq" not in shown:
            wrong += 1
            print(f"decode --payload {kind}: {hidden}, {shown}")
    sys.exit(conclude(checked, wrong))


if __name__ == "__main__":
    main()
