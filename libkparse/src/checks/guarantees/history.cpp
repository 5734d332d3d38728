// SPDX-License-Identifier: MIT
#include "checks/guarantees/history.h"

#include "model/cluster/brokers.h"
#include "model/cluster/server_release.h"
#include "model/network/proxy_notes.h"

namespace kparse::model {

std::string excuses_text(Excuses excuses) {
  constexpr std::pair<Excuses, std::string_view> texts[] = {
      {excuse::recreated, "the topic was deleted and created again"},
      {excuse::reelected, "the broker restarted or was elected again"},
      {excuse::cleaned, "compaction, retention or DeleteRecords removed records"},
      {excuse::remote, "the records are in tiered storage"},
      {excuse::expired, "the producer's state expired"},
      {excuse::forced_abort, "an admin client aborted the transaction"},
      {excuse::other_client, "another client changed or deleted the offset"},
      {excuse::hidden, "an ACL hides it from that client"},
      {excuse::diskless, "the topic is diskless, so that each zone has its own leader"},
      {excuse::loading, "the coordinator was loading the group"},
      {excuse::raced, "the broker read the last stable offset just as a transaction began"}};
  std::string text;
  for (const auto& [one, words] : texts)
    if ((excuses & one) != 0) text.append(text.empty() ? "" : ", or ").append(words);
  return text;
}

bool is_redpanda(const Connections& traffic) noexcept {
  return identify_server({.cluster_id = traffic.brokers().cluster_id_at(traffic.connection->to)}).kind ==
         ServerRelease::Kind::redpanda;
}

History::History(Model& model) : traffic_(model.part<Connections>()), notes_(model.part<ProxyNotes>()) {
  model.part<Partitions>();  // Pending violations refer to them.
  model.listen<&History::on_missed>(this);
}

void History::report(Violation violation) {
  constexpr std::size_t max_pending = 4'096;
  if (is_complete) violation.open = 0;
  Violation* const last = pending_.empty() ? nullptr : &pending_.back();
  const bool repeats = last != nullptr && last->guarantee == violation.guarantee && last->partition != nullptr &&
                       last->partition == violation.partition && last->group == violation.group &&
                       last->open == violation.open;
  if (last == nullptr || (!repeats && pending_.size() < max_pending)) return pending_.push_back(std::move(violation));
  last->lost += violation.lost;
  last->stored_twice += violation.stored_twice;
  last->changed += violation.changed;
}

void History::rule_out_recreation(const Partition* partition, const Stamp& since) noexcept {
  // The violations of one partition follow each other.
  for (auto next = pending_.rbegin(); next != pending_.rend() && next->partition == partition; ++next)
    if (since.time_ns <= next->evidence.time_ns) next->open &= static_cast<Excuses>(~excuse::recreated);
}

void History::confirm_id(const Partition& partition) {
  const Server* const server = traffic_.connection->to;
  const bool leads = server != nullptr && partition.leader >= 0 && partition.leader == server->broker;
  for (auto [next, end] = doubts_.equal_range(&partition); next != end;) {
    const auto doubt = next++;
    if ((leads || doubt->second.server == server) && precedes(doubt->second.at))
      resolved_.push_back(std::move(doubts_.extract(doubt).mapped()));
  }
}

// The server may have handled a copy of the request that the capture lacks.
bool History::may_be_retransmitted() const noexcept {
  constexpr std::uint64_t max_in_flight = 5;
  const Connection& on = *traffic_.connection;
  const Stamp& sent = traffic_.exchange->first;
  if (here().file == sent.file && here().packet < sent.packet) return true;
  return on.segments && !on.any_syn && on.responses <= (sent.time_ns <= on.was_free_ns ? max_in_flight : 1);
}

void History::distrust() {
  constexpr std::size_t max_distrusted = 4'096;
  distrusted_.emplace(here().file, here().packet);
  if (distrusted_.size() > max_distrusted) trusted_after_ = distrusted_.extract(distrusted_.begin()).value();
}

bool History::is_trusted(const Stamp& message) const {
  constexpr unsigned changed = ProxyEffects::error | ProxyEffects::throttle | ProxyEffects::overwritten;
  const std::pair place(message.file, message.packet);
  return place > trusted_after_ && !distrusted_.contains(place) && (notes_.of_packet(message).kinds & changed) == 0;
}

void History::end_message() {
  constexpr std::size_t max_doubts = 1'024;  // Further violations stay unproven.
  for (Doubt& doubt : std::exchange(resolved_, {})) {
    if (!is_trusted(here())) {
      doubts_.emplace(doubt.partition, std::move(doubt));
      continue;
    }
    records.lost += static_cast<std::uint64_t>(doubt.lost);
    records.changed += static_cast<std::uint64_t>(doubt.changed);
    if (doubt.on_proof) doubt.on_proof();
  }
  for (Violation& violation : std::exchange(pending_, {})) {
    // A client cannot tell an injected error from a real one, and its duplicates are real.
    const bool any_evidence = violation.guarantee->kind == Guarantee::Kind::duplicate;
    if (!is_trusted(here()) || (!any_evidence && !is_trusted(violation.evidence))) continue;
    const Partition* const partition = violation.partition;
    const bool had_id = partition != nullptr && partition->topic->id_ns <= violation.evidence.time_ns;
    if (violation.open == excuse::recreated && had_id && doubts_.size() < max_doubts) {
      Doubt doubt{violation.partition, traffic_.connection->to, traffic_.now, violation.lost, violation.changed};
      violation.on_proof = &doubts_.emplace(partition, std::move(doubt))->second.on_proof;
    }
    if (violation.open != 0) violation.lost = violation.changed = 0;
    records.lost += static_cast<std::uint64_t>(violation.lost);
    records.stored_twice += static_cast<std::uint64_t>(violation.stored_twice);
    records.changed += static_cast<std::uint64_t>(violation.changed);
    emit(violation);
  }
}

}  // namespace kparse::model
