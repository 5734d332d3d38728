// SPDX-License-Identifier: MIT
#include "analysis/audit/audit.h"

#include <algorithm>
#include <map>

#include "analysis/audit/clients.h"
#include "analysis/common/blind_spot.h"
#include "base/support/format.h"
#include "base/support/sort_rows.h"
#include "protocol/schema/releases.h"
#include "analysis/render/human.h"
#include "analysis/render/text.h"

namespace kparse::analysis::audit {
namespace {

constexpr std::int64_t a_month = std::int64_t{31} * 24 * 3600 * 1'000'000'000;

JudgedClient judge_one(const Client& client, const Target& target) {
  JudgedClient j;
  j.client = &client;
  j.library = library_of(client.who.software, client.who.software_version, client.who.client_id);
  for (const auto& [key, call] : client.calls) {
    j.calls.emplace_back(&call, client.who.inter_broker ? Judged() : judge(call, client, target));
    j.verdict = std::max(j.verdict, j.calls.back().second.verdict);
  }
  if (client.who.inter_broker) return j;
  for (const std::size_t release : judged_releases()) j.releases.push_back(verdict_of(client, release));
  const bool old = std::any_of(j.calls.begin(), j.calls.end(), [](const auto& c) { return c.second.reason == Reason::too_old; });
  if (old) j.fix = fix_for(j.library);
  const bool too_new = std::ranges::any_of(j.calls, [](const auto& c) { return c.second.reason == Reason::too_new; });
  if (too_new && !old) j.fix = "make the client use lower versions, or use a newer broker";
  const bool restored = std::ranges::any_of(j.calls, [](const auto& c) { return c.second.reason == Reason::restored_later; });
  if (restored && j.fix.empty()) j.fix = "use Kafka 4.0.1 or later";
  return j;
}

std::vector<Blind> blind_spots(const Audit& audit, const Seen& seen, std::int64_t covered_ns) {
  std::vector<Blind> blind;
  const auto add = [&](std::string_view what, std::uint64_t count, std::string message) {
    blind.push_back({what, count, std::move(message)});
  };
  const Unseen& u = seen.unseen;
  if (covered_ns < a_month)
    add("span", 0,
        covered_ns < 0 ? std::string("Nothing was captured.")
                    : format_text("The captured traffic covers {}: clients that connect less often (monthly jobs, admin tools) may be missing.",
                                  human_interval(covered_ns)));
  if (u.tls)
    add("tls", u.tls, format_text("{} and could not be audited (pass --keylog FILE to decrypt).",
                                  plural(u.tls, "connection is encrypted", "connections are encrypted")));
  if (u.answers_only)
    add("answersOnly", u.answers_only, format_text("{} only responses: the requests were not captured.",
                                                   plural(u.answers_only, "connection has", "connections have")));
  if (u.requests_only)
    add("requestsOnly", u.requests_only, format_text("{} only requests: the capture does not show whether the broker accepted them.",
                                                     plural(u.requests_only, "connection has", "connections have")));
  if (u.begun_before)
    add("begunBefore", u.begun_before,
        format_text("{} before the capture, so the client software and SASL user may be missing.",
                    plural(u.begun_before, "connection began", "connections began")));
  if (u.lost_bytes)
    add("lost", u.lost_bytes, format_text("{} are missing from the capture and may have held requests.",
                                          human_bytes(u.lost_bytes)));
  std::uint64_t nameless = 0, limited = 0, too_new = 0, ignoring = 0;
  for (const JudgedClient& j : audit.clients) {
    if (j.client->who.inter_broker) continue;
    nameless += j.client->who.software.empty();
    bool limit = false, later = false;
    for (const auto& [call, judged] : j.calls) {
      limit = limit || judged.reason == Reason::brokers_limit;
      const Api* api = find_api(call->api_key);
      later = later || (api && api->key != kparse::api_key::api_versions && judged.verdict == Verdict::ok &&
                        call->version > support(*api, audit.target.release).stable.hi);
    }
    limited += limit;
    too_new += later;
    ignoring += ignores_versions(*j.client);
  }
  if (nameless)
    add("software", nameless, format_text("The software of {} is unknown: only ApiVersions v3 and later report it (KIP-511).",
                                          plural(nameless, "client")));
  if (limited)
    add("brokersLimit", limited,
        format_text("{} the newest version that the current broker supports, and may use a later one with a newer broker.",
                    plural(limited, "client uses", "clients use")));
  if (ignoring)
    add("ignoresVersions", ignoring,
        format_text("{} newer versions than the server in this capture offers (see KP-VER-RANGE in kparse lint). "
                    "Use lower versions, or upgrade that server. The verdicts are about Kafka {} only.",
                    plural(ignoring, "client sends", "clients send"), printable(audit.target.name)));
  if (too_new)
    add("negotiated", too_new,
        format_text("{} newer versions than Kafka {} supports, but negotiated them and should fall back to older ones. "
                    "Features that need the newer versions will not work.",
                    plural(too_new, "client sends", "clients send"), printable(audit.target.name)));
  if (audit.target.name == "4.0")
    for (const JudgedClient& j : audit.clients)
      if (std::ranges::any_of(j.calls, [](const auto& c) { return is_refused_by_4_0_0_only(*c.first); })) {
        add("joinGroup", 0, "Kafka 4.0.0 refuses JoinGroup v0 and v1. This audit assumes 4.0.1 or later, which support them.");
        break;
      }
  if (u.other_requests)
    add("cut", u.other_requests, format_text("{} an incomplete header.", plural(u.other_requests, "request has", "requests have")));
  if (u.clients_left_out)
    add("clients", u.clients_left_out, format_text("{} omitted: the limit on the number of clients was reached.", plural(u.clients_left_out, "client was", "clients were")));
  if (u.calls_left_out)
    add("calls", u.calls_left_out, format_text("{} omitted: the limit on API versions per client was reached.", plural(u.calls_left_out, "request was", "requests were")));
  return blind;
}

void put_in_order(std::vector<JudgedClient>& clients) {
  sort_rows(clients, [](const JudgedClient& a, const JudgedClient& b) {
    const bool a_broker = a.client->who.inter_broker, b_broker = b.client->who.inter_broker;
    return a_broker != b_broker ? b_broker : a.verdict > b.verdict;
  });
}

/// The time between files does not count, nor does that outside --from and --to. It is -1 if there are no packets.
std::int64_t covered_time(const RunStats& run) {
  std::multimap<std::int64_t, std::int64_t> periods;
  for (const capture::FileInfo& file : run.inputs)
    if (file.first_time && file.last_time)
      periods.emplace(*file.first_time, std::min(*file.last_time, run.selected.to_ns.value_or(INT64_MAX)));
  std::int64_t covered = 0, counted_until = run.selected.from_ns.value_or(INT64_MIN);
  for (const auto& [first, last] : periods) {
    const std::int64_t start = std::max(first, counted_until);
    if (last <= start) continue;
    covered += last - start;
    counted_until = last;
  }
  return periods.empty() ? -1 : covered;
}

/// Adds the shared summary, except where the audit has an entry of the same name that says what it means for clients.
void add_not_seen(const RunStats& summary, std::vector<Blind>& blind) {
  std::vector<Blind> more;
  for (const NotSeen& entry : summary.not_seen) {
    if (std::ranges::find(blind, entry.what, &Blind::what) == blind.end())
      more.push_back({entry.what, entry.count, "Not seen: " + entry.message + "."});
  }
  for (const std::string& sentence : summary.unmatched) more.push_back({"selection", 0, sentence});
  if (summary.analysed_nothing() && summary.unmatched.empty()) more.push_back({"noKafka", 0, "No Kafka traffic was read."});
  blind.insert(blind.end(), more.begin(), more.end());
}

}  // namespace

Audit judge_all(const Seen& seen, const Target& target, std::int64_t covered_ns) {
  Audit audit;
  audit.target = target;
  for (const Client& client : seen.clients) audit.clients.push_back(judge_one(client, target));
  put_in_order(audit.clients);
  audit.blind = blind_spots(audit, seen, covered_ns);
  return audit;
}

Audit judge_all(const Seen& seen, const Target& target, const RunStats& run) {
  Audit audit = judge_all(seen, target, covered_time(run));
  add_not_seen(run, audit.blind);
  return audit;
}

void add_unselected(Audit& audit, const Audit& all, const RunStats& run) {
  using ClientOnHost = std::pair<std::string_view, std::string_view>;
  std::map<ClientOnHost, Verdict> selected;
  for (const JudgedClient& j : audit.clients)
    for (const std::string& host : j.client->hosts)
      if (Verdict& known = selected[{j.client->who.client_id, host}]; known < j.verdict) known = j.verdict;
  std::vector<JudgedClient> worse;
  std::set<ClientOnHost> replaced;
  for (const JudgedClient& j : all.clients) {
    const auto looks_better = [&](const std::string& host) {
      const auto known = selected.find({j.client->who.client_id, host});
      return known != selected.end() && known->second < j.verdict;
    };
    if (j.client->who.inter_broker || std::ranges::none_of(j.client->hosts, looks_better)) continue;
    worse.push_back(j);
    for (const std::string& host : j.client->hosts) replaced.emplace(j.client->who.client_id, host);
  }
  std::erase_if(audit.clients, [&](const JudgedClient& j) {
    return std::ranges::all_of(j.client->hosts, [&](const std::string& host) { return replaced.contains({j.client->who.client_id, host}); });
  });
  audit.clients.insert(audit.clients.end(), worse.begin(), worse.end());
  put_in_order(audit.clients);
  if (!worse.empty())
    audit.blind.push_back({"unselectedRequests", worse.size(),
                           format_text("All requests of {} are listed, because those outside the selection get a worse verdict.",
                                       plural(worse.size(), "client"))});
  audit.may_lack_clients = !run.skipped_records.empty() && worst(all) > worst(audit);
}

CheckResult check_of(const Audit& audit, const Summary& summary) {
  const RunStats& run = summary.run;
  std::uint64_t requests = 0;
  for (const JudgedClient& j : audit.clients)
    for (const auto& [call, judged] : j.calls) requests += j.client->who.inter_broker ? 0 : call->count;
  const Verdict verdict = worst(audit);
  CheckResult check = check_result(run, {.found = verdict != Verdict::ok ? name_of(verdict) : "",
                                         .nothing = name_of(Verdict::ok),
                                         .doubt = requests == 0 && !run.analysed_nothing() ? "there is no client's Kafka request to check" : blind_spot(summary),
                                         .selection_doubt = audit.may_lack_clients ? "a client with a worse verdict may use the topic by its id" : ""});
  check.requests = requests;
  return check;
}

Verdict worst(const Audit& audit) noexcept {
  Verdict v = Verdict::ok;
  for (const JudgedClient& j : audit.clients)
    if (!j.client->who.inter_broker) v = std::max(v, j.verdict);
  for (const Blind& b : audit.blind)
    if (b.what == "tls" || b.what == "answersOnly" || b.what == "clients" || b.what == "calls")
      v = std::max(v, Verdict::unknown);
  return v;
}

}  // namespace kparse::analysis::audit
