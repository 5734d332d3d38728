// SPDX-License-Identifier: MIT
// Reads one number from a message.
#pragma once

#include <algorithm>
#include <cstdint>

#include "kparse/walker.h"

namespace kparse::model {

/// Of the integers that the walk is interested in.
struct LargestNumber : Sink {
  std::int64_t number = -1;
  void integer(NodeId /*node*/, std::int64_t value, Bytes /*bytes*/) noexcept { number = std::max(number, value); }
};

}  // namespace kparse::model
