# SPDX-License-Identifier: MIT
"""Folders of the repository."""

import sys
from pathlib import Path

TESTS = Path(__file__).resolve().parents[1]
ROOT = TESTS.parent


def import_from(folder):
    """Lets Python find modules that cannot be in the kit: the product, a download, or the dissectors' GPL helpers."""
    sys.path.insert(0, str(folder))
