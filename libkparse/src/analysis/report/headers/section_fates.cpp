// SPDX-License-Identifier: MIT
#include "analysis/report/headers/section_fates.h"

#include <algorithm>
#include <functional>
#include <span>

#include "analysis/report/text_parts.h"
#include "base/support/format.h"
#include "base/support/sort_rows.h"

namespace kparse::analysis::report {
namespace {

using ClientFates = HeaderCopies::ClientFates;

constexpr std::size_t most_listed_fates = 10;  // Without --all.

std::span<const ClientFates> fates_in(const Report& report) {
  if (report.copies == nullptr || !report.copies->fates) return {};
  return *report.copies->fates;
}

std::uint64_t records_with(const ClientFates& client, Fate fate) {
  return client.records.at(static_cast<std::size_t>(fate));
}

std::uint64_t not_counting(const ClientFates& client) {
  std::uint64_t sum = 0;
  for (const Fate fate : all_fates) sum += counts(fate) ? 0 : records_with(client, fate);
  return sum;
}

/// "3,150 stored, 148 refused"
std::string fates_phrase(const ClientFates& client) {
  std::vector<std::string> parts;
  for (const Fate fate : all_fates)
    if (const std::uint64_t records = records_with(client, fate); records > 0)
      parts.push_back(format_text("{} {}", human_count(records), kparse::name_of(fate)));
  return join_text(parts, ", ");
}

}  // namespace

std::string fates_sentence(const Report& report) {
  ClientFates sum;
  for (const ClientFates& client : fates_in(report))
    std::ranges::transform(sum.records, client.records, sum.records.begin(), std::plus());
  if (not_counting(sum) == 0) return {};
  return format_text("The figures include every copy of a record, whatever its fate: {}", fates_phrase(sum));
}

void text_fates(Page& page, const Report& report, bool by_client) {
  const std::string sentence = fates_sentence(report);
  if (sentence.empty()) return;
  title(page, "Fates");
  page.paragraph(sentence + '.', 2, "  ");
  if (!by_client) return;
  std::vector<const ClientFates*> clients;
  for (const ClientFates& client : fates_in(report))
    if (not_counting(client) > 0) clients.push_back(&client);
  sort_rows(clients, [](const ClientFates* a, const ClientFates* b) { return not_counting(*a) > not_counting(*b); });
  const std::size_t most = std::min(clients.size(), report.rows_shown(most_listed_fates));
  Table table({{"Client"}, key_column("topic"), {"copy"}, text_column("fates")});
  for (const ClientFates* client : std::span(clients).first(most))
    table.row({format_text("{} ({})", shown(client->client), client->host), shown(client->topic.shown()),
               std::string(name_of(client->copy)), fates_phrase(*client)});
  page.table(table);
  and_more(page, most, clients.size(), "clients with copies that do not count");
}

// JSON (headers, fates): An entry has the `topic`, `copy`, `clientId` and `host` of an entry of `.topicClients`. It has
// a count of records for each [fate](../record-headers.md#fates).
void describe_fates(Fields& f, const Report& report) {
  if (report.copies == nullptr || !report.copies->fates) return;
  f.rows("fates", *report.copies->fates, [&](const ClientFates& client) {
    f.topic(client.topic);
    f.text("copy", name_of(client.copy));
    f.text("clientId", client.client.id, !client.client.null);
    f.text("host", client.host);
    for (const Fate fate : all_fates) f.count(kparse::name_of(fate), records_with(client, fate));
  });
}

}  // namespace kparse::analysis::report
