# SPDX-License-Identifier: MIT
"""tshark captures through the extcap."""

import os
import shutil
import socket
import subprocess
import unittest
from pathlib import Path

from kit import wire
from kit.proxy_harness import KPARSE, TIMEOUT, ProxyTest, free_port, need, wait_until

need("tshark")


class Extcap(ProxyTest):
    def tshark(self, *options):
        (self.folder / "extcap").mkdir()
        shutil.copy(Path(__file__).parents[3] / "tools/proxy/kparse-proxy", self.folder / "extcap")
        # The second variable keeps the system's other extcap programs from being started.
        folders = {"WIRESHARK_CONFIG_DIR": str(self.folder), "WIRESHARK_EXTCAP_DIR": str(self.folder / "extcap")}
        environment = {**os.environ, **folders, "KPARSE": KPARSE}
        pipes = {"stdout": subprocess.PIPE, "stderr": subprocess.PIPE}
        process = subprocess.Popen(["tshark", "-i", "kafka-proxy", *options], env=environment, text=True, **pipes)
        self.enterContext(process)
        self.addCleanup(process.terminate)
        return process

    def test_capture_with_a_fault(self):
        self.address = ("127.0.0.1", free_port())
        settings = {"broker": self.brokers, "listen": self.address[1], "fault": "api=Fetch,cut;api=Heartbeat,error=27"}
        options = [f"-oextcap.kafka_proxy.{name}:{value}" for name, value in settings.items()]
        tshark = self.tshark(*options, "-c", "5", "-Tfields", "-etcp.srcport", "-etcp.payload", "-eframe.comment")
        self.proxy = tshark  # It starts the proxy, and ends with it.
        self.accept().close()
        self.connect()
        self.assertEqual(self.exchange(wire.heartbeat(1), wire.heartbeat_response(1)), wire.heartbeat_response(1, 27))
        output, errors = tshark.communicate(timeout=TIMEOUT)
        port, payload, comment = output.splitlines()[-1].split("\t")
        self.assertEqual((int(port), payload), (self.broker_address[1], wire.heartbeat_response(1, 27).hex()))
        self.assertTrue(comment.startswith("kparse fault:"))
        self.assertNotIn("kparse:", errors)

        def proxy_has_ended():
            with socket.socket() as probe:
                return probe.connect_ex(self.address) != 0

        wait_until(proxy_has_ended)

    def test_error_reaches_the_user(self):
        broker = f"127.0.0.1:{free_port()}"
        tshark = self.tshark(f"-oextcap.kafka_proxy.broker:{broker}", "-oextcap.kafka_proxy.listen:0")
        self.assertIn(f"cannot connect to the broker {broker}", tshark.communicate(timeout=TIMEOUT)[1])


unittest.main()
