// SPDX-License-Identifier: MIT
// Hides the credentials in a record before it is printed.
#pragma once

#include <cstdint>
#include <string>

#include "kparse/records.h"
#include "kparse/writer.h"

namespace kparse {

/// If a record's value holds credentials, sets `copy` to it with "*" for each of their bytes, and returns true. The
/// size stays, so that lengths and positions remain true. Throws std::bad_alloc.
[[nodiscard]] bool mask_value(Bytes key, Bytes value, std::string& copy);

class RecordMask {
 public:
  /// Returns `record`, or a copy that is valid until the next call. In the copy, each secret header has the value
  /// "(redacted)", and the key and value are masked as by mask_value(). Throws std::bad_alloc.
  [[nodiscard]] const Record& apply(const Record& record);
  /// The number of copies so far.
  [[nodiscard]] std::uint64_t changed() const noexcept { return changed_; }

 private:
  void copy_headers(const Record& record);

  Record copy_;
  Writer headers_;
  std::string key_, value_;
  std::uint64_t changed_ = 0;
};

}  // namespace kparse
