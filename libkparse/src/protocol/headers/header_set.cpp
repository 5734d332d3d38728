// SPDX-License-Identifier: MIT
#include "kparse/header_set.h"

#include <cstdint>
#include <limits>
#include <new>

#include "base/support/ascii.h"
#include "kparse/headers.h"

namespace kparse {

OwnedHeader::OwnedHeader(const RecordHeader& header) : name(header.name) {
  if (header.value.data() != nullptr) value.emplace(text(header.value));
}

// The data() of a string is never null, so an empty value stays apart from null.
RecordHeader OwnedHeader::view() const noexcept { return {name, value ? bytes_of(*value) : Bytes()}; }

Owned<std::string> encode_header_set(const HeaderSet& headers) noexcept try {
  Headers list;
  for (const OwnedHeader& header : headers) {
    const HeadersStatus status = list.add(header.view());
    if (status == HeadersStatus::too_large)
      return {
          .error = {.code = Code::tooLarge, .limit = Limit::header, .need = std::numeric_limits<std::int32_t>::max()}};
    if (status != HeadersStatus::ok) throw_no_memory();
  }
  Writer out;
  list.write(out);
  if (!out.ok()) throw_no_memory();
  return {.data = std::string(text(out.view()))};
} catch (const std::bad_alloc&) {
  return {.error = {.code = Code::noMemory}};
}

Owned<HeaderSet> decode_header_set(Bytes bytes) noexcept try {
  Owned<HeaderSet> result;
  const Bytes valid = Headers::read(bytes, result.error) ? bytes : bytes.first(result.error.offset);
  const std::uint8_t* const end = valid.data() + valid.size();
  Record record;
  const std::uint8_t* const first = read_varint(valid.data(), end, record.header_count);
  if (first == nullptr) return result;
  record.headers = {first, end};
  HeaderReader reader(record);
  for (RecordHeader header; reader.next(header);) result.data.emplace_back(header);
  return result;
} catch (const std::bad_alloc&) {
  return {.error = {.code = Code::noMemory}};
}

Owned<HeaderSet> decode_header_set(std::string_view bytes) noexcept { return decode_header_set(bytes_of(bytes)); }

}  // namespace kparse
