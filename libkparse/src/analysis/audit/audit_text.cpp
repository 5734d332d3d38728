// SPDX-License-Identifier: MIT
#include <algorithm>

#include "analysis/audit/audit.h"
#include "base/support/format.h"
#include "protocol/schema/releases.h"
#include "analysis/render/human.h"

namespace kparse::analysis::audit {
namespace {

std::string api_name(std::int16_t key) {
  const std::string_view name = name_of_call(key);
  return !name.empty() ? std::string(name) : format_text("API {}", key);
}

std::string client_name(const Identity& who) {
  if (who.client_id_null) return "(no client id)";
  return who.client_id.empty() ? "\"\"" : printable(who.client_id);
}

std::string paint_verdict(Verdict v) {
  return styled(v == Verdict::refused ? Style::red : v == Verdict::unknown ? Style::yellow : Style::green, name_of(v));
}

/// "3.0 – 3.9", "4.1 – 4.4": the releases that serve all of it.
std::string served_by(const JudgedClient& j) {
  const auto releases = judged_releases();
  std::string text;
  for (std::size_t i = 0; i < releases.size();) {
    std::size_t end = i;
    while (end < releases.size() && j.releases[end] == j.releases[i]) ++end;
    if (j.releases[i] == Verdict::ok)
      text += format_text("{}{}{}", text.empty() ? "" : ", ", line_of(releases[i]),
                          end - i > 1 ? format_text(" – {}", line_of(releases[end - 1])) : "");
    i = end;
  }
  if (j.releases.front() == Verdict::ok) text += " (earlier ones were not checked)";
  return text.empty() ? "none of 3.0 – 4.4" : text;
}

void print_heading(Page& page, const JudgedClient& j) {
  const Identity& who = j.client->who;
  std::string from;
  std::size_t shown = 0;
  for (const std::string& host : j.client->hosts) {
    if (++shown > 4) break;
    from += format_text("{}{}", from.empty() ? "" : ", ", host);
  }
  if (j.client->hosts.size() > 4) from += format_text(" and {} more", j.client->hosts.size() - 4);
  std::string software = who.software.empty() ? std::string() : format_text("  ·  {} {}", printable(who.software), printable(who.software_version));
  if (who.software.empty() && j.library.library)
    software = format_text("  ·  {}{}{} (guessed from the client id)", j.library.library->name,
                           j.library.version.empty() ? "" : " ", printable(j.library.version));
  const std::string user = who.principal.empty() ? std::string() : format_text("  ·  user {}", printable(who.principal));
  page.blank();
  page.heading(format_text("{}  {}  from {}{}{}", paint_verdict(j.verdict), styled(Style::bold, client_name(who)), from, software, user));
}

void print_trouble(Page& page, const JudgedClient& j, const Target& target) {
  print_heading(page, j);
  Table table({{""}, {""}, {"", Align::right}, text_column(""), text_column("")});
  std::uint64_t fine = 0;
  for (const auto& [call, judged] : j.calls) {
    if (judged.verdict == Verdict::ok) {
      fine += call->count;
      continue;
    }
    table.row({format_text("{} v{}", api_name(call->api_key), call->version), paint_verdict(judged.verdict),
               format_text("×{}", human_count(call->count)),
               call->count > 1 ? format_text("{} – {}", human_time(call->first.time_ns), human_time(call->last.time_ns).substr(11))
                               : human_time(call->first.time_ns),
               reason_text(*call, judged, target.release)});
  }
  page.table(table, 2);
  if (fine > 0) page.line(2, Style::dim, format_text("and {} {} that {} supports", human_count(fine), fine == 1 ? "other request" : "other requests", printable(target.name)));
  page.line(2, "works with Kafka versions: {}", served_by(j));
  if (!j.fix.empty()) page.line(2, "{} {}", styled(Style::green, "▸"), printable(j.fix));
}

std::string versions(const JudgedClient& j) {
  std::string text;
  std::int16_t before = -1;
  for (const auto& [call, judged] : j.calls) {
    text += call->api_key == before ? format_text("/v{}", call->version)
                                    : format_text("{}{} v{}", text.empty() ? "" : ", ", api_name(call->api_key), call->version);
    before = call->api_key;
  }
  return text;
}

void print_fine(Page& page, const std::vector<const JudgedClient*>& clients) {
  Table table({{"client"}, {"software"}, {"host"}, {"requests", Align::right}, text_column("APIs")});
  for (const JudgedClient* j : clients) {
    const Identity& who = j->client->who;
    std::uint64_t calls = 0;
    for (const auto& [call, judged] : j->calls) calls += call->count;
    table.row({client_name(who), format_text("{} {}", printable(who.software), printable(who.software_version)),
               *j->client->hosts.begin() + (j->client->hosts.size() > 1 ? format_text(" +{}", j->client->hosts.size() - 1) : ""),
               human_count(calls), versions(*j)});
  }
  page.table(table, 2);
}

}  // namespace

void compose(Page& page, const Audit& audit) {
  std::vector<const JudgedClient*> trouble, fine, brokers;
  std::size_t refused = 0;
  for (const JudgedClient& j : audit.clients) {
    if (j.client->who.inter_broker)
      brokers.push_back(&j);
    else
      (j.verdict == Verdict::ok ? fine : trouble).push_back(&j);
    refused += !j.client->who.inter_broker && j.verdict == Verdict::refused;
  }
  const std::size_t unknown = trouble.size() - refused;
  page.section("audit");
  page.line(0, "Kafka {} refuses {} of {} {}{}.", printable(audit.target.name), refused, trouble.size() + fine.size(),
            trouble.size() + fine.size() == 1 ? "client" : "clients",
            unknown ? format_text("; the verdict is unknown for {} more", unknown) : "");
  for (const JudgedClient* j : trouble) print_trouble(page, *j, audit.target);
  if (!fine.empty()) {
    page.title(format_text("Compatible with Kafka {}", printable(audit.target.name)));
    print_fine(page, fine);
  }
  if (!brokers.empty()) {
    page.title("Inter-broker traffic (not judged: follow Kafka's upgrade notes)");
    print_fine(page, brokers);
  }
  compose_blind(page, audit);
}

void compose_blind(Page& page, const Audit& audit) {
  page.section("blind");
  if (!audit.blind.empty()) page.title("Limits of this audit");
  for (const Blind& b : audit.blind) page.line(2, "{}", b.message);
}

}  // namespace kparse::analysis::audit
