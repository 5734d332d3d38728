// SPDX-License-Identifier: MIT
// Counts the records that --topic skips although they may be the selected topic's, because the capture does not pair
// their topic's id with its name.
#pragma once

#include <array>
#include <cstdint>
#include <functional>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "kparse/analysis/topics.h"
#include "kparse/cluster.h"
#include "kparse/fetch_session.h"
#include "kparse/records.h"
#include "protocol/dump/record_match.h"
#include "stream/session/forwarding_observer.h"

namespace kparse::analysis {

/// Which topics the values of --topic may select without that being known.
class UnpairedTopics {
 public:
  /// A value that reads as an id is taken for one, unless it is in `names` or `seen_as_names`.
  UnpairedTopics(const std::vector<std::string>& values, const TopicNames& names,
                 const std::set<std::string, std::less<>>& seen_as_names = {});

  /// Whether an id without a name may be selected: a value is a pattern, or a name whose id is not known.
  [[nodiscard]] bool may_be_any_id() const noexcept { return any_id_; }
  /// Whether a topic that was seen only by this name may be selected: a value is an id whose name is not known.
  [[nodiscard]] bool may_be(std::string_view name) const { return any_name_ && !paired_.contains(name); }

 private:
  std::set<std::string, std::less<>> paired_;
  bool any_id_ = false, any_name_ = false;
};

class UnnamedTopics final : public ForwardingObserver {
 public:
  /// `chosen`: whether the other filters select the current message. It must outlive this object, as must `next`.
  UnnamedTopics(const std::vector<std::string>& values, const bool& chosen, Observer& next);

  void on_records(const RecordsSeen& seen) override;
  void on_topic_id(const TopicIdSeen& seen) override;

  /// For RunStats::skipped_records. `named_late`: the observer applies `names` to records that came before them.
  [[nodiscard]] std::map<TopicKept, std::uint64_t> skipped(const TopicNames& names, bool named_late) const;
  [[nodiscard]] bool saw_selected_records() const noexcept { return saw_selected_; }

 private:
  struct Skipped {
    std::uint64_t records = 0;
    std::size_t selected_ids = 0;  ///< How many of those had been seen before its last records.
  };
  void note_named_id(std::string_view name, const std::uint8_t* id);
  void count(const RecordsSeen& seen);

  const std::vector<std::string> values_;
  const TopicMatcher matcher_;
  const bool has_ids_;
  const bool& chosen_;
  std::map<TopicKept, Skipped, TopicOrder> skipped_;
  std::set<std::array<std::uint8_t, 16>> named_ids_;  ///< The Cluster limits their number.
  std::set<std::string, std::less<>> seen_as_names_;  ///< The values that read as ids, but were seen as names.
  std::array<std::uint8_t, 16> last_id_{};
  std::size_t selected_ids_ = 0;
  bool saw_selected_ = false;
  Scratch scratch_;
};

}  // namespace kparse::analysis
