// SPDX-License-Identifier: GPL-2.0-or-later
#include "transaction_ends.h"

#include <functional>

namespace kparse::dissector {

TransactionEnds::Outcome TransactionEnds::Membership::outcome() const noexcept {
  if (transaction != nullptr && transaction->outcome != Outcome::unknown) return transaction->outcome;
  return of_epoch != nullptr ? *of_epoch : Outcome::unknown;
}

TransactionEnds::Key TransactionEnds::key_of(std::string_view client, std::string_view transactional_id,
                                             std::int64_t producer, std::int16_t epoch) noexcept {
  const std::hash<std::string_view> hash;
  Key key = hash(client.substr(0, client.rfind(':')));
  for (const Key part : {Key{hash(transactional_id)}, static_cast<Key>(producer), static_cast<Key>(epoch)})
    key = key * 0x9e3779b97f4a7c15U + part;
  return key;
}

TransactionEnds::Membership TransactionEnds::add_write(Key key, std::uint64_t packet) {
  Epoch& epoch = epochs_[key];
  // A request that waited for a missing segment is read later than it was sent.
  if (epoch.current != nullptr && packet < epoch.current->since_packet) return {&epoch.outcome, nullptr};
  if (epoch.current != nullptr && epoch.current->commits) epoch.current = nullptr;
  return {&epoch.outcome, epoch.current};
}

void TransactionEnds::on_request(Key key, const TxnCall& call, const Losses& connection) {
  const auto found = epochs_.find(key);
  if (call.kind != TxnCall::Kind::end || found == epochs_.end() || found->second.current == nullptr) return;
  Transaction*& current = found->second.current;
  const bool is_retry = current->commits == call.committed;
  if (is_retry || current->witness == &connection)
    current->commits = call.committed;
  else
    current = nullptr;
}

void TransactionEnds::on_response(Key key, const TxnCall& call, bool succeeded, const Losses& connection,
                                  std::uint64_t packet) {
  constexpr std::int16_t first_of_brokers = 4, first_with_new_epochs = 5;
  if (call.kind == TxnCall::Kind::add_partitions && call.version < first_of_brokers) {
    Transaction*& current = epochs_[key].current;
    const bool continues =
        current != nullptr && !current->commits && current->witness == &connection && current->losses == connection;
    if (!succeeded)
      current = nullptr;
    else if (!continues)
      current = &transactions_.emplace_back(Transaction{&connection, connection, packet});
  }
  const auto found = epochs_.find(key);
  if (call.kind != TxnCall::Kind::end || !succeeded || found == epochs_.end()) return;
  const Outcome outcome = call.committed ? Outcome::committed : Outcome::aborted;
  Epoch& epoch = found->second;
  if (call.version >= first_with_new_epochs) epoch.outcome = outcome;
  if (epoch.current == nullptr || epoch.current->commits != call.committed) return;
  if (*epoch.current->witness == epoch.current->losses) epoch.current->outcome = outcome;
  epoch.current = nullptr;
}

}  // namespace kparse::dissector
