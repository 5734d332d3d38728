// SPDX-License-Identifier: MIT
#pragma once

#include "kparse/records.h"

namespace kparse {

/// Whether the key and the value are long enough to recognise a copy of the record by them.
[[nodiscard]] inline bool is_distinctive(const Record& record) noexcept {
  return record.value.size() >= 4 && record.key.size() + record.value.size() >= 6;
}

}  // namespace kparse
