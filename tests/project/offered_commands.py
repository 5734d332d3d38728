# SPDX-License-Identifier: MIT
"""Asks a build of kparse for its commands, and for the options, formats and tables of each."""

import re
import subprocess
from typing import NamedTuple


class Offer(NamedTuple):
    options: list
    choices: dict  # the values of --format and --table


def offered_commands(program):
    script = subprocess.run([program, "completions", "bash"], capture_output=True, text=True).stdout
    offers = {}
    for command, part in re.findall(r"^    (\w[\w-]*)\)$(.*?)esac", script, re.MULTILINE | re.DOTALL):
        options = re.search(r"then words='(.*?)'", part)[1].split()
        choices = {}
        if "--format" in options:
            choices["--format"] = re.search(r"--format\) words='(.+?)'", part)[1].split()
        if "--table" in options:  # The completions lack the tables, but the refusal of an unknown one lists them.
            refusal = subprocess.run([program, command, "--table", "?"], capture_output=True, text=True).stderr
            choices["--table"] = re.split(", | or ", re.search(r"\(expected (.*)\)", refusal)[1])
        offers[command] = Offer(options, choices)
    return offers
