// SPDX-License-Identifier: MIT
#include "model/producers/holds.h"

#include <algorithm>

namespace kparse::model {
namespace {

/// Responses on different connections overtake each other by less. An offset that stays lower is in a new log.
constexpr std::int64_t overtaking_ns = 1'000'000'000;

bool is_held(const PartitionFetched& result) noexcept {
  return result.error == 0 && result.last_stable_offset < result.high_watermark;
}

}  // namespace

Registry& Hold::registry(Model& model) { return model.part<Holds>().holds_; }

Holds::Holds(Model& model)
    : traffic_(model.part<Connections>()),
      holds_(model, "partitions with open transactions", 100'000),
      by_partition_(model),
      fetchers_(model) {
  model.add_limit("servers that hold back one partition", server_quota_);
  model.listen<&Holds::on_fetched, &Holds::on_responded, &Holds::join>(this);
}

const Hold* Holds::find(const Partition& partition, std::int64_t offset) const noexcept {
  const OfPartition* const known = by_partition_.find(partition);
  if (known == nullptr) return nullptr;
  const auto found = std::ranges::find(known->holds, offset, &Hold::offset);
  return found != known->holds.end() ? *found : nullptr;
}

void Holds::on_fetched(const Fetched& fetched) {
  const PartitionFetched& result = fetched.result;
  if (result.error == 0 && (result.last_stable_offset < 0 || result.high_watermark < 0)) return;
  OfPartition* const known =
      is_held(result) ? &by_partition_[fetched.partition] : by_partition_.find(fetched.partition);
  if (known != nullptr && release(*known, fetched) && is_held(result)) show(*known, fetched);
}

void Holds::on_responded(const Responded& response) {
  if (response.api_key != api_key::fetch) return;
  if (Fetcher* const from = fetchers_.find(response.connection)) from->responded = response.first;
}

void Holds::on_gap(const ConversationInfo& /*c*/, const Gap& /*gap*/) {
  if (Fetcher* const from = fetchers_.find(*traffic_.connection)) from->lost_ns = traffic_.now.time_ns;
}

// A response shows the log as it was before its first packet, however long the rest is in transit. A fetch session
// leaves out a partition in which nothing changes, so its later responses confirm the hold unless they lack bytes.
Stamp Holds::end_of(const Hold& hold) const {
  Stamp confirmed = hold.shown;
  for (const std::uint64_t number : hold.shown_on) {
    const Connection* const on = number != 0 ? traffic_.find(number - 1) : nullptr;
    const Fetcher* const from = on != nullptr ? fetchers_.find(*on) : nullptr;
    if (from != nullptr && from->lost_ns < hold.shown.time_ns && from->responded.time_ns > confirmed.time_ns)
      confirmed = from->responded;
  }
  const std::int64_t poll_ns = traffic_.exchange != nullptr ? traffic_.exchange->wait_ns : 0;
  const auto is_near = [&](const Stamp& at) { return at.time_ns - confirmed.time_ns <= poll_ns + overtaking_ns; };
  return is_near(traffic_.at) ? traffic_.at : is_near(traffic_.first) ? traffic_.first : confirmed;
}

bool Holds::release(OfPartition& known, const Fetched& fetched) {
  const PartitionFetched& result = fetched.result;
  const auto leave = [this](Hold& hold, Hold::State state) {
    if (hold.state == Hold::State::held) hold.until = end_of(hold);
    hold.state = std::max(hold.state, state);
  };
  Hold* own = nullptr;
  for (Hold* hold : known.holds) {
    if (hold->server == fetched.server) own = hold;
    if (result.error == 0 && result.last_stable_offset > hold->offset) leave(*hold, Hold::State::released);
  }
  if (own == nullptr || (is_held(result) && result.last_stable_offset == own->offset)) return true;
  if (result.error != 0) {
    leave(*own, Hold::State::unknown);
    return true;
  }
  if (result.last_stable_offset <= own->offset && traffic_.at.time_ns - own->shown.time_ns <= overtaking_ns)
    return false;
  leave(*own, Hold::State::released);
  emit(HoldEnded{*own});
  known.ended = {own->offset, traffic_.at};
  std::erase(known.holds, own);
  holds_.remove(*own);
  return true;
}

void Holds::show(OfPartition& known, const Fetched& fetched) {
  const std::int64_t offset = fetched.result.last_stable_offset;
  const Hold* const found = find(fetched.partition, offset);
  if (found == nullptr) {
    const bool outdated = offset == known.ended.offset && traffic_.at.time_ns - known.ended.at.time_ns <= overtaking_ns;
    if (outdated || !server_quota_.has_room(known.holds.size())) return;
  }
  Hold* const hold = found != nullptr ? &holds_.edit(*found) : holds_.add();
  if (hold == nullptr) return;
  if (found == nullptr) {
    hold->partition = &fetched.partition;
    hold->offset = offset;
    hold->begin_seen = known.ended.offset >= 0 || fetched.growth > 0;
    hold->first = traffic_.first;
    hold->since = traffic_.at.time_ns - traffic_.first.time_ns > overtaking_ns ? traffic_.first : traffic_.at;
    known.holds.push_back(hold);
  }
  hold->server = fetched.server;
  hold->state = Hold::State::held;
  hold->high_watermark = fetched.result.high_watermark;
  hold->most = std::max(hold->most, hold->high_watermark - offset);
  // A response with missing bytes ends only when the gap is given up, which may be seconds later.
  hold->shown = traffic_.at.time_ns - traffic_.first.time_ns > overtaking_ns ? traffic_.first : traffic_.at;
  hold->seen_ns = fetched.at.time_ns;
  (void)fetchers_[fetched.connection];
  if (auto& numbers = hold->shown_on; std::ranges::count(numbers, fetched.connection.number + 1) == 0) {
    std::shift_right(numbers.begin(), numbers.end(), 1);
    numbers[0] = fetched.connection.number + 1;
  }
  emit(HoldSeen{*hold});
}

void Holds::join(const PartitionsJoined& partitions) {
  OfPartition* const merged = by_partition_.find(partitions.merged);
  if (merged == nullptr) return;
  std::vector<Hold*>& kept = by_partition_[partitions.kept].holds;
  for (Hold* hold : std::exchange(merged->holds, {})) {
    hold->partition = &partitions.kept;
    const auto same = std::ranges::find(kept, hold->offset, &Hold::offset);
    if (same == kept.end()) {
      kept.push_back(hold);
      continue;
    }
    if (hold->since.time_ns < (*same)->since.time_ns) std::swap(hold, *same);
    if (hold->shown.time_ns > (*same)->shown.time_ns) (*same)->shown = hold->shown;
    (*same)->most = std::max((*same)->most, hold->most);
    holds_.remove(*hold);
  }
}

void Holds::expire(std::int64_t before_ns) {
  // A fetch session leaves out a partition in which nothing changes.
  holds_.each([](const Hold& hold) {
    if (hold.state == Hold::State::held && hold.server != nullptr)
      hold.seen_ns = std::max(hold.seen_ns, hold.server->last_data.time_ns);
  });
  holds_.expire(before_ns, [this](const Hold& hold) { std::erase(by_partition_[*hold.partition].holds, &hold); });
}

}  // namespace kparse::model
