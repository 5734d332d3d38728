# SPDX-License-Identifier: MIT
"""What the pages of the reference are made from, and the Markdown that they share."""

import json
import subprocess
from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]


class UnavailableError(Exception):
    """A page needs something that this machine or build lacks. The message says what."""


@dataclass(frozen=True)
class Product:
    command: Path
    plugin: Path | None

    def output_of(self, *arguments: str) -> str:
        """The command's standard output. It must succeed."""
        return subprocess.run([self.command, *arguments], capture_output=True, encoding="utf-8", check=True).stdout

    def require(self, *features: str) -> None:
        """Raises UnavailableError unless `kparse --version` lists them all."""
        present = json.loads(self.output_of("--version", "--format", "json"))["features"]
        if missing := [feature for feature in features if feature not in present]:
            raise UnavailableError(f"this build lacks {', '.join(missing)}")


def table(heading: Sequence[str], rows: Iterable[Sequence[str]]) -> str:
    """The cells are Markdown on one line. A bar in them is escaped here."""

    def line(cells: Sequence[str]) -> str:
        return "| " + " | ".join(cell.replace("|", "\\|") for cell in cells) + " |\n"

    return line(heading) + "|---" * len(heading) + "|\n" + "".join(map(line, rows))
