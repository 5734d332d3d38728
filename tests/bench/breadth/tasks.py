# SPDX-License-Identifier: MIT
"""The commands that are timed, the shapes that each gets, and what it is compared with."""

from collections.abc import Sequence
from dataclasses import dataclass

from shapes import GENERAL

CAPTURES = [f.__name__ for f in GENERAL]
ONE_FILE = [shape for shape in CAPTURES if shape != "files"]
MESSAGES, TYPED = ["usual", "headers", "large", "blocks", "wide"], ["avro", "protobuf"]
LIVE = ["usual", "headers", "names", "large", "blocks", "wide", "short"]
SHARK = {
    "load": "-q -z io,stat,0",
    "filter": "-2 -Y kafka.header_key==tenant",
    "tree": "-2 -O kafka,kparse",
}


@dataclass(frozen=True)
class Task:
    """In `words`, IN is the input without its suffix, OUT is a new file, and SAVED is one that a later task reads."""

    name: str
    words: str
    shapes: Sequence[str] = tuple(CAPTURES)
    baseline: str = "brief"
    after: str = ""  # the task that writes SAVED


TASKS = [
    Task("cat", "IN.pcap", ONE_FILE, "cat"),
    Task("brief", "report --brief IN.pcap", CAPTURES + TYPED),
    Task("report", "report IN.pcap"),
    Task("report json", "report --format json IN.pcap"),
    Task("report html", "report --format html IN.pcap"),
    Task("report details", "report --details --all IN.pcap"),
    Task("report save", "report --save SAVED.kps IN.pcap"),
    Task("report merge", "merge SAVED.kps", after="report save"),
    Task("report separate", "report --separate IN.pcap", ["files"]),
    Task("report separate html", "report --separate --format html IN.pcap", ["files"]),
    Task("report separate csv", "report --separate --table summary IN.pcap", ["files"]),
    Task("report values", "report --schemas schemas IN.pcap", TYPED),
    Task("records", "records IN.pcap", CAPTURES + TYPED),
    Task("records ndjson", "records --format ndjson IN.pcap"),
    Task("records csv", "records --format csv IN.pcap"),
    Task("records template", "records -f %k,%h,%s IN.pcap"),
    Task("records header", "records --header *-9=*x IN.pcap"),
    Task("records value", "records --value nowhere IN.pcap"),
    Task("records recognise", "records --recognise IN.pcap"),
    Task("records unaborted", "records --without-aborted IN.pcap", ["usual", "wide", "txns"]),
    Task("records values", "records --schemas schemas IN.pcap", TYPED),
    Task("records values ndjson", "records --schemas schemas --format ndjson IN.pcap", TYPED),
    Task("frames", "frames IN.pcap"),
    Task("dump", "dump IN.pcap"),
    Task("dump ndjson", "dump --format ndjson IN.pcap"),
    Task("lint", "lint IN.pcap"),
    Task("headers", "headers IN.pcap"),
    Task("headers json", "headers --all --format json IN.pcap"),
    Task("trace", "trace IN.pcap"),
    Task("trace list", "trace --list --by key IN.pcap"),
    Task("top", "top --plain IN.pcap"),
    Task("groups", "groups IN.pcap"),
    Task("txns", "txns IN.pcap"),
    Task("audit", "audit IN.pcap"),
    Task("diff", "diff IN.pcap IN.pcap", ONE_FILE),
    Task("extract", "extract --api Produce,Fetch IN.pcap -o OUT"),
    Task("extract redact", "extract --redact IN.pcap -o OUT"),
    Task("extract names", "extract --redact --redact-names IN.pcap -o OUT"),
    Task("decrypt", "decrypt --keylog IN-tls.keys IN-tls.pcap -o OUT", ["usual", "large", "short"]),
    Task("decrypt report", "report --keylog IN-tls.keys IN-tls.pcap", ["usual", "large", "short"]),
    Task("decrypt no keys", "report IN-tls.pcap", ["usual", "large", "short"]),
    Task("cat message", "IN.bin", MESSAGES, "cat message"),
    Task("decode", "decode IN.bin", MESSAGES, "cat message"),
    Task("decode hex", "decode IN.hex", MESSAGES, "cat message"),
    Task("decode annotate", "decode --annotate IN.bin", MESSAGES, "cat message"),
    Task("decode raw", "decode --raw-records IN.bin -o SAVED.json", MESSAGES, "cat message"),
    Task("decode encode", "encode --raw SAVED.json", MESSAGES, "cat message", after="decode raw"),
    Task("xerial encode", "xerial encode IN.plain", ["usual"], "cat message"),
    Task("xerial decode", "xerial decode IN.sz", ["usual", "blocks"], "cat message"),
    Task("proxy", "proxy", LIVE),
    Task("proxy record", "proxy --show findings -w OUT", LIVE),
    *(
        Task(f"{who} {what}", f"-n -r IN.pcap {words}", ONE_FILE, f"built-in {what}")
        for what, words in SHARK.items()
        for who in ("built-in", "plugin", "lua")
    ),
]


def named(name: str) -> Task:
    return next(task for task in TASKS if task.name == name)
