// SPDX-License-Identifier: MIT
#include <array>
#include <cstring>
#include <map>

#include "checks/lint/text/telling.h"

namespace kparse::lint::kp_topic_id_unknown {
namespace {

class TopicIdUnknown final : public Rule {
 public:
  using Rule::Rule;

  Hooks skips(Routine) const noexcept override { return all_hooks; }

  void on_partition(const PartitionSeen& p) override {
    if (!p.topic.id || !p.topic.name.empty()) return;
    Id id;
    std::memcpy(id.data(), p.topic.id, id.size());
    if (const auto at = seen_.find(id); at != seen_.end()) {
      ++at->second.count;
    } else if (id != Id{} && room_.beside(seen_.size())) {
      const Stamp at_frame = frames().request ? frames().request->frame.first : frames().response->frame.first;
      seen_.emplace(id, Seen{witness_of(conn(), at_frame), 1});
    }
  }

  // What names it may come later.
  void on_finish(const Stamp&) override {
    for (const auto& [id, s] : seen_) {
      if (!desk_.cluster().topic_name(id.data()).empty()) continue;
      const std::string name = topic({.name = {}, .id = id.data()});
      hit({.topic = name, .cause = name, .witness = &s.first, .count = s.count, .any_client = true, .stable_cause = ""},
          [&](Text& t) { t << "Topic id " << name << " has no name in this capture."; });
    }
  }

 private:
  using Id = std::array<std::uint8_t, 16>;
  struct Seen {
    Witness first;
    std::uint64_t count = 0;
  };
  Room room_{*this, "topic ids"};
  std::map<Id, Seen> seen_;
};

}  // namespace

KPARSE_RULE(TopicIdUnknown, Needs::traffic, .id = "KP-TOPIC-ID-UNKNOWN", .severity = Severity::info,
            .scope = RuleScope::topic,
            .condition = "A topic id is used, but neither a message in the capture nor --topic-ids gives its name.",
            .why = "From version 13 on, Produce and Fetch identify topics only by id.",
            .fix = "Pass --topic-ids FILE with the output of kafka-topics --describe, or start the capture before the clients connect.",
            .example = "Topic id QK0VpgQ5RyGbxMXwWqPxbA has no name in this capture.", .sources = "KIP-516; OBI#431",
            .healthy = true);

}  // namespace kparse::lint::kp_topic_id_unknown
