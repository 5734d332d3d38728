// SPDX-License-Identifier: GPL-2.0-or-later
#include "hidden_credentials.h"

#include "base/support/ascii.h"
#include "preferences.h"
#include "protocol/records/record_mask.h"
#include "protocol/records/unread_bytes.h"
#include "protocol/schema/credentials.h"

namespace kparse::dissector {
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
  return !preferences.show_secrets && unread_bytes_may_be_secret(bytes);
}

bool batches_may_hold_credential(Bytes bytes) noexcept {
  return !preferences.show_secrets && unread_batches_may_be_secret(bytes);
}

void uncover(proto_tree* tree) noexcept {
  for (; tree && PITEM_FINFO(tree) && PITEM_FINFO(tree)->hfinfo->type != FT_PROTOCOL; tree = tree->parent)
    PITEM_FINFO(tree)->length = 0;
}

}  // namespace kparse::dissector
