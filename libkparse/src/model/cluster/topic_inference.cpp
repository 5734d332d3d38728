// SPDX-License-Identifier: MIT
#include "model/cluster/topic_inference.h"

#include <algorithm>
#include <cstdlib>

#include "base/support/saturate.h"
#include "model/network/addresses.h"

namespace kparse::model {
namespace {

/// A batch is fetched within milliseconds, and one of each topic is enough.
constexpr unsigned sighting_bits = 12;
/// One equal offset may be chance.
constexpr int least_matches = 2;
/// Each near miss asks for one more match, up to as many as two crossing series can have in a Trail.
constexpr int most_misses = 8;
/// Young and idle topics all have small offsets.
constexpr std::int64_t least_telling_offset = 20;
/// Keeps the comparison of a client's topics with each other short.
constexpr std::size_t most_trails_compared = 32;

/// Followers usually fetch from another listener than the one that producers write to.
bool is_same_broker(const Server* a, const Server* b) noexcept {
  if (a == nullptr || b == nullptr || a->cluster != b->cluster) return false;
  return a == b || (a->broker >= 0 && b->broker >= 0 ? a->broker == b->broker : on_one_host(a->address, b->address));
}

/// As near as a mirror is to its source, or a commit to the fetches of its topic.
bool are_near(std::int64_t a, std::int64_t b) noexcept {
  return std::abs(a - b) <= std::max(least_telling_offset, std::max(a, b) / 10);
}

}  // namespace

TopicInference::TopicInference(Model& model)
    : traffic_(model.part<Connections>()),
      topics_(model.part<Topics>()),
      partitions_(model.part<Partitions>()),
      quota_(model.budget().rows(50'000)),
      trails_(model),
      partners_(model) {
  model.listen<&TopicInference::on_sent, &TopicInference::on_appended>(this);
}

void TopicInference::expire(std::int64_t /*before_ns*/) {
  sightings_.clear();
  trails_.each([](const Client& /*client*/, auto& trails) { trails.clear(); });
  partners_.each([](const Topic& /*topic*/, Partner& partner) { partner = {nullptr, 0, 0, partner.contested}; });
  quota_.give_back(quota_.limit());
  overflowed_ = false;
}

void TopicInference::on_sent(const BatchSent& sent) {
  const Topic& topic = *sent.partition.topic;
  if (wants_names() && (!topic.has_id || topic.name.empty()))
    take({NameClue::Kind::sent, topic.ref(), sent.partition.number, sent.batch.crc});
}

void TopicInference::on_appended(const Appended& a) {
  if (wants_names() && a.error == 0 && a.write != nullptr && !a.partition.topic->has_id)
    take({NameClue::Kind::written, a.partition.topic->ref(), a.partition.number, a.write->crc, a.base_offset});
}

void TopicInference::on_batch(const BatchSeen& seen) {
  if (seen.topic.id == nullptr || !seen.topic.name.empty() || seen.via == Via::produce || replays_) return;
  const Topic* const topic = topics_.of(seen.topic);
  if (topic == nullptr || !topic->name.empty()) return;
  take({traffic_.purpose == Purpose::application ? NameClue::Kind::consumed : NameClue::Kind::replicated, seen.topic,
        seen.partition, seen.batch.crc, seen.batch.base_offset, seen.batch.last_offset_delta});
}

void TopicInference::on_offset_commit(const OffsetCommit& commit) {
  const Topic* const topic = wants_names() && commit.answered ? topics_.of(commit.topic) : nullptr;
  if (topic != nullptr && !topic->has_id)
    take({NameClue::Kind::committed, topic->ref(), commit.partition, 0, commit.offset});
}

void TopicInference::end_response(const ConversationInfo& /*c*/, const Response& /*response*/, const Error& /*error*/) {
  if (has_clues_) take({NameClue::Kind::end_of_response});
}

void TopicInference::take(const NameClue& clue) {
  has_clues_ = clue.kind != NameClue::Kind::sent && clue.kind != NameClue::Kind::end_of_response;
  emit(clue);
  add(clue);
}

void TopicInference::add(const NameClue& clue) {
  using enum NameClue::Kind;
  ended_ = ended_ || clue.kind == end_of_clues;
  if (ended_ || clue.offset < 0) return;
  if (clue.kind == end_of_response) return conclude();
  const bool fetched = clue.kind == consumed || clue.kind == replicated;
  const Partition* const partition =
      fetched || !sightings_.empty() ? partitions_.of(clue.topic, clue.partition) : nullptr;
  if (partition == nullptr || (partition->topic->has_id && !partition->topic->name.empty())) return;
  if (fetched) return add_fetch(clue, *partition);
  if (clue.kind != committed) return add_write(clue, *partition->topic);
  if (Trail* const trail = trail_of(*partition->topic, clue.partition)) {
    trail->offsets[0] = clue.offset;
    committed_.push_back(clue.partition);
  }
}

// The same batch, written by name and fetched by id

TopicInference::Sighting& TopicInference::sighting_of(std::int32_t partition, std::uint32_t crc) {
  sightings_.resize(std::size_t{1} << sighting_bits);
  const std::uint64_t key = static_cast<std::uint64_t>(partition) << 32 | (crc + traffic_.cluster());
  Sighting& batch = sightings_[key * 0x9e3779b97f4a7c15U >> (64 - sighting_bits)];
  if (batch.key != key) batch = {key};
  return batch;
}

void TopicInference::add_write(const NameClue& clue, const Topic& topic) {
  Sighting& batch = sighting_of(clue.partition, clue.crc);
  if (clue.kind == NameClue::Kind::written) {
    if (batch.written == &topic) batch.written_offset = clue.offset;
    return check(batch);
  }
  // What was fetched before it is written is being copied.
  if (topic.has_id || batch.fetched != nullptr || batch.written != nullptr) batch.ambiguous = true;
  batch.written = &topic;
  batch.server = traffic_.connection->to;
  batch.sent_ns = traffic_.now.time_ns;
}

void TopicInference::check(const Sighting& batch) {
  if (!batch.ambiguous && batch.written_offset >= 0 && batch.written_offset == batch.fetched_offset)
    proven_.emplace_back(batch.fetched, batch.written);
}

void TopicInference::add_fetch(const NameClue& clue, const Partition& partition) {
  const std::int64_t base = clue.offset;
  Sighting& batch = sighting_of(clue.partition, clue.crc);
  const bool existed = partition.end.offset > base && partition.end.at.time_ns < batch.sent_ns;
  if (existed || (batch.fetched != nullptr && batch.fetched != partition.topic)) batch.ambiguous = true;
  batch.fetched = partition.topic;
  if (is_same_broker(batch.server, traffic_.connection->to)) batch.fetched_offset = base;
  check(batch);

  Trail* const trail = clue.kind == NameClue::Kind::consumed ? trail_of(*partition.topic, clue.partition) : nullptr;
  if (trail == nullptr) return;
  // Keep where each response begins and ends.
  if (std::exchange(trail->packet, traffic_.at.packet) != traffic_.at.packet) {
    std::shift_right(trail->offsets.begin(), trail->offsets.end(), trail->offsets[0] == base ? 1 : 2);
    trail->offsets[1] = base;
  }
  trail->offsets[0] = saturated_sum(base, std::int64_t{std::max(clue.last_offset_delta, 0)} + 1);
}

// One client's fetches by id and commits by name

TopicInference::Trail* TopicInference::trail_of(const Topic& topic, std::int32_t partition) {
  if (traffic_.connection->from == nullptr || overflowed_) return nullptr;
  std::vector<Trail>& trails = trails_[*traffic_.connection->from][partition];
  for (Trail& trail : trails)
    if (trail.topic == &topic) return &trail;
  if (trails.size() > most_trails_compared) return nullptr;
  overflowed_ = !quota_.take();
  return &trails.emplace_back(Trail{&topic});
}

void TopicInference::compare(std::vector<Trail>& trails) {
  if (trails.size() > most_trails_compared) return;
  const auto is_open = [](const Trail& t) { return t.topic->has_id ? t.topic->name.empty() : t.topic->owns_name; };
  const auto link = [this](const Topic& topic, const Topic& other, bool rival) {
    Partner& partner = partners_[topic];
    partner.contested = partner.contested || rival || (partner.topic != nullptr && partner.topic != &other);
    partner.topic = &other;
    ++partner.matches;
  };
  for (Trail& commit : trails) {
    const std::int64_t offset = commit.offsets[0];
    if (commit.topic->has_id || !is_open(commit) || offset < least_telling_offset || offset == commit.matched) continue;
    for (const Trail& fetch : trails) {
      if (!fetch.topic->name.empty()) continue;
      // Unrelated offsets that cross also match, but only briefly.
      if (std::ranges::count(fetch.offsets, offset) == 0) {
        const bool outside = offset > std::ranges::max(fetch.offsets) || offset < std::ranges::min(fetch.offsets);
        int& misses = partners_[*commit.topic].misses;
        if (outside && are_near(fetch.offsets[0], offset)) misses = std::min(misses + 1, most_misses);
        continue;
      }
      const bool rival = std::ranges::any_of(trails, [&](const Trail& other) {
        return &other != &commit && &other != &fetch && is_open(other) && are_near(other.offsets[0], offset);
      });
      commit.matched = offset;
      link(*commit.topic, *fetch.topic, rival);
      link(*fetch.topic, *commit.topic, rival);
      matched_.emplace_back(fetch.topic, commit.topic);
    }
  }
}

// Topics are joined only between messages, when all rivals in a commit are known.
void TopicInference::conclude() {
  if (committed_.empty() && proven_.empty()) return;
  const Client* const client = traffic_.connection->from;
  for (const std::int32_t partition : std::exchange(committed_, {}))
    if (client != nullptr && !overflowed_) compare(trails_[*client][partition]);
  for (const auto& [by_id, by_name] : std::exchange(matched_, {})) {
    if (partners_[*by_id].matches >= least_matches + partners_[*by_name].misses && !partners_[*by_id].contested &&
        !partners_[*by_name].contested)
      proven_.emplace_back(by_id, by_name);
  }
  for (const auto& [by_id, by_name] : std::exchange(proven_, {})) topics_.infer(*by_id, *by_name);
}

}  // namespace kparse::model
