// SPDX-License-Identifier: MIT
// Ends a listing after a number of entries.
#pragma once

#include <cstdint>

#include "kparse/analysis/output.h"

namespace kparse::analysis {

/// An Output only so that the pipeline can watch it: it is wanted until the limit is reached or `out` is closed.
class EntryLimit final : public Output {
 public:
  /// A `limit` of 0 is none. `out` must outlive this object.
  EntryLimit(std::uint64_t limit, const Output& out) noexcept : limit_(limit), out_(out) {}

  /// Counts an entry, and says whether it is to be written.
  [[nodiscard]] bool admit() noexcept {
    if (!wanted()) return false;
    if (++entries_ == limit_ || !out_.wanted()) reset(false);
    return true;
  }
  [[nodiscard]] std::uint64_t entries() const noexcept { return entries_; }

 private:
  bool deliver(std::string_view /*text*/) override { return wanted(); }

  std::uint64_t limit_;
  std::uint64_t entries_ = 0;
  const Output& out_;
};

}  // namespace kparse::analysis
