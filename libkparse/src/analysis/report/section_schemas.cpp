// SPDX-License-Identifier: MIT
// The schemas of keys and values, by topic and producer.
#include <algorithm>
#include <map>
#include <tuple>

#include "analysis/common/topic_index.h"
#include "analysis/render/human.h"
#include "analysis/report/report.h"
#include "analysis/report/text_parts.h"
#include "base/support/format.h"

namespace kparse::analysis::report {
namespace {

struct NamedSchema {
  TopicLabel topic;
  SchemaRow row;
};

auto schema_of(const NamedSchema& named) {
  const SchemaRow& row = named.row;
  return std::tuple(named.topic.shown(), !row.of_key, row.id, row.guid, row.type, row.name);
}

/// By topic and schema, with its producers before the row of fetched records.
std::vector<NamedSchema> named_schemas(const Report& report) {
  std::map<std::tuple<decltype(schema_of({})), bool, ClientName, std::string>, NamedSchema> merged;
  for (const auto& [key, row] : report.data.schemas.by_key) {
    NamedSchema named{report.label(row.topic), row};
    const auto [place, added] = merged.try_emplace({schema_of(named), !row.produced, row.client, row.host}, named);
    if (!added) place->second.row.merge(std::move(named.row));
  }
  std::vector<NamedSchema> rows;
  rows.reserve(merged.size());
  for (auto& [key, named] : merged) rows.push_back(std::move(named));
  return rows;
}

/// The same producer on several hosts is one line, and fetched records are one only if no producer was seen.
std::vector<NamedSchema> schema_lines(const Report& report) {
  std::vector<NamedSchema> lines;
  for (NamedSchema& named : named_schemas(report)) {
    const bool same_schema = !lines.empty() && schema_of(lines.back()) == schema_of(named);
    if (same_schema && !named.row.produced) continue;
    if (same_schema && lines.back().row.client == named.row.client) {
      lines.back().row.merge(std::move(named.row));
    } else {
      lines.push_back(std::move(named));
    }
  }
  return lines;
}

std::string schema_id_shown(const SchemaRow& row) {
  if (row.id >= 0) return std::to_string(row.id);
  return row.guid.empty() ? std::string(none) : shown(row.guid.substr(0, 8)) + "…";
}

}  // namespace

void describe_schemas(Fields& f, const Report& report) {
  if (report.data.schemas.by_key.empty()) return;
  f.rows("schemas", named_schemas(report), [&](const NamedSchema& named) {
    const SchemaRow& row = named.row;
    f.topic(named.topic);
    f.text("part", row.of_key ? "key" : "value");
    f.integer_or_null("id", row.id);
    f.text_or_null("guid", row.guid);
    f.text_or_null("type", row.type);
    f.text_or_null("name", row.name);
    f.text("via", row.produced ? "produce" : "fetch");
    f.text("clientId", row.client.id, !row.client.null);
    f.text_or_null("host", row.host);
    f.count("records", row.records);
    f.count("undecoded", row.undecoded);
  });
}

void text_schemas(Page& page, const Report& report) {
  std::vector<NamedSchema> lines = schema_lines(report);
  if (lines.empty()) return;
  std::stable_partition(lines.begin(), lines.end(), [](const NamedSchema& named) { return named.row.undecoded > 0; });
  Table table({{"Schemas of topic"},
               {"part"},
               {"id", Align::right},
               {"schema"},
               {"records", Align::right},
               {"undecoded", Align::right},
               {"producer"}});
  const std::size_t most = report.rows_shown(20);
  for (std::size_t i = 0; i < std::min(most, lines.size()); ++i) {
    const SchemaRow& row = lines[i].row;
    const std::string schema = row.name.empty() ? row.type : format_text("{} {}", row.type, row.name);
    table.row({shown(lines[i].topic.shown()), row.of_key ? "key" : "value", schema_id_shown(row),
               schema.empty() ? "unknown" : shown(schema, 60), human_count(row.records), brief_count(row.undecoded),
               row.produced ? shown(row.client) : "(only fetched)"});
  }
  page.blank();
  page.table(table, 0);
  and_more(page, most, lines.size(), "schemas", report.data.schemas.left_out > 0);
}

}  // namespace kparse::analysis::report
