// SPDX-License-Identifier: MIT
#include "analysis/incidents/lines.h"
#include "model/producers/producers.h"

namespace kparse::analysis::incidents::open_transaction {
namespace {

constexpr std::int64_t least_time = 5 * second;  ///< A producer usually ends a transaction right after its last write.
constexpr std::int64_t failing_time = 15 * second;  ///< A rebalance keeps one open for less.

/// Subject: client_id, host, the transactional id as name, and the topic of the last write.
struct Idle {
  std::int64_t idle_ns = 0;

  void map(auto as) { as.sum(idle_ns); }
};
constexpr SignalType<Idle> idle{"idle-transaction", 0, failing_time};

class Watcher final : public Tracker {
 public:
  Watcher(Model& model, Log& log) : Tracker(model, log) {
    model.listen<&Watcher::on_written, &Watcher::on_request>(this);
  }

  void add_unfinished(Log& copy) const override {
    producers_.each([&](const model::TransactionalId& id, const Producer& producer) {
      const bool may_lack_end = !producer.has_ended || seen_.defects.may_lack_newer(producer.last_write);
      if (!may_lack_end) add(copy, id, producer, true);
    });
  }

 private:
  struct Producer {
    model::Ref<Client> client;
    model::Ref<model::Topic> topic;
    Stamp last_write;        ///< In the open transaction.
    bool has_ended = false;  ///< It has ended one before, so the capture has its coordinator.
  };

  void on_written(const model::TxnWritten& write) {
    if (write.client == nullptr) return;
    Producer& producer = producers_[write.transactional_id];
    producer.client = write.client;
    producer.topic = write.partition.topic;
    producer.last_write = write.at;
  }

  void on_request(const model::TxnRequested& request) {
    const bool ends = request.call.kind == TxnCall::Kind::init || request.call.kind == TxnCall::Kind::end;
    Producer* const producer =
        ends && request.transactional_id != nullptr ? producers_.find(*request.transactional_id) : nullptr;
    if (producer == nullptr) return;
    // Sampled series may lack later writes of the same interval.
    if (!seen_.in_one_sample(producer->last_write.time_ns, request.at.time_ns))
      add(log_, *request.transactional_id, *producer, false);
    producer->last_write = {};
    producer->has_ended = true;
  }

  void add(Log& log, const model::TransactionalId& id, const Producer& producer, bool open) const {
    const std::int64_t idle_ns = seen_.now.time_ns - producer.last_write.time_ns;
    if (producer.last_write.packet == 0 || idle_ns < least_time) return;
    Subject subject = about(*producer.client);
    subject.name = id.name;
    subject.topic = producer.topic->kept();
    subject.cluster = in_cluster(id.cluster);
    auto e = log.begin(log.track(idle, std::move(subject)), producer.last_write, seen_.now);
    e.idle_ns = idle_ns;
    e.open = open;
  }

  model::Slot<model::TransactionalId, Producer> producers_{model_};
};

void list(Facts& facts, Lines& lines) {
  const auto lasts = [](const Idle& row) { return row.idle_ns >= least_time; };
  const auto key = [](const Row<Idle>& row) { return std::pair(row.idle_ns >= failing_time, by_client(row)); };
  for (const auto& rows : bursts_by(facts.rows(idle, lasts), failing_time, key)) {
    const auto& longest = largest(rows, &Idle::idle_ns);
    const Participants who(facts, rows);
    Line& line =
        lines.add(who, longest.idle_ns >= failing_time,
                  format_text("After a write of {} with the transactional id {}, no other write or EndTxn was captured "
                              "here for {}.{}",
                              who.clients_text(), longest.subject->name, time_text(longest.idle_ns),
                              rows.size() > 1 ? format_text(" It is the longest of {} such times.", rows.size()) : ""),
                  "The write is acknowledged.");
    line.subject.transactional_id = only(distinct(rows, &Subject::name));
  }
}

Definition define() {
  return {format_text(
              "{} pass between the last acknowledged write of a transactional id and its EndTxn or InitProducerId. A "
              "time that lasts until the end of the capture counts if the id has ended a transaction here before. Such "
              "times of one client that are at most {} apart are one line.",
              threshold_text(least_time), threshold_text(failing_time)),
          format_text("{}.", threshold_text(failing_time))};
}

}  // namespace

const TrackerType tracker{start<Watcher>, Scope::cluster, {idle.name}};
const Kind kind{"open-transaction",
                Basis::timing,
                list,
                define,
                {{{"The application waits for something else within the transaction.",
                   "Its other requests go on. Take a thread dump."},
                  {"The producer has died.", "Its connections have closed."},
                  {"Its later writes went to brokers outside the capture.", "The capture was made on one broker."}}}};

}  // namespace kparse::analysis::incidents::open_transaction
