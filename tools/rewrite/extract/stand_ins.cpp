// SPDX-License-Identifier: MIT
#include "rewrite/extract/stand_ins.h"

#include <algorithm>
#include <array>
#include <string_view>

#include "base/wire/batch_header.h"
#include "kparse/crc.h"
#include "stream/frame/sasl_mechanism.h"

namespace kparse::cli {
namespace {

using namespace std::string_view_literals;

void set_int32(std::span<std::uint8_t> to, std::size_t at, std::size_t value) {
  for (std::size_t i = 0; i < 4; ++i) to[at + i] = static_cast<std::uint8_t>(value >> 8 * (3 - i));
}

/// Sets a length to that of all that follows it.
void set_length(std::span<std::uint8_t> to, std::size_t at) { set_int32(to, at, to.size() - at - 4); }

/// What precedes the records in a Fetch response of version 0 with one partition, except for the topic's name.
constexpr std::size_t fetch_fields = 28;

/// Writes those fields for a body of `size` bytes. Empty topics and a short name move the records to `records_at`. A
/// reader tries the later versions first, and one of them could fit a long name.
void set_fetch_fields(std::span<std::uint8_t> to, std::size_t size, std::size_t records_at) {
  constexpr std::size_t empty_topic = 6;
  const std::size_t empty_topics = (records_at - fetch_fields) / empty_topic;
  const std::size_t name_size = (records_at - fetch_fields) % empty_topic;
  const std::size_t name_at = 4 + empty_topics * empty_topic + 2;
  std::ranges::fill(to.first(name_at), 0);
  set_int32(to, 0, empty_topics + 1);
  to[name_at - 1] = static_cast<std::uint8_t>(name_size);
  std::ranges::fill(to.first(records_at).subspan(name_at + name_size), 0);
  set_int32(to, name_at + name_size, 1);
  set_int32(to, records_at - 4, size - records_at);
}

/// How a token like this one begins, with "x" for each name.
std::string_view token_start(const Frame& token) {
  const std::string_view mechanism = token.from == Side::client ? guess_mechanism(token.data) : "";
  if (mechanism == "PLAIN") return "\0x\0"sv;
  if (mechanism == "OAUTHBEARER") return "n,,\1auth=Bearer ";
  if (mechanism == "SCRAM") return "n,,n=x,r=";
  for (const std::string_view attribute : {"c=", "r=", "v=", "e="})
    if (text(token.data).starts_with(attribute)) return attribute;
  return {};
}

}  // namespace

void shape_unmatched_response(bool is_fetch, std::span<std::uint8_t> to) {
  constexpr std::size_t message_fields = log_overhead + smallest_length(0), sasl_fields = 8;
  if (!is_fetch || to.size() < fetch_fields + message_fields) {
    // SaslAuthenticate v0 has any length from 8 on, and zeros fit the shorter responses.
    std::ranges::fill(to.first(std::min(to.size(), sasl_fields)), 0);
    if (to.size() >= sasl_fields) set_length(to, 4);
    return;
  }
  set_fetch_fields(to, to.size(), fetch_fields);
  const std::span<std::uint8_t> message = to.subspan(fetch_fields);  // of magic 0
  std::ranges::fill(message.first(message_fields), 0);
  set_length(message, message_format::message_size.at);
  set_length(message, message_fields - 4);
  set_int32(message, message_format::crc.at, crc32(message.subspan(message_format::crc.end)));
}

void shape_incomplete_fetch_response(std::size_t size, std::size_t records_at, std::span<std::uint8_t> to) {
  records_at = std::max(records_at, fetch_fields);
  if (to.size() < records_at || size < records_at + batch_format::header_size) return;
  set_fetch_fields(to, size, records_at);
  // The batch ends with the response. It is therefore incomplete too, and no reader lists its record.
  std::array<std::uint8_t, batch_format::header_size> header{};
  set_int32(header, batch_format::batch_length.at, size - records_at - log_overhead);
  header[batch_format::magic.at] = 2;
  set_int32(header, batch_format::records_count.at, 1);
  std::copy_n(header.begin(), std::min(header.size(), to.size() - records_at), to.subspan(records_at).begin());
}

void shape_token(const Frame& token, std::span<std::uint8_t> to) {
  if (frame::is_gssapi_token(token.data, token.size)) {  // its tag and length (RFC 2743, 3.1)
    std::ranges::copy(token.data.first(2 + (token.data[1] < 0x80 ? 0U : token.data[1] & 0x7fU)), to.begin());
    return;
  }
  std::ranges::copy(token_start(token).substr(0, to.size()), to.begin());
}

}  // namespace kparse::cli
