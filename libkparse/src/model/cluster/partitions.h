// SPDX-License-Identifier: MIT
// The part of the model that knows the leader and the end of each partition.
#pragma once

#include <map>
#include <vector>

#include "kparse/record_format.h"
#include "model/cluster/topics.h"

namespace kparse::model {

class Partitions;

struct SeenOffset {
  std::int64_t offset = -1;  ///< -1 if it is not known.
  Stamp at;                  ///< The newest response that showed it.
};

struct Partition : Entity {
  static Registry& registry(Model& model);

  Ref<Topic> topic;  ///< It changes when topics are joined.
  std::int32_t number = -1;
  std::int32_t leader = -1, leader_epoch = -1;  ///< The newest leader that was seen. -1 if unknown.
  Ref<Server> epoch_server;                     ///< The first one that named that epoch, if it did so in Metadata,
  std::int64_t epoch_ns = 0;                    ///< and when.
  SeenOffset high_watermark;
  Ref<Server> watermark_server;
  SeenOffset end;  ///< The high watermark, or the end of an acknowledged write if that is higher.
};

/// Follows TopicsJoined for a partition that both topics had. Other partitions only change their `topic`.
struct PartitionsJoined {
  using Source = Partitions;
  const Partition& kept;
  const Partition& merged;
};

/// The batches that a Produce request has for one partition. Since version 3, there is one. It ends with its Exchange.
struct Write : Entity {
  static Registry& registry(Model& model);
  static constexpr bool short_lived = true;

  Ref<Partition> partition;  ///< It may since have been merged into another.
  std::int64_t records = 0;
  std::int64_t timestamp = -1;  ///< Of its first record. A retry keeps it, and so does the first part of a split.
  std::uint32_t crc = 0;
  std::uint32_t bytes = 0;     ///< Of its batches.
  bool may_be_resent = false;  ///< The broker may know it, and then responds with its old offset.
  bool batches_seen = false;   ///< False in saved series. See Partitions::add_batch().
  bool undercounted = false;   ///< See BatchSent::records.
};

template <class T>
using PerWrite = Slot<Write, T>;

/// Whether a batch is or may be in the log after this error code, or 0, in a Produce response.
[[nodiscard]] bool may_be_written(std::int16_t error) noexcept;

/// A batch in a Produce request.
struct BatchSent : Origin {
  using Source = Partitions;
  const Exchange& exchange;
  const Partition& partition;
  const Batch& batch;
  std::int64_t records;  ///< At least 1. Before format 2, a compressed message counts as one.
  Sequence sequence;
  const Write* write;  ///< See Partitions::write().

  [[nodiscard]] std::uint32_t bytes() const noexcept {
    return static_cast<std::uint32_t>(detail::log_overhead + static_cast<std::size_t>(batch.batch_length));
  }
};

/// A partition in a Produce response.
struct Appended : Origin {
  using Source = Partitions;
  const Exchange* exchange;
  const Partition& partition;
  std::int16_t error;
  std::int64_t base_offset;
  std::int64_t records;  ///< 0 if the batches of the request were not seen.
  const Write* write;    ///< Null likewise.
};

/// A partition in a Fetch response.
struct Fetched : Origin {
  using Source = Partitions;
  const Exchange* exchange;
  const Partition& partition;
  const PartitionFetched& result;
  std::int64_t growth;  ///< Of the high watermark, if the same server had shown the previous one.
};

struct EndMoved {
  using Source = Partitions;
  const Partition& partition;
  std::int64_t end;
};

/// A response has named a partition's leader, or said why it has none.
struct LeaderSeen : Origin {
  using Source = Partitions;
  const Partition& partition;
  std::int32_t leader, epoch;  ///< As in the response, which may be outdated.
  std::int16_t error;
  LeaderTold::Source source;
  bool moved;  ///< It has replaced another leader.
};

class Partitions final : public Part,
                         public Channels<PartitionsJoined, BatchSent, Appended, Fetched, EndMoved, LeaderSeen> {
 public:
  explicit Partitions(Model& model);

  /// The partition that the current message refers to. Null beyond the limit.
  const Partition* of(const TopicRef& topic, std::int32_t number);
  [[nodiscard]] const Pool<Partition>& all() const noexcept { return partitions_; }
  /// For the current records field of a Produce request. Null if no response is expected, and beyond the limit.
  const Write* write(const TopicRef& topic, std::int32_t number);
  /// Adds a batch to such a write. Saved series call it, since they count the batches that were sent separately.
  void add_batch(const Write& write, std::int64_t records, bool may_be_resent) noexcept {
    in_flight_.edit(write).records += records;
    in_flight_.edit(write).may_be_resent = may_be_resent;
  }
  [[nodiscard]] std::span<const Write* const> writes_of(const Exchange& request) const noexcept;

  [[nodiscard]] Wants wants() const noexcept override;
  void expire(std::int64_t before_ns) override;
  void on_batch(const BatchSeen& seen) override;
  void on_produce_answered(const ProduceAnswered& answer) override;
  void on_partition_fetched(const PartitionFetched& fetched) override;
  void on_offset_listed(const OffsetListed& listed) override;
  void on_leader(const LeaderTold& leader) override;

 private:
  friend Partition;
  friend Write;
  struct Writes {
    Writes() = default;
    Writes(const Writes&) = delete;
    Writes& operator=(const Writes&) = delete;
    ~Writes() { clear(); }
    void clear() noexcept;
    [[nodiscard]] std::size_t capacity() const noexcept { return all.capacity(); }

    Partitions* owner = nullptr;
    std::vector<const Write*> all;
    bool sorted = false;
  };

  const Write* write_to(const Partition* partition);
  const Write* add_write(const Exchange& request, const Partition* partition);
  const Write* find_write(const ProduceAnswered& answer);
  Partition* get(const TopicRef& topic, std::int32_t number);
  Partition* look_up(const Topic& topic, std::int32_t number);
  void join(const TopicsJoined& topics);
  /// Returns Fetched::growth.
  std::int64_t set_high_watermark(Partition& partition, std::int64_t offset);
  void set_end(Partition& partition, std::int64_t offset);
  [[nodiscard]] bool is_newer_than(const SeenOffset& known) const noexcept;
  [[nodiscard]] bool shows_new_topic(const Partition& partition, const LeaderTold& leader) const noexcept;

  const Connections& traffic_;
  Topics& topics_;
  Pool<Partition> partitions_;
  /// Spares most searches in `by_topic_`. Its size is a power of two, and grows with the number of partitions.
  std::vector<Partition*> recent_ = std::vector<Partition*>(256);
  Slot<Topic, std::map<std::int32_t, Partition*>> by_topic_;
  Pool<Write> in_flight_;
  Quota write_quota_;
  PerRequest<Writes> writes_;
};

}  // namespace kparse::model
