// SPDX-License-Identifier: MIT
#include <algorithm>
#include <string>
#include <vector>

#include "checks/lint/engine/keys.h"
#include "checks/lint/text/telling.h"
#include "kparse/api_key.h"
#include "kparse/node.h"
#include "model/error_code.h"
#include "protocol/decode/read_fields.h"

namespace kparse::lint::kp_auto_create {
namespace {

/// A topic that is still unknown after this long was not created by the request.
constexpr double max_creation_s = 5;
/// The client may take longer than that to ask again.
constexpr double max_confirmation_s = 60;

/// A broker creates topics by sending CreateTopics to the controller, with its node id as the client id.
bool is_broker(const Conn& connection) {
  return connection.inter_broker ||
         (!connection.client_id.empty() && connection.client_id.find_first_not_of("0123456789") == std::string::npos);
}

class AutoCreate final : public Rule {
 public:
  using Rule::Rule;

  [[nodiscard]] Hooks skips(Routine /*routine*/) const noexcept override { return all_hooks; }

  void on_partition(const PartitionSeen& seen) override {
    const Request* const request = frames().request;
    if (request == nullptr || seen.topic.name.empty()) return;
    const bool creates = request->api_key == api_key::create_topics && !is_broker(conn());
    if (!creates && request->api_key != api_key::delete_topics) return;
    Topic* const topic = topics_.get(std::string(seen.topic.name), room_);
    if (topic == nullptr) return;
    *topic = {};
    topic->state = creates ? State::explained : State::absent;
    topic->deleted = !creates;
  }

  void end_request(const Conn& connection, const Request& request, const Error& error) override {
    if (request.api_key != api_key::metadata || error || !request.known || !request.header_whole ||
        frames().partitions == 0)
      return;
    bool allowed = true;  // Before version 4 there is no flag, and the broker's setting alone decides.
    const auto keep = [&allowed](const FieldValue& flag) { allowed = flag.number != 0; };
    if (read_fields(programs_.require(*request.api->request, request.version), request.body, keep) || !allowed) return;
    std::vector<std::uint64_t>& serials = allowing_[connection];
    if (serials.size() == max_pending) serials.erase(serials.begin());
    serials.push_back(request.serial);
  }

  void on_error(const ErrorSeen& error) override {
    const Response* const response = frames().response;
    if (response == nullptr || !response->matched || response->api_key != api_key::metadata) return;
    if ((error.code != error_code::unknown_topic_or_partition && error.code != error_code::leader_not_available) ||
        error.partition >= 0 || error.topic.name.empty())
      return;
    const std::string name(error.topic.name);
    const std::vector<std::uint64_t>* const serials = allowing_.find(conn());
    const bool allowed = serials != nullptr && std::ranges::find(*serials, response->serial) != serials->end();
    Topic* const topic = allowed ? topics_.get(name, room_) : topics_.find(name);
    if (topic == nullptr) return;
    if (topic->state == State::absent && allowed) {
      topic->state = State::requested;
      topic->request = witness_of(conn(), response->request_first);
      topic->version = response->request_version;
      topic->creating = error.code == error_code::leader_not_available;
    } else if (topic->state == State::requested && error.code == error_code::unknown_topic_or_partition &&
               seconds_between(topic->request.at, response->request_first) > max_creation_s) {
      topic->state = State::explained;
    }
  }

  void on_leader(const LeaderTold& told) override {
    if (topics_.empty() || told.source != LeaderTold::Source::metadata || told.partition != 0) return;
    const std::string name(told.topic.name);
    const Topic* const topic = topics_.find(name);
    // Brokers may still list a topic just after its deletion.
    if (topic == nullptr || topic->state == State::absent) return;
    const bool soon = seconds_between(topic->request.at, frames().response->frame.first) <= max_confirmation_s;
    if (topic->state == State::requested && (topic->creating || soon)) report(name, *topic);
    if (topic->state == State::requested) topics_.erase(name);
  }

  void on_close(const Conn& connection, const Stamp& /*at*/) override { allowing_.erase(connection); }

  void on_finish(const Stamp& /*end*/) override {
    for (const auto& [name, topic] : topics_)
      if (topic.state == State::requested && topic.creating) report(name, topic);
  }

 private:
  enum class State : std::uint8_t {
    absent,
    requested,  ///< A Metadata request that allows its creation found it missing.
    explained,  ///< Somebody sent CreateTopics, or the broker does not create it.
  };
  struct Topic {
    State state = State::absent;
    bool deleted = false;
    bool creating =
        false;  ///< The broker said so with LEADER_NOT_AVAILABLE. KRaft brokers return the ambiguous code 3.
    int version = 0;
    Witness request;
  };

  void report(const std::string& name, const Topic& topic) {
    hit({.topic = name, .api = "Metadata", .witness = &topic.request}, [&](Text& t) {
      t << who(topic.request) << (topic.creating ? "" : " probably") << " made the broker create " << Quoted{name, 249}
        << (topic.deleted ? " again after its deletion" : "") << ": it asked for the missing topic with ";
      if (topic.version < 4) {
        t << "Metadata v" << topic.version << ", which always allows that.";
      } else {
        t << "allowAutoTopicCreation.";
      }
    });
  }

  static constexpr std::size_t max_pending = 32;
  ProgramSet programs_{interest_in({node::metadata_request::allow_auto_topic_creation})};
  PerConnection<std::vector<std::uint64_t>> allowing_{
      model()};  ///< Serials of the latest requests that allow creation.
  ExpiringRoom room_{*this, "topics"};
  Bounded<std::string, Topic> topics_;
};

}  // namespace

KPARSE_RULE(
    AutoCreate, Needs::traffic, .id = "KP-AUTO-CREATE", .severity = Severity::notice, .scope = RuleScope::client,
    .condition =
        "A client asks for a missing topic in a Metadata request that allows its creation, and no client sent "
        "CreateTopics for it. The broker returns LEADER_NOT_AVAILABLE (5) for the topic; or it returns "
        "UNKNOWN_TOPIC_OR_PARTITION (3) for at most 5 s, and the topic is listed within 60 s.",
    .why =
        "The topic gets the broker's default partitions and replication. A misspelled name becomes a topic, and a "
        "deleted topic comes back.",
    .fix =
        "Set auto.create.topics.enable=false on the brokers, or deny the client the Create permission. Consumers "
        "can set allow.auto.create.topics=false; the Java producer has no such setting.",
    .example =
        "10.0.0.1:50000 (\"t1\") made the broker create orders: it asked for the missing topic with "
        "allowAutoTopicCreation.",
    .sources = "KIP-361", .healthy = true);

}  // namespace kparse::lint::kp_auto_create
