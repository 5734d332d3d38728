// SPDX-License-Identifier: MIT
// The headers of record after record as JSON.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "kparse/header_layout.h"
#include "kparse/json.h"

namespace kparse {

/// Writes what write_headers() does. While records keep their HeaderLayout, only the values are put into a text that is
/// kept. One per thread; allocates when it learns a longer layout.
class HeaderWriter {
 public:
  /// `draft` must outlive it.
  explicit HeaderWriter(BytesAs as, const DraftDecoder* draft = nullptr) noexcept : as_(as), draft_(draft) {}

  /// As the value of a member: its key has just been written.
  void write(JsonWriter&, const Batch&, const Record&);

 private:
  struct Value {
    std::size_t from, to, size;  ///< in the headers, and in the text
  };
  void learn(const Record&, std::string_view written);
  [[nodiscard]] bool fill(JsonWriter&, Bytes headers) const noexcept;

  BytesAs as_;
  const DraftDecoder* draft_;
  HeaderLayout layout_;
  std::string text_;
  std::vector<Value> values_;
  std::uint32_t misses_ = 0;  ///< records in a row that had another layout
};

}  // namespace kparse
