// SPDX-License-Identifier: MIT
// State for each pair of a partition and a client.
#pragma once

#include <map>

#include "model/cluster/partitions.h"

namespace kparse::model {

class IdlePairs;

struct PairsExpire {
  using Source = IdlePairs;
  std::int64_t before_ns;
};

class IdlePairs final : public Part, public Channels<PairsExpire> {
 public:
  explicit IdlePairs(Model& /*model*/) noexcept {}
  void expire(std::int64_t before_ns) override { emit(PairsExpire{before_ns}); }
};

/// A value for each partition and number, such as Client::number. Values follow their partition when topics are joined,
/// and expire when get() has not been called for them.
template <class T>
class PartitionMap {
 public:
  /// `rows` is the limit under the default budget. See Model::add_limit() for `name`.
  PartitionMap(Model& model, std::string_view name, std::size_t rows = 100'000)
      : traffic_(model.part<Connections>()), quota_(model.budget().rows(rows)), rows_(model) {
    model.add_limit(name, quota_);
    model.listen<&PartitionMap::join, &PartitionMap::expire>(this);
  }
  PartitionMap(const PartitionMap&) = delete;
  PartitionMap& operator=(const PartitionMap&) = delete;

  /// Adds a default value if there is none. Null beyond the limit.
  T* get(const Partition& partition, std::uint64_t key) {
    Row& row = rows_[partition];
    auto found = row.find(key);
    if (found == row.end()) {
      if (!quota_.take()) return nullptr;
      found = row.try_emplace(key).first;
    }
    found->second.seen_ns = partition.seen_ns = traffic_.now.time_ns;
    return &found->second.value;
  }
  [[nodiscard]] T* find(const Partition& partition, std::uint64_t key) noexcept {
    Row* const row = rows_.find(partition);
    if (row == nullptr) return nullptr;
    const auto found = row->find(key);
    return found != row->end() ? &found->second.value : nullptr;
  }
  void erase(const Partition& partition, std::uint64_t key) noexcept {
    if (Row* const row = rows_.find(partition)) quota_.give_back(row->erase(key));
  }
  template <class F>
  void erase_if(const F& is_obsolete) {
    erase_entries([&](const Entry& entry) { return is_obsolete(entry.value); });
  }
  [[nodiscard]] bool empty() const noexcept { return quota_.remaining() == limit(); }
  [[nodiscard]] std::size_t limit() const noexcept { return quota_.limit(); }

  /// Calls f(partition, value).
  template <class F>
  void each(const F& f) {
    rows_.each([&](const Partition& partition, Row& row) {
      for (auto& entry : row) f(partition, entry.second.value);
    });
  }
  /// Calls f(value) for those of one partition.
  template <class F>
  void each(const Partition& partition, const F& f) {
    for (auto& entry : rows_[partition]) f(entry.second.value);
  }

 private:
  struct Entry {
    std::int64_t seen_ns = 0;
    T value{};
  };
  using Row = std::map<std::uint64_t, Entry>;

  void join(const PartitionsJoined& partitions) {
    Row* const merged = rows_.find(partitions.merged);
    if (merged == nullptr) return;
    rows_[partitions.kept].merge(*merged);
    partitions.kept.seen_ns = traffic_.now.time_ns;
    quota_.give_back(merged->size());
    rows_.erase(partitions.merged);
  }
  void expire(const PairsExpire& idle) {
    erase_entries([&](const Entry& entry) { return entry.seen_ns < idle.before_ns; });
  }
  template <class F>
  void erase_entries(const F& is_obsolete) {
    quota_.give_back(limit());  // Count again, because the values of an expired partition go with it.
    rows_.each([&](const Partition& /*partition*/, Row& row) {
      std::erase_if(row, [&](const auto& entry) { return is_obsolete(entry.second); });
      (void)quota_.take(row.size());
    });
  }

  const Connections& traffic_;
  Quota quota_;
  Slot<Partition, Row> rows_;
};

}  // namespace kparse::model
