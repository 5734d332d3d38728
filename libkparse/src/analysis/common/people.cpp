// SPDX-License-Identifier: MIT
#include "analysis/common/people.h"

namespace kparse::analysis {

std::string clipped(std::string_view text, std::size_t most) {
  return text.size() <= most ? std::string(text) : std::string(text.substr(0, most)) + "...";
}

bool People::request(const ConversationInfo& c, const Request& r) {
  if (r.same_client) return false;
  Person& p = open_[c];
  const bool differs = p.client_id != r.client_id;
  if (p.address.empty()) {
    p.address = c.proxied.empty() ? c.client : c.proxied;
    p.server = c.server;
  }
  if (!r.header_whole || (!differs && p.client_id_null == r.client_id_null)) return differs;
  p.client_id = clipped(r.client_id);
  p.client_id_null = r.client_id_null;
  return differs;
}

void People::software(const ConversationInfo& c, const ClientSoftwareSeen& s) {
  Person& p = open_[c];
  p.software = clipped(s.name, 128);
  p.software_version = clipped(s.version, 128);
  if (software_.size() >= max_software) return;
  software_[{std::string(host_of(c.client)), p.client_id}] = {p.software, p.software_version};
}

void People::close(const ConversationInfo& c) { open_.erase(c); }

std::string_view People::client_id(const ConversationInfo& c) const {
  const Person* const p = open_.find(c);
  return p ? std::string_view(p->client_id) : std::string_view{};
}

Person People::of(const ConversationInfo& c) const {
  Person p;
  if (const Person* const known = open_.find(c)) p = *known;
  if (p.address.empty()) {
    p.address = c.proxied.empty() ? c.client : c.proxied;
    p.server = c.server;
  }
  if (!p.software.empty() || p.client_id_null) return p;
  const auto it = software_.find({std::string(host_of(c.client)), p.client_id});
  if (it == software_.end()) return p;
  p.software = it->second.name;
  p.software_version = it->second.version;
  return p;
}

}  // namespace kparse::analysis
