// SPDX-License-Identifier: MIT
#include "analysis/report/section_versions.h"

#include <algorithm>
#include <array>
#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "analysis/report/text_parts.h"
#include "base/support/format.h"
#include "kparse/api_key.h"

namespace kparse::analysis::report {
namespace api_versions_table {
namespace {

using UsedVersions = std::map<std::int16_t, std::uint64_t>;
using Cells = std::array<std::string, 4>;

/// The servers of one client. The summary does not say which of them got which request.
struct ServersOfClient {
  std::vector<const ServerRow*> with_ranges;
  bool are_all = true;
};

ServersOfClient servers_of(const Report& report, const ClientRow& client) {
  ServersOfClient servers{{}, !client.servers.cut()};
  for (const std::string& address : client.servers.items()) {
    const ServerRow* const server = report.nodes.at(address).traffic;
    if (server != nullptr && !server->versions.empty()) {
      servers.with_ranges.push_back(server);
    } else {
      servers.are_all = false;
    }
  }
  return servers;
}

std::string ranges_text(const ServersOfClient& servers, std::int16_t key) {
  std::set<std::string> texts;
  for (const ServerRow* server : servers.with_ranges) {
    const auto range = server->versions.find(key);
    if (range == server->versions.end()) {
      texts.insert("not offered");
      continue;
    }
    const auto [lowest, highest] = range->second;
    texts.insert(lowest == highest ? format_text("v{}", lowest) : format_text("v{} to v{}", lowest, highest));
  }
  return join_text(texts, ", ");
}

/// A mark must hold whichever server got the requests.
std::string mark(const ServersOfClient& servers, std::int16_t key, const UsedVersions& used) {
  if (!servers.are_all) return "";
  std::vector<std::pair<std::int16_t, std::int16_t>> ranges;
  bool comparable = true;
  for (const ServerRow* server : servers.with_ranges) {
    const auto range = server->versions.find(key);
    if (range != server->versions.end()) ranges.push_back(range->second);
    comparable = comparable && range != server->versions.end() && !server->versions_changed;
  }
  std::vector<std::string> outside;
  for (const auto& entry : used) {
    const auto includes = [&entry](const auto& range) {
      return range.first <= entry.first && entry.first <= range.second;
    };
    if (std::ranges::none_of(ranges, includes)) outside.push_back(format_text("v{}", entry.first));
  }
  // A client has to send ApiVersions before it knows the range (KIP-511).
  if (!outside.empty() && key != api_key::api_versions)
    return styled(Style::red, format_text("outside: {}", join_text(outside, ", ")));
  const std::int16_t newest = used.rbegin()->first;
  const auto has_newer = [newest](const auto& range) { return newest < range.second; };
  return comparable && std::ranges::all_of(ranges, has_newer) ? "behind" : "";
}

std::vector<Cells> rows_of_client(const ClientRow& client, const ServersOfClient& servers) {
  std::vector<Cells> rows;
  for (const auto& [key, used] : client.calls.by_api()) {
    if (find_api(key) == nullptr) continue;
    std::vector<std::string> versions;
    for (const auto& entry : used) versions.push_back(format_text("v{}", entry.first));
    rows.push_back({api_name(key), listed(versions, 8), ranges_text(servers, key), mark(servers, key, used)});
  }
  return rows;
}

}  // namespace
}  // namespace api_versions_table

void text_versions(Page& page, const Report& report, std::span<const ClientRow> clients) {
  using namespace api_versions_table;
  Table table({{"Client's versions"}, {"API"}, {"sent"}, {"broker's range"}, {"client is"}});
  bool any = false, any_partial = false, any_changed = false;
  for (const ClientRow& client : clients) {
    const ServersOfClient servers = servers_of(report, client);
    if (servers.with_ranges.empty()) continue;
    const bool changed = std::ranges::any_of(servers.with_ranges, &ServerRow::versions_changed);
    std::string name = shown(client.identity.name);
    for (Cells& cells : rows_of_client(client, servers)) {
      cells[2] += format_text("{}{}", servers.are_all ? "" : " *", changed ? " +" : "");
      table.row({std::exchange(name, ""), cells[0], cells[1], cells[2], cells[3]});
      any = true;
    }
    any_partial = any_partial || !servers.are_all;
    any_changed = any_changed || changed;
  }
  if (!any) return;
  page.blank();
  page.table(table, 0);
  if (any_partial)
    page.paragraph("* The client also used brokers whose ranges were not captured, so its versions are not compared.",
                   0);
  if (any_changed) page.paragraph("+ A broker's ranges changed during the capture. These cover all of them.", 0);
}

}  // namespace kparse::analysis::report
