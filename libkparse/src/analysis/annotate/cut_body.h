// SPDX-License-Identifier: MIT
// Reads a message body whose end may be missing, and weighs how well a layout explains it.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <vector>

#include "kparse/tree.h"

namespace kparse::analysis {

/// Like Kafka, the decoder refuses an array with more elements than there are bytes left. To get at the elements
/// before a cut, this lowers such counts in a copy of the body. All offsets stay the same.
class CutBody {
 public:
  /// Fills `tree`, which must outlive this object. Counts are lowered only if `is_cut`.
  CutBody(ProgramSet& programs, const Layout& layout, Bytes body, Tree& tree, bool is_cut = true);

  [[nodiscard]] Bytes bytes() const noexcept { return bytes_; }
  [[nodiscard]] const Error& error() const noexcept { return error_; }
  /// The original of the count that starts at `offset`, and that the tree gives as `read`.
  [[nodiscard]] std::int64_t count_at(std::size_t offset, std::int64_t read) const;
  /// Whether the only error is that the bytes end too early.
  [[nodiscard]] bool runs_out() const noexcept;
  /// Positive for values that seldom arise by chance, such as names, and negative for those that nobody sends.
  [[nodiscard]] int evidence() const;

 private:
  bool lower_count(bool compact);

  std::vector<std::uint8_t> bytes_;
  const Tree& tree_;
  Error error_;
  std::map<std::size_t, std::int64_t> counts_;
};

/// The evidence of a short name, to which the other weights are relative.
inline constexpr int evidence_of_name = 8;
/// The evidence of a string of `size` bytes that begins with `start`.
[[nodiscard]] int evidence_of_text(Bytes start, std::uint64_t size);

}  // namespace kparse::analysis
