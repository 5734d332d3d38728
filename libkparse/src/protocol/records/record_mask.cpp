// SPDX-License-Identifier: MIT
#include "protocol/records/record_mask.h"

#include "base/support/ascii.h"
#include "protocol/schema/credentials.h"
#include "protocol/schema/value_credentials.h"

namespace kparse {
namespace {

bool has_secret_header(const Record& record) noexcept {
  HeaderReader reader(record);
  for (RecordHeader header; reader.next(header);)
    if (is_secret_header(header.name, text(header.value))) return true;
  return false;
}

bool mask_key(Bytes key, std::string& copy) {
  if (!key_holds_credential(text(key))) return false;
  copy.assign(text(key));
  find_key_credentials(text(key), [&copy](std::size_t at, std::size_t size) { copy.replace(at, size, size, '*'); });
  return true;
}

}  // namespace

bool mask_value(Bytes key, Bytes value, std::string& copy) {
  if (!value_holds_credential(text(key), text(value))) return false;
  copy.assign(text(value));
  find_value_credentials(text(key), text(value),
                         [&copy](std::size_t at, std::size_t size) { copy.replace(at, size, size, '*'); });
  return true;
}

const Record& RecordMask::apply(const Record& record) {
  const bool in_key = mask_key(record.key, key_);
  const bool in_value = mask_value(record.key, record.value, value_);
  const bool in_headers = has_secret_header(record);
  if (!in_key && !in_value && !in_headers) return record;
  ++changed_;
  copy_ = record;
  if (in_key) copy_.key = bytes_of(key_);
  if (in_value) copy_.value = bytes_of(value_);
  if (in_headers) copy_headers(record);
  return copy_;
}

void RecordMask::copy_headers(const Record& record) {
  headers_.clear();
  HeaderReader reader(record);
  for (RecordHeader header; reader.next(header);) {
    const Bytes value = is_secret_header(header.name, text(header.value)) ? bytes_of(redacted_text) : header.value;
    headers_.varint(static_cast<std::int32_t>(header.name.size()));
    headers_.text(header.name);
    headers_.varint(value.data() != nullptr ? static_cast<std::int32_t>(value.size()) : -1);
    headers_.bytes(value);
  }
  if (!headers_.ok()) throw_no_memory();
  copy_.headers = headers_.view();
}

}  // namespace kparse
