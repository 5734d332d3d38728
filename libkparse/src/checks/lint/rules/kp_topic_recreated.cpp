// SPDX-License-Identifier: MIT
#include <array>
#include <cstring>
#include <vector>

#include "kparse/api_key.h"
#include "kparse/node.h"
#include "base/wire/text.h"
#include "checks/lint/text/telling.h"

namespace kparse::lint::kp_topic_recreated {
namespace {

using Id = std::array<std::uint8_t, 16>;

std::string text_of(const Id& id) { return uuid_text(id.data()); }

class TopicRecreated final : public Rule {
 public:
  using Rule::Rule;

  Hooks skips(Routine) const noexcept override { return all_hooks; }

  // What a dry run is told never came to be. validateOnly is the last field, before the count of tags.
  void begin_request(const Conn& c, const Request& r) override {
    if (r.api_key == api_key::create_topics && text(r.body).ends_with(std::string_view("\1\0", 2)))
      dry_run_[c] = r.serial;
  }
  void begin_response(const Conn& c, const Response& r) override {
    const bool tells = r.matched && (r.api_key == api_key::metadata || r.api_key == api_key::create_topics ||
                                     r.api_key == api_key::describe_topic_partitions);
    cluster_.clear();
    response_ = desk_.responses();
    if (const std::uint64_t* const dry = dry_run_.find(c); !tells || (dry && *dry == r.serial)) return;
    // Topics of the same name in two clusters aren't one. Whose this is the server's Metadata answers tell.
    cluster_ = c.to && c.to->cluster_stated ? std::to_string(c.to->cluster) : std::string(c.server());
  }

  void on_topic_id(const TopicIdSeen& t) override {
    if (cluster_.empty() || response_ != desk_.responses()) return;
    Id id;
    std::memcpy(id.data(), t.id, id.size());
    key_ = cluster_;
    (key_ += '\n') += t.name;
    std::vector<Id>* const ids = topics_.get(key_, room_for_topics_);
    if (!ids) return;
    if (ids->empty()) {
      ids->push_back(id);
      return;
    }
    // One that was known before comes from a broker that is late.
    for (const Id& known : *ids)
      if (known == id) return;
    if (!room_for_ids_.beside(ids->size())) return;
    const std::string name(t.name), old = text_of(ids->back()), now = text_of(id), cause = old + now;
    hit({.topic = name, .cause = cause, .any_client = true, .stable_cause = ""}, [&](Text& text) {
      text << Quoted{name} << " changed its id from " << old << " to " << now
           << ", as a topic does that is deleted and recreated.";
    });
    ids->push_back(id);
  }

 private:
  ExpiringRoom room_for_topics_{*this, "topics", 200'000};
  Room room_for_ids_{*this, "a topic's ids", 1000};
  Bounded<std::string, std::vector<Id>> topics_;
  PerConnection<std::uint64_t> dry_run_{model()};  ///< its serial
  std::string cluster_, key_;
  std::uint64_t response_ = 0;  ///< that `cluster_` is of
};

}  // namespace

KPARSE_RULE(TopicRecreated, Needs::traffic, .id = "KP-TOPIC-RECREATED", .severity = Severity::warning,
            .scope = RuleScope::topic,
            .condition = "A topic name has two different topic ids, one after the other, in the Metadata, "
                         "DescribeTopicPartitions or CreateTopics responses of one cluster.",
            .why = "Clients may keep retrying with the old id, or commit the old topic's offsets to the new topic.",
            .fix = "Restart the topic's consumers and reset their offsets. If nobody recreated the topic, fix the "
                   "server or proxy: a topic's id must not change.",
            .example = "orders changed its id from QK0VpgQ5RyGbxMXwWqPxbA to 9bX3m5tcQpOq8w1Xnc3l7A, as a topic does "
                       "that is deleted and recreated.",
            .sources = "KIP-516; franz-go#1426; KAFKA-12257");

}  // namespace kparse::lint::kp_topic_recreated
