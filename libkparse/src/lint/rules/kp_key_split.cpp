// SPDX-License-Identifier: MIT
#include <cmath>
#include <string>
#include <vector>

#include "kparse/compress.h"
#include "lint/batch_rule.h"
#include "lint/flat_table.h"
#include "lint/partition_counts.h"
#include "lint/partitioners.h"
#include "lint/reread.h"

namespace kparse::lint::kp_key_split {
namespace {

constexpr RuleOption options[] = {{"split-min", 2, "keys", "keys sent to two partitions needed for a finding"}};

// A second partitioner moves most keys, so a sample finds it.
constexpr std::uint64_t all_batches_up_to = 4 << 20;  ///< Bytes.
constexpr std::uint64_t then_one_batch_in = 61;
constexpr std::size_t keys_per_topic = 2000, keys_in_all = 200'000;
/// A partitioner is named once a match by chance is this unlikely.
constexpr double min_odds = 1000;

template <class F>
struct KeySink : RecordSink {
  F& on_key;
  void record(const Batch& /*batch*/, const Record& record) {
    if (!record.key.empty()) on_key(record.key);
  }
  void end_batch(const Batch& /*batch*/, const Error& error) { throw_if_no_memory(error); }
};

class KeySplit final : public BatchRule {
 public:
  using BatchRule::BatchRule;

  [[nodiscard]] Hooks skips(Routine routine) const noexcept override { return all_if(routine == Routine::fetch); }

  void on_leader(const LeaderTold& leader) override { counts_.add(leader); }

  void end_batch(const RecordsSeen& field, const BatchFacts& facts, const Error& /*error*/) override {
    if (!produced(field) || !facts.complete || facts.null_keys == facts.records || facts.batch.control) return;
    if (sampled_bytes_ > all_batches_up_to && ++skipped_batches_ % then_one_batch_in != 0) return;
    if (!sound(facts.batch) || conn().info->proxy_leg) return;
    sampled_bytes_ += facts.batch.uncompressed;
    const Spot where = spot(field);
    Topic* const state = topics_.get(where.topic);
    if (state == nullptr || where.pair == Spot::none) return;
    const Sent sent{
        .partition = field.partition, .count = counts_.of(conn(), field.topic.name), .producer = where.pair};
    auto on_key = [&](Bytes key) { add(field, where.topic, *state, key, sent); };
    KeySink<decltype(on_key)> sink{{}, on_key};
    RecordOptions reading = desk_.options().records;
    reading.verify_crc = false;
    reread_records(facts, reading, scratch_, sink);
  }

 private:
  /// Where a key was first sent.
  struct Sent {
    std::int32_t partition = -1;
    std::int32_t count = 0;  ///< The topic's partitions as its producer knew them; 0 if unknown.
    std::uint32_t producer = Spot::none;
    bool split = false;
  };
  struct Topic {
    std::size_t keys = 0;
    std::uint64_t split_keys = 0;
    // The two producers of the first split key, and the partitioners that fit all keys they disagree on.
    std::uint32_t producers[2] = {Spot::none, Spot::none};
    Partitioners partitioners[2] = {all_partitioners, all_partitioners};
    double odds = 1;
  };

  void add(const RecordsSeen& field, std::uint32_t topic_number, Topic& state, Bytes key, const Sent& now) {
    const std::uint64_t id = mixed(text_hash(text(key)), topic_number);
    Sent* const before = keys_.find(id);
    if (before == nullptr) {
      if (state.keys >= keys_per_topic || keys_.size() >= keys_in_all) return;
      ++state.keys;
      *keys_.get(id, room_) = now;
    } else if (before->partition != now.partition && !before->split) {
      before->split = true;
      narrow_partitioners(state, key, *before, now);
      if (static_cast<double>(++state.split_keys) >= option(0)) report(field, state, *before, now);
    }
  }

  static void narrow_partitioners(Topic& state, Bytes key, const Sent& before, const Sent& now) {
    if (state.split_keys == 0) {
      state.producers[0] = before.producer;
      state.producers[1] = now.producer;
    }
    for (const Sent* sent : {&before, &now})
      for (std::size_t i = 0; i < 2; ++i)
        if (sent->producer == state.producers[i])
          state.partitioners[i] &= partitioners_for(key, sent->partition, sent->count);
    if (before.producer == state.producers[0]
            ? now.producer == state.producers[1]
            : before.producer == state.producers[1] && now.producer == state.producers[0])
      state.odds *= now.count;
  }

  void report(const RecordsSeen& field, const Topic& state, const Sent& before, const Sent& now) {
    const std::string name = topic(field.topic);
    const auto keys = static_cast<double>(state.split_keys);
    const bool resized = before.count > 0 && now.count > 0 && before.count != now.count;
    hit({.topic = name,
         .cause = resized ? "resized" : "",
         .count = keys - 1 < option(0) ? state.split_keys : 1,
         .any_client = true,
         .peak = keys},
        [&](Text& t) {
          t << Quoted{name, 249} << ": " << Counted{state.split_keys, "key was", "keys were"}
            << " sent to more than one partition";
          if (resized) {
            t << ", because the partition count changed from " << before.count << " to " << now.count << ".";
            return;
          }
          const bool one_producer = state.producers[0] == state.producers[1];
          for (std::size_t i = 0; i < (one_producer ? 1U : 2U); ++i) {
            t << (i == 0 ? " by " : " and ") << who(pair_at(state.producers[i]).first);
            const std::string_view partitioner = partitioner_name(state.partitioners[i]);
            if (state.odds >= min_odds && !partitioner.empty()) t << " with " << partitioner;
          }
          t << ".";
        });
  }

  PartitionCounts counts_{*this, desk_};
  Room room_{*this, "sampled keys", keys_in_all};
  FlatTable<std::uint64_t, Sent> keys_;
  BySpot<Topic> topics_;
  Scratch scratch_;
  std::uint64_t sampled_bytes_ = 0, skipped_batches_ = 0;
};

}  // namespace

KPARSE_RULE(
    KeySplit, .id = "KP-KEY-SPLIT", .severity = Severity::notice, .scope = RuleScope::topic,
    .condition =
        "At least split-min record keys are each produced to two partitions of one topic. It samples up to 2,000 keys "
        "of a topic, from the first 4 MiB of keyed records and then from one batch in 61.",
    .why =
        "Order and compaction hold only within a partition. Java hashes keys with murmur2, librdkafka with CRC-32 and "
        "Sarama with FNV-1a by default, and adding partitions also moves keys.",
    .fix =
        "Give all producers of the topic the same partitioner, for example partitioner=murmur2_random in librdkafka. "
        "If there is only one producer, check whether it chooses partitions itself or round-robin.",
    .example =
        "users: 4 keys were sent to more than one partition by 10.0.0.1:50000 (\"java\") with murmur2 and "
        "10.0.0.3:50000 (\"python\") with CRC-32.",
    .sources = "librdkafka configuration: partitioner; BuiltInPartitioner", .healthy = true, .options = options);

}  // namespace kparse::lint::kp_key_split
