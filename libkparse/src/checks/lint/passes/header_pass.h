// SPDX-License-Identifier: MIT
// The headers of records, for the rules that want them by name.
#pragma once

#include <memory>
#include <string>
#include <unordered_map>
#include <utility>
#include <vector>

#include "checks/lint/engine/roster.h"

namespace kparse::lint {

/// Records of a topic mostly have the same names in the same order: who wants what is worked out when they change.
class HeaderPass {
 public:
  HeaderPass(const Roster& rules, Desk& desk) : rules_(rules), room_(desk, "header names", 100'000) {}

  /// Has it the names of the last one of show_any(), none null or repeated? Then it has been read for what follows.
  [[nodiscard]] bool read_usual(const Record&) noexcept;
  /// data() == nullptr: it has none.
  [[nodiscard]] Bytes traceparent() const noexcept { return traceparent_ ? traceparent_->header.value : Bytes{}; }
  void show_usual(const RecordsSeen&, const Batch&, const Record&);
  void show_any(const RecordsSeen&, const Batch&, const Record&);

  /// Of all rules that want any of the usual names: as in Rule.
  [[nodiscard]] bool counts_alike(const RecordsSeen&) const noexcept;
  void on_alike(const RecordsSeen&, std::uint64_t records);

  /// The rules that were shown a header since the last call.
  [[nodiscard]] RuleBits take_shown() noexcept { return std::exchange(shown_, 0); }

 private:
  static constexpr std::size_t max_places = 64;
  struct Wanted {
    std::uint64_t by = 0;    ///< bits by place among the rules with on_header, of which there are less than 64
    std::uint64_t ends = 0;  ///< likewise with end_record
    RuleBits rules = 0;
  };
  struct Name {
    std::string text;
    Wanted wanted;
    bool traceparent = false;
    std::uint64_t seen_in = 0;  ///< the newest record of show_any() that has it
    std::int32_t times = 0;     ///< ... so often
  };
  struct Slot {
    Name* name = nullptr;
    RecordHeader header;  ///< the name is Name's; the value of read_usual()
  };
  Name* name(std::size_t place, std::string_view);
  Name* look_up(std::string_view);
  template <class F>
  void each(Hook, std::uint64_t places, F) const;

  const Roster& rules_;
  std::array<Slot, max_places> slots_;  ///< what stood there last
  std::int32_t usual_ = -1;             ///< so many of them; -1: no record is usual
  const Slot* traceparent_ = nullptr;
  std::uint64_t wanted_slots_ = 0;  ///< bits
  Wanted wanted_;                   ///< any of them
  RuleBits shown_ = 0;
  std::unordered_map<std::string_view, std::unique_ptr<Name>> names_;
  Room room_;                  ///< for names: rules aren't asked about others
  std::uint64_t records_ = 0;  ///< of show_any()
};

}  // namespace kparse::lint
