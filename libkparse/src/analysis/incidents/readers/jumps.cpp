// SPDX-License-Identifier: MIT
#include "analysis/incidents/readers/jumps.h"

#include "model/consumers/offsets.h"
#include "model/consumers/readers.h"
#include "model/core/partition_map.h"

namespace kparse::analysis::incidents::jumps {
namespace {

class Watcher final : public Tracker, public Observer {
 public:
  Watcher(Model& model, Log& log) : Tracker(model, log) {
    model.listen<&Watcher::on_reset, &Watcher::on_skipped, &Watcher::on_committed, &Watcher::on_served>(this);
    model.events().add(*this);
  }

  [[nodiscard]] Wants wants() const noexcept override { return Wants::offsets; }

  void on_offset_fetched(const OffsetFetched& fetched) override {
    const model::Partition* const partition =
        fetched.error == 0 ? partitions_.of(fetched.topic, fetched.partition) : nullptr;
    if (partition == nullptr) return;
    looked_up_.push_back({std::hash<std::string_view>()(fetched.group), partition, fetched.offset >= 0});
    set_committed(seen_.connection->from, *partition, fetched.offset);
  }

  // Partitions are added at the end, so a group that has read the topic lacks offsets for the highest ones.
  void end_response(const ConversationInfo& /*c*/, const Response& /*response*/, const Error& /*error*/) override {
    if (looked_up_.empty()) return;
    const auto topic_of = [](const Lookup& l) { return std::pair(l.group, l.partition->topic->index); };
    sort_rows(looked_up_, {}, [&](const Lookup& l) { return std::pair(topic_of(l), l.partition->number); });
    const Client* const client = seen_.connection->from;
    std::vector<const model::Partition*> added;
    for (std::size_t i = looked_up_.size(); i-- > 0 && client != nullptr;) {
      const Lookup& lookup = looked_up_[i];
      if (i + 1 < looked_up_.size() && topic_of(looked_up_[i + 1]) != topic_of(lookup)) added.clear();
      if (!new_partitions_.empty()) new_partitions_.erase(*lookup.partition, client->number);
      if (!lookup.has_offset) {
        if (i + 1 == looked_up_.size() || topic_of(looked_up_[i + 1]) != topic_of(lookup) || !added.empty())
          added.push_back(lookup.partition);
        continue;
      }
      for (const model::Partition* partition : std::exchange(added, {}))
        (void)new_partitions_.get(*partition, client->number);
    }
    looked_up_.clear();
  }

 private:
  struct Lookup {
    std::size_t group;
    const model::Partition* partition;
    bool has_offset;
  };

  void on_served(const model::ReaderServed& r) {
    const model::Partition& partition = *r.reader.partition;
    if (new_partitions_.empty() || r.client == nullptr || new_partitions_.find(partition, r.client->number) == nullptr)
      return;
    new_partitions_.erase(partition, r.client->number);
    if (const std::int64_t start = r.result.log_start_offset; r.previous_end < 0 && start >= 0 && r.position > start)
      add(r, partition, Jumps::late_start, {start, r.position});
  }

  void set_committed(const Client* client, const model::Partition& partition, std::int64_t offset) {
    if (client == nullptr) return;
    if (offset == 0) {
      (void)committed_zero_.get(partition, client->number);
    } else if (!committed_zero_.empty()) {
      committed_zero_.erase(partition, client->number);
    }
  }

  void on_reset(const model::PositionReset& r) {
    // Some clients find the start of a log by fetching offset 0, which loses nothing unless their group was there.
    const bool committed =
        r.client != nullptr && committed_zero_.find(*r.reader.partition, r.client->number) != nullptr;
    if (r.from > 0 || (r.from == 0 && committed))
      add(r, *r.reader.partition, r.to > r.from ? Jumps::reset_forward : Jumps::reset_back, {r.from, r.to});
  }

  void on_skipped(const model::OffsetsSkipped& r) {
    if (r.to - r.from >= least_jump) add(r, *r.reader.partition, Jumps::skip, {r.from, r.to});
  }

  void on_committed(const model::Committed& c) {
    const std::int64_t to = c.commit.offset;
    if (c.commit.answered && c.commit.error == 0) set_committed(c.consumer, *c.progress.partition, to);
    if (c.commit.answered && c.commit.error == 0 && !c.commit.transactional && to >= 0 &&
        saturated_difference(c.previous, to) >= least_jump)
      add(c, *c.progress.partition, Jumps::rewind, {c.previous, to});
  }

  void add(const model::Origin& r, const model::Partition& partition, const char* kind,
           std::pair<std::int64_t, std::int64_t> jump) {
    if (r.client == nullptr) return;
    auto e = log_.extend(resets,
                         {.client_id = r.client->id,
                          .host = r.client->host,
                          .name = kind,
                          .topic = partition.topic->kept(),
                          .number = partition.number},
                         r.at, r.at);
    ++e.jumps;
    e.distance = saturated_sum(e.distance, std::abs(jump.second - jump.first));
    e.old_offset = jump.first;
    e.new_offset = std::to_string(jump.second);
  }

  model::Partitions& partitions_ = model_.part<model::Partitions>();
  std::vector<Lookup> looked_up_;  ///< In the current response.
  model::PartitionMap<bool> new_partitions_{model_, "partitions without a committed offset"};
  model::PartitionMap<bool> committed_zero_{model_, "partitions whose committed offset is 0"};
};

}  // namespace

void add_lines(Facts& facts, Lines& lines, std::string_view way, bool failure, std::string_view sentence) {
  const auto is_wanted = [&](const AnyRow& row) { return row.subject->name == way; };
  for (const auto& rows : bursts_by(facts.rows(resets, is_wanted), longest_pause, by_client)) {
    const auto all = joined(rows);
    const auto& last = largest(rows, [](const AnyRow* row) { return row->last.time_ns; });
    Participants who(facts, rows);
    if (const std::string group = facts.group_of(*last.subject); !group.empty()) who.groups.insert(group);
    std::string summary = format_runtime(sentence, who.clients_text(), partition_text(facts, *last.subject),
                                         last.old_offset, last.new_offset);
    if (all.jumps > 1)
      summary += format_text(" It is the last of {} such jumps, over {} in all.", all.jumps,
                             count_text(all.distance, "offset"));
    lines.add(who, failure, std::move(summary), "The first jump.");
  }
}

const TrackerType tracker{start<Watcher>};

}  // namespace kparse::analysis::incidents::jumps
