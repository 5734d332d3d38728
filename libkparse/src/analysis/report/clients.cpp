// SPDX-License-Identifier: MIT
#include "analysis/report/tables.h"

namespace kparse::analysis::report {

void Calls::add(std::uint32_t api, std::uint64_t times) {
  total_ += times;
  const auto found = counts_.find(api);
  if (found != counts_.end()) {
    found->second += times;
  } else if (counts_.size() < limit()) {
    counts_.emplace(api, times);
  }
}

void Calls::merge(const Calls& other) {
  const std::uint64_t total = total_ + other.total_;
  for (const auto& [api, times] : other.counts_) add(api, times);
  total_ = total;
}

bool Calls::cut() const noexcept {
  std::uint64_t listed = 0;
  for (const auto& [api, times] : counts_) listed += times;
  return listed < total_;
}

std::map<std::int16_t, std::map<std::int16_t, std::uint64_t>> Calls::by_api() const {
  std::map<std::int16_t, std::map<std::int16_t, std::uint64_t>> out;
  for (const auto& [api, times] : counts_) out[key_of(api)][version_of(api)] += times;
  return out;
}

void ClientRow::merge(ClientRow&& o) {
  if (weight() == 0) {
    *this = std::move(o);
    return;
  }
  connections += o.connections;
  calls.merge(o.calls);
  hosts.merge(o.hosts);
  proxied.merge(o.proxied);
  servers.merge(o.servers);
}

ClientRow* find_client_row(ClientTable& table, const ClientIdentity& who, std::uint64_t calls, KeyBuilder& key) {
  key.clear().optional(who.name.null, who.name.id).text(who.software).text(who.software_version);
  key.optional(!who.authenticated, who.principal).text(who.mechanism).number(who.refused);
  ClientTable::Slot* const slot = table.find_or_add(key.view(), calls);
  if (slot && slot->row.weight() == 0) slot->row.identity = who;
  return slot ? &slot->row : nullptr;
}

}  // namespace kparse::analysis::report
