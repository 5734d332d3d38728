// SPDX-License-Identifier: MIT
// What the error code of a partition in a Produce response says about its batch.
#pragma once

#include <cstdint>

namespace kparse::analysis {

/// True if the batch is or may be in the log: no error, UNKNOWN_SERVER_ERROR, REQUEST_TIMED_OUT, NETWORK_EXCEPTION,
/// NOT_ENOUGH_REPLICAS_AFTER_APPEND or DUPLICATE_SEQUENCE_NUMBER.
[[nodiscard]] constexpr bool may_be_written(std::int16_t error) noexcept {
  return error == 0 || error == -1 || error == 7 || error == 13 || error == 20 || error == 46;
}

}  // namespace kparse::analysis
