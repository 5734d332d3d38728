// SPDX-License-Identifier: MIT
#include "analysis/pipeline/connection_split.h"

#include <algorithm>
#include <optional>
#include <tuple>

#include "analysis/render/guard.h"
#include "analysis/render/text.h"
#include "base/support/format.h"
#include "capture/net/decoder.h"
#include "kparse/analysis/parts.h"
#include "kparse/convert.h"
#include "model/network/ports.h"

namespace kparse::analysis {
namespace {

using capture::Endpoint;

Endpoint address_only(Endpoint endpoint) noexcept {
  endpoint.port = 0;
  return endpoint;
}

std::string address_text(const Endpoint& endpoint) { return std::string(host_of(endpoint.text())); }

std::optional<Endpoint> parse_address(const std::string& ip) {
  const bool bare_ipv6 = ip.find(':') != std::string::npos && !ip.starts_with('[');
  const std::optional<Endpoint> endpoint = capture::parse_endpoint(bare_ipv6 ? "[" + ip + "]:1" : ip + ":1");
  return endpoint ? std::optional(address_only(*endpoint)) : std::nullopt;
}

bool is_loopback_address(const Endpoint& endpoint) noexcept {
  constexpr std::array<std::uint8_t, 16> ipv6 = {0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 1};
  return endpoint.v6 ? endpoint.ip == ipv6 : endpoint.ip[0] == 127;
}

/// The client and the server.
std::pair<const Endpoint&, const Endpoint&> guess_roles(const Endpoint& a, const Endpoint& b,
                                                        const PortSet& ports) noexcept {
  const auto rank = [&](const Endpoint& e) {
    const bool ephemeral = e.port >= 32'768;
    return std::tuple(!ports.has(e.port), ephemeral || !model::is_usual_port(e.port), e.port);
  };
  if (rank(a) < rank(b) || (a.port == b.port && a < b)) return {b, a};
  return {a, b};
}

}  // namespace

std::string wrong_with(const Split& split) {
  if (split.shard >= split.shards) return format_text("there is no shard {} among {}", split.shard, split.shards);
  if (split.captured_on.empty() != split.captured_hosts.empty())
    return "--captured-on and --captured-hosts must be given together";
  for (const auto* list : {&split.captured_on, &split.captured_hosts})
    for (const std::string& ip : *list)
      if (!parse_address(ip)) return format_text("a captured host must be an IP address, not '{}'", printable(ip));
  return "";
}

ConnectionSplit::ConnectionSplit(const PipelineOptions& options) : options_(options) {
  for (const std::string& ip : options.split.captured_on)
    if (const auto address = parse_address(ip)) own_.insert(*address);
  for (const std::string& ip : options.split.captured_hosts) {
    const auto address = parse_address(ip);
    if (address && !own_.contains(*address) && !is_loopback_address(*address)) others_.insert(*address);
  }
}

bool ConnectionSplit::in_shard(const Endpoint& a, const Endpoint& b) const noexcept {
  if (options_.split.shards <= 1) return true;
  // FNV-1a with a final mix. Changing it would let summaries of different releases overlap.
  std::uint64_t hash = 0xcbf29ce484222325;
  const auto add = [&hash](std::uint64_t value) { hash = (hash ^ value) * 0x100000001b3; };
  const auto roles = guess_roles(a, b, options_.ports);
  for (const std::uint8_t byte : roles.first.ip) add(byte);
  for (const std::uint8_t byte : roles.second.ip) add(byte);
  add(roles.second.port);
  hash = (hash ^ (hash >> 32)) * 0x9e3779b97f4a7c15;
  return (hash >> 32) % options_.split.shards == options_.split.shard;
}

void ConnectionSplit::count(Volumes* volumes, const Volumes::key_type& ends, const capture::Segment& s) {
  if (s.wire_payload == 0 || !(options_.ports.empty() || options_.ports.has(ends.second.port))) return;
  const Recent seen{{s.seq, s.acknowledged, s.wire_payload}, s.source, s.destination};
  auto* const copy = std::ranges::find_if(recent_, [&](const Recent& r) {
    return r.numbers == seen.numbers && (r.source != s.source || r.destination != s.destination);
  });
  if (copy != recent_.end()) {
    if (volumes == &left_) return;
    // What is analysed here under other addresses was not left to anybody.
    if (auto* const left = std::exchange(copy->counted_as_left, nullptr)) *left -= s.wire_payload;
  }
  Recent& kept = recent_[counted_++ % recent_.size()] = seen;
  if (volumes == nullptr) return;
  if (volumes->size() >= SharedTraffic::max_rows && !volumes->contains(ends)) {
    ++left_out_;
    return;
  }
  std::uint64_t& bytes = (*volumes)[ends] += s.wire_payload;
  if (volumes == &left_) kept.counted_as_left = &bytes;
}

bool ConnectionSplit::keeps(const capture::Segment& segment) {
  const auto roles = guess_roles(segment.source, segment.destination, options_.ports);
  const Endpoint client = address_only(roles.first), server = address_only(roles.second);
  Volumes* volumes = nullptr;
  if (others_.contains(client) || others_.contains(server)) {
    volumes = own_.contains(server) ? &kept_ : &left_;
  } else if (!own_.contains(server) && !own_.contains(client) && !is_loopback_address(server)) {
    volumes = &foreign_;
  }
  count(volumes, {client, roles.second}, segment);
  if (volumes != &left_) return true;
  ++packets_left_;
  return false;
}

void ConnectionSplit::add_to(RunStats& stats) const {
  stats.tcp.packets += packets_left_;
  stats.tcp.duplicate_packets += packets_left_;
  const auto as_text = [](const Volumes& volumes) {
    SharedTraffic::Volumes named;
    for (const auto& [ends, bytes] : volumes)
      if (bytes > 0) named[{address_text(ends.first), ends.second.text()}] = bytes;
    return named;
  };
  stats.shared.left = as_text(left_);
  stats.shared.kept = as_text(kept_);
  stats.shared.foreign = as_text(foreign_);
  stats.shared.left_out = left_out_;
}

Status find_capturing_host(const std::string& file, CapturingHost& host) noexcept {
  return guarded([&] {
    constexpr std::uint64_t sample_packets = 50'000;
    CaptureFiles packets({file});
    capture::Decoder decoder;
    capture::Segment segment;
    std::map<Endpoint, std::pair<std::uint64_t, std::uint64_t>> counts;  // packets, and those as the server
    const PortSet no_ports;
    std::uint64_t remote = 0, read = 0;
    host = {};
    for (Packet packet; read < sample_packets && packets.next(packet); ++read) {
      if (decoder.decode(packet, segment) != capture::Decoded::tcp) continue;
      host.has_tcp = true;
      if (is_loopback_address(segment.source) || is_loopback_address(segment.destination)) continue;
      const auto roles = guess_roles(segment.source, segment.destination, no_ports);
      const Endpoint client = address_only(roles.first), server = address_only(roles.second);
      ++remote;
      ++counts[server].first;
      ++counts[server].second;
      if (client != server) ++counts[client].first;
    }
    host.has_tcp = host.has_tcp || read == sample_packets;
    const auto most = std::ranges::max_element(counts, {}, [](const auto& entry) { return entry.second; });
    if (most != counts.end() && 100 * most->second.first >= 99 * remote) host.address = address_text(most->first);
    return read == 0 ? packets.status() : Status();
  });
}

}  // namespace kparse::analysis
