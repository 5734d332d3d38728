# SPDX-License-Identifier: MIT
"""The usual ports, the link types and the client properties that kparse knows, from the code that uses them."""

import re

from product import ROOT, Product, table

NET = "libkparse/src/capture/net"
# The numbers are those of tcpdump.org's list of link-layer header types.
LINK_TYPES = {
    "Ethernet": (1,),
    "Linux cooked v1 and v2, as from `tcpdump -i any`": (113, 276),
    "raw IP": (12, 14, 101, 228, 229),
    "BSD loopback": (0, 108),
    "macOS PKTAP": (149, 258),
    "NFLOG": (239,),
    "802.11, also with radiotap": (105, 127),
    "PPI": (192,),
    "PPP and Cisco HDLC": (9, 50, 51, 104, 166, 204),
    "IP over InfiniBand": (242,),
}
PORT_TEST = re.compile(r"port == (\d+)|port( % 10000)? >= (\d+) && port(?: % 10000)? <= (\d+)")


def excerpt(file: str, start: str, end: str = "\n}\n") -> str:
    _, found, rest = (ROOT / file).read_text("utf-8").partition(start)
    if not found or end not in rest:
        raise ValueError(f"{file} lacks '{start}' or its end")
    return rest.partition(end)[0]


def ports() -> str:
    code = excerpt("libkparse/src/model/network/ports.h", "is_usual_port(std::uint16_t port)").replace("'", "")
    if re.search(r"\bport\b", PORT_TEST.sub("", code)):
        raise ValueError("is_usual_port() has a test of an unknown form")
    return "".join(
        f"- {single or f'{first} to {last}'}{f', also with one digit in front, as in 1{first}' if repeats else ''}\n"
        for single, repeats, first, last in sorted(PORT_TEST.findall(code), key=lambda test: int(test[0] or test[2]))
    )


def link_types() -> str:
    code = excerpt(f"{NET}/decoder.cpp", "Decoder::link(") + excerpt(f"{NET}/pseudo_header.cpp", " remove_one(")
    decoded = {int(number) for number in re.findall(r"case (\d+):", code)}
    if differing := decoded ^ {number for numbers in LINK_TYPES.values() for number in numbers}:
        raise ValueError(f"LINK_TYPES and the decoder differ in {sorted(differing)}")
    return table(("link type", "numbers"), ((name, ", ".join(map(str, row))) for name, row in LINK_TYPES.items()))


def tunnels() -> str:
    return excerpt(f"{NET}/decoder.h", "Inside them ", ".\n").replace("\n/// ", " ")


def quoted_names(code: str) -> str:
    return ", ".join(f"`{name}`" for name in re.findall(r'"([\w.]+)"', code))


def properties() -> str:
    code = excerpt("tools/proxy/properties.cpp", "std::string read_tls_properties(")
    rows = []
    for member, title in (("authorities", "trusted certificates"), ("certificate", "own certificate"), ("key", "key")):
        [arguments] = re.findall(rf"fill\(\s*tls\.{member},([^;]+);", code)
        sources, _, password = arguments.partition("}")
        if member == "key":
            [password] = re.findall(r"tls\.key\.password = ([^;]+);", code)
        rows.append((title, quoted_names(sources), quoted_names(password)))
    return table(("for", "the first that is set of", "password"), rows)


def render(_product: Product) -> str:
    return f"""# Ports, link types and client properties

## Usual ports

These always count as [Kafka ports](../capturing.md#kafka-ports):

{ports()}
## Link types

{link_types()}
Inside them, kparse decodes {tunnels()}.

## Client properties

[`proxy`](../commands/proxy.md#tls) and `conform` take these from the file of `--properties`, besides
`bootstrap.servers`, `security.protocol` and `ssl.endpoint.identification.algorithm`:

{properties()}
A relative location that does not exist is also looked for beside that file. Config providers (`${{...}}`) are refused.
"""
