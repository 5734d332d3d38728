// SPDX-License-Identifier: MIT
#include <cmath>
#include <string>
#include <vector>

#include "checks/lint/records/batch_rule.h"
#include "checks/lint/records/partition_counts.h"
#include "checks/lint/records/partitioners.h"
#include "checks/lint/records/reread.h"
#include "kparse/compress.h"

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
  KeySplit(Desk& desk, const RuleInfo& info, const double* values) : BatchRule(desk, info, values) {
    model().listen<&KeySplit::join, &KeySplit::expire>(this);
  }

  [[nodiscard]] Hooks skips(Routine routine) const noexcept override { return all_if(routine == Routine::fetch); }

  void on_leader(const LeaderTold& leader) override { counts_.add(leader); }

  void end_batch(const RecordsSeen& field, const BatchFacts& facts, const Error& /*error*/) override {
    if (!produced(field) || !facts.complete || facts.null_keys == facts.records || facts.batch.control) return;
    if (sampled_bytes_ > all_batches_up_to && ++skipped_batches_ % then_one_batch_in != 0) return;
    if (!sound(facts.batch) || conn().info->proxy_leg) return;
    sampled_bytes_ += facts.batch.uncompressed;
    const Usage* const producer = usages_.of_pair(field);
    if (producer == nullptr) return;
    const Usage& usage = *usages_.of_topic(field);
    const Sent sent{.partition = field.partition, .count = counts_.of(conn(), field.topic.name), .producer = producer};
    auto on_key = [&](Bytes key) { add(usage, key, sent); };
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
    model::Ref<Usage> producer;
    bool split = false;
  };
  struct Topic {
    std::unordered_map<std::uint64_t, Sent> keys;  ///< By their hash.
    std::uint64_t split_keys = 0, reported = 0;
    // The two producers of the first split key, and the partitioners that fit all keys they disagree on.
    model::Ref<Usage> producers[2];
    Partitioners partitioners[2] = {all_partitioners, all_partitioners};
    double odds = 1;
  };

  void add(const Usage& usage, Bytes key, const Sent& now) {
    Topic& state = topics_[usage];
    const std::uint64_t hash = text_hash(text(key));
    const auto before = state.keys.find(hash);
    if (before == state.keys.end()) {
      if (state.keys.size() >= keys_per_topic || keys_ >= keys_in_all) return;
      ++keys_;
      state.keys.emplace(hash, now);
    } else if (count_split(state, before->second, now)) {
      narrow_partitioners(state, key, before->second, now);
      report(usage, before->second, now, nullptr);
    }
  }

  /// One producer may have used the topic's name, and another its id.
  void join(const UsagesJoined& usages) {
    const Topic* const merged = topics_.find(usages.merged);
    if (merged == nullptr || usages.recreated) return;
    Topic& state = topics_[usages.kept];
    if (state.split_keys == 0) std::ranges::copy(merged->producers, state.producers);
    state.split_keys += merged->split_keys;
    state.reported += merged->reported;
    for (const auto& [hash, sent] : merged->keys) {
      const auto [before, is_new] = state.keys.emplace(hash, sent);
      if (is_new) continue;
      --keys_;
      if (sent.split && std::exchange(before->second.split, true)) --state.split_keys;
      if (count_split(state, before->second, sent)) report(usages.kept, before->second, sent, &sent.producer->first);
    }
    topics_.erase(usages.merged);
  }

  void expire(const UsagesExpire& /*idle*/) {
    topics_.each([this](const Usage& usage, const Topic& state) {
      if (usages_.is_complete(usage)) keys_ -= state.keys.size();
    });
  }

  /// False unless this is the key's second partition.
  static bool count_split(Topic& state, Sent& before, const Sent& now) {
    if (before.partition == now.partition || std::exchange(before.split, true)) return false;
    if (state.split_keys++ == 0) {
      state.producers[0] = before.producer;
      state.producers[1] = now.producer;
    }
    return true;
  }

  static void narrow_partitioners(Topic& state, Bytes key, const Sent& before, const Sent& now) {
    for (const Sent* sent : {&before, &now})
      for (std::size_t i = 0; i < 2; ++i)
        if (sent->producer == state.producers[i])
          state.partitioners[i] &= partitioners_for(key, sent->partition, sent->count);
    if (before.producer == state.producers[0]
            ? now.producer == state.producers[1]
            : before.producer == state.producers[1] && now.producer == state.producers[0])
      state.odds *= now.count;
  }

  void report(const Usage& usage, const Sent& before, const Sent& now, const Witness* witness) {
    Topic& state = topics_[usage];
    const auto keys = static_cast<double>(state.split_keys);
    if (keys < option(0) || state.split_keys <= state.reported) return;
    const std::string name = topic_of(usage);
    const bool resized = before.count > 0 && now.count > 0 && before.count != now.count;
    hit({.topic = name,
         .api = "Produce",
         .cause = resized ? "resized" : "",
         .witness = witness,
         .count = state.split_keys - std::exchange(state.reported, state.split_keys),
         .any_client = true,
         .peak = keys},
        [&](Text& t) {
          t << Quoted{name, 249} << ": " << Counted{state.split_keys, "key was", "keys were"}
            << " sent to more than one partition";
          if (resized) {
            t << ", and the partition count changed from " << before.count << " to " << now.count << ".";
            return;
          }
          const bool one_producer = state.producers[0] == state.producers[1];
          for (std::size_t i = 0; i < (one_producer ? 1U : 2U); ++i) {
            t << (i == 0 ? " by " : " and ") << who(state.producers[i]->first);
            const std::string_view partitioner = partitioner_name(state.partitioners[i]);
            if (state.odds >= min_odds && !partitioner.empty()) t << " with " << partitioner;
          }
          t << ".";
        });
  }

  PartitionCounts counts_{*this, desk_};
  Usages& usages_ = model().part<Usages>();
  model::Slot<Usage, Topic> topics_{model()};
  std::size_t keys_ = 0;
  Scratch scratch_;
  std::uint64_t sampled_bytes_ = 0, skipped_batches_ = 0;
};

}  // namespace

KPARSE_RULE(
    KeySplit, WithContent{Needs::traffic}, .id = "KP-KEY-SPLIT", .severity = Severity::notice,
    .scope = RuleScope::topic,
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
