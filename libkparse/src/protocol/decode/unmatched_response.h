// SPDX-License-Identifier: MIT
// Finds the record batches of a response whose request, and so whose API and version, is unknown.
#pragma once

#include <cstddef>
#include <cstdint>
#include <vector>

#include "kparse/bytes.h"

namespace kparse {

/// The records fields of a response, by the first layout of Fetch, ShareFetch or FetchSnapshot that fits its bytes and
/// has a field that begins like a batch.
struct ResponseLayout {
  std::int16_t api_key = -1;  ///< -1 if no layout fits.
  std::int16_t version = -1;
  bool is_metadata_log = false;
  std::vector<Bytes> fields;  ///< The last one may be cut, or even empty.
};

struct UnmatchedBatches {
  std::int16_t api_key = -1;     ///< -1 if no layout fits.
  bool is_metadata_log = false;  ///< Its records may hold secrets.
  bool has_others = false;       ///< A whole batch is left out, because it has an older format or a wrong CRC.
  std::vector<Bytes> sets;       ///< Runs of whole batches of magic 2 with a right CRC, in their order.

  [[nodiscard]] bool has_records() const noexcept { return has_others || !sets.empty(); }
};

// `body` follows the correlation id, and is the start of `size` bytes. Both functions take linear time, and throw only
// std::bad_alloc.

[[nodiscard]] ResponseLayout find_response_layout(Bytes body, std::size_t size);

/// If a layout fits, only its records fields are searched, and otherwise the whole body. The search never enters a
/// batch, not even a cut or damaged one, because a record's value may be a batch too.
[[nodiscard]] UnmatchedBatches find_unmatched_batches(Bytes body, std::size_t size);

}  // namespace kparse
