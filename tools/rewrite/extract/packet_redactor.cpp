// SPDX-License-Identifier: MIT
// Sources: RFC 791, 8200 and 9293; https://www.tcpdump.org/linktypes.html.
#include "rewrite/extract/packet_redactor.h"

#include <algorithm>
#include <optional>
#include <span>

#include "base/support/proxy_comments.h"
#include "capture/net/segment_writer.h"

namespace kparse::cli {
namespace {

using capture::internet_checksum;
using Buffer = std::vector<std::uint8_t>;
constexpr std::uint16_t link_ethernet = 1, link_cooked = 113, link_cooked2 = 276;
constexpr std::size_t tcp_fixed_size = 20;

void set16(std::uint8_t* at, std::size_t value) {
  at[0] = static_cast<std::uint8_t>(value >> 8);
  at[1] = static_cast<std::uint8_t>(value);
}

const std::uint8_t* tcp_header_of(const capture::Segment& s) { return s.options.data() - tcp_fixed_size; }

std::optional<std::size_t> link_header_size(const capture::Packet& p) {
  const auto is_vlan_tag = [&p](std::size_t at) {
    const int type = at + 4 <= p.data.size() ? load_be<std::uint16_t>(&p.data[at]) : 0;
    return type == 0x8100 || type == 0x88a8 || type == 0x9100;
  };
  if (p.link_type == link_ethernet || p.link_type == link_cooked) {
    std::size_t type_at = p.link_type == link_ethernet ? 12 : 14;
    while (is_vlan_tag(type_at)) type_at += 4;
    return type_at + 2;
  }
  if (p.link_type == link_cooked2) return 20;
  if (p.link_type == 0 || p.link_type == 108) return 4;  // BSD loopback
  if (p.link_type == capture::raw_ip || p.link_type == 228 || p.link_type == 229) return 0;
  return std::nullopt;
}

/// Where the IP header is, if nothing but a known link header precedes it and the TCP header follows it.
std::optional<std::size_t> plain_ip_offset(const capture::Packet& p, const capture::Segment& s) {
  const std::optional<std::size_t> at = link_header_size(p);
  if (!at || p.data.size() < *at + 40) return std::nullopt;
  const std::uint8_t* const ip = &p.data[*at];
  const std::size_t size = s.source.v6 ? 40 : std::size_t{ip[0] & 15U} * 4;
  const bool plain = ip[0] >> 4 == (s.source.v6 ? 6 : 4) && ip[s.source.v6 ? 6 : 9] == 6 &&
                     *at + size < p.data.size() && ip + size == tcp_header_of(s);
  return plain ? at : std::nullopt;
}

void redact_link_header(std::uint16_t link_type, std::span<std::uint8_t> header, Pseudonyms* names) {
  if (link_type == link_ethernet && names != nullptr) {
    names->replace_link_address(header.first(6));
    names->replace_link_address(header.subspan(6, 6));
  } else if (link_type == link_cooked || link_type == link_cooked2) {
    const std::span<std::uint8_t> field = header.subspan(link_type == link_cooked ? 6 : 12, 8);
    const std::size_t used = std::min<std::size_t>(header[link_type == link_cooked ? 5 : 11], field.size());
    std::ranges::fill(field.subspan(used), 0);
    if (names != nullptr) names->replace_link_address(field.first(used));
  }
}

/// Without addresses and checksum. Options may hold addresses, and become "end of list".
void append_captured_ip(const std::uint8_t* ip, const capture::Segment& s, Buffer& to) {
  const std::size_t start = to.size();
  to.insert(to.end(), ip, ip + (s.source.v6 ? 8 : 10));
  to.resize(start + static_cast<std::size_t>(tcp_header_of(s) - ip));
}

void append_generated_ip(const capture::Segment& s, std::size_t tcp_length, Buffer& to) {
  const std::size_t length = tcp_length + (s.source.v6 ? 0 : 20);
  to = s.source.v6 ? Buffer{0x60, 0, 0, 0, 0, 0, 6, 64} : Buffer{0x45, 0, 0, 0, 0, 0, 0x40, 0, 64, 6};
  to.resize(s.source.v6 ? 40 : 20);
  set16(&to[s.source.v6 ? 4 : 2], length > 0xffff ? 0 : length);
  if (!s.source.v6) set16(&to[4], s.ip_id);
}

bool is_harmless_option(std::uint8_t kind, std::size_t size) {
  const bool mss = kind == 2 && size == 4, scale = kind == 3 && size == 3, timestamps = kind == 8 && size == 10;
  const bool sack = kind == 5 && size % 8 == 2;
  return mss || scale || timestamps || sack;
}

/// Other options keep only their kind and length: a signature, for one, is a hash of the payload and a key.
void redact_tcp_options(std::span<std::uint8_t> options) {
  while (!options.empty() && options[0] != 0) {
    if (options[0] == 1 || options.size() == 1) {
      options = options.subspan(1);
      continue;
    }
    if (options[1] < 2) break;
    const std::span<std::uint8_t> option = options.first(std::min<std::size_t>(options[1], options.size()));
    if (!is_harmless_option(option[0], option[1])) std::ranges::fill(option.subspan(2), 0);
    options = options.subspan(option.size());
  }
  std::ranges::fill(options, 0);
}

/// Returns both addresses, as the TCP checksum covers them.
Bytes complete_ip(std::span<std::uint8_t> ip, const capture::Segment& s, Pseudonyms* names) {
  const std::size_t width = s.source.v6 ? 16 : 4;
  const std::span<std::uint8_t> addresses = ip.subspan(s.source.v6 ? 8 : 12, 2 * width);
  std::copy_n((names != nullptr ? names->address(s.source) : s.source).ip.begin(), width, addresses.begin());
  std::copy_n((names != nullptr ? names->address(s.destination) : s.destination).ip.begin(), width, &addresses[width]);
  if (!s.source.v6) set16(&ip[10], internet_checksum(0, {ip}));
  return addresses;
}

std::string redact_comment_line(std::string_view line, Pseudonyms* names) {
  namespace comment = model::proxy_comment;
  if (line == comment::tls_client || line == comment::tls_broker || line == comment::overwritten)
    return std::string(line);
  if (line.starts_with(comment::tls_failed)) return std::string(comment::tls_failed) + "redacted";
  if (!line.starts_with(comment::fault) && !line.starts_with(comment::unreachable)) return {};
  if (names == nullptr) return std::string(line);
  if (line.starts_with(comment::fault)) {
    // The rule may name topics and clients. It is followed by ", correlation id N from ADDRESS: EFFECT".
    line.remove_prefix(std::min(line.rfind(", correlation id "), line.size()));
    const std::size_t from = line.find(" from "), effect = line.find(": ", from);
    if (effect == std::string_view::npos) return {};
    return std::string(comment::fault).append("redacted").append(line.substr(0, from)).append(line.substr(effect));
  }
  line.remove_prefix(comment::unreachable.size());
  std::string address(line.substr(0, line.find(": ")));
  names->replace_host(address.data(), std::min(address.rfind(':'), address.size()));
  return std::string(comment::unreachable) + address + ": redacted";
}

}  // namespace

std::uint16_t link_type_of_copy(const capture::Packet& packet, const capture::Segment& segment) {
  return plain_ip_offset(packet, segment) ? packet.link_type : capture::raw_ip;
}

void redact_packet(const capture::Packet& packet, const capture::Segment& segment, Bytes payload, Pseudonyms* names,
                   Buffer& to) {
  const std::uint8_t* const tcp = tcp_header_of(segment);
  const std::size_t tcp_length = std::size_t{tcp[12]} / 16 * 4 + segment.wire_payload;
  const std::optional<std::size_t> plain = plain_ip_offset(packet, segment);
  if (plain) {
    to.assign(packet.data.data(), packet.data.data() + *plain);
    redact_link_header(packet.link_type, to, names);
    append_captured_ip(&packet.data[*plain], segment, to);
  } else {
    append_generated_ip(segment, tcp_length, to);
  }
  const std::size_t ip_at = plain.value_or(0), tcp_at = to.size();
  to.insert(to.end(), tcp, tcp + tcp_fixed_size + segment.options.size());
  redact_tcp_options(std::span(to).subspan(tcp_at + tcp_fixed_size));
  to.insert(to.end(), payload.begin(), payload.end());
  const Bytes addresses = complete_ip(std::span(to).subspan(ip_at, tcp_at - ip_at), segment, names);
  set16(&to[tcp_at + 16], 0);
  set16(&to[tcp_at + 16], internet_checksum(6 + tcp_length, {addresses, Bytes(to).subspan(tcp_at)}));
  // Padding after a cut segment, or after one whose length no IP header can hold, would be read as payload.
  if (to.size() - tcp_at == tcp_length && tcp_length + 20 <= 0xffff) to.resize(std::max(to.size(), packet.data.size()));
}

std::string redact_comment(std::string_view comment, Pseudonyms* names) {
  std::string kept;
  while (!comment.empty()) {
    const std::string_view line = comment.substr(0, comment.find('\n'));
    comment.remove_prefix(std::min(comment.size(), line.size() + 1));
    if (const std::string copy = redact_comment_line(line, names); !copy.empty())
      kept += (kept.empty() ? "" : "\n") + copy;
  }
  return kept;
}

}  // namespace kparse::cli
