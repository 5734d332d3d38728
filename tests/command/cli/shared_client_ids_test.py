# SPDX-License-Identifier: MIT
"""The report's table of clients, when only one connection of a client id names its software."""

import re
import unittest

from kit.craft_steps import connection, produce
from kit.kparse_case import KparseCase


class SharedClientIds(KparseCase):
    def rows_with_software(self, address, version):
        """Whether each row names the software, if a second connection from `address` sends this Produce `version`."""
        body = {"clientSoftwareName": "librdkafka", "clientSoftwareVersion": "2.3.0"}
        hello = {"request": "ApiVersions", "version": 3, "body": body, "answer": {}}
        named = connection("shop", [hello, produce(1, "orders")], client="10.1.0.1:40000")
        unnamed = connection("shop", [produce(2, "orders") | {"version": version}], client=address)
        text = self.run_kparse("report", "--all", self.craft("in.pcapng", {"connections": [named, unnamed]}))
        table = re.search(r"^Client +software.*?\n\n", text, re.M | re.S)[0]
        return ["librdkafka" in line for line in table.splitlines() if line.startswith("shop")]

    def test_a_similar_connection_shares_the_row(self):
        self.assertEqual(self.rows_with_software("10.1.0.1:40001", 9), [True])

    def test_another_api_version_has_its_own_row(self):
        self.assertEqual(self.rows_with_software("10.1.0.1:40001", 3), [True, False])

    def test_another_host_has_its_own_row(self):
        self.assertEqual(self.rows_with_software("10.1.0.2:40001", 9), [True, False])


if __name__ == "__main__":
    unittest.main()
