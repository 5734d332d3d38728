// SPDX-License-Identifier: MIT
#include <algorithm>
#include <map>
#include <vector>

#include "checks/lint/records/batch_rule.h"
#include "model/producers/sequences.h"

namespace kparse::lint::kp_hot_partition {
namespace {

constexpr RuleOption options[] = {
    {"hot-factor", 3, "times", "how many times the median a partition may receive"},
    {"hot-min-bytes", 1048576, "bytes", "partitions that receive no more than this are ignored"},
};

class HotPartition final : public BatchRule {
 public:
  HotPartition(Desk& desk, const RuleInfo& info, const double* values) : BatchRule(desk, info, values) {
    model().listen<&HotPartition::on_stored>(this);
  }

  void on_finish(const Stamp&) override {
    topics_.each([&](const Usage& n, const Topic& it) {
      std::vector<std::uint64_t> sizes;
      std::int32_t hottest = -1;
      std::uint64_t most = 0;
      for (const auto& [partition, bytes] : it.bytes) {
        sizes.push_back(bytes);
        if (bytes > most || (bytes == most && partition < hottest)) most = bytes, hottest = partition;
      }
      if (sizes.size() < 3 || static_cast<double>(most) <= option(1)) return;
      std::ranges::sort(sizes);
      const double median = static_cast<double>(sizes[(sizes.size() - 1) / 2] + sizes[sizes.size() / 2]) / 2;
      const double factor = static_cast<double>(most) / median;
      if (factor <= option(0)) return;
      found_in_topic(
          n,
          [&](Text& t, const Quoted& name) {
            t << name << "-" << hottest << " receives " << Decimal{factor}
              << " times as many bytes as the median of the "
              << sizes.size() << " partitions that were written to.";
          },
          1);
    });
  }

 private:
  struct Topic {
    std::map<std::int32_t, std::uint64_t> bytes;  ///< By partition.
    void merge(const Topic& other) {
      for (const auto& [partition, more] : other.bytes) bytes[partition] += more;
    }
  };

  // The model's limit on partitions also bounds this table.
  void on_stored(const model::Stored& stored) {
    if (auto* const topic = topics_.of_topic(stored.partition.topic->ref()))
      topic->bytes[stored.partition.number] += stored.bytes;
  }

  Tallies<Topic> topics_{*this};
};

}  // namespace

KPARSE_RULE(HotPartition, Needs::traffic, .id = "KP-HOT-PARTITION", .severity = Severity::notice,
            .scope = RuleScope::topic,
            .condition =
                "At least 3 partitions of a topic are produced to, and one receives more than hot-min-bytes and more "
                "than hot-factor times the median. A batch counts once, when it is acknowledged or sent with acks=0.",
            .why = "One broker and one consumer carry most of the load.",
            .fix = "Choose keys that spread evenly across the partitions.",
            .example = "orders-0 receives 6.5 times as many bytes as the median of the 3 partitions that were "
                       "written to.",
            .sources = "BuiltInPartitioner",
            .healthy = true, .options = options);

}  // namespace kparse::lint::kp_hot_partition
