// SPDX-License-Identifier: MIT
// Which records of a trace the filters on clients, connections, APIs, times and groups choose.
#pragma once

#include <cstdint>
#include <set>
#include <string>
#include <tuple>
#include <utility>
#include <vector>

#include "kparse/analysis/trace.h"

namespace kparse::analysis::trace {

/// A record is chosen, with all its consumers, if the request that produced it or a response that fetched it is.
class RecordChoice {
 public:
  /// `chosen` says whether the filters select the current message, and must outlive this object.
  RecordChoice(const bool& chosen, std::vector<std::string> groups) : chosen_(chosen), groups_(std::move(groups)) {}

  [[nodiscard]] bool has_current() const noexcept { return chosen_; }
  /// Call these when the current message has added a row. So their memory is bounded as that of the rows is.
  void add(const Written& written);
  void add(const Read& read);

  [[nodiscard]] bool has(const Written& written) const { return messages_.contains(key_of(written)); }
  [[nodiscard]] bool by_group() const noexcept { return !groups_.empty(); }
  [[nodiscard]] bool has_group(const Actor& consumer) const noexcept;
  /// Removes what is not chosen from a finished result.
  void apply(TraceSeen& seen) const;

 private:
  using MessageKey = std::tuple<std::uint32_t, std::uint64_t, std::int64_t>;
  template <class Row>
  [[nodiscard]] static MessageKey key_of(const Row& row) noexcept {
    return {row.first.file, row.first.packet, row.at.time_ns};
  }

  const bool& chosen_;
  std::vector<std::string> groups_;
  std::set<MessageKey> messages_;
};

}  // namespace kparse::analysis::trace
