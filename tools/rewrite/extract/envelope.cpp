// SPDX-License-Identifier: MIT
// Sources: HAProxy's proxy-protocol.txt; RFC 8446, 5.1.
#include "rewrite/extract/envelope.h"

#include <algorithm>
#include <string>
#include <utility>

#include "kparse/writer.h"
#include "stream/frame/detect.h"
#include "stream/frame/greeting.h"

namespace kparse::cli {
namespace {

constexpr std::uint8_t alert_record = 21, handshake_record = 22, client_hello = 1, server_hello = 2;

/// "PROXY TCP4 192.0.2.1 192.0.2.2 56324 9092\r\n"
std::string redact_proxy_text(std::string_view header, Pseudonyms* names) {
  std::string copy(header.size() - 2, static_cast<char>(filling));
  std::size_t at = 0;
  for (int index = 0; index < 6 && at < copy.size(); ++index) {
    const std::string_view word = header.substr(at, std::min(header.find(' ', at), copy.size()) - at);
    const bool address = (index == 2 || index == 3) && parse_address(word);
    const bool port = index > 3 && word.size() <= 5 && word.find_first_not_of("0123456789") == std::string_view::npos;
    const bool keyword = word == "PROXY" || word == "TCP4" || word == "TCP6" || word == "UNKNOWN";
    if (!address && !port && !keyword) break;
    copy.replace(at, word.size(), word);
    if (address && names != nullptr) names->replace_host(&copy[at], word.size());
    at += word.size();
    if (at < copy.size()) copy[at++] = ' ';
  }
  return copy + "\r\n";
}

/// The extensions after the addresses and ports become zeros.
std::string redact_proxy_binary(Bytes header, Pseudonyms* names) {
  constexpr std::size_t fixed = 16;
  const int family = header[13] >> 4;
  const std::size_t width = family == 1 ? 4 : 16, known = fixed + 2 * width + 4;
  const bool has_addresses = (family == 1 || family == 2) && header.size() >= known;
  std::string copy(text(header.first(has_addresses ? known : fixed)));
  copy.resize(header.size());
  if (!has_addresses || names == nullptr) return copy;
  for (const std::size_t at : {fixed, fixed + width}) {
    capture::Endpoint address{.v6 = family == 2};
    std::copy_n(&header[at], width, address.ip.begin());
    std::copy_n(names->address(address).ip.begin(), width, &copy[at]);
  }
  return copy;
}

/// Reads the greeting of a client or of a proxy.
Greeting read_either_greeting(Bytes start) {
  const Greeting request = read_greeting(start), reply = read_greeting_reply(start);
  return request.state == Greeting::State::none || reply.state == Greeting::State::whole ? reply : request;
}

/// The start of a hello that fills a record of `size` bytes (RFC 8446, 4.1). The filler that follows breaks the list of
/// extensions, so a client gets no false fingerprint.
void generate_hello(std::uint8_t type, unsigned size, const TlsHellos& tls, Writer& out) {
  constexpr unsigned tls12 = 0x0303, server_name = 0, pre_shared_key = 41, supported_versions = 43;
  const auto words = [&out](std::initializer_list<unsigned> values) {
    for (const unsigned value : values) out.be(static_cast<std::uint16_t>(value));
  };
  words({unsigned{type} << 8, size - 4, type == server_hello ? std::min<unsigned>(tls.version, tls12) : tls12});
  out.text(std::string(32, static_cast<char>(filling)));  // random
  out.be(std::uint8_t{0});                                // no session id
  if (type == client_hello) {
    words({2, tls.suite, 0x0100});
  } else {
    words({tls.suite});
    out.be(std::uint8_t{0});
  }
  if (size < out.size() + 2) return;
  words({size - static_cast<unsigned>(out.size()) - 2});
  if (type == client_hello && tls.has_server_name) {
    words({server_name, 13, 11});
    out.text(std::string_view("\0\0\x08redacted", 11));
  } else if (type == server_hello && tls.version > tls12) {
    words({supported_versions, 2, tls.version});
    if (tls.resumed) words({pre_shared_key, 2, 0});
  }
}

bool is_record_header(const std::array<std::uint8_t, 5>& b, bool expected_here) {
  constexpr std::size_t longest_record = 16384 + 2048;
  const std::size_t size = load_be<std::uint16_t>(&b[3]);
  return b[0] >= 20 && b[0] <= 24 && b[1] == 3 && (expected_here ? b[2] <= 4 : b[2] == 3) && size > 0 &&
         size <= longest_record;
}

}  // namespace

void EnvelopeReader::data(std::uint64_t offset, Bytes bytes) {
  if (offset != end_) {
    at_start_ = false;
    header_ = {};
  }
  end_ = offset + bytes.size();
  if (at_start_) return read_start(bytes);
  read_records(offset, bytes);
}

void EnvelopeReader::read_start(Bytes bytes) {
  start_.insert(start_.end(), bytes.begin(), bytes.end());
  const ProxyHeader proxy = read_proxy_header(start_);
  const Greeting greeting = read_either_greeting(start_);
  if (proxy.state == ProxyHeader::State::cut || greeting.state == Greeting::State::cut) return;
  at_start_ = false;
  const std::vector<std::uint8_t> start = std::exchange(start_, {});
  if (proxy.state == ProxyHeader::State::whole) {
    const Bytes header = Bytes(start).first(proxy.length);
    const std::string copy =
        start[0] == 'P' ? redact_proxy_text(text(header), names_) : redact_proxy_binary(header, names_);
    keep_(0, {reinterpret_cast<const std::uint8_t*>(copy.data()), copy.size()});
    next_record_ = proxy.length;
  } else if (greeting.state == Greeting::State::whole) {
    std::vector<std::uint8_t> copy(start.data(), start.data() + greeting.length);
    for (const auto [at, size] : greeting.private_parts) std::fill_n(copy.data() + at, size, filling);
    keep_(0, copy);
    next_record_ = greeting.length;
  }
  read_records(0, start);
}

void EnvelopeReader::read_records(std::uint64_t offset, Bytes bytes) {
  if (!tls_) return;
  for (std::uint64_t at = std::max(offset, next_record_); at < offset + bytes.size();) {
    std::shift_left(header_.begin(), header_.end(), 1);
    header_.back() = bytes[at++ - offset];
    if (!is_record_header(header_, at == next_record_ + header_.size())) continue;
    keep_record(at - header_.size(), bytes.subspan(at - offset));
    next_record_ = at += load_be<std::uint16_t>(&header_[3]);
    header_ = {};
  }
}

void EnvelopeReader::keep_record(std::uint64_t offset, Bytes rest) {
  keep_(offset, header_);
  const unsigned size = load_be<std::uint16_t>(&header_[3]);
  const bool first = std::exchange(first_record_, false);
  if (rest.empty() || !tls_) return;
  const std::uint64_t body = offset + header_.size();
  // An alert before the keys are set is two numbers: its level and its reason.
  if (header_[0] == alert_record && size == 2) return keep_(body, rest.first(std::min<std::size_t>(2, rest.size())));
  const bool hello = rest[0] == client_hello || (rest[0] == server_hello && tls_->version != 0);
  if (!first || header_[0] != handshake_record || !hello || size < 4) return;
  Writer generated;
  generate_hello(rest[0], size, *tls_, generated);
  keep_(body, generated.view().first(std::min<std::size_t>(size, generated.size())));
}

}  // namespace kparse::cli
