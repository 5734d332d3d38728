// SPDX-License-Identifier: MIT
#include <deque>

#include "analysis/incidents/lines.h"
#include "model/producers/holds.h"
#include "model/producers/producers.h"

namespace kparse::analysis::incidents::stable_offset {
namespace {

constexpr std::int64_t least_hold = 5 * second;     ///< Ordinary transactions are shorter.
constexpr std::int64_t failing_time = 15 * second;  ///< A rebalance keeps one open for less.
constexpr int contrast = 3;                         ///< Some applications always have long transactions.
constexpr std::size_t max_writes = 50'000;  ///< Bounds the recent writes, among which a hold finds its producer.

using signals::held, signals::HeldOffset;

/// Follows the last stable offsets, which a partition's leader shows together with the writes.
class Watcher final : public Tracker {
 public:
  Watcher(Model& model, Log& log) : Tracker(model, log) {
    model.listen<&Watcher::on_written, &Watcher::on_hold, &Watcher::on_hold_ended>(this);
  }

  void add_unfinished(Log& copy) const override {
    holders_.each([&](const model::Hold& hold, const Write& /*holder*/) { add_hold(copy, hold); });
  }

 private:
  struct Write {
    model::Ref<model::TransactionalId> id;
    model::Ref<Client> client;
    model::Ref<model::Topic> topic;
  };
  using Position = std::pair<std::int32_t, std::int64_t>;
  static constexpr std::size_t max_examined = 64;

  void on_written(const model::TxnWritten& write) {
    if (write.client == nullptr) return;
    if (recent_.size() == max_recent_) {
      writes_.erase(recent_.front());
      recent_.pop_front();
    }
    recent_.push_back(writes_.emplace(Position(write.partition.number, write.offset),
                                      Write{&write.transactional_id, write.client, write.partition.topic}));
  }
  void on_hold(const model::HoldSeen& seen) {
    holders_[seen.hold] = holder_of(seen.hold);
    // Remember who is held back. Such a consumer gets no records, so nothing else connects it with the topic.
    if (seen_.now.time_ns - seen.hold.since.time_ns >= least_hold && seen_.exchange != nullptr &&
        seen_.exchange->read_committed && seen_.connection->from != nullptr)
      waiting_[seen.hold].add(seen_.connection->from->name());
  }
  void on_hold_ended(const model::HoldEnded& ended) { add_hold(log_, ended.hold); }

  /// A producer may name the topic and a consumer give its id, with nothing to pair the two.
  static bool may_be_same(const model::Topic& a, const model::Topic& b) noexcept {
    if (a.has_id && b.has_id) return &a == &b;
    return a.cluster == b.cluster && (a.name.empty() || b.name.empty() || a.name == b.name);
  }
  /// The write at the held offset. Its id is null if there is none, or if several producers have one.
  [[nodiscard]] Write holder_of(const model::Hold& hold) const {
    if (const Write* const known = holders_.find(hold); known != nullptr && known->id != nullptr) return *known;
    Write found;
    std::size_t examined = 0;
    for (auto [write, end] = writes_.equal_range({hold.partition->number, hold.offset}); write != end; ++write) {
      if (++examined > max_examined) return {};
      if (!may_be_same(*write->second.topic, *hold.partition->topic)) continue;
      if (found.id != nullptr && found.id != write->second.id) return {};
      found = write->second;
    }
    return found;
  }
  void add_hold(Log& log, const model::Hold& hold) const {
    Row<HeldOffset> e;
    const bool is_held = hold.state == model::Hold::State::held;
    e.open = is_held && seen_.now.time_ns - hold.shown.time_ns < least_hold;
    e.first = hold.since;
    e.last = is_held ? hold.shown : hold.until;
    e.held_ns = e.last.time_ns - e.first.time_ns;
    if (e.held_ns < least_hold) return;
    e.offset = hold.offset;
    e.waiting_records = hold.most;
    if (const Names* const waiting = waiting_.find(hold)) e.clients = *waiting;
    Subject subject;
    if (const Write holder = holder_of(hold); holder.id != nullptr) {
      subject = about(*holder.client);
      subject.name = holder.id->name;
      e.topic_name = holder.topic->name;
    }
    subject.topic = hold.partition->topic->kept();
    subject.number = hold.partition->number;
    subject.cluster = in_cluster(hold.partition->topic->cluster);
    log.add(held, std::move(subject), e);
  }

  model::Slot<model::Hold, Write> holders_{model_};
  model::Slot<model::Hold, Names> waiting_{model_};
  std::multimap<Position, Write> writes_;
  std::deque<std::multimap<Position, Write>::iterator> recent_;
  std::size_t max_recent_ = model_.budget().rows(max_writes);
};

void list(Facts& facts, Lines& lines) {
  const auto lasts = [](const HeldOffset& row) { return row.held_ns >= least_hold; };
  const auto place = [](const AnyRow& row) { return std::pair(row.subject->topic, row.subject->number); };
  std::map<std::pair<TopicKept, std::int32_t>, std::multiset<std::int64_t, std::greater<>>> times;
  for (const Row<HeldOffset>* row : facts.rows(held, lasts)) times[place(*row)].insert(row->held_ns);
  const auto is_failure = [&](const Row<HeldOffset>& row) {
    const auto& all = times[place(row)];
    return row.held_ns >= failing_time && (all.size() == 1 || row.held_ns / contrast >= *std::next(all.begin()));
  };
  const auto key = [&](const Row<HeldOffset>& row) {
    return std::pair(is_failure(row), facts.topic(*row.subject).shown());
  };
  for (const auto& rows : bursts_by(facts.rows(held, lasts), least_hold, key)) {
    const auto& longest = largest(rows, &HeldOffset::held_ns);
    const Subject& subject = *longest.subject;
    const Participants who(facts, rows);
    std::string summary = format_text("The last stable offset of {} stayed at {}, below the high watermark, for {}.",
                                      partition_text(facts, subject), longest.offset, time_text(longest.held_ns));
    if (!subject.name.empty())
      summary += format_text(" That offset was written by {} with the transactional id {}.", id_or_host(subject),
                             subject.name);
    if (rows.size() > 1) summary += format_text(" It is the longest of {} such times in this topic.", rows.size());
    Line& line = lines.add(who, is_failure(longest), std::move(summary), "The first response that shows one.");
    line.subject.transactional_id = only(distinct(rows, &Subject::name));
    line.parties.shared = true;  // Any consumer of the topic may wait.
  }
}

Definition define() {
  return {format_text(
              "Fetch responses show one last stable offset of a partition, below its high watermark, for {}. The time "
              "ends with a response that shows another, or else with the last that shows this one, and has no end if "
              "that is in the last 5 s of the capture. Such times in one "
              "topic that are at most {} apart are one line. Failures and other times are joined separately.",
              threshold_text(least_hold), threshold_text(least_hold)),
          format_text("{}, and {} times as long as any other such time in that partition.",
                      threshold_text(failing_time), contrast)};
}

}  // namespace

const TrackerType tracker{start<Watcher>, Scope::server, {held.name}};
const Kind kind{
    "stable-offset",
    Basis::timing,
    list,
    define,
    {{{"The application has long transactions.", "The offset moves at regular intervals, as with checkpoints."},
      {"The producer has died or hangs.",
       "The offset moves after transaction.timeout.ms. Run "
       "kafka-transactions describe-producers --topic TOPIC --partition N."},
      {"The transaction hangs at the broker.",
       "It outlasts its timeout. Run kafka-transactions find-hanging --topic TOPIC."}}}};

}  // namespace kparse::analysis::incidents::stable_offset
