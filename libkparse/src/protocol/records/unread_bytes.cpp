// SPDX-License-Identifier: MIT
#include "protocol/records/unread_bytes.h"

#include <algorithm>
#include <array>

#include "base/support/ascii.h"
#include "base/wire/batch_header.h"
#include "kparse/records.h"
#include "protocol/schema/credential_names.h"
#include "protocol/schema/credentials.h"

namespace kparse {
namespace {

/// These forms are recognised only at the start of a value, or by the record's key.
bool has_start_of_form(std::string_view data) noexcept {
  constexpr std::array<std::string_view, 3> starts{"bearer ", "basic ", "session-key"};
  const auto same = [](char a, char b) { return to_lower(a) == b; };
  return contains(data, "eyJ") || std::ranges::any_of(starts, [&](std::string_view start) {
           return std::search(data.begin(), data.end(), start.begin(), start.end(), same) != data.end();
         });
}

/// The "@" that would show it to be a password may have been cut off.
bool ends_in_url_password(std::string_view data) noexcept {
  const std::size_t sign = data.rfind("://");
  if (sign == std::string_view::npos) return false;
  const std::string_view rest = data.substr(sign + 3);
  const std::size_t colon = rest.find(':');
  const auto ends_host = [](char c) { return static_cast<unsigned char>(c) <= ' ' || c == '"' || c == '/'; };
  return colon != std::string_view::npos && std::ranges::none_of(rest, ends_host) &&
         !std::ranges::all_of(rest.substr(colon + 1), is_digit);
}

bool has_compressed_batch(Bytes bytes) noexcept {
  while (bytes.size() >= batch_format::attributes.end) {
    const bool is_batch = batch_format::magic.read(bytes) == 2;
    const std::size_t attributes_end = is_batch ? batch_format::attributes.end : message_format::attributes.end;
    if ((bytes[attributes_end - 1] & batch_format::compression_bits) != 0) return true;
    const std::int64_t length = batch_format::batch_length.read(bytes);
    if (length < 0) return false;
    bytes = bytes.subspan(std::min<std::size_t>(bytes.size(), log_overhead + static_cast<std::size_t>(length)));
  }
  return false;
}

}  // namespace

bool unread_bytes_may_be_secret(Bytes bytes) noexcept {
  const std::string_view data = text(bytes);
  return has_credential_word(data) || holds_credential(data, Forms::likely) || has_start_of_form(data) ||
         ends_in_url_password(data);
}

bool unread_batches_may_be_secret(Bytes bytes) noexcept {
  return has_compressed_batch(bytes) || unread_bytes_may_be_secret(bytes);
}

}  // namespace kparse
