// SPDX-License-Identifier: MIT
#include "analysis/report/section_clients.h"

#include <algorithm>
#include <map>
#include <set>
#include <span>
#include <tuple>

#include "analysis/render/human.h"
#include "analysis/report/report.h"
#include "analysis/report/section_versions.h"
#include "analysis/report/text_parts.h"
#include "base/support/format.h"
#include "base/support/sort_rows.h"
#include "kparse/api_key.h"

namespace kparse::analysis::report {
namespace {

/// "Fetch v18, Produce v3/v13, Metadata v13 and 4 more", most used first.
std::string calls_shown(const Calls& calls, std::size_t most) {
  const auto by_api = calls.by_api();
  std::vector<std::pair<std::uint64_t, std::string>> apis;
  for (const auto& [key, versions] : by_api) {
    std::uint64_t total = 0;
    std::string text = name_or_key(key) + " ";
    for (const auto& [version, n] : versions) {
      text += (total == 0 ? "v" : "/v") + std::to_string(version);
      total += n;
    }
    apis.emplace_back(total, std::move(text));
  }
  sort_rows(apis, [](const auto& a, const auto& b) { return a.first > b.first; });
  std::vector<std::string> names;
  for (auto& [n, name] : apis) names.push_back(std::move(name));
  return listed(names, most);
}

std::string software_shown(const ClientIdentity& c) {
  return c.software.empty() ? std::string(none)
                            : shown(c.software_version.empty() ? c.software : c.software + " " + c.software_version);
}

std::string principal_shown(const ClientIdentity& c) {
  if (!c.authenticated) return std::string(none);
  const std::string_view refused = c.refused ? ", rejected" : "";
  const std::string mechanism = c.mechanism.empty() ? "SASL" : c.mechanism;
  return c.principal.empty() ? format_text("({}{})", shown(mechanism), refused)
                             : format_text("{} ({}{})", shown(c.principal), shown(mechanism), refused);
}

std::string hosts_shown(const ClientRow& c, std::size_t most) {
  std::vector<std::string> names, behind;
  for (const std::string& h : c.hosts.items()) names.push_back(shown(h));
  for (const std::string& h : c.proxied.items()) behind.push_back(shown(h));
  const std::string hosts = listed(names, most, c.hosts.cut());
  return behind.empty() ? hosts : format_text("{} via {}", listed(behind, most, c.proxied.cut()), hosts);
}

/// Whether connections that named no software can belong to the program that did. Several programs may share a client
/// id, so they must come from its hosts, and use its version of each API that both use.
bool may_be_same_program(const ClientRow& unnamed, const ClientRow& named) {
  if (!std::ranges::includes(named.hosts.items(), unnamed.hosts.items())) return false;
  const auto known = named.calls.by_api();
  for (const auto& [key, versions] : unnamed.calls.by_api()) {
    const auto api = known.find(key);
    if (api == known.end()) continue;
    for (const auto& version : versions)
      if (!api->second.contains(version.first)) return false;
  }
  return true;
}

/// One row for a client id whose connections agree, although only some show its software or its user.
std::vector<ClientRow> folded(const Rows<ClientRow>& table) {
  std::map<ClientName, std::vector<const ClientRow*>> by_name;
  for (const ClientRow* c : rows_of(table)) by_name[c->identity.name].push_back(c);
  std::vector<ClientRow> out;
  for (const auto& [name, rows] : by_name) {
    std::set<std::pair<std::string, std::string>> software;
    std::set<std::tuple<std::string, std::string, bool>> users;
    for (const ClientRow* c : rows) {
      if (!c->identity.software.empty()) software.insert({c->identity.software, c->identity.software_version});
      if (c->identity.authenticated) users.insert({c->identity.mechanism, c->identity.principal, c->identity.refused});
    }
    bool one = software.size() <= 1 && users.size() <= 1;
    if (one && !software.empty()) {
      ClientRow named, unnamed;
      for (const ClientRow* c : rows) (c->identity.software.empty() ? unnamed : named).merge(ClientRow(*c));
      one = may_be_same_program(unnamed, named);
    }
    for (const ClientRow* c : rows) {
      if (!one || c == rows[0]) {
        out.push_back(*c);
        continue;
      }
      ClientIdentity& who = out.back().identity;
      if (who.software.empty()) {
        who.software = c->identity.software;
        who.software_version = c->identity.software_version;
      }
      if (c->identity.authenticated) {
        who.authenticated = true;
        who.mechanism = c->identity.mechanism;
        who.refused = c->identity.refused;
        who.principal = c->identity.principal;
      }
      out.back().merge(ClientRow(*c));
    }
  }
  sort_rows(out, [](const ClientRow& a, const ClientRow& b) { return a.calls.total() > b.calls.total(); });
  return out;
}

void text_client_table(Page& page, const Report& r, const char* title, std::span<const ClientRow> rows) {
  if (rows.empty()) return;
  const bool principals =
      std::any_of(rows.begin(), rows.end(), [](const ClientRow& c) { return c.identity.authenticated; });
  std::vector<Column> columns = {
      {title}, {"software"}, {"host"}, {"conns", Align::right}, {"requests", Align::right}, list_column("APIs")};
  if (principals) columns.insert(columns.begin() + 2, {"principal"});
  Table table(std::move(columns));
  const std::size_t most = r.rows_shown(15);
  const std::size_t most_hosts = r.least_rows == SIZE_MAX ? 8 : 1;  // every row is padded to the longest list
  for (std::size_t i = 0; i < std::min(most, rows.size()); ++i) {
    const ClientRow& c = rows[i];
    std::vector<std::string> cells = {
        shown(c.identity.name),       software_shown(c.identity),
        hosts_shown(c, most_hosts),   human_count(c.connections),
        human_count(c.calls.total()), calls_shown(c.calls, r.least_rows == SIZE_MAX ? SIZE_MAX : principals ? 2 : 3)};
    if (principals) cells.insert(cells.begin() + 2, principal_shown(c.identity));
    table.row(std::move(cells));
  }
  page.blank();
  page.table(table, 0);
  and_more(page, most, rows.size(), "clients", r.data.clients.left_out > 0);
}

/// Topics or groups, by client id and host.
class NamesByClient {
 public:
  void add(const ClientName& client, const std::string& host, const std::string& name) {
    if (!name.empty()) names_[{client, host}].insert(name);
  }
  void add(const ClientSet& clients, const std::string& name) {
    for (const auto& [client, host] : clients.items()) add(client, host, name);
  }
  [[nodiscard]] std::vector<std::string> of(const ClientRow& row) const {
    std::set<std::string> all;
    for (const std::string& host : row.hosts.items())
      if (const auto found = names_.find({row.identity.name, host}); found != names_.end())
        all.insert(found->second.begin(), found->second.end());
    return {all.begin(), all.end()};
  }

 private:
  std::map<std::pair<ClientName, std::string>, std::set<std::string>> names_;
};

}  // namespace

void describe_folded_clients(Fields& f, const Report& r) {
  NamesByClient produced, fetched, groups;
  // A topic's own lists are short, but they also have the clients that got no records.
  for (const NamedTopic& topic : r.topics) {
    produced.add(topic.row.produced.clients, topic.label.shown());
    fetched.add(topic.row.fetched.clients, topic.label.shown());
  }
  for (const auto& [name, topic] : r.header_use.topics)
    for (const ClientUse& use : topic.clients)
      (use.row.copy == Copy::produced ? produced : fetched).add(use.row.client, use.row.host, name);
  for (const GroupRow* group : rows_of(r.data.groups)) groups.add(group->clients, group->group);

  f.rows("clients", folded(r.data.clients), [&](const ClientRow& c) {
    const ClientIdentity& who = c.identity;
    const auto apis = c.calls.by_api();
    f.text("clientId", who.name.id, !who.name.null);
    f.text_or_null("software", who.software);
    f.text_or_null("softwareVersion", who.software_version);
    f.text_or_null("user", who.principal);
    f.text_or_null("mechanism", who.mechanism);
    f.flag("authenticated", who.authenticated && !who.refused);
    f.texts("hosts", c.hosts.items());
    f.texts("proxiedHosts", c.proxied.items());
    f.count("connections", c.connections);
    f.count("requests", c.calls.total());
    f.text("apiVersions", calls_shown(c.calls, SIZE_MAX));
    // Two programs on one host may share a client id.
    if (apis.contains(api_key::produce)) f.texts("producedTopics", produced.of(c));
    if (apis.contains(api_key::fetch) || apis.contains(api_key::share_fetch)) f.texts("fetchedTopics", fetched.of(c));
    f.texts("groups", groups.of(c));
    if (r.timeline != nullptr) f.flag("betweenBrokers", is_internal(r, c));
  });
}

void describe_clients(Fields& f, const Report& r) {
  f.rows("clients", rows_of(r.data.clients), [&](const ClientRow* c) {
    const ClientIdentity& who = c->identity;
    f.text("clientId", who.name.id, !who.name.null);
    f.text_or_null("software", who.software);
    f.text_or_null("softwareVersion", who.software_version);
    f.texts("addresses", c->hosts.items());
    f.texts("proxied", c->proxied.items());
    f.texts("servers", c->servers.items());
    f.count("connections", c->connections);
    f.count("requests", c->calls.total());
    f.each("apis", Nesting::map, c->calls.by_api(), [&](const auto& api) {
      f.counts(name_or_key(api.first), api.second, [](std::int16_t version) { return std::to_string(version); });
    });
    f.text_or_null("principal", who.principal);
    f.text_or_null("mechanism", who.mechanism);
    f.flag("authenticated", who.authenticated && !who.refused);
  });
}

void describe_hosts(Fields& f, std::string_view name, const ClientSet& clients) {
  std::map<ClientName, std::vector<std::string_view>> hosts;
  for (const auto& [client, host] : clients.items()) hosts[client].push_back(host);
  f.rows(name, hosts, [&](const auto& entry) {
    f.text("clientId", entry.first.id, !entry.first.null);
    f.texts("addresses", entry.second);
  });
}

void text_clients(Page& page, const Report& r) {
  if (!r.shows_all()) return;
  std::vector<ClientRow> rows = folded(r.data.clients);
  const auto internal =
      std::stable_partition(rows.begin(), rows.end(), [&](const ClientRow& c) { return !is_internal(r, c); });
  text_client_table(page, r, "Client", {rows.begin(), internal});
  text_client_table(page, r, "Inter-broker client", {internal, rows.end()});
  if (r.least_rows == SIZE_MAX) text_versions(page, r, rows);
}

}  // namespace kparse::analysis::report
