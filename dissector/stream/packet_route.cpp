// SPDX-License-Identifier: GPL-2.0-or-later
#include "packet_route.h"

#include <cstdio>
#include <cstring>
#include <utility>

#include "experts.h"
#include "items.h"
#include "open_capture.h"
#include "protocol.h"

namespace kparse::dissector {
namespace {

dissector_table_t tcp_ports = nullptr;
int tcp_protocol = -1, builtin_kafka = -1;

Bytes address_bytes(const address& a) noexcept {
  if (a.type != AT_IPv4 && a.type != AT_IPv6) return {};
  return {static_cast<const std::uint8_t*>(a.data), static_cast<std::size_t>(a.len)};
}

ServerKey server_key(const address& a, std::uint32_t port) noexcept {
  ServerKey key{port, {}};
  const Bytes bytes = address_bytes(a);
  std::copy(bytes.begin(), bytes.end(), key.second.begin());
  return key;
}

bool given_away(std::uint32_t port) {
  dissector_handle_t handle = dissector_get_uint_handle(tcp_ports, port);
  return handle != tcp_handle && handle != dissector_get_default_uint_handle("tcp.port", port);
}

/// The protocol that came last before the postdissector, or -1.
int innermost_protocol(const packet_info* pinfo) {
  for (wmem_list_frame_t* layer = wmem_list_tail(pinfo->layers); layer; layer = wmem_list_frame_prev(layer))
    if (const int protocol = GPOINTER_TO_INT(wmem_list_frame_data(layer)); protocol != proto_kparse) return protocol;
  return -1;
}

}  // namespace

void prepare_routes() {
  tcp_ports = find_dissector_table("tcp.port");
  tcp_protocol = proto_get_id_by_filter_name("tcp");
  builtin_kafka = proto_get_id_by_filter_name("kafka");
}

bool on_kafka_port(const packet_info* pinfo) {
  return dissector_get_uint_handle(tcp_ports, pinfo->destport) == tcp_handle ||
         dissector_get_uint_handle(tcp_ports, pinfo->srcport) == tcp_handle;
}

bool port_given_away(const packet_info* pinfo) { return given_away(pinfo->srcport) || given_away(pinfo->destport); }

bool destination_port_registered(const packet_info* pinfo) {
  return dissector_get_uint_handle(tcp_ports, pinfo->destport) != nullptr;
}

bool only_source_port_registered(const packet_info* pinfo) {
  return dissector_get_uint_handle(tcp_ports, pinfo->srcport) && !destination_port_registered(pinfo);
}

bool kept_by_tcp(const packet_info* pinfo) { return innermost_protocol(pinfo) == tcp_protocol; }

void remember_server(const address& server, std::uint32_t port) { capture()->servers.insert(server_key(server, port)); }

bool is_broker(const address& host, std::uint32_t port) {
  return dissector_get_uint_handle(tcp_ports, port) == tcp_handle ||
         capture()->servers.contains(server_key(host, port));
}

bool has_known_server(const packet_info* pinfo) {
  const auto& servers = capture()->servers;
  return servers.contains(server_key(pinfo->dst, pinfo->destport)) ||
         servers.contains(server_key(pinfo->src, pinfo->srcport));
}

std::optional<PacketSegment> segment_of(packet_info* pinfo) {
  const SegmentEnds ends{address_bytes(pinfo->src), address_bytes(pinfo->dst),
                         static_cast<std::uint16_t>(pinfo->srcport), static_cast<std::uint16_t>(pinfo->destport)};
  for (const GSList* source = pinfo->data_src; source; source = source->next) {
    tvbuff_t* const tvb = get_data_source_tvb(static_cast<const data_source*>(source->data));
    const std::size_t size = tvb_captured_length(tvb);
    if (size == 0) continue;
    const Bytes bytes(tvb_get_ptr(tvb, 0, static_cast<int>(size)), size);
    std::optional<FoundSegment> found = find_segment(bytes, tvb_reported_length(tvb), ends);
    if (!found && source != pinfo->data_src) found = read_segment(bytes, tvb_reported_length(tvb), ends);
    if (found)
      return PacketSegment{*found, tvb_new_subset_length(tvb, static_cast<int>(found->payload_at),
                                                         static_cast<int>(found->payload_size))};
  }
  return std::nullopt;
}

void note_for_nat(const packet_info* pinfo, std::uint32_t stream, std::uint32_t seq, std::uint32_t ack, Bytes payload) {
  capture()->nat_copies.add(stream, {address_bytes(pinfo->src), address_bytes(pinfo->dst), seq, ack, payload});
}

bool warn_of_builtin(tvbuff_t* tvb, packet_info* pinfo, proto_tree* tree) {
  if (builtin_kafka < 0 || innermost_protocol(pinfo) != builtin_kafka) return false;
  // Scripts seldom print expert items.
  if (!std::exchange(capture()->warned_of_builtin, true))
    std::fprintf(stderr,
                 "kparse: packet %u is decoded by Wireshark's built-in Kafka dissector. For the plugin, use "
                 "\"-d %s.port==N,kparse\" instead of \",kafka\".\n",
                 pinfo->num, proto_is_frame_protocol(pinfo->layers, "tls") ? "tls" : "tcp");
  proto_tree_add_expert(tree, pinfo, &experts.builtin, tvb, 0, 0);
  return true;
}

}  // namespace kparse::dissector
