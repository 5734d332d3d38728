// SPDX-License-Identifier: MIT
// Follows partitions and groups, for the timeline's lag, leader changes and rebalances.
#pragma once

#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <string>

#include "analysis/common/model.h"
#include "analysis/common/topic_table.h"
#include "kparse/analysis/details.h"
#include "kparse/analysis/timeline.h"

namespace kparse::analysis::timeline {

/// Lag is a partition's end minus a group's committed offset. Fetch offsets would hide it, because clients prefetch.
class PartitionTracker final : public Observer {
 public:
  PartitionTracker(Model& model, Timeline& timeline)
      : exchanges_(model.part<model::Connections>()), timeline_(timeline) {
    model.events().add(*this);
  }

  /// Adds the peaks of the partitions, and the limits that were reached, to a copy of the timeline.
  void add_results(Timeline& copy) const;
  /// The present lag over those partitions whose end and committed offset were seen. Nothing if there are none.
  [[nodiscard]] std::optional<std::int64_t> lag_of(std::string_view group) const;

  [[nodiscard]] Wants wants() const noexcept override { return Wants::offsets | Wants::groups | Wants::cluster; }
  void on_partition_fetched(const PartitionFetched& fetched) override;
  void on_produce_answered(const ProduceAnswered& answer) override;
  void on_offset_commit(const OffsetCommit& commit) override;
  void on_offset_fetched(const OffsetFetched& fetched) override;
  void on_error(const ErrorSeen& error) override;
  void on_group_answer(const GroupCall& call, const GroupAnswer& answer) override;
  void on_leader(const LeaderTold& leader) override;

 private:
  struct Group {
    std::string_view name;
    GroupLag* row = nullptr;
    std::int64_t lag = 0;
    bool lag_known = false;
    std::int32_t generation = -1;
    std::uint32_t term = 0;  ///< Counts changes of coordinator. Commits from an earlier term may be outdated.
  };
  struct Reader {
    Group* group = nullptr;
    const model::Client* client = nullptr;
    std::uint32_t term = 0;
    std::int64_t committed = -1;
    std::int64_t lag = 0;  ///< Its part of Group::lag, if the terms agree.
    std::int64_t peak = 0;
    const model::Client* peak_client = nullptr;
    Stamp peak_at;
  };
  struct Partition {
    std::int64_t end = -1;
    details::Leadership leadership;
    std::vector<Reader> readers;
  };
  struct Topic {
    TopicKept kept;  ///< By its id, once that is known.
    std::map<std::int32_t, Partition> partitions;
  };
  struct Alias {
    Topic* topic = nullptr;
    bool named = false;  ///< For an id: the entry for its name leads to the same Topic.
  };

  Partition* partition_of(const TopicRef& topic, std::int32_t number);
  void pair_with_name(Alias& by_id, std::string_view name);
  Group* group_of(std::string_view name);
  void set_end(Partition& partition, std::int64_t end);
  void set_committed(std::string_view group, const TopicRef& topic, std::int32_t number, std::int64_t offset,
                     const model::Client* client);
  void update(Reader& reader, std::int64_t end);
  void count(Buckets<Sample>& buckets, std::int64_t value);

  const model::Connections& exchanges_;
  Timeline& timeline_;
  TopicTable<Alias> aliases_;
  std::deque<Topic> topics_;
  std::map<std::string, Group, std::less<>> groups_;
  Quota partition_quota_{200'000}, group_quota_{Timeline::max_rows};
};

}  // namespace kparse::analysis::timeline
