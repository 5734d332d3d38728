# SPDX-License-Identifier: MIT
"""--registry against Apicurio Registry, which Maven downloads and which listens on the loopback interface."""

import io
import json
import shutil
import socket
import subprocess
import tarfile
import time
import unittest
import urllib.error
import urllib.request

from kit.serde_case import SerdeCase, downloads, import_fastavro, prefixed, response, skip

VERSION = "2.3.1.Final"
fastavro = import_fastavro()
direct = urllib.request.build_opener(urllib.request.ProxyHandler({}))


def registry_jar():
    for program in ("java", "mvn"):
        if not shutil.which(program):
            skip(f"{program} is not installed")
    folder = downloads() / f"apicurio-{VERSION}"
    if not folder.exists():
        partial = folder.with_name("apicurio-partial")
        partial.mkdir(exist_ok=True)
        artifact = f"-Dartifact=io.apicurio:apicurio-registry-app:{VERSION}:tar.gz:all"
        command = ["mvn", "--quiet", "--batch-mode", "dependency:copy", artifact, f"-DoutputDirectory={partial}"]
        done = subprocess.run(command, cwd=partial, capture_output=True, text=True, check=False)
        if done.returncode:
            skip(f"Apicurio Registry could not be fetched: {done.stdout.strip()[-300:]}")
        with tarfile.open(next(partial.glob("*.tar.gz"))) as archive:
            archive.extractall(partial)
        partial.rename(folder)
    return next(folder.rglob("*-runner.jar"))


class Apicurio(SerdeCase):
    def setUp(self):
        super().setUp()
        with socket.create_server(("127.0.0.1", 0)) as probe:
            port = probe.getsockname()[1]
        self.url = f"http://127.0.0.1:{port}/apis/ccompat/v6"
        log = self.enterContext(open(self.folder / "registry.log", "w"))
        java = ["java", "-XX:TieredStopAtLevel=1", "-Dquarkus.http.host=127.0.0.1", f"-Dquarkus.http.port={port}"]
        server = subprocess.Popen([*java, "-jar", JAR], cwd=self.folder, stdout=log, stderr=log)
        self.addCleanup(server.wait)
        self.addCleanup(server.kill)
        deadline = time.monotonic() + 300
        while server.poll() is None and time.monotonic() < deadline:
            try:
                direct.open(f"{self.url}/subjects", timeout=60).close()
                return
            except urllib.error.URLError:
                time.sleep(0.5)
        self.fail((self.folder / "registry.log").read_text()[-2000:])

    def register(self, subject, schema, **more):
        headers = {"Content-Type": "application/vnd.schemaregistry.v1+json"}
        body = response(schema, **more).encode()
        with direct.open(urllib.request.Request(f"{self.url}/subjects/{subject}/versions", body, headers)) as reply:
            return json.load(reply)["id"]

    def test_avro_protobuf_and_json(self):
        point = {"type": "record", "name": "geo.Point", "fields": [{"name": "x", "type": "double"}]}
        trip = {"type": "record", "name": "Trip", "fields": [{"name": "to", "type": "geo.Point"}]}
        self.register("point", point)
        avro_id = self.register(
            "trips-value", trip, references=[{"name": "geo.Point", "subject": "point", "version": 1}]
        )
        named = {}
        fastavro.parse_schema(point, named)
        avro = io.BytesIO()
        fastavro.schemaless_writer(avro, fastavro.parse_schema(trip, named), {"to": {"x": 1.5}})
        proto = 'syntax = "proto3"; package t; message A { int32 a = 1; } message B { A c = 3; }'
        proto_id = self.register("tests-value", proto, schemaType="PROTOBUF")
        json_id = self.register(
            "docs-value", {"$schema": "http://json-schema.org/draft-07/schema#", "type": "object"}, schemaType="JSON"
        )

        capture = self.capture(
            prefixed(avro_id, avro.getvalue()),
            prefixed(proto_id, bytes.fromhex("0202 1a03089601")),  # The encoding guide's third example.
            prefixed(json_id, b'{"n": 1}'),
            prefixed(999, b""),
        )
        *decoded, unknown = self.records("--registry", self.url, capture, no_proxy="*")
        self.assertEqual(
            [(record.get("valueDecoded"), record["valueSchema"].get("type")) for record in decoded],
            [({"to": {"x": 1.5}}, "AVRO"), ({"c": {"a": 150}}, "PROTOBUF"), ({"n": 1}, "JSON")],
            self.said,
        )
        self.assertIn("has the schema id 999, which is not in the registry", unknown["valueError"])


if __name__ == "__main__":
    JAR = registry_jar()
    unittest.main()
