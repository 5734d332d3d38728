// SPDX-License-Identifier: GPL-2.0-or-later
#include "hidden_credentials.h"

#include <algorithm>
#include <array>

#include "base/support/ascii.h"
#include "base/wire/batch_header.h"
#include "preferences.h"
#include "protocol/records/record_mask.h"
#include "protocol/schema/credential_names.h"
#include "protocol/schema/credentials.h"

namespace kparse::dissector {
namespace {

/// These forms are recognised only at the start of a value, or by the record's key.
bool has_start_of_form(std::string_view data) noexcept {
  constexpr std::array<std::string_view, 3> starts{"bearer ", "basic ", "session-key"};
  const auto same = [](char a, char b) { return to_lower(a) == b; };
  return contains(data, "eyJ") || std::ranges::any_of(starts, [&](std::string_view start) {
           return std::search(data.begin(), data.end(), start.begin(), start.end(), same) != data.end();
         });
}

bool has_credential_name(std::string_view data) noexcept {
  for (; !data.empty(); data.remove_suffix(1))
    if (is_credential_name(data)) return true;
  return false;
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

const Record& shown_record(const Record& record) {
  static RecordMask& mask = *new RecordMask;
  return preferences.show_secrets ? record : mask.apply(record);
}

RecordHeader shown_header(const RecordHeader& header) noexcept {
  if (preferences.show_secrets || !is_secret_header(header.name, text(header.value))) return header;
  return {header.name, bytes_of(redacted_text)};
}

bool is_redacted(const RecordHeader& header) noexcept {
  return text(header.value) == redacted_text && !preferences.show_secrets;
}

bool may_hold_credential(Bytes bytes) noexcept {
  const std::string_view data = text(bytes);
  return !preferences.show_secrets &&
         (is_secret_config(data, data) || has_credential_name(data) || has_start_of_form(data));
}

bool batches_may_hold_credential(Bytes bytes) noexcept {
  return !preferences.show_secrets && (has_compressed_batch(bytes) || may_hold_credential(bytes));
}

void uncover(proto_tree* tree) noexcept {
  for (; tree && PITEM_FINFO(tree) && PITEM_FINFO(tree)->hfinfo->type != FT_PROTOCOL; tree = tree->parent)
    PITEM_FINFO(tree)->length = 0;
}

}  // namespace kparse::dissector
