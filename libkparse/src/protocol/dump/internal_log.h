// SPDX-License-Identifier: MIT
// Recognises the log of an internal topic by its records, because a copy may have any name.
#pragma once

#include <string_view>

#include "kparse/json.h"
#include "kparse/records.h"

namespace kparse {

class InternalLogDetector {
 public:
  /// Returns the topic once a record decodes as one of that topic's to its last byte, and otherwise "".
  /// Throws std::bad_alloc.
  [[nodiscard]] std::string_view add(const Batch& batch, const Record& record);
  [[nodiscard]] std::string_view add(Bytes batches, const RecordOptions& options);
  [[nodiscard]] bool gave_up() const noexcept { return misses_ >= most_misses; }

 private:
  static constexpr int most_misses = 64;  ///< A newer broker may write some records that are unknown here.

  JsonDump dump_{JsonOptions()};
  int misses_ = 0;
};

}  // namespace kparse
