// SPDX-License-Identifier: MIT
#include <algorithm>
#include <map>
#include <set>

#include "analysis/common/failures.h"
#include "analysis/common/people.h"
#include "analysis/render/human.h"
#include "analysis/report/report.h"
#include "analysis/report/text_parts.h"
#include "base/support/format.h"
#include "base/support/sort_rows.h"
#include "kparse/api_key.h"
#include "model/error_code.h"

namespace kparse::analysis::report {
namespace {

std::string code_name(std::int16_t code) {
  const std::string_view name = error_name(code);
  return name.empty() ? format_text("error {}", code) : std::string(name);
}

/// All of one code of one API.
struct Kind {
  std::int16_t api_key = -1, code = 0;
  std::uint64_t count = 0;
  std::vector<std::string> where;  ///< "orders-2", "group x"
  std::set<ClientName> clients;
  bool clients_cut = false;
  const ErrorRow* first = nullptr;
};

std::string where(const NamedError& e) {
  if (const std::string& topic = e.topic.name_or_id(); !topic.empty()) {
    const std::string partition = e.row.partition >= 0 ? format_text("-{}", e.row.partition) : "";
    return shown(topic) + partition + e.topic.shown().substr(topic.size());
  }
  return e.row.group.empty() ? std::string() : "group " + shown(e.row.group);
}

/// What is part of a healthy protocol run.
std::string_view normal(std::int16_t api_key, std::int16_t code) {
  if (code == error_code::member_id_required) return "a normal step of joining";
  if (api_key == kparse::api_key::api_versions && code == error_code::unsupported_version)
    return "normal: the client retries with an older version";
  if (code == error_code::concurrent_transactions) return "normal if brief: the client retries";
  return {};
}

/// Whether it belongs to the ordinary course of a protocol. The default text leaves those out.
bool is_step(const Report& r, const NamedError& e) {
  const std::int16_t code = e.row.code;
  if (recurs_by_design(code) || severity_of_error(code, name_of_api(e.row.api_key)) == Severity::info) return true;
  // A broker responds so while it creates a topic. If that goes on, it is an event.
  const bool may_be_new = e.row.api_key == kparse::api_key::metadata &&
                          (code == error_code::unknown_topic_or_partition || code == error_code::leader_not_available);
  const auto use = r.header_use.topics.find(e.topic.shown());
  return may_be_new && use != r.header_use.topics.end() &&
         std::ranges::any_of(use->second.clients,
                             [&](const ClientUse& client) { return earlier(e.row.first, client.row.first); });
}

/// The table of APIs has only the applications' errors.
bool is_between_brokers(const Report& r, const Kind& k) {
  if (r.timeline == nullptr) return false;
  return std::ranges::none_of(r.timeline->apis_by_role, [&](const auto& entry) {
    const timeline::Role role = entry.first.first;
    return (role == timeline::Role::application || role == timeline::Role::setup) && entry.second.key == k.api_key &&
           entry.second.errors.contains(k.code);
  });
}

std::vector<Kind> kinds(const Report& r) {
  std::map<std::pair<std::int16_t, std::int16_t>, Kind> by_code;
  for (const NamedError& e : r.errors) {
    if (!r.shows_all() && is_step(r, e)) continue;
    Kind& k = by_code[{e.row.api_key, e.row.code}];
    k.api_key = e.row.api_key;
    k.code = e.row.code;
    k.count += e.row.count;
    k.clients.insert(e.row.clients.items().begin(), e.row.clients.items().end());
    k.clients_cut = k.clients_cut || e.row.clients.cut();
    if (!k.first || earlier(e.row.first, k.first->first)) k.first = &e.row;
    if (std::string place = where(e); !place.empty()) k.where.push_back(std::move(place));
  }
  std::vector<Kind> out;
  for (auto& [code, kind] : by_code) out.push_back(std::move(kind));
  sort_rows(out, [](const Kind& a, const Kind& b) { return a.count > b.count; });
  return out;
}

}  // namespace

void describe_errors(Fields& f, const Report& r) {
  f.rows("errors", r.errors, [&](const NamedError& e) {
    f.text_or_null("api", name_of_api(e.row.api_key));
    f.integer("apiKey", e.row.api_key);
    f.integer("code", e.row.code);
    f.text("name", error_text(e.row.code));
    f.topic(e.topic);
    f.integer_or_null("partition", e.row.partition);
    f.text_or_null("group", e.row.group);
    f.count("count", e.row.count);
    f.text("clientId", e.row.first_client.id, !e.row.first_client.null);
    f.capture("firstCapture", e.row.first);
    f.count("firstPacket", e.row.first.packet);
  });
}

void text_errors(Page& page, const Report& r) {
  const std::vector<Kind> rows = kinds(r);
  if (rows.empty()) return;
  page.blank();
  page.heading(styled(Style::bold, "Error responses") + " " + styled(Style::dim, "(counted for each partition)"));
  const std::size_t most = r.rows_shown(r.shows_all() ? 12 : 5);
  const std::size_t n = std::min(most, rows.size());
  std::size_t name_width = 0, count_width = 0, api_width = 0;
  for (std::size_t i = 0; i < n; ++i) {
    name_width = std::max(name_width, code_name(rows[i].code).size());
    count_width = std::max(count_width, human_count(rows[i].count).size() + 1);
    api_width = std::max(api_width, api_name(rows[i].api_key).size());
  }
  for (std::size_t i = 0; i < n; ++i) {
    const Kind& k = rows[i];
    const std::string_view fine = normal(k.api_key, k.code);
    std::vector<std::string> clients, words;
    for (const ClientName& c : k.clients) clients.push_back(shown(c));
    if (!k.where.empty()) words.push_back(listed(k.where, r.least_rows == SIZE_MAX ? SIZE_MAX : 2));
    words.push_back((clients.size() > 1 ? "clients " : "client ") + listed(clients, 2, k.clients_cut));
    words.push_back("first at " + place(r, k.first->first));
    if (is_between_brokers(r, k)) words.emplace_back("between brokers");
    if (!fine.empty()) words.push_back(styled(Style::dim, fine));
    const std::string label =
        format_text("{:<{}}", code_name(k.code), name_width) +
        format_text("  {:>{}}  {:<{}}  ", "×" + human_count(k.count), count_width, api_name(k.api_key), api_width);
    page.items(2, label, words);
  }
  and_more(page, most, rows.size(), "error codes", r.data.errors.left_out > 0);
}

}  // namespace kparse::analysis::report
