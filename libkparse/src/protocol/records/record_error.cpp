// SPDX-License-Identifier: MIT
#include "protocol/records/record_cursor.h"

namespace kparse::detail {

Error record_error(Bytes data, std::uint64_t at, std::uint64_t base) noexcept {
  Error error = RecordCursor(data, at, [](const RecordField&) {}).read();
  error.offset += base;
  return error;
}

}  // namespace kparse::detail
