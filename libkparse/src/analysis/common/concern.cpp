// SPDX-License-Identifier: MIT
#include "analysis/common/concern.h"

#include <algorithm>
#include <utility>

#include "analysis/common/topic_index.h"
#include "analysis/pipeline/matching.h"
#include "base/support/url.h"
#include "kparse/api_key.h"
#include "kparse/convert.h"
#include "platform/wildcards.h"

namespace kparse::analysis {
namespace {

Concerns when(bool holds, Concerns result = Concerns::yes) { return holds ? result : Concerns::no; }

/// The values were stored without credentials, and results have only the start of a very long name.
bool selects(const std::vector<std::string>& values, std::string_view name) {
  return matches_name(values, name) || matches_name(values, url::without_credentials(name)) ||
         std::ranges::find(values, kept_name(name), kept_name) != values.end();
}

/// Whether a value, or each item of it, selects one of the names.
bool each_is_in(std::string_view value, const std::set<std::string_view>& names) {
  if (names.contains(value)) return true;
  while (!value.empty()) {
    const std::string_view item = take_item(value);
    const auto matches = [item](std::string_view name) { return platform::matches_wildcards(item, name); };
    if (!item.empty() && std::ranges::none_of(names, matches)) return false;
  }
  return true;
}

void raise_to(Concerns& known, Concerns more) { known = std::max(known, more); }

Concerns look_up(const std::map<std::string, Concerns, std::less<>>& used, std::string_view name) {
  const auto found = used.find(name);
  return found != used.end() ? found->second : Concerns::no;
}

}  // namespace

Parties parties_of(const Finding& finding) {
  Parties parties{.only_these_topics = true,
                  .shared = finding.folding.any_client || !finding.in_conversation ||
                            (finding.rule->scope == RuleScope::group && !finding.group.empty()),
                  .of_selected_api = true};
  if (!finding.group.empty()) parties.groups = {finding.group};
  if (!finding.topic.empty()) parties.topics = {finding.topic};
  if (!finding.in_conversation) return parties;
  const std::string host(host_of(finding.proxied.empty() ? finding.client : finding.proxied));
  if (finding.client_id.empty()) {
    parties.hosts = {host};
  } else {
    parties.client_ids = {finding.client_id};
    parties.hosts_of_ids = {host};
  }
  return parties;
}

Concern::Concern(const Summary& summary)
    : Concern(summary.run, summary.unselected.at(0).relations, summary.unselected.at(0).topic_names) {}

Concern::Concern(const RunStats& run, const ClientRelations& relations, TopicNames names)
    : filter_(run.selected.filter), relations_(relations), names_(std::move(names)) {
  for (const auto& [id, name] : names_)
    if (topics_.matches({}, id.data())) selected_names_.insert(name);
  for (const auto& entry : run.skipped_records) skipped_.insert(label_of(entry.first, names_).shown());
  std::set<std::string_view> groups;
  for (const Client& client : relations.clients) {
    by_host_.emplace(client.first.second, &client);
    groups.insert(client.second.groups.begin(), client.second.groups.end());
  }
  knows_members_ =
      std::ranges::all_of(filter_.groups, [&](const std::string& value) { return each_is_in(value, groups); });
  // An option that leaves out no request must not hide what belongs to no known client.
  const auto has_only_selected_apis = [this](const Client& client) {
    return std::ranges::all_of(client.second.apis, [this](std::int16_t key) { return selects_api(key); });
  };
  const bool has_all_apis = !relations.incomplete && std::ranges::all_of(relations.clients, has_only_selected_apis);
  if (!filter_.clients.empty() && std::ranges::count(filter_.clients, "*") == 0)
    options_.push_back({Option::Kind::client});
  if (!filter_.groups.empty()) options_.push_back({Option::Kind::group});
  if (!filter_.topics.empty()) options_.push_back({Option::Kind::topic});
  if (!filter_.apis.empty() && !has_all_apis) options_.push_back({Option::Kind::api});
  for (Option& option : options_) {
    for (const Client& client : relations.clients) {
      const Concerns concerns = of_client(option, client);
      if (concerns == Concerns::no) continue;
      const ClientRelations::Row& row = client.second;
      for (const std::string& group : row.groups) raise_to(option.groups[group], concerns);
      for (const TopicKept& topic : row.topics) raise_to(option.topics[label_of(topic, names_).shown()], concerns);
      for (const std::string& server : row.servers) raise_to(option.servers[server], concerns);
    }
  }
}

bool Concern::selects_group(std::string_view group) const { return selects(filter_.groups, group); }

bool Concern::selects_api(std::int16_t key) const { return matches_api(filter_.apis, find_api(key), key); }

Concerns Concern::of_topic(const std::string& label) const {
  if (topics_.matches_label(label, label) || selected_names_.contains(label) || selects(filter_.topics, label))
    return Concerns::yes;
  const auto id = label.size() == uuid_text_size ? uuid_from_text(label) : std::nullopt;
  if (const auto name = id ? names_.find(*id) : names_.end(); name != names_.end())
    return when(topics_.matches(name->second, nullptr));
  return when(skipped_.contains(label) || (id && unpaired_.may_be_any_id()), Concerns::possibly);
}

Concerns Concern::of_client(const Option& option, const Client& client) const {
  const ClientRelations::Row& row = client.second;
  if (option.kind == Option::Kind::client) return when(selects(filter_.clients, client.first.first));
  if (option.kind == Option::Kind::api) {
    const bool uses = std::ranges::any_of(row.apis, [this](std::int16_t key) { return selects_api(key); });
    return uses ? Concerns::yes : when(relations_.incomplete, Concerns::possibly);
  }
  // A Fetch request names no group, and in a session that began before the capture no topic either.
  const bool has_topics = row.fetches || !row.groups.empty() || row.apis.contains(api_key::produce);
  const bool unknown = option.kind == Option::Kind::group ? row.fetches && row.groups.empty() && !knows_members_
                                                          : has_topics && row.topics.empty();
  Concerns concerns = when(unknown || relations_.incomplete, Concerns::possibly);
  if (option.kind == Option::Kind::group) {
    for (const std::string& group : row.groups) raise_to(concerns, when(selects_group(group)));
  } else {
    for (const TopicKept& topic : row.topics) raise_to(concerns, of_topic(label_of(topic, names_).shown()));
  }
  return concerns;
}

Concerns Concern::of_id(const Option& option, const std::string& id, const std::set<std::string>& hosts) const {
  if (option.kind == Option::Kind::client) return when(selects(filter_.clients, id));
  const auto& clients = relations_.clients;
  Concerns anywhere = when(relations_.incomplete, Concerns::possibly);
  std::optional<Concerns> on_hosts;
  for (const std::string& host : hosts)
    if (const auto client = clients.find({id, host}); client != clients.end())
      on_hosts = std::max(on_hosts.value_or(anywhere), of_client(option, *client));
  if (on_hosts) return *on_hosts;
  for (auto client = clients.lower_bound({id, {}}); client != clients.end() && client->first.first == id; ++client)
    raise_to(anywhere, of_client(option, *client));
  return anywhere;
}

Concerns Concern::of_host(const Option& option, const std::string& host, bool whole) const {
  if (option.kind == Option::Kind::client && selects(filter_.clients, "")) return Concerns::yes;
  if (const auto nameless = relations_.clients.find({{}, host}); !whole && nameless != relations_.clients.end())
    return of_client(option, *nameless);
  Concerns least = Concerns::yes, most = when(relations_.incomplete, Concerns::possibly);
  for (auto [client, end] = by_host_.equal_range(host); client != end; ++client) {
    const Concerns concerns = of_client(option, *client->second);
    least = std::min(least, concerns);
    raise_to(most, concerns);
  }
  // A connection without a request may be that of any client on its host.
  return whole || least == Concerns::yes ? most : std::min(most, Concerns::possibly);
}

Concerns Concern::of_unlisted(const Option& option, const Parties& parties) const {
  if (parties.topics.empty() && parties.servers.empty()) return Concerns::yes;
  Concerns concerns = when(relations_.incomplete, Concerns::possibly);
  for (const std::string& topic : parties.topics) raise_to(concerns, look_up(option.topics, topic));
  if (parties.topics.empty())
    for (const std::string& server : parties.servers) raise_to(concerns, look_up(option.servers, server));
  return concerns;
}

Concerns Concern::of_parties(const Option& option, const Parties& parties) const {
  if (option.kind == Option::Kind::api && parties.of_selected_api) return Concerns::yes;
  Concerns concerns = Concerns::no;
  if (option.kind == Option::Kind::group) {
    for (const std::string& group : parties.groups) raise_to(concerns, when(selects_group(group)));
    if (parties.only_these_groups && !parties.groups.empty()) return concerns;
  }
  if (option.kind == Option::Kind::topic) {
    for (const std::string& topic : parties.topics) raise_to(concerns, of_topic(topic));
    if (parties.only_these_topics && !parties.topics.empty()) return concerns;
  }
  for (const std::string& id : parties.client_ids) raise_to(concerns, of_id(option, id, parties.hosts_of_ids));
  for (const std::string& host : parties.hosts) raise_to(concerns, of_host(option, host, parties.whole_hosts));
  if (parties.shared || option.kind == Option::Kind::topic)
    for (const std::string& group : parties.groups) raise_to(concerns, look_up(option.groups, group));
  if (parties.shared && parties.groups.empty()) raise_to(concerns, of_unlisted(option, parties));
  return concerns;
}

Concerns Concern::of(const Parties& parties) const {
  Concerns concerns = Concerns::yes;
  for (const Option& option : options_) concerns = std::min(concerns, of_parties(option, parties));
  return concerns;
}

}  // namespace kparse::analysis
