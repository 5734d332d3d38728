// SPDX-License-Identifier: MIT
#include "model/producers/producers.h"

#include "kparse/api_key.h"
#include "model/error_code.h"

namespace kparse::model {

bool fences_producer(std::int16_t error) noexcept {
  return error == error_code::invalid_producer_epoch || error == error_code::producer_fenced;
}

Registry& TransactionalId::registry(Model& model) { return model.part<Producers>().names_; }
Registry& Producer::registry(Model& model) { return model.part<Producers>().producers_; }

Producers::Producers(Model& model)
    : traffic_(model.part<Connections>()),
      names_(model, "transactional ids", 50'000),
      producers_(model, "producer ids", 100'000),
      writers_(model),
      leaves_(model),
      waits_(model),
      refusals_(model) {
  model.add_limit("waiting transactions of a connection", wait_quota_);
  model.listen<&Producers::on_appended>(this);
}

std::string Producers::key(std::string_view name) const {
  return std::to_string(traffic_.cluster()) + ' ' + std::string(kept_name(name));
}

const TransactionalId* Producers::named(std::string_view name) {
  if (name.empty()) return nullptr;
  return names_.get(key(name), traffic_.now.time_ns, [&](TransactionalId& added) {
    added.name = clipped(name);
    added.cluster = traffic_.cluster();
  });
}

const TransactionalId* Producers::writer() const noexcept {
  const auto* const found = traffic_.exchange != nullptr ? writers_.find(*traffic_.exchange) : nullptr;
  if (found == nullptr) return nullptr;
  return *found;
}

Producer* Producers::get(const TransactionalId* name, std::int64_t id) {
  if (id < 0) return nullptr;
  const std::uint32_t cluster = traffic_.cluster();
  const auto newest = newest_.find({id, cluster});
  Producer* producer = newest != newest_.end() ? newest->second : nullptr;
  if (producer == nullptr || producer->transactional_id != name) {
    if (const auto known = by_key_.find({id, cluster, name}); known != by_key_.end()) {
      producer = known->second;
    } else if (producer != nullptr && producer->only_markers) {
      by_key_.erase({id, cluster, nullptr});
    } else {
      producer = producers_.add();
    }
    if (producer == nullptr) return nullptr;
    producer->cluster = cluster;
    producer->id = id;
    producer->transactional_id = name;
    newest_[{id, cluster}] = by_key_[{id, cluster, name}] = producer;
  }
  if (name != nullptr) names_.edit(*name).producer = producer;
  producer->only_markers = false;
  producer->seen_ns = traffic_.now.time_ns;
  return producer;
}

const Producer* Producers::find(std::int64_t id) const {
  const auto known = newest_.find({id, traffic_.cluster()});
  return known != newest_.end() ? known->second : nullptr;
}

const Producer* Producers::of_marker(std::int64_t id) {
  if (const Producer* const known = find(id)) return known;
  Producer* const added = get(nullptr, id);
  if (added != nullptr) added->only_markers = true;
  return added;
}

void Producers::expire(std::int64_t before_ns) {
  producers_.expire(before_ns, [this](const Producer& producer) {
    const TransactionalId* const name = producer.transactional_id;
    if (name != nullptr && name->producer == &producer) names_.edit(*name).producer = nullptr;
    by_key_.erase({producer.id, producer.cluster, name});
    newest_.erase({producer.id, producer.cluster});
  });
  names_.expire(before_ns);
}

void Producers::on_transactional_id(std::string_view name) {
  if (traffic_.exchange == nullptr || traffic_.exchange->api_key != api_key::produce) return;
  const TransactionalId* const id = named(name);
  if (id == nullptr) return;
  writers_[*traffic_.exchange] = id;
  emit(TxnWriting{traffic_.origin(), *id});
}

void Producers::on_appended(const Appended& appended) {
  if (appended.error != 0 || waits_.find(appended.connection) != nullptr)
    follow_wait(&appended.partition, appended.error);
  if (appended.error != 0 || refusals_.find(appended.connection) != nullptr) follow_refusals(appended);
  if (const TransactionalId* const id = writer(); id != nullptr && appended.base_offset >= 0)
    emit(TxnWritten{{traffic_.origin(), *id}, appended.partition, appended.base_offset});
}

void Producers::on_txn_call(const TxnCall& call) {
  if (call.verify_only) return;
  const TransactionalId* const id = named(call.transactional_id);
  const Producer* const producer = call.kind != TxnCall::Kind::write_markers ? get(id, call.producer_id) : nullptr;
  emit(TxnRequested{traffic_.origin(), call, id, producer});
}

void Producers::on_txn_answer(const TxnCall& call, const TxnAnswer& answer) {
  const TransactionalId* const id = named(call.transactional_id);
  follow_wait(id, answer.error);
  if (call.verify_only) return;
  const bool init = call.kind == TxnCall::Kind::init;
  const Producer* producer = id != nullptr ? id->producer : nullptr;
  if (!init && call.kind != TxnCall::Kind::write_markers) producer = get(id, call.producer_id);
  const bool grants = answer.error == 0 && (init || call.kind == TxnCall::Kind::end);
  emit(TxnResponded{{traffic_.origin(), call, id, producer}, answer, grants ? get(id, answer.producer_id) : nullptr});
}

// A leader gives NOT_ENOUGH_REPLICAS also while it cannot verify a transaction with its coordinator (KIP-890).
bool Producers::asks_to_wait(std::int16_t code) const noexcept {
  if (code != error_code::not_enough_replicas) return code == error_code::concurrent_transactions;
  // A truncated request may hide that it is transactional.
  return traffic_.exchange != nullptr && (traffic_.exchange->transactional || !traffic_.exchange->whole);
}

void Producers::follow_wait(const Entity* subject, std::int16_t error) {
  constexpr std::int64_t brief_ns = 1'000'000'000;
  const Connection& on = *traffic_.connection;
  if (!asks_to_wait(error)) {
    if (auto* const known = waits_.find(on)) known->erase(subject);
    return;
  }
  auto& waits = waits_[on];
  const std::int64_t now_ns = traffic_.first.time_ns;
  const bool timed = waits.contains(subject) || wait_quota_.has_room(waits.size());
  if (!timed || now_ns - waits.try_emplace(subject, now_ns).first->second >= brief_ns)
    long_wait_ = {on.number, on.responses};
}

void Producers::follow_refusals(const Appended& appended) {
  constexpr std::int64_t prompt_retry_ns = 5'000'000'000;
  const Connection& on = appended.connection;
  auto& refusals = refusals_[on];
  const auto known = refusals.find(&appended.partition);
  if (appended.error == 0) {
    if (known != refusals.end()) refusals.erase(known);
    if (refusals.empty()) refusals_.erase(on);
  } else if (appended.error != error_code::out_of_order_sequence_number) {
    if (refusals.size() < wait_quota_.limit()) refusals.try_emplace(&appended.partition, appended.at.time_ns);
  } else if (known == refusals.end() || appended.at.time_ns - known->second > prompt_retry_ns) {
    bad_sequence_ = {on.number, on.responses};
  }
}

void Producers::on_group_call(const GroupCall& call) {
  if (call.group_kind != GroupKind::classic && call.generation < 0 && traffic_.exchange != nullptr)
    leaves_[*traffic_.exchange] = true;
}

bool Producers::is_excused(std::int16_t code) const noexcept {
  if (code == error_code::group_id_not_found)
    return traffic_.exchange != nullptr && leaves_.find(*traffic_.exchange) != nullptr;
  const std::pair response(traffic_.connection->number, traffic_.connection->responses);
  if (code == error_code::out_of_order_sequence_number)
    return refusals_.find(*traffic_.connection) != nullptr && bad_sequence_ != response;
  return asks_to_wait(code) && long_wait_ != response;
}

}  // namespace kparse::model
