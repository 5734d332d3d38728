# SPDX-License-Identifier: MIT
"""Broker lists, mapped addresses, brokers that are down, and the options that fail a run."""

import socket
import struct
import sys
import unittest

from kit import wire
from kit.proxy_harness import ProxyTest, free_port, receive, wait_until


class Setups(ProxyTest):
    def advertise(self, *addresses):
        """Returns the listener that the client gets for the last one."""
        self.connect()
        reply = self.exchange(wire.metadata(1), wire.metadata_response(1, addresses))
        return "127.0.0.1", struct.unpack(">i", reply[-8:-4])[0]

    def accepts(self, address):
        try:
            return self.dial(address)
        except ConnectionRefusedError, ConnectionResetError:
            return None

    def test_broker_lists(self):
        address = self.brokers
        (self.folder / "a.properties").write_text(f"bootstrap.servers={address}\n")
        for brokers in (
            f"PLAINTEXT://{address}",
            f"[EXTERNAL://{address}, {address}]",
            f'bootstrap.servers="{address}",',
            f"--properties={self.folder}/a.properties",
        ):
            self.brokers = brokers
            self.assertEqual(self.run_proxy("--", "true").returncode, 0, self.brokers)
        for brokers, text in [
            (f"SSL://{address},PLAINTEXT://{address}", "all be"),
            (f"a:hunter2@{address}", "user"),
        ]:
            self.brokers = brokers
            done = self.run_proxy()
            self.assertEqual((done.returncode, text in done.stderr, "hunter2" in done.stderr), (2, True, False))

    def test_a_mapped_address(self):
        self.start("--map", f"Kafka.invalid:29092={self.brokers}", "--fail-on", "warning")
        self.client, self.broker = self.dial(self.advertise(("kafka.invalid", 29092))), self.accept()
        self.assertEqual(self.exchange(wire.heartbeat(1), wire.heartbeat_response(1)), wire.heartbeat_response(1))
        self.stop()

    def test_an_unreachable_address_names_the_option(self):
        self.start("--fail-on", "error", "-o", self.folder / "findings")
        port = free_port()
        self.assertEqual(receive(self.dial(self.advertise(("127.0.0.1", port))), 1), b"")
        self.stop(status=1)
        self.assertIn(f"--map 127.0.0.1:{port}={self.brokers}\n", self.notes())
        self.assertRegex((self.folder / "findings").read_text(), "KP-ADVERTISED.*--map")

    def test_the_suggested_map_has_the_bootstrap_address_that_works(self):
        working, port = self.brokers, free_port()
        self.brokers = f"127.0.0.1:{free_port()},{working}"
        self.start()
        self.assertEqual(receive(self.dial(self.advertise(("127.0.0.1", port))), 1), b"")
        self.stop()
        self.assertIn(f"--map 127.0.0.1:{port}={working}\n", self.notes())

    def test_no_address_is_suggested_for_one_of_several_brokers(self):
        self.start()
        port = free_port()
        self.assertEqual(receive(self.dial(self.advertise(self.broker_address, ("127.0.0.1", port))), 1), b"")
        self.stop()
        self.assertIn(f"--map 127.0.0.1:{port}=HOST:PORT\n", self.notes())

    def test_an_advertised_host_does_not_end_at_a_nul_byte(self):
        self.start("--fail-on", "error", "-o", self.folder / "findings")
        host, port = self.brokers.split(":")
        self.assertEqual(receive(self.dial(self.advertise((host + "\0", int(port)))), 1), b"")
        self.stop(status=1)
        findings = (self.folder / "findings").read_text()
        self.assertRegex(findings, "KP-ADVERTISED.*NUL byte")
        self.assertNotIn("\0", findings + self.notes())

    def test_a_listener_refuses_while_its_broker_does(self):
        self.start("--fail-on", "error")
        second = self.listen()
        real = second.getsockname()
        address = self.advertise(real)
        lasting = self.dial(address), self.accept(second)
        second.close()
        self.assertEqual(receive(self.dial(address), 1), b"")
        wait_until(lambda: not self.accepts(address))
        lasting[0].sendall(wire.heartbeat(1))
        self.assertEqual(receive(lasting[1], len(wire.heartbeat(1))), wire.heartbeat(1))
        second = self.enterContext(socket.create_server(real))
        self.accept(second).close()  # The proxy's own attempt.
        self.client, self.broker = wait_until(lambda: self.accepts(address)), self.accept(second)
        self.send(wire.heartbeat(2))
        self.stop()

    def test_a_deadline(self):
        for options, status, text in [
            (["--deadline", "200ms", "--", "sleep", "600"], 1, "had not finished at its --deadline"),
            (["--duration", "200ms", "--", "sleep", "600"], 0, "had not finished after --duration"),
            (["--deadline", "1h", "--", "sh", "-c", "exit 7"], 7, ""),
            (["--deadline", "1h"], 2, "needs -- and a command"),
        ]:
            done = self.run_proxy(*options)
            self.assertEqual((done.returncode, text in done.stderr), (status, True), done.stderr)

    def test_required_faults(self):
        request = wire.produce(1, {"t": [0]}, acks=0).hex()
        client = (
            f"import socket, sys; socket.create_connection(sys.argv[1].split(':')).sendall(bytes.fromhex('{request}'))"
        )
        for rule, options, status in [
            ("api=PRODUCE_REQUEST,refuse=CORRUPT_MESSAGE", ["--require-faults"], 0),
            ("topic=typo,cut", ["--require-faults"], 1),
            ("topic=t,delay=1s", ["--require-faults"], 1),
            ("topic=typo,cut", [], 0),
        ]:
            done = self.run_proxy("--fault", rule, *options, "--", sys.executable, "-c", client, "{}")
            self.assertEqual(done.returncode, status, done.stderr)


if __name__ == "__main__":
    unittest.main()
