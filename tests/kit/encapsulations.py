# SPDX-License-Identifier: MIT
"""An IP packet inside each link type and tunnel, built from their specifications. Also seeds for fuzzing."""

import struct

MAC = bytes.fromhex("020000000001")


def ether_type(ip):
    return struct.pack(">H", 0x0800 if ip[0] >> 4 == 4 else 0x86DD)


def ethernet(ip):
    return MAC * 2 + ether_type(ip) + ip


def outer(protocol, payload):
    header = struct.pack(">BBHHHBBH", 0x45, 0, 20 + len(payload), 0, 0, 64, protocol, 0)
    return ethernet(header + bytes([192, 0, 2, 1, 192, 0, 2, 2]) + payload)


def udp(port, payload):
    return outer(17, struct.pack(">HHHH", 50000, port, 8 + len(payload), 0) + payload)


def loopback(ip, order, inet6):
    return struct.pack(order + "I", 2 if ip[0] >> 4 == 4 else inet6) + ip


def nflog(ip, order):
    def attribute(kind, value):
        return struct.pack(order + "HH", 4 + len(value), kind) + value + bytes(-len(value) % 4)

    header = bytes([2 if ip[0] >> 4 == 4 else 10, 0, 0, 5])
    return header + attribute(1, ether_type(ip) + b"\1\0") + attribute(10, b"kafka\0") + attribute(9, ip)


def pktap(link_type, packet):
    return struct.pack("<III", 108, 1, link_type) + b"en0".ljust(96, b"\0") + packet


def ppi(link_type, packet):
    return struct.pack("<BBHI", 0, 0, 8, link_type) + packet


def wifi(ip, control=b"\x08\x01", more=b""):
    """`more`: what follows the first 24 bytes of the header, such as a fourth address or QoS Control."""
    return control + bytes(2) + MAC * 3 + bytes(2) + more + b"\xaa\xaa\3\0\0\0" + ether_type(ip) + ip


def radiotap(flags, frame):
    """With two presence words, so that TSFT has to be aligned."""
    return struct.pack("<BBHII4xQB", 0, 0, 25, 0x80000003, 0, 1, flags) + frame


def ppp(ip):
    return (b"\0\x21" if ip[0] >> 4 == 4 else b"\0\x57") + ip


def gtp_u(ip):
    return udp(2152, struct.pack(">BBHI", 0x34, 255, 8 + len(ip), 1) + b"\0\0\0\x85" + b"\1\0\1\0" + ip)


# name: (link type, function of the IP packet). "tcp port N" applies to these.
LINK_TYPES = {
    "nflog": (239, lambda ip: nflog(ip, "<")),
    "nflog, big-endian": (239, lambda ip: nflog(ip, ">")),
    "pktap": (258, lambda ip: pktap(1, ethernet(ip))),
    "pktap, loopback": (258, lambda ip: pktap(0, loopback(ip, "<", 30))),
    "pktap 149": (149, lambda ip: pktap(1, ethernet(ip))),
    "802.11": (105, wifi),
    "802.11, QoS": (105, lambda ip: wifi(ip, b"\x88\x01", bytes(2))),
    "radiotap": (127, lambda ip: radiotap(0, wifi(ip))),
    "ppi": (192, lambda ip: ppi(1, ethernet(ip))),
    "ppi, 802.11": (192, lambda ip: ppi(105, wifi(ip))),
    "ipoib": (242, lambda ip: bytes(20) + b"\0\0\0\x48\xfe\x80" + bytes(14) + ether_type(ip) + bytes(2) + ip),
    "pppd": (166, lambda ip: b"\1\3" + ppp(ip)),
    "ppp with direction": (204, lambda ip: b"\1\xff\3" + ppp(ip)),
    "loop": (108, lambda ip: loopback(ip, ">", 24)),
    **{
        f"null {order} {inet6}": (0, lambda ip, order=order, inet6=inet6: loopback(ip, order, inet6))
        for order in "<>"
        for inet6 in (24, 28, 30)
    },
}

# libpcap's filters do not look this far into a packet.
NESTED = {
    "802.11, four addresses and HT Control": (105, lambda ip: wifi(ip, b"\x88\x83", MAC + bytes(6))),
    "radiotap, padding and FCS": (127, lambda ip: radiotap(0x30, wifi(ip, b"\x88\x01", bytes(4)) + bytes(4))),
    "802.11 labelled as Ethernet": (1, wifi),
    "802.11, decrypted in place": (105, lambda ip: wifi(ip, b"\x08\x41", b"\1\0\0\x20\0\0\0\0")),
    "gtp-u": (1, gtp_u),
    "l2tp": (1, lambda ip: udp(1701, b"\x02\x02\0\1\0\1\0\2\0\0" + b"\xff\3" + ppp(ip))),
    "tzsp": (1, lambda ip: udp(37008, b"\1\0\0\1" + b"\0\x0a\1\x50\1" + ethernet(ip))),
    "vxlan-gpe": (1, lambda ip: udp(4790, bytes([0x0C, 0, 0, 1 if ip[0] >> 4 == 4 else 2, 0, 0, 1, 0]) + ip)),
    "vxlan on another port": (1, lambda ip: udp(10800, b"\x08\0\0\0\0\0\1\0" + ethernet(ip))),
    "gre in udp": (1, lambda ip: udp(4754, bytes(2) + ether_type(ip) + ip)),
    "mpls in udp": (1, lambda ip: udp(6635, b"\0\x06\x41\xff" + ip)),
}

# What kparse has to call them: (link type, function of the IP packet).
NOT_READ = {
    "link type 147 (USER0)": (147, ethernet),
    "link type 149 (USER2)": (149, ethernet),
    "link type 10 (FDDI)": (258, lambda ip: pktap(10, ip)),
    "ESP": (1, lambda ip: outer(50, b"\0\0\1\1" + ip)),
    "IPsec": (1, lambda ip: udp(4500, b"\0\0\1\1" + ip)),
    "WireGuard": (1, lambda ip: udp(51871, b"\4\0\0\0" + b"peer" + bytes(8) + ip)),
    "L2TPv3": (1, lambda ip: outer(115, b"\0\0\0\1" + ethernet(ip))),
    "GRE with protocol type 0x883e": (1, lambda ip: outer(47, b"\0\0\x88\x3e" + bytes(4) + ip)),
    "MACsec": (1, lambda ip: MAC * 2 + b"\x88\xe5" + ip),
    "protected 802.11": (105, lambda ip: wifi(ip, b"\x08\x41", bytes(range(1, 17)))),
    "aggregated": (105, lambda ip: wifi(ip, b"\x88\x01", b"\x80\0" + MAC * 2 + struct.pack(">H", 8 + len(ip)))),
}

# Ethernet frames that say nothing about Kafka: ARP, ICMP, DNS, IKE.
ORDINARY = [
    MAC * 2 + b"\x08\x06" + bytes(28),
    outer(1, b"\x08" + bytes(63)),
    udp(53, b"\4\0\0\0" + bytes(44)),
    udp(4500, bytes(4) + bytes(range(40))),
]
