// SPDX-License-Identifier: GPL-2.0-or-later
// Which dissector a TCP packet went to, and whether it should have come to this one.
#pragma once

#include <optional>

#include "compat.h"
#include "segment_search.h"

namespace kparse::dissector {

/// Looks up Wireshark's tables and protocols. Call it once they are registered.
void prepare_routes();

/// One of the packet's ports is the plugin's, by preference or by Decode As.
[[nodiscard]] bool on_kafka_port(const packet_info*);
/// The user gave one of the packet's ports to another dissector.
[[nodiscard]] bool port_given_away(const packet_info*);
/// Another protocol has the source port and none has the destination port, so the former may be a client's random one.
[[nodiscard]] bool only_source_port_registered(const packet_info*);
[[nodiscard]] bool destination_port_registered(const packet_info*);
/// For a postdissector: TCP passed the payload to no dissector.
[[nodiscard]] bool kept_by_tcp(const packet_info*);

/// Remembers, until the capture is closed, that this address and port speak plaintext Kafka. Throws std::bad_alloc.
void remember_server(const address&, std::uint32_t port);
/// The packet goes to or comes from a remembered server.
[[nodiscard]] bool has_known_server(const packet_info*);
/// The port is one of the plugin, or a request to this address has been seen.
[[nodiscard]] bool is_broker(const address& host, std::uint32_t port);

struct PacketSegment {
  FoundSegment header;
  tvbuff_t* payload;  ///< Lives as long as the packet.
};
/// The packet's TCP segment, or nothing if its headers cannot be found.
[[nodiscard]] std::optional<PacketSegment> segment_of(packet_info*);

/// Lets the capture's NatCopies compare a segment of this packet with others. The numbers are those on the wire.
/// Throws std::bad_alloc.
void note_for_nat(const packet_info*, std::uint32_t stream, std::uint32_t seq, std::uint32_t ack, Bytes payload);

/// If the built-in Kafka dissector decoded the packet, adds a warning that names the remedy and returns true.
bool warn_of_builtin(tvbuff_t*, packet_info*, proto_tree*);

}  // namespace kparse::dissector
