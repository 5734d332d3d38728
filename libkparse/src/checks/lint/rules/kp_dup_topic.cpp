// SPDX-License-Identifier: MIT
#include <algorithm>
#include <cstring>
#include <utility>
#include <vector>

#include "protocol/decode/misread.h"
#include "protocol/decode/read_fields.h"
#include "kparse/api_key.h"
#include "kparse/node.h"
#include "checks/lint/engine/rule.h"

namespace kparse::lint::kp_dup_topic {
namespace {

Interest interest() {
  return interest_in({node::produce_request::topic_data::name, node::produce_request::topic_data::topic_id,
                      node::produce_response::responses::name, node::produce_response::responses::topic_id,
                      node::fetch_request::topics::topic, node::fetch_request::topics::topic_id,
                      node::fetch_response::responses::topic, node::fetch_response::responses::topic_id});
}

Interest interest_with_partitions() {
  Interest i = interest();
  i.add(node::fetch_request::topics::partitions::partition);
  i.add(node::fetch_response::responses::partitions::partition_index);
  return i;
}

/// The topic and number of each partition of a Fetch request or response.
struct PartitionsSink : Sink {
  using List = std::vector<std::pair<std::string_view, std::int64_t>>;
  explicit PartitionsSink(List& partitions) : partitions_(partitions) {}
  void string(NodeId, std::string_view name, Bytes) noexcept { topic_ = name; }
  void uuid(NodeId, Bytes id) noexcept { topic_ = text(id); }
  void integer(NodeId, std::int64_t partition, Bytes) { partitions_.emplace_back(topic_, partition); }

 private:
  List& partitions_;
  std::string_view topic_;
};

/// The topics of the one array of topics that such a message has: a name's bytes, or an id's.
struct TopicsSink : Sink {
  std::vector<Bytes>& topics;
  explicit TopicsSink(std::vector<Bytes>& t) : topics(t) {}
  void string(NodeId, std::string_view v, Bytes) {
    add({reinterpret_cast<const std::uint8_t*>(v.data()), v.size()});
  }
  void uuid(NodeId, Bytes id) { add(id); }
  void add(Bytes b) {
    topics.push_back(b);
  }
};

int compare(Bytes a, Bytes b) noexcept {
  if (a.size() != b.size()) return a.size() < b.size() ? -1 : 1;
  return a.empty() ? 0 : std::memcmp(a.data(), b.data(), a.size());
}

class DupTopic final : public Rule {
 public:
  DupTopic(Desk& d, const RuleInfo& i, const double* o)
      : Rule(d, i, o), programs_(interest()), partition_programs_(interest_with_partitions()) {}

  // Topics come with their partitions: one partition can't be of two topics, and that is nearly every frame.
  void end_request(const Conn&, const Request& r, const Error&) override {
    if (frames().partitions < 2) return;
    if (r.api_key > api_key::fetch || r.api_key < 0 || !r.known || !r.header_whole) return;
    look(*r.api->request, r.version, r.body, *r.api, "request");
  }
  void end_response(const Conn&, const Response& r, const Error&) override {
    if (frames().partitions < 2) return;
    if (r.api_key > api_key::fetch || r.api_key < 0 || !r.matched || !r.known || !r.header_whole) return;
    look(*r.api->response, r.version, r.body, *r.api, "response");
  }

 private:
  [[gnu::noinline]] void look(const Message& m, int version, Bytes body, const Api& api, std::string_view kind) {
    topics_.clear();
    TopicsSink sink(topics_);
    if (frames().parts.data()) {
      for (const PartitionData& p : frames().parts) {
        const std::string_view which = wire_form(p.topic);
        if (topics_.empty() || text(topics_.back()).data() != which.data()) sink.string(no_node, which, {});
      }
    } else {
      const Request* const request = m.kind == Kind::request ? frames().request : nullptr;
      (void)walk(programs_.require(m, request ? request->body_version() : version), body, sink);
    }
    if (topics_.size() < 2) return;
    std::ranges::sort(topics_, [](Bytes a, Bytes b) { return compare(a, b) < 0; });
    partitions_.clear();
    bool checked = false;
    for (std::size_t i = 0; i < topics_.size();) {
      std::size_t same = i + 1;
      while (same < topics_.size() && compare(topics_[i], topics_[same]) == 0) ++same;
      if (same - i > 1) {
        if (!std::exchange(checked, true) && may_misplace_secret(programs_, m, version, body)) return;
        const bool harmless = api.key == api_key::fetch && !repeats_partition(m, version, body, text(topics_[i]));
        say(topics_[i], same - i, api, kind, version, harmless);
      }
      i = same;
    }
  }

  bool repeats_partition(const Message& m, int version, Bytes body, std::string_view which) {
    if (partitions_.empty()) {
      PartitionsSink sink(partitions_);
      (void)walk(partition_programs_.require(m, version), body, sink);
      std::ranges::sort(partitions_);
    }
    const auto topic_of = &PartitionsSink::List::value_type::first;
    const auto end = std::ranges::upper_bound(partitions_, which, {}, topic_of);
    return std::adjacent_find(std::ranges::lower_bound(partitions_, which, {}, topic_of), end) != end;
  }

  void say(Bytes which, std::size_t count, const Api& api, std::string_view kind, int version, bool harmless) {
    const bool by_id = version >= 13;
    const std::string name = topic(by_id ? TopicRef{.name = {}, .id = which.data()} : TopicRef{.name = text(which)});
    const std::string cause = std::string(api.name) + ' ' + std::string(kind);
    hit({.topic = name, .cause = cause, .harmless = harmless}, [&](Text& t) {
      t << Quoted{name} << " appears " << count << " times in one " << api.name << " " << kind
        << (api.key == api_key::fetch && !harmless ? ", and repeats a partition." : ".");
    });
  }

  ProgramSet programs_, partition_programs_;
  PartitionsSink::List partitions_;  ///< Sorted. Filled only for a Fetch that repeats a topic.
  std::vector<Bytes> topics_;
};

}  // namespace

KPARSE_RULE(DupTopic, Needs::message, .id = "KP-DUP-TOPIC", .severity = Severity::notice, .scope = RuleScope::frame,
            .condition = "A Fetch or Produce request or response lists the same topic more than once. In a Fetch "
                         "this is only an info unless a partition is repeated too: Kafka's brokers and consumers "
                         "reorder partitions to serve them fairly.",
            .why = "This is legal, but a reader that stores topics in a map loses partitions.",
            .fix = "In a client or proxy, read the topics as a list, and name each partition only once in a request.",
            .example = "orders appears 2 times in one Fetch response.", .sources = "sarama#1905", .healthy = true);

}  // namespace kparse::lint::kp_dup_topic
