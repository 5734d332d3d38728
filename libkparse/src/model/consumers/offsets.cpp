// SPDX-License-Identifier: MIT
#include "model/consumers/offsets.h"

#include <algorithm>

#include "model/cluster/brokers.h"
#include "model/error_code.h"

namespace kparse::model {
namespace {

/// No real lag is this large, and with it no sum over partitions overflows.
constexpr std::int64_t max_lag = std::int64_t{1} << 40;
/// A group that takes longer to reach its new coordinator may have committed elsewhere meanwhile.
constexpr std::int64_t max_move_ns = 10'000'000'000;

/// -1 if it is not known.
std::int64_t present_lag(const Progress& progress) noexcept {
  const std::int64_t end = progress.partition->end.offset;
  if (progress.outdated || progress.committed.offset < 0 || end < 0) return -1;
  return std::clamp<std::int64_t>(end - progress.committed.offset, 0, max_lag);
}

bool is_paired(const Topic& topic) noexcept { return topic.has_id && !topic.name.empty(); }

}  // namespace

Registry& Progress::registry(Model& model) { return model.part<Offsets>().progress_; }

Offsets::Offsets(Model& model)
    : traffic_(model.part<Connections>()),
      groups_(model.part<Groups>()),
      partitions_(model.part<Partitions>()),
      missed_(model.part<MissedOffsets>()),
      transactions_(model.part<Transactions>()),
      progress_(model, "partitions of groups", 200'000),
      sweeps_(model, "groups that read one partition"),
      doubts_(model, "partitions of a group with missed offsets"),
      by_group_(model),
      by_partition_(model) {
  model.listen<&Offsets::on_group_response, &Offsets::on_missed, &Offsets::on_end_moved, &Offsets::on_partitions_joined,
               &Offsets::on_ended>(this);
}

std::optional<std::int64_t> Offsets::lag_of(const Group& group) const noexcept {
  const OfGroup* const sum = by_group_.find(group);
  if (sum == nullptr || sum->known == 0 || sum->moved_ns) return std::nullopt;
  if (!sweeps_.any_left_out()) return sum->lag;
  std::int64_t lag = 0;
  for (const auto& [index, progress] : sum->current) lag += std::max<std::int64_t>(present_lag(*progress), 0);
  return lag;
}

constexpr std::string_view cluster_mark = " (cluster ";

std::string_view name_in_label(std::string_view label) noexcept {
  const std::size_t mark = label.rfind(cluster_mark);
  if (mark == std::string_view::npos) return label;
  const std::string_view rest = label.substr(mark + cluster_mark.size());
  const bool numbered =
      rest.size() > 1 && rest.back() == ')' && rest.find_first_not_of("0123456789") == rest.size() - 1;
  return numbered ? label.substr(0, mark) : label;
}

std::string Offsets::label_of(const Group& group) const {
  const OfGroup* const state = by_group_.find(group);
  return state != nullptr && !state->label.empty() ? state->label : new_label(group, false);
}

std::string Offsets::new_label(const Group& group, bool has_offset) const {
  for (std::uint32_t cluster = 0; cluster < traffic_.brokers().cluster_count(); ++cluster) {
    const Group* const namesake = groups_.find_in(cluster, group.name);
    if (namesake == nullptr) continue;
    const OfGroup* const state = by_group_.find(*namesake);
    if ((state != nullptr && state->label == group.name) || (!has_offset && cluster < group.cluster))
      return group.name + std::string(cluster_mark) + std::to_string(group.cluster + 1) + ')';
  }
  return group.name;
}

bool Offsets::is_current(const Progress& progress) const noexcept {
  const Transaction* const pending = progress.transaction.get();
  if (pending != nullptr && (pending->is_in_doubt() || pending->abort_ns > progress.committed.at.time_ns)) return false;
  return !progress.outdated && !by_group_.find(*progress.group)->moved_ns;
}

Progress* Offsets::get(std::string_view group, const TopicRef& topic, std::int32_t number, bool has_offset) {
  const Group* const owner = groups_.of(group);
  const Partition* const partition = owner != nullptr ? partitions_.of(topic, number) : nullptr;
  if (partition == nullptr) return nullptr;
  auto& readers = by_partition_[*partition].readers;
  if (const auto known = readers.find(owner->index); known != readers.end()) return known->second;
  Progress* const added = has_offset || without_offset_.take() ? progress_.add() : nullptr;
  if (added == nullptr) return nullptr;
  added->group = owner;
  added->partition = partition;
  return readers[owner->index] = added;
}

const Progress* Offsets::find(const Group& group, const TopicRef& topic, std::int32_t number) {
  const Partition* const partition = number >= 0 ? partitions_.of(topic, number) : nullptr;
  const OfPartition* const known = partition != nullptr ? by_partition_.find(*partition) : nullptr;
  if (known == nullptr) return nullptr;
  const auto found = known->readers.find(group.index);
  return found != known->readers.end() ? found->second : nullptr;
}

void Offsets::measure(Progress& progress) {
  OfGroup& sum = by_group_[*progress.group];
  if (progress.lag >= 0) {
    sum.lag -= std::exchange(progress.lag, -1);
    --sum.known;
  }
  progress.lag = present_lag(progress);
  if (progress.lag < 0) return;
  sum.lag += progress.lag;
  ++sum.known;
  if (sum.moved_ns) return;
  if (traffic_.sample_ns == 0) return emit(LagMeasured{progress, progress.lag, sum.lag, traffic_.now});
  if (!std::exchange(progress.unsampled, true)) unsampled_.push_back(&progress);
}

void Offsets::sample() {
  for (Progress* progress : std::exchange(unsampled_, {})) {
    progress->unsampled = false;
    if (const OfGroup& sum = by_group_[*progress->group]; !sum.moved_ns && progress->lag >= 0)
      emit(LagMeasured{*progress, progress->lag, sum.lag, traffic_.now});
  }
}

void Offsets::set(Progress& progress, std::int64_t offset) {
  // The lag peaks just before a commit.
  if (sweeps_.any_left_out() && progress.lag != present_lag(progress)) measure(progress);
  if (offset != progress.committed.offset) progress.replaced = {progress.committed.offset, traffic_.at};
  progress.committed.offset = offset;
  if (std::exchange(progress.outdated, false)) {
    if (std::string& label = by_group_[*progress.group].label; label.empty()) label = new_label(*progress.group, true);
    by_group_[*progress.group].current.emplace(progress.index, &progress);
  }
  measure(progress);
}

void Offsets::outdate(Progress& progress) {
  progress.outdated = true;
  by_group_[*progress.group].current.erase(progress.index);
  measure(progress);
}

void Offsets::doubt(std::string_view group, const TopicRef& topic, std::int32_t number) {
  if (Progress* const progress = get(group, topic, number, false)) outdate(*progress);
}

void Offsets::on_missed(const OffsetsMissed& missed) {
  OfGroup& sum = by_group_[missed.group];
  doubts_.run(sum.debt, [&] {
    std::size_t kept = 0;
    for (auto next = sum.current.begin(); next != sum.current.end();) {
      Progress& progress = *(next++)->second;
      if (progress.by_commit && !missed.commit) {
        ++kept;
        continue;
      }
      outdate(progress);
      emit(OffsetDoubted{progress});
    }
    return kept;
  });
}

void Offsets::set_transaction(Progress& progress, const TxnStep& step) {
  if (step.serial == progress.serial) return;
  const bool is_certain = progress.serial == 0 && (!progress.outdated || progress.committed.offset < 0);
  progress.if_aborted = is_certain ? std::optional(progress.committed.offset) : std::nullopt;
  in_transactions_.erase({std::exchange(progress.serial, step.serial), progress.index});
  progress.transaction = step.serial != 0 ? step.transaction : nullptr;
  if (step.serial != 0) in_transactions_[{step.serial, progress.index}] = &progress;
}

// A client may fetch offsets by topic name and commit them by id, or the reverse, with nothing to pair the two.
void Offsets::doubt_unpaired(const Progress& committed) {
  const Partition& partition = *committed.partition;
  if (is_paired(*partition.topic)) return;
  auto& unpaired = by_group_[*committed.group].unpaired;
  const auto end = unpaired.lower_bound({!partition.topic->has_id, partition.number, UINT32_MAX});
  for (auto next = unpaired.lower_bound({!partition.topic->has_id, partition.number, 0}); next != end;
       next = unpaired.erase(next))
    if (Progress& fetched = *next->second; !fetched.by_commit && !is_paired(*fetched.partition->topic))
      outdate(fetched);
}

void Offsets::on_offset_commit(const OffsetCommit& commit) {
  Progress* const progress = get(commit.group, commit.topic, commit.partition);
  if (progress == nullptr) return;
  const Member* const member = groups_.find(*progress->group, commit.member);
  const bool for_member = commit.transactional && member != nullptr && member->client != nullptr;
  const Client* const consumer = for_member ? member->client : traffic_.connection->from;
  // A proxy's copy of this request may have been answered already.
  const bool overtaken = progress->replaced.at.time_ns > commit.first.time_ns;
  const std::int64_t previous = overtaken ? progress->replaced.offset : progress->committed.offset;
  missed_.add(*progress->group, true);
  ++progress->commits;
  if (commit.error != 0) ++progress->failed;
  // The response to an attempt that timed out may come after its retry, and after the end of its transaction.
  const bool repeated =
      commit.transactional && commit.first.time_ns < progress->committed.at.time_ns && progress->by_commit;
  if (commit.answered && commit.error == 0 && !repeated) {
    confirm_coordinator(*progress->group);
    doubt_unpaired(*progress);
    // A transaction's offset counts at once, because the capture may lack its coordinator, and so its end.
    set_transaction(*progress, transactions_.step());
    progress->if_committed = commit.offset;
    progress->client = consumer;
    progress->by_commit = true;
    progress->committed.at = traffic_.at;
    set(*progress, commit.offset);
  }
  emit(Committed{traffic_.origin(), *progress, member, consumer, commit, previous});
}

void Offsets::on_offset_fetched(const OffsetFetched& fetched) {
  Progress* const progress = groups_.of(fetched.group) != nullptr && fetched.error == 0
                                 ? get(fetched.group, fetched.topic, fetched.partition, fetched.offset >= 0)
                                 : nullptr;
  if (progress == nullptr) return;
  confirm_coordinator(*progress->group);
  missed_.add(*progress->group, false);
  // It may have been read before a commit whose response came first.
  if (traffic_.exchange != nullptr && traffic_.exchange->first.time_ns < progress->committed.at.time_ns) return;
  progress->by_commit = progress->by_commit && fetched.offset == progress->committed.offset;
  if (!progress->by_commit) progress->committed.at = traffic_.at;
  if (const Topic& topic = *progress->partition->topic; !is_paired(topic))
    by_group_[*progress->group].unpaired[{topic.has_id, fetched.partition, progress->index}] = progress;
  // The coordinator returns no offset of an open transaction.
  if (progress->serial != 0 && (fetched.offset == progress->if_committed || progress->transaction->is_in_doubt()))
    set_transaction(*progress);
  progress->if_aborted = fetched.offset;
  set(*progress, fetched.offset);
  emit(OffsetSettled{traffic_.origin(), *progress, nullptr});
}

void Offsets::on_ended(const TxnEnded& ended) {
  for (const TxnWrites& writes : ended.writes) {
    for (auto next = in_transactions_.lower_bound({writes.serial, 0});
         next != in_transactions_.end() && next->first.first == writes.serial;) {
      Progress& progress = *(next++)->second;
      const std::optional<std::int64_t> offset = ended.committed ? progress.if_committed : progress.if_aborted;
      set_transaction(progress);
      if (progress.outdated) continue;
      set(progress, offset.value_or(-1));
      emit(OffsetSettled{traffic_.origin(), progress, &ended});
      if (offset) continue;
      outdate(progress);
      emit(OffsetDoubted{progress});
    }
  }
}

// The group's commits now go to another broker, which the capture may not have.
void Offsets::on_error(const ErrorSeen& error) {
  const Group* const group = error.code == error_code::not_coordinator ? groups_.find(error.group) : nullptr;
  OfGroup* const sum = group != nullptr ? by_group_.find(*group) : nullptr;
  if (sum != nullptr && sum->coordinator == traffic_.connection->to) sum->moved_ns = traffic_.now.time_ns;
}

void Offsets::confirm_coordinator(const Group& group) {
  OfGroup& sum = by_group_[group];
  sum.coordinator = traffic_.connection->to;
  const std::optional<std::int64_t> moved_ns = std::exchange(sum.moved_ns, std::nullopt);
  if (!moved_ns || traffic_.now.time_ns - *moved_ns <= max_move_ns) return;
  while (!sum.current.empty()) outdate(*sum.current.begin()->second);
}

void Offsets::on_group_response(const GroupResponse& response) {
  if (response.answer.error == 0) confirm_coordinator(response.group);
}

void Offsets::on_end_moved(const EndMoved& moved) {
  OfPartition* const known = by_partition_.find(moved.partition);
  if (known == nullptr) return;
  // A skipped sweep can hide a peak of lag or a stopped consumer. The lag at each commit and at the end stays exact.
  sweeps_.run(known->debt, [&] {
    for (const auto& [group, progress] : known->readers) measure(*progress);
    return known->readers.size();
  });
}

// Of two, the older one stays as outdated, so that listeners keep its history.
void Offsets::on_partitions_joined(const PartitionsJoined& joined) {
  for (auto [group, other] : std::exchange(by_partition_[joined.merged].readers, {})) {
    other->partition = &joined.kept;
    Progress*& kept = by_partition_[joined.kept].readers.try_emplace(group, other).first->second;
    if (kept == other) continue;
    if (other->committed.at.time_ns > kept->committed.at.time_ns) std::swap(kept, other);
    set_transaction(*other);
    outdate(*other);
  }
  by_partition_[joined.kept].debt = 0;
  on_end_moved({joined.kept, joined.kept.end.offset});
}

void Offsets::unlink(Progress& progress) {
  set_transaction(progress);
  outdate(progress);
  for (const bool by_id : {false, true})
    by_group_[*progress.group].unpaired.erase({by_id, progress.partition->number, progress.index});
  auto& readers = by_partition_[*progress.partition].readers;
  if (const auto found = readers.find(progress.group->index); found != readers.end() && found->second == &progress)
    readers.erase(found);
}

// A consumer that is stuck commits nothing, and its lag must stay.
void Offsets::expire(std::int64_t before_ns) {
  progress_.each([](const Progress& progress) {
    progress.seen_ns =
        progress.lag > 0 ? progress.group->seen_ns : std::min(progress.group->seen_ns, progress.partition->seen_ns);
  });
  progress_.expire(before_ns, [this](Progress& progress) { unlink(progress); });
}

}  // namespace kparse::model
