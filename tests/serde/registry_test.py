# SPDX-License-Identifier: MIT
"""--registry against a mock on the loopback interface."""

import base64
import contextlib
import http.server
import socket
import ssl
import subprocess
import threading
import unittest

from kit.serde_case import SerdeCase, prefixed, produce, response

INT = response('"int"').encode()
PASSWORD = "p@ss/w#rd-7391"


class Registry(SerdeCase):
    def serve(self, reply, tls=None):
        """`reply(path)` returns a status, a body and headers, or None to keep the client waiting."""
        asked, headers_seen, ended = [], [], threading.Event()
        self.asked, self.headers_seen = asked, headers_seen

        class Handler(http.server.BaseHTTPRequestHandler):
            def do_GET(self):
                asked.append((self.path, self.headers["Authorization"]))
                headers_seen.append(self.headers)
                result = reply(self.path)
                if result is None:
                    ended.wait()
                    return
                status, body, headers = result
                self.send_response(status)
                for name, value in {"Content-Length": len(body), **headers}.items():
                    self.send_header(name, value)
                self.end_headers()
                self.wfile.write(body)

            def log_message(self, *_):
                pass

        server = http.server.ThreadingHTTPServer(("127.0.0.1", 0), Handler)
        server.handle_error = lambda *_: None
        if tls:
            server.socket = tls.wrap_socket(server.socket, server_side=True)
        threading.Thread(target=server.serve_forever, args=(0.01,), daemon=True).start()
        for cleanup in (server.server_close, server.shutdown, ended.set):
            self.addCleanup(cleanup)
        return f"{'https' if tls else 'http'}://127.0.0.1:{server.server_port}"

    def decode(self, url, *options, **env):
        """Two values each of the ids 1 and 2, and one of id 3, which is in a folder."""
        self.file("schemas/3.json", INT)
        capture = self.capture(*(prefixed(schema_id, b"\x02") for schema_id in (1, 2, 1, 2, 3)))
        records = self.records("--registry", url, "--schemas", "schemas", *options, capture, no_proxy="*", **env)
        self.assertEqual(records.pop()["valueDecoded"], 1)
        self.assertNotIn("w#rd", self.said + str(records))
        return [record.get("valueDecoded") or record["valueError"] for record in records]

    def assert_one_cause(self, results, text, requests=1):
        for result in results:
            self.assertIn(text, result)
        self.assertEqual(len(self.said.splitlines()), 1, self.said)
        self.assertIn(text, self.said)
        self.assertEqual(len(self.asked), requests)

    def test_each_schema_is_fetched_once(self):
        self.assertEqual(self.decode(self.serve(lambda _: (200, INT, {})) + "/base/"), [1] * 4)
        self.assertEqual(self.asked, [(f"/base/schemas/ids/{n}?subject=t-value", None) for n in (1, 2)])
        self.assertEqual(self.said, "")

    def test_authentication(self):
        url = self.serve(lambda _: (200, INT, {}))
        basic = "Basic " + base64.b64encode(f"ann:{PASSWORD}".encode()).decode()
        for header, arguments, env in [
            (basic, [url, "--registry-user", f"ann:{PASSWORD}"], {"KPARSE_REGISTRY_TOKEN": "unused"}),
            (basic, [url.replace("//", f"//ann:{PASSWORD}@")], {}),
            (basic, [url.replace("//", "//ann:p%40ss%2Fw%23rd-7391@")], {}),
            (basic, [url], {"KPARSE_REGISTRY_USER": f"ann:{PASSWORD}\r\n"}),
            ("Bearer a.b.c", [url, "--registry-token", "Bearer a.b.c"], {}),
            ("Bearer a.b.c", [url], {"KPARSE_REGISTRY_TOKEN": "a.b.c"}),
        ]:
            self.assertEqual(self.decode(*arguments, **env), [1] * 4)
            self.assertEqual(self.asked[-1][1], header)

    def test_401_stops_the_requests_and_quotes_no_credentials(self):
        url = self.serve(lambda _: (401, f'{{"message":"bad {PASSWORD}"}}'.encode(), {}))
        results = self.decode(url.replace("//", f"//ann:{PASSWORD}@"))
        self.assert_one_cause(results, f"{url} returned HTTP status 401 (it refuses the credentials)")

    def test_404_concerns_one_id(self):
        missing = (404, b'{"error_code":40403,"message":"Schema not found"}', {})
        results = self.decode(self.serve(lambda path: missing if "/1?" in path else (200, INT, {})))
        self.assertEqual(results[1::2], [1, 1])
        self.assert_one_cause(results[::2], "has the schema id 1, which is not in", requests=2)

    def test_404_of_another_server(self):
        self.assert_one_cause(
            self.decode(self.serve(lambda _: (404, b"Not Found", {}))), "is the URL right", requests=2
        )

    def test_passing_failures_are_retried(self):
        for status in (408, 429, 500, 502, 503, 504):
            url = self.serve(lambda _, status=status: (status, b"", {}) if len(self.asked) == 1 else (200, INT, {}))
            self.assertEqual(self.decode(url), [1] * 4)

    def test_extra_headers(self):
        url = self.serve(lambda _: (200, INT, {}))
        headers = ["target-sr-cluster: lsrc-1", f"X-Key:{PASSWORD}"]
        for arguments, env in [
            ([word for header in headers for word in ("--registry-header", header)], {}),
            ([], {"KPARSE_REGISTRY_HEADERS": "\r\n".join(headers) + "\n"}),
        ]:
            self.assertEqual(self.decode(url, *arguments, **env), [1] * 4)
            seen = self.headers_seen[-1]
            self.assertEqual((seen["target-sr-cluster"], seen["X-Key"]), ("lsrc-1", PASSWORD))

    def test_429_is_not_retried_for_ever(self):
        self.assert_one_cause(self.decode(self.serve(lambda _: (429, b"", {}))), "status 429", requests=4)
        self.assert_one_cause(self.decode(self.serve(lambda _: (429, b"", {"Retry-After": 3600}))), "status 429")

    def test_timeout(self):
        results = self.decode(self.serve(lambda _: None), "--registry-timeout", "1s")
        self.assert_one_cause(results, "timed out after 1000 ms")

    def test_malformed_responses(self):
        for body, text in [
            (b"<html>Sign in</html>", "it is not JSON at byte 0"),
            (b'{"schema":', "the JSON ends early"),
            (b'{"subjects":[]}', 'it has no member "schema"'),
            (b" " * (17 << 20), "sent more than 16 MiB"),
        ]:
            self.assert_one_cause(self.decode(self.serve(lambda _, body=body: (200, body, {}))), text, requests=2)

    def test_redirects_are_not_followed(self):
        url = self.serve(lambda _: (302, b"", {"Location": "/elsewhere"}))
        self.assert_one_cause(self.decode(url), "redirects are not followed", requests=2)

    def test_nobody_listens(self):
        self.asked = []
        with socket.socket() as closed:
            closed.bind(("127.0.0.1", 0))
            self.assert_one_cause(self.decode(f"http://127.0.0.1:{closed.getsockname()[1]}"), "cannot be reached", 0)

    def server_context(self):
        command = "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -noenc -subj /CN=test -keyout key.pem"
        command += " -out ca.pem -addext subjectAltName=IP:127.0.0.1"
        subprocess.run(command.split(), cwd=self.folder, check=True, capture_output=True)
        tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        tls.load_cert_chain(self.folder / "ca.pem", self.folder / "key.pem")
        return tls

    def test_captured_https_needs_a_key_log(self):
        context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
        to_server, to_client, steps = ssl.MemoryBIO(), ssl.MemoryBIO(), []
        server = self.server_context().wrap_bio(to_server, to_client, server_side=True)
        context.load_verify_locations(self.folder / "ca.pem")
        context.keylog_filename = self.folder / "keys.log"
        client = context.wrap_bio(to_client, to_server, server_hostname="127.0.0.1")

        def act(side, sent, action):
            with contextlib.suppress(ssl.SSLWantReadError):
                action()
            if data := sent.read():
                sent.write(data)
                steps.append({"from": side, "bytes": data.hex()})

        for _ in range(2):
            act("client", to_server, client.do_handshake)
            act("server", to_client, server.do_handshake)
        act("client", to_server, lambda: client.write(b"GET /schemas/ids/1 HTTP/1.1\r\n\r\n"))
        to_client.read()
        act("server", to_client, lambda: server.write(b"HTTP/1.1 200 OK\r\n\r\n" + INT))
        connections = [{"steps": [produce([prefixed(1, b"\x02")])]}, {"server": "10.0.0.8:443", "steps": steps}]
        capture = self.craft("https.pcapng", {"connections": connections})
        self.assertIn("valueError", self.records("--decode-values", capture)[0])
        self.assertEqual(self.records("--decode-values", "--keylog", "keys.log", capture)[0]["valueDecoded"], 1)

    def test_tls_is_verified(self):
        tls = self.server_context()
        tls.load_verify_locations(self.folder / "ca.pem")
        tls.verify_mode = ssl.CERT_REQUIRED
        url = self.serve(lambda _: (200, INT, {}), tls)
        mutual = ["--registry-cert", "ca.pem", "--registry-key", "key.pem"]
        self.assert_one_cause(self.decode(url, *mutual), "--registry-ca", requests=0)
        other_name = url.replace("127.0.0.1", "localhost")
        self.assert_one_cause(self.decode(other_name, "--registry-ca", "ca.pem", *mutual), "another name", requests=0)
        self.assert_one_cause(self.decode(url, "--registry-ca", "ca.pem"), "--registry-cert", requests=0)
        self.assertEqual(self.decode(url, "--registry-ca", "ca.pem", *mutual), [1] * 4)

    def test_an_address_in_the_capture_is_not_contacted(self):
        server = self.serve(lambda _: (200, INT, {})).removeprefix("http://")
        request = f"GET /schemas/ids/1 HTTP/1.1\r\nHost: {server}\r\n\r\n".encode()
        connections = [
            {"server": server, "steps": [{"bytes": request.hex()}]},
            {"steps": [produce([prefixed(1, b"")])]},
        ]
        (record,) = self.records("--decode-values", self.craft("both.pcapng", {"connections": connections}))
        self.assertIn("has the schema id 1", record["valueError"])
        self.assertEqual(self.asked, [])

    def test_wrong_options_quote_no_credentials(self):
        capture = self.capture(b"x")
        for options, text in [
            ([f"ann:{PASSWORD}@127.0.0.1"], "must start with http://"),
            ([f"file://ann:{PASSWORD}@127.0.0.1"], "must start with http://"),
            ([f"http://ann:{PASSWORD}@127.0.0.1,http://127.0.0.1"], "one URL"),
            ([f"http://127.0.0.1/?token={PASSWORD[2:]}"], "no query"),
            (["http://ann:secret@127.0.0.1/?mail=a@127.0.0.1"], "no query"),
            (["http://127.0.0.1", "--registry-user", PASSWORD], "USER:PASSWORD"),
            (["http://127.0.0.1", "--registry-token", PASSWORD + "\nX: y"], "line break"),
            (["http://127.0.0.1", "--registry-header", PASSWORD], "NAME: VALUE"),
            (["http://127.0.0.1", "--registry-header", f"A: {PASSWORD}\nB: c"], "on one line"),
            (["http://127.0.0.1", "--registry-ca", "gone.pem"], "gone.pem cannot be read"),
        ]:
            self.run_kparse("records", "--registry", *options, capture, status=2)
            self.assertIn(text, self.said)
            self.assertNotIn("w#rd", self.said)


if __name__ == "__main__":
    unittest.main()
