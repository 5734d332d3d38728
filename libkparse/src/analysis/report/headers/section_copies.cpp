// SPDX-License-Identifier: MIT
// HeaderCopies as text and JSON, for `kparse headers`.
#include <algorithm>
#include <span>

#include "analysis/report/text_parts.h"
#include "base/support/format.h"

namespace kparse::analysis::report {
namespace {

constexpr std::size_t most_listed_routes = 10, most_listed_losses = 8;  // Without --all.

std::string copier_shown(const HeaderCopies::Route& route) {
  return format_text("{} ({})", shown(route.client), route.host);
}

/// "drops a, b (12 records)", or "" if there is no loss of this kind.
std::string losses_phrase(const Report& report, const HeaderCopies::Route& route, bool renamed) {
  std::vector<std::string> names;
  for (const HeaderCopies::Loss& loss : route.losses) {
    if (loss.renamed_to.empty() == renamed) continue;
    std::string& name = names.emplace_back(loss.name.empty() ? "\"\"" : shown(loss.name, 60));
    if (renamed) name += " to " + shown(loss.renamed_to, 60);
    if (loss.records < route.records) name += format_text(" ({})", plural(loss.records, "record"));
  }
  if (names.empty()) return {};
  return (renamed ? "renames " : "drops ") + listed(names, report.rows_shown(most_listed_losses));
}

std::string route_sentence(const Report& report, const HeaderCopies::Route& route, bool resend) {
  const std::string drops = losses_phrase(report, route, false), renames = losses_phrase(report, route, true);
  const HeaderCopies::Loss& example = route.losses.front();
  const std::string records = plural(route.records, "record");
  const std::string action = resend ? format_text("resends {} that the broker had refused or not confirmed", records)
                                    : format_text("copies {} from {}", records, shown(route.from.shown()));
  return format_text("{}: {} {}, and {}{}{} ({} in {}, {} in {}).{}", shown(route.to.shown()), copier_shown(route),
                     action, drops, drops.empty() || renames.empty() ? "" : "; it ", renames, resend ? "sent" : "read",
                     place(report, example.read), resend ? "resent" : "written", place(report, example.written),
                     route.old_format > 0 ? " It writes message format 0 or 1, which cannot carry headers." : "");
}

// JSON (headers, copies.routes): A route has the producer's `clientId` and `host`, the topics `from` and `to`,
// `records`, `oldFormatRecords` and `lost`. Each entry of `lost` has a header's `name`, `renamedTo` (null if it was
// dropped), `records`, and the first packets in which such a record was fetched (`read`) and produced (`written`).

// JSON (headers, copies.resends): An entry is a producer that sent records to a `.topic` again with fewer headers,
// after the broker had refused them or not confirmed them. It has the members of a route without `from` and `to`.
// `records` counts those that lost a header, and the packets in `lost` are `sent` and `resent`.
void describe_copy_route(Fields& f, const HeaderCopies::Route& route, bool resend) {
  f.text("clientId", route.client.id, !route.client.null);
  f.text("host", route.host);
  if (resend) {
    f.topic(route.to);
  } else {
    f.object("from", [&] { f.topic(route.from); });
    f.object("to", [&] { f.topic(route.to); });
  }
  f.count("records", route.records);
  f.count("oldFormatRecords", route.old_format);
  const auto packet = [&](std::string_view name, const Stamp& at) {
    f.object(name, [&] {
      f.capture("capture", at);
      f.count("packet", at.packet);
    });
  };
  f.rows("lost", route.losses, [&](const HeaderCopies::Loss& loss) {
    f.text("name", loss.name);
    f.text_or_null("renamedTo", loss.renamed_to);
    f.count("records", loss.records);
    packet(resend ? "sent" : "read", loss.read);
    packet(resend ? "resent" : "written", loss.written);
  });
}

}  // namespace

bool copies_lose_headers(const Report& report) {
  if (report.copies == nullptr) return false;
  return !report.copies->resends.empty() ||
         std::ranges::any_of(report.copies->routes, [](const auto& route) { return !route.losses.empty(); });
}

void text_copy_notes(Page& page, const Report& report) {
  if (report.copies == nullptr) return;
  const std::size_t most = report.rows_shown(most_listed_routes);
  std::size_t all = 0;
  for (const HeaderCopies::Route& route : report.copies->resends)
    if (++all <= most) page.paragraph(route_sentence(report, route, true), 4, "  - ");
  for (const HeaderCopies::Route& route : report.copies->routes)
    if (!route.losses.empty() && ++all <= most) page.paragraph(route_sentence(report, route, false), 4, "  - ");
  and_more(page, std::min(all, most), all, "routes with lost headers");
}

void text_copies(Page& page, const Report& report) {
  if (report.copies == nullptr) return;
  const HeaderCopies& copies = *report.copies;
  if (copies.routes.empty() && copies.unproven == 0 && copies.not_compared.empty() && copies.limits.empty()) return;
  title(page, "Copies");
  Table table(
      {{"Producer"}, key_column("from"), key_column("to"), {"records", Align::right}, {"headers lost", Align::right}});
  const std::size_t most = std::min(copies.routes.size(), report.rows_shown(most_listed_routes));
  for (const HeaderCopies::Route& route : std::span(copies.routes).first(most)) {
    std::set<std::string_view> names;
    for (const HeaderCopies::Loss& loss : route.losses) names.insert(loss.name);
    table.row({copier_shown(route), shown(route.from.shown()), shown(route.to.shown()), human_count(route.records),
               human_count(names.size())});
  }
  if (!table.empty()) page.table(table);
  and_more(page, most, copies.routes.size(), "routes");
  if (copies.unproven > 0)
    page.paragraph(
        format_text("{} lacked a header of an equal record that the same host had read, but nothing proves a copy.",
                    plural(copies.unproven, "produced record")),
        2, "  ");
  if (!copies.not_compared.empty())
    page.line(2, Style::yellow, format_text("Not compared: {}.", shown(copies.not_compared)));
  if (!copies.limits.empty())
    page.line(2, Style::yellow, "A limit was reached, so copies or lost headers may be missing.");
}

// JSON (headers, copies): `unproven` counts produced records that equal a fetched record but lack one of its headers,
// and may be equal only by chance.
void describe_copies(Fields& f, const Report& report) {
  if (report.copies == nullptr) return;
  const HeaderCopies& copies = *report.copies;
  f.object("copies", [&] {
    f.rows("routes", copies.routes, [&](const HeaderCopies::Route& route) { describe_copy_route(f, route, false); });
    f.rows("resends", copies.resends, [&](const HeaderCopies::Route& route) { describe_copy_route(f, route, true); });
    f.count("unproven", copies.unproven);
    f.text_or_null("notCompared", copies.not_compared);
    f.limits(copies.limits);
  });
}

}  // namespace kparse::analysis::report
