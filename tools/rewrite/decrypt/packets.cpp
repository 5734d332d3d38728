// SPDX-License-Identifier: MIT
#include "rewrite/decrypt/packets.h"

#include <algorithm>
#include <string>

#include "capture/net/segment_writer.h"
#include "kparse/crc.h"

namespace kparse::cli {
namespace {

constexpr std::uint8_t fin = 1, syn = 2, psh = 8, ack = 16;
constexpr std::size_t most = 32u << 10, sort_window = 4u << 20;

/// Differs between directions, between connections that reuse their ports, and between files that are later read
/// together. Connections with equal sequence numbers would be taken for copies of one connection on both sides of NAT.
std::uint32_t initial_sequence_number(const capture::Endpoint& from, const capture::Endpoint& to, std::int64_t time_ns,
                                      std::uint32_t connection) {
  const std::string identity = from.text() + to.text() + std::to_string(time_ns) + ' ' + std::to_string(connection);
  return crc32c({reinterpret_cast<const std::uint8_t*>(identity.data()), identity.size()});
}

}  // namespace

void PacketWriter::write(const OpenedConnection& c, bool from_client, std::uint8_t flags, Bytes payload,
                         std::int64_t time_ns) {
  Sides& sides = sides_[c.number];
  Side& own = from_client ? sides.client : sides.server;
  const Side& other = from_client ? sides.server : sides.client;
  sides.newest_ns = std::max(sides.newest_ns, time_ns);
  Packet& packet = sorted_.emplace_hint(sorted_.end(), sides.newest_ns, Packet{time_ns, {}})->second;
  capture::build_packet({.source = from_client ? c.client : c.server,
                         .destination = from_client ? c.server : c.client,
                         .seq = own.next,
                         .acknowledged = other.next,
                         .flags = flags,
                         .window = 0xffff,
                         .options = {},
                         .payload = payload},
                        packet.bytes);
  sorted_bytes_ += packet.bytes.size();
  while (sorted_bytes_ > sort_window) write_oldest();
  own.next += static_cast<std::uint32_t>(payload.size()) + ((flags & (syn | fin)) != 0 ? 1 : 0);
}

void PacketWriter::signal(const OpenedConnection& c, bool from_client, std::uint8_t flags, std::int64_t time_ns) {
  write(c, from_client, flags, {}, std::max(time_ns, sides_[c.number].newest_ns));
}

void PacketWriter::write_oldest() {
  const Packet& oldest = sorted_.begin()->second;
  to_.packet(0, oldest.time_ns, {Bytes(oldest.bytes)}, static_cast<std::uint32_t>(oldest.bytes.size()));
  sorted_bytes_ -= oldest.bytes.size();
  sorted_.erase(sorted_.begin());
}

void PacketWriter::finish() {
  flush();
  while (!sorted_.empty()) write_oldest();
}

void PacketWriter::flush() {
  if (waiting_.empty()) return;
  write(waiting_of_, waiting_from_client_, psh | ack, waiting_, waiting_time_);
  waiting_.clear();
}

void PacketWriter::begin(const OpenedConnection& c, Stamp at) {
  flush();
  Sides& sides = sides_[c.number];
  sides.client.next = initial_sequence_number(c.client, c.server, at.time_ns, begun_);
  sides.server.next = initial_sequence_number(c.server, c.client, at.time_ns, begun_);
  ++begun_;
  if (c.mid_stream) return;
  signal(c, true, syn, at.time_ns);
  signal(c, false, syn | ack, at.time_ns);
  signal(c, true, ack, at.time_ns);
}

void PacketWriter::data(const OpenedConnection& c, bool from_client, std::uint64_t, Bytes b, Stamp now) {
  const bool same = !waiting_.empty() && waiting_of_.number == c.number && waiting_from_client_ == from_client &&
                    waiting_time_ == now.time_ns;
  if (!same) {
    flush();
    waiting_of_ = c;
    waiting_from_client_ = from_client;
    waiting_time_ = now.time_ns;
  }
  while (!b.empty()) {
    const std::size_t n = std::min(most - waiting_.size(), b.size());
    waiting_.insert(waiting_.end(), b.begin(), b.begin() + static_cast<std::ptrdiff_t>(n));
    b = b.subspan(n);
    if (waiting_.size() == most) flush();
  }
}

void PacketWriter::missing(const OpenedConnection& c, bool from_client, const Missing& m, Stamp) {
  flush();
  Sides& sides = sides_[c.number];
  (from_client ? sides.client : sides.server).next += static_cast<std::uint32_t>(m.bytes);
}

void PacketWriter::end(const OpenedConnection& c, bool from_client, Stamp at) {
  flush();
  Sides& sides = sides_[c.number];
  Side& own = from_client ? sides.client : sides.server;
  if (own.ended) return;
  own.ended = true;
  signal(c, from_client, fin | ack, at.time_ns);
}

void PacketWriter::close(const OpenedConnection& c, Stamp at) {
  end(c, true, at);
  end(c, false, at);
  signal(c, true, ack, at.time_ns);
  sides_.erase(c.number);
}

}  // namespace kparse::cli
