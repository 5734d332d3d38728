// SPDX-License-Identifier: MIT
#include "analysis/incidents/lag/positions.h"

#include "analysis/incidents/lag/backlog.h"

namespace kparse::analysis::incidents::readers {
namespace {

/// One offset may be a marker, or the last record of a client that commits that record's own offset.
constexpr std::int64_t harmless_lag = 1;

}  // namespace

bool has_stale_end(const model::Progress* progress) {
  const model::SeenOffset &end = progress->partition->end, &committed = progress->committed;
  return end.offset >= 0 && committed.offset > end.offset && committed.at.time_ns - end.at.time_ns > least_wait;
}

Positions::Positions(Model& model, Log& log)
    : seen_(model.part<model::Connections>()),
      assignments_(model.part<model::Assignments>()),
      log_(log),
      positions_(model),
      growth_(model),
      asked_on_(model) {
  model.listen<&Positions::on_settled, &Positions::on_appended, &Positions::on_end_moved, &Positions::on_joined>(this);
}

void Positions::on_end_moved(const model::EndMoved& moved) {
  model::SeenOffset& first = growth_[moved.partition].first_end;
  if (first.offset < 0 || moved.end < first.offset) first = {moved.end, seen_.now};
}

void Positions::on_appended(const model::Appended& appended) {
  if (appended.error != 0 || appended.exchange == nullptr) return;
  Growth& growth = growth_[appended.partition];
  growth.leader_seen = true;
  if (appended.exchange->transactional) return;
  growth.ordinary_end = saturated_sum(appended.base_offset, appended.records);
  growth.ordinary_ns = appended.at.time_ns;
}

void Positions::on_joined(const model::PartitionsJoined& joined) {
  const Growth merged = growth_[joined.merged];
  Growth& kept = growth_[joined.kept];
  if (merged.first_end.offset >= 0 && (kept.first_end.offset < 0 || merged.first_end.offset < kept.first_end.offset))
    kept.first_end = merged.first_end;
  kept.ordinary_end = std::max(kept.ordinary_end, merged.ordinary_end);
  kept.leader_seen = kept.leader_seen || merged.leader_seen;
}

void Positions::on_settled(const model::OffsetSettled& settled) {
  const model::Progress& progress = settled.progress;
  if (progress.committed.offset < 0) return positions_.erase(progress);
  confirm(progress);
  const std::uint64_t asker = settled.connection.number + 1;
  if (settled.ending != nullptr || std::exchange(asked_on_[*progress.group], asker) == asker) return;
  log_.extend(looked_up,
              {.server = std::string(settled.connection.server()),
               .host = std::string(host_of(settled.connection.client())),
               .name = progress.group->name},
              settled.at, settled.at);
}

void Positions::confirm(const model::Progress& progress) {
  const std::int64_t offset = progress.committed.offset;
  if (offset < 0) return;
  Position& position = positions_[progress];
  if (position.offset < 0) {
    position.began_with_commit = progress.by_commit;
  } else if (offset != position.offset) {
    position.moved = true;
  }
  if (std::exchange(position.offset, offset) != offset) position.waiting = {};
  position.shown_ns = seen_.now.time_ns;
  measure(progress);
}

void Positions::measure(const model::Progress& progress) {
  Position* const position = positions_.find(progress);
  if (position == nullptr || position->offset != progress.committed.offset) return;
  if (progress.lag <= harmless_lag) {
    position->waiting = {};
  } else if (position->waiting.offset < 0) {
    // Records that were there before the position was first looked up have waited all that time.
    const model::SeenOffset& first = growth_[*progress.partition].first_end;
    const bool earlier =
        !position->moved && !position->began_with_commit && first.offset - harmless_lag > position->offset;
    position->waiting = earlier ? first : model::SeenOffset{progress.partition->end.offset, seen_.now};
  }
}

bool Positions::is_up_to_date(const model::Progress& progress, std::int64_t allowed_ns) const {
  const Position* const position = positions_.find(progress);
  const Growth* const growth = growth_.find(*progress.partition);
  if (position == nullptr || progress.lag < 0) return false;
  if (progress.lag == harmless_lag && growth != nullptr && growth->ordinary_end > position->offset)
    return seen_.now.time_ns - growth->ordinary_ns <= allowed_ns;
  return position->waiting.offset < 0 || seen_.now.time_ns - position->waiting.at.time_ns <= allowed_ns;
}

const Positions::Position* Positions::overdue(const model::Progress& progress, std::int64_t allowed_ns) const {
  const Position* const position = positions_.find(progress);
  const Growth* const growth = growth_.find(*progress.partition);
  if (position == nullptr || growth == nullptr || progress.outdated || position->waiting.offset < 0 ||
      seen_.now.time_ns - position->waiting.at.time_ns <= allowed_ns)
    return nullptr;
  return progress.lag >= least_lag || growth->ordinary_end > position->offset ? position : nullptr;
}

Positions::OfGroup Positions::read_elsewhere(const OfGroup& partitions, std::int64_t allowed_ns) const {
  OfGroup found;
  std::set<std::pair<std::string, std::string>> seen;
  for (const model::Progress* progress : partitions) {
    const std::optional<model::Owner> owner = assignments_.owner_of(*progress->group, *progress->partition);
    const Position* const position = positions_.find(*progress);
    if (owner && owner->seen)
      seen.emplace(owner->client_id, owner->host);
    else if (progress->lag >= 0 && position != nullptr && seen_.now.time_ns - position->shown_ns > allowed_ns)
      found.push_back(progress);
  }
  std::erase_if(found, [&](const model::Progress* progress) {
    return progress->client == nullptr || !seen.contains({progress->client->id, progress->client->host});
  });
  return found;
}

void Positions::add_unread(Log& log, const Subject& group, const OfGroup& partitions, std::int64_t allowed_ns) const {
  std::set<const model::Topic*> committed_topics, advancing_topics;
  for (const model::Progress* progress : partitions) {
    const Position* const position = positions_.find(*progress);
    if (progress->commits > 0) committed_topics.insert(progress->partition->topic);
    if (position != nullptr && position->moved && progress->commits >= least_steps &&
        is_up_to_date(*progress, allowed_ns))
      advancing_topics.insert(progress->partition->topic);
  }
  for (const model::Progress* progress : partitions) {
    const Position* const position = overdue(*progress, allowed_ns);
    if (position == nullptr) continue;
    const model::Partition& partition = *progress->partition;
    const std::optional<model::Owner> owner = assignments_.owner_of(*progress->group, partition);
    // A group keeps its offsets in the topics to which it no longer subscribes.
    if (!owner && !committed_topics.empty() && !committed_topics.contains(partition.topic)) continue;
    Subject subject = group;
    subject.topic = partition.topic->kept();
    if (owner) std::tie(subject.client_id, subject.host) = std::tie(owner->client_id, owner->host);
    const bool proven = (owner && owner->seen) || seen_.now.time_ns - position->shown_ns <= allowed_ns;
    auto e = log.extend(proven ? unread : maybe_unread, std::move(subject), position->waiting.at, seen_.now);
    ++e.partitions;
    e.growth = saturated_sum(e.growth, partition.end.offset - position->waiting.offset);
    if (std::pair(progress->lag, e.partition) > std::pair(e.lag.amount, std::int64_t{partition.number})) {
      e.lag = {progress->lag, progress->committed.at};
      e.partition = partition.number;
    }
    if (advancing_topics.contains(partition.topic)) e.context = Unread::others_advance;
    // One commit does not show how rarely the group commits.
    const bool may_be_rare =
        progress->commits > 0 && seen_.now.time_ns - progress->committed.at.time_ns < longest_silence;
    if (e.context == Unread::unknown && !may_be_rare && growth_.find(partition)->leader_seen)
      e.context = Unread::leader_seen;
  }
}

}  // namespace kparse::analysis::incidents::readers
