// SPDX-License-Identifier: MIT
#include "rewrite/extract/stand_ins.h"

#include <algorithm>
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
  constexpr std::size_t fetch_fields = 28, message_fields = log_overhead + smallest_length(0), sasl_fields = 8;
  if (!is_fetch || to.size() < fetch_fields + message_fields) {
    // SaslAuthenticate v0 has any length from 8 on, and zeros fit the shorter responses.
    std::ranges::fill(to.first(std::min(to.size(), sasl_fields)), 0);
    if (to.size() >= sasl_fields) set_length(to, 4);
    return;
  }
  // Fetch v0: one topic without a name, one partition, and one message with magic 0.
  std::ranges::fill(to.first(fetch_fields + message_fields), 0);
  set_int32(to, 0, 1);
  set_int32(to, 6, 1);
  set_length(to, fetch_fields - 4);
  const std::span<std::uint8_t> message = to.subspan(fetch_fields);
  set_length(message, message_format::message_size.at);
  set_length(message, message_fields - 4);
  set_int32(message, message_format::crc.at, crc32(message.subspan(message_format::crc.end)));
}

void shape_token(const Frame& token, std::span<std::uint8_t> to) {
  if (frame::is_gssapi_token(token.data, token.size)) {  // its tag and length (RFC 2743, 3.1)
    std::ranges::copy(token.data.first(2 + (token.data[1] < 0x80 ? 0U : token.data[1] & 0x7fU)), to.begin());
    return;
  }
  std::ranges::copy(token_start(token).substr(0, to.size()), to.begin());
}

}  // namespace kparse::cli
