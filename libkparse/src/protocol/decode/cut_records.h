// SPDX-License-Identifier: MIT
// Finds the records field in which a cut message ends.
#pragma once

#include <cstdint>

#include "kparse/decode.h"

namespace kparse {

struct CutRecords {
  Bytes bytes;             ///< What the body has of the field, after its length. Without data if no field is cut.
  std::uint64_t size = 0;  ///< Of the whole field.

  explicit operator bool() const noexcept { return bytes.data() != nullptr; }
  /// The batches at the start of `bytes` that the cut has spared.
  [[nodiscard]] Bytes whole_batches() const noexcept;
};

/// `error` is that of a walk over `body`. `missing` is how many bytes the message lacks, if that is known: a field
/// that claims more has a wrong length, and is not merely cut.
[[nodiscard]] CutRecords cut_records(Bytes body, const Error& error, std::uint64_t missing = UINT64_MAX) noexcept;
/// The same with a walk of its own. Throws std::bad_alloc.
[[nodiscard, gnu::cold]] CutRecords find_cut_records(ProgramSet& programs, const Message& message, int version,
                                                     Bytes body, std::uint64_t missing);

}  // namespace kparse
