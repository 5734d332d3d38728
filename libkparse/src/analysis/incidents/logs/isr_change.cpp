// SPDX-License-Identifier: MIT

#include "analysis/incidents/lines.h"
#include "base/support/format.h"
#include "kparse/api_key.h"
#include "kparse/node.h"
#include "protocol/decode/read_fields.h"

namespace kparse::analysis::incidents::isr_change {
namespace {

constexpr std::int64_t longest_pause = 5 * second;  ///< A leader changes all partitions of one follower sooner.
constexpr std::size_t max_replicas = 32;            ///< Bounds the memory of a subject.

/// Subject: client_id, host, topic, the partition as number, and the new replicas as name.
struct Changes {
  static constexpr bool numbered_by_partition = true;
  std::int64_t leader = -1;

  void map(auto as) { as.newest(leader); }
};
constexpr SignalType<Changes> changes{"isr-change", longest_pause};

namespace request = node::alter_partition_request;
namespace partitions = request::topics::partitions;

class Watcher final : public Tracker, public Observer {
 public:
  Watcher(Model& model, Log& log) : Tracker(model, log) { model.events().add(*this); }

  void end_request(const ConversationInfo& /*c*/, const Request& sent, const Error& error) override {
    if (sent.api_key != api_key::alter_partition || !sent.known || error) return;
    Change change;
    (void)read_fields(programs_.require(*sent.api->request, sent.version), sent.body,
                      [&](const FieldValue& value) { read(value, change); });
  }

 private:
  struct Change {
    std::int64_t leader = -1;
    TopicRef topic;
    std::int32_t partition = -1;
    std::set<std::int64_t> replicas;
  };

  void read(const FieldValue& value, Change& change) {
    if (value.node == request::broker_id) {
      change.leader = value.number;
    } else if (value.node == request::topics::topic_id) {
      change.topic = {.name = {}, .id = value.bytes.data()};
    } else if (value.node == request::topics::topic_name) {
      change.topic = {.name = {reinterpret_cast<const char*>(value.bytes.data()), value.bytes.size()}};
    } else if (value.node == partitions::partition_index) {
      change.partition = static_cast<std::int32_t>(value.number);
    } else if (value.node == partitions::partition_epoch) {  // A partition's last field.
      add(change);
      change.replicas.clear();
    } else if (change.replicas.size() < max_replicas) {
      change.replicas.insert(value.number);
    }
  }

  void add(const Change& change) {
    const model::Partition* const partition = partitions_.of(change.topic, change.partition);
    if (partition == nullptr) return;
    Subject subject = in_partition(about(*seen_.connection), *partition);
    subject.name = join_text(change.replicas, ", ");
    log_.extend(changes, std::move(subject), seen_.at, seen_.at)->leader = change.leader;
  }

  model::Partitions& partitions_ = model_.part<model::Partitions>();
  ProgramSet programs_{interest_in({request::broker_id, request::topics::topic_id, request::topics::topic_name,
                                    partitions::partition_index, partitions::new_isr,
                                    partitions::new_isr_with_epochs::broker_id, partitions::partition_epoch})};
};

void list(Facts& facts, Lines& lines) {
  const auto key = [](const Row<Changes>& row) { return std::pair(row.leader, row.subject->name); };
  for (const auto& rows : bursts_by(facts.rows(changes), longest_pause, key)) {
    const auto& first = *rows.front();
    const Participants who(facts, rows);
    Line& line = lines.add(who, false,
                           format_text("Broker {} asked the controller to set the in-sync replicas of {} to [{}].",
                                       first.leader, who.partitions_text(), first.subject->name),
                           "The first of these requests.");
    line.subject.broker = static_cast<std::int32_t>(first.leader);
    line.subject.address = only(who.hosts);
  }
}

Definition define() {
  return {format_text(
              "A leader sends AlterPartition to the controller. Its requests for one set of replicas that are at most "
              "{} apart are one line.",
              threshold_text(longest_pause)),
          "Never."};
}

}  // namespace

const TrackerType tracker{start<Watcher>};
const Kind kind{"isr-change",
                Basis::statement,
                list,
                define,
                {{{"A follower has not caught up within replica.lag.time.max.ms.", "The set lacks that broker."},
                  {"A follower has caught up after a restart or a reassignment.", "The set has that broker again."}}}};

}  // namespace kparse::analysis::incidents::isr_change
