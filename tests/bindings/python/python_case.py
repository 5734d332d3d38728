# SPDX-License-Identifier: MIT
"""What the tests of the Python package share. environment.py runs them."""

import warnings

import kparse
from kit.parts_case import CLUSTER, PLACES, SAMPLES, SHARED, PartsCase, causes, causes_by_host, split_by_host

__all__ = ["CLUSTER", "JAVA", "PLACES", "SAMPLES", "SHARED", "PythonCase", "causes", "causes_by_host", "split_by_host"]

JAVA = SAMPLES / "java-4.3-headers-lz4.pcap"


class PythonCase(PartsCase):
    def setUp(self):
        super().setUp()
        self.enterContext(warnings.catch_warnings())
        warnings.simplefilter("ignore", kparse.CaptureWarning)
