// SPDX-License-Identifier: MIT
#include "analysis/incidents/work/directory.h"

#include <fmt/format.h>

#include "analysis/incidents/work/signals.h"

namespace kparse::analysis::incidents::work {
namespace {

constexpr std::string_view streams_threads[] = {"-StreamThread", "-StateUpdater", "-GlobalStreamThread"};
constexpr std::string_view uuid_form = "xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx", separators = "-_.#";

bool begins_with_uuid(std::string_view text) {
  return std::ranges::equal(text.substr(0, uuid_form.size()), uuid_form,
                            [](unsigned char c, char form) { return form == '-' ? c == '-' : std::isxdigit(c) != 0; });
}

Directory::Key follower_key(std::int32_t id) {
  return {Application::Kind::follower, fmt::format("broker {} (follower)", id)};
}

}  // namespace

std::string application_name(std::string_view client_id) {
  std::string_view rest = client_id;
  for (const std::string_view thread : streams_threads) rest = rest.substr(0, rest.find(thread, 1));
  std::string name;
  while (!rest.empty()) {
    const bool uuid = !name.empty() && begins_with_uuid(rest.substr(1));
    const std::string_view word = rest.substr(0, uuid ? uuid_form.size() + 1 : rest.find_first_of(separators, 1));
    const bool number =
        !name.empty() && word.size() > 1 && word.find_first_not_of("0123456789", 1) == std::string_view::npos;
    if (!uuid && !number) name += word;
    rest.remove_prefix(word.size());
  }
  // An address or a UUID alone is all that identifies the client.
  const bool nameless = begins_with_uuid(client_id) || name.find_first_not_of("0123456789") == std::string::npos;
  return nameless ? std::string(client_id) : name;
}

Directory::Directory(Facts& facts) : facts_(facts) {
  for (const auto* row : facts.rows(internal)) {
    std::int32_t& id = internal_.try_emplace({row->subject->client_id, row->subject->host}, -1).first->second;
    id = std::max(id, row->subject->number);
  }
  for (const auto* row : facts.rows(signals::committing)) {
    const Subject& who = *row->subject;
    std::string_view& group = committers_.try_emplace({who.client_id, who.host}, who.name).first->second;
    if (group != who.name) group = {};
  }
  for (const AnyRows& rows : {AnyRows(facts.rows(signals::heartbeats)), AnyRows(facts.rows(signals::members))})
    for (const AnyRow* row : rows) groups_.insert(row->subject->name);
  for (const ReaderState& reader : facts.readers) groups_.insert(reader.who.group);
  AnyRows clients =
      facts.rows(signals::failed_connections, [](const AnyRow& row) { return !row.subject->client_id.empty(); });
  for (const AnyRows& rows : {AnyRows(facts.rows(waited)), AnyRows(facts.rows(done))})
    clients.insert(clients.end(), rows.begin(), rows.end());
  for (const AnyRow* row : clients) {
    Key key = of_client(row->subject->client_id, row->subject->host);
    if (key.first == Application::Kind::follower) key = own_clients(row->subject->host);
    std::optional<Key>& known = only_application_.try_emplace(row->subject->host, key).first->second;
    if (known != key) known.reset();
  }
}

Directory::Key Directory::own_clients(const std::string& host) const {
  const std::optional<std::int32_t> id = is_loopback(host) ? std::nullopt : facts_.on_host(host).broker;
  return {Application::Kind::broker, id ? fmt::format("broker {} (own clients)", *id) : "broker at " + host};
}

Directory::Key Directory::of_client(const std::string& id, const std::string& host) const {
  constexpr auto group = Application::Kind::group, client = Application::Kind::client;
  if (const auto known = internal_.find({id, host}); known != internal_.end())
    return known->second >= 0 ? follower_key(known->second) : own_clients(host);
  if (std::string name = facts_.group_of({.client_id = id, .host = host}); !name.empty()) return {group, name};
  if (const auto known = committers_.find({id, host}); known != committers_.end() && !known->second.empty())
    return {group, std::string(known->second)};
  if (id.empty()) return {Application::Kind::host, host};
  std::string name = application_name(id);
  if (model::is_anonymous(name)) return {client, name + '@' + host};
  return {groups_.contains(name) ? group : client, name};
}

Directory::Key Directory::of(const Culprit& who) const {
  if (who.broker) return follower_key(*who.broker);
  if (!who.group.empty()) return {Application::Kind::group, who.group};
  if (const auto known = only_application_.find(who.address); who.client_id.empty() && known != only_application_.end())
    if (const std::optional<Key>& key = known->second) return *key;
  return of_client(who.client_id, who.address);
}

}  // namespace kparse::analysis::incidents::work
