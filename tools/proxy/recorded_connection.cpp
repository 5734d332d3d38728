// SPDX-License-Identifier: MIT
#include "proxy/recorded_connection.h"

#include <algorithm>

#include "capture/net/segment_writer.h"

namespace kparse::proxy {
namespace {

using capture::Segment;

Side opposite(Side side) noexcept { return side == Side::client ? Side::broker : Side::client; }

void map_to_ipv6(capture::Endpoint& endpoint) noexcept {
  if (endpoint.v6) return;
  const auto& v4 = endpoint.ip;
  endpoint.ip = {0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0xff, 0xff, v4[0], v4[1], v4[2], v4[3]};
  endpoint.v6 = true;
}

}  // namespace

RecordedConnection::RecordedConnection(Recording& recording, capture::Endpoint client, capture::Endpoint broker)
    : recording_(recording) {
  // A packet has one IP version. Reports name the broker, so it keeps its address.
  if (broker.v6) {
    map_to_ipv6(client);
  } else if (client.v6) {
    client = {.ip = {127, 0, 0, 1}, .port = client.port};
  }
  // A client may use one port for two listeners that lead to the same broker.
  while (!recording.open.emplace(client, broker).second)
    client.port = static_cast<std::uint16_t>(client.port % 65535 + 1);
  ends_[0].address = client;
  ends_[1].address = broker;
  // A reused port must not look like a retransmitted SYN.
  for (End& end : ends_) end.sequence = recording.next_initial_sequence += 0x9e3779b1;
}

RecordedConnection::~RecordedConnection() { recording_.open.erase({ends_[0].address, ends_[1].address}); }

void RecordedConnection::emit(Side from, unsigned flags, Bytes payload, std::string_view comment,
                              std::int64_t time_ns) {
  if (was_reset_ && comment.empty()) return;
  if (was_reset_) {
    flags = Segment::rst | Segment::ack;
    payload = {};
  }
  // The largest segment size and window scale, so that no tool finds a full window.
  static constexpr std::array<std::uint8_t, 8> syn_options = {2, 4, 0xff, 0xd7, 1, 3, 3, 14};
  End &source = end_of(from), &destination = end_of(opposite(from));
  const Segment segment{.source = source.address,
                        .destination = destination.address,
                        .seq = source.sequence,
                        .acknowledged = destination.sequence,
                        .flags = static_cast<std::uint8_t>(flags),
                        .window = 65535,
                        .options = (flags & Segment::syn) != 0 ? Bytes(syn_options) : Bytes(),
                        .payload = payload};
  capture::build_packet(segment, recording_.packet);
  recording_.sink.add({.data = recording_.packet,
                       .wire_length = static_cast<std::uint32_t>(recording_.packet.size()),
                       .link_type = capture::raw_ip,
                       .stamp = {.time_ns = time_ns}},
                      comment);
  source.sequence +=
      static_cast<std::uint32_t>(payload.size()) + ((flags & (Segment::syn | Segment::fin)) != 0 ? 1 : 0);
  source.unacknowledged += payload.size();
  destination.unacknowledged = 0;
}

void RecordedConnection::open(std::string_view comment) {
  emit(Side::client, Segment::syn, {}, comment);
  emit(Side::broker, Segment::syn | Segment::ack);
  emit(Side::client, Segment::ack);
}

void RecordedConnection::fail(bool refused, std::string_view comment) {
  emit(Side::client, Segment::syn, {}, comment);
  if (refused) reset(Side::broker);
}

void RecordedConnection::send(Side from, Bytes bytes, std::string_view comment, std::int64_t time_ns) {
  // Without acknowledgements, a reader would hold data back after a packet that the recording has dropped.
  constexpr std::size_t acknowledgement_interval = std::size_t{1} << 20;
  if (bytes.empty() && !comment.empty()) emit(from, Segment::ack, {}, comment);
  while (!bytes.empty() && !end_of(from).closed) {
    const Bytes payload = bytes.first(std::min(bytes.size(), capture::max_payload));
    bytes = bytes.subspan(payload.size());
    emit(from, Segment::ack | Segment::psh, payload, bytes.empty() ? comment : std::string_view(), time_ns);
    if (end_of(from).unacknowledged >= acknowledgement_interval) emit(opposite(from), Segment::ack, {}, {}, time_ns);
  }
}

void RecordedConnection::close(Side from, std::string_view comment) {
  if (std::exchange(end_of(from).closed, true)) return;
  emit(from, Segment::fin | Segment::ack, {}, comment);
  emit(opposite(from), Segment::ack);
}

void RecordedConnection::reset(Side from) {
  if (!ends_[0].closed || !ends_[1].closed) emit(from, Segment::rst | Segment::ack);
  was_reset_ = true;
}

}  // namespace kparse::proxy
