# SPDX-License-Identifier: MIT
import re

from reading.lines import Span, always, joined

# A comment quotes the rule of --fault.
ACTION = re.compile(r"^kparse fault: \S*?\b(error|delay|throttle|cut|blackhole|close|reset)\b", re.MULTILINE)


def lines(capture):
    return joined((Span(kind, t, t) for t, text in capture.comments for kind in ACTION.findall(text)), 10, always)
