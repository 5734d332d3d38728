// SPDX-License-Identifier: MIT
#include "analysis/sheets/tables.h"

#include <algorithm>

#include "analysis/common/blind_spot.h"
#include "analysis/common/check_result.h"
#include "analysis/common/inferred_names.h"
#include "analysis/sheets/columns.h"
#include "analysis/sheets/rows.h"
#include "base/support/format.h"

namespace kparse::analysis::sheets {
namespace {

const std::vector<TableKind>& all_tables() {
  static const std::vector<TableKind> tables = {
      {View::report,
       "summary",
       summary_columns,
       add_summary_row,
       "",
       {"inputs", "seen.notSeen", "incidents", "findings", "shards.findings", "apis.latencyMs", "topicTraffic"}},
      {View::report, "incidents", incident_columns, add_incident_rows, "incidents", {}, false},
      {View::report, "events", incident_columns, add_incident_rows, "events", {}, false},
      {View::report, "topics", topic_columns, add_topic_rows, "topics", {"topicTraffic.produceLatencyMs"}},
      {View::report,
       "brokers",
       broker_columns,
       add_broker_rows,
       "",
       {"brokers", "nodes.listeners", "brokerLatency.latencyMs"}},
      {View::report, "clients", client_columns, add_client_rows, "clients"},
      {View::report, "apis", api_columns, add_listed_rows, "apis"},
      {View::report, "errors", error_columns, add_listed_rows, "errors"},
      {View::report, "timeline", timeline_columns, add_timeline_rows, "timeline.series", {}, false},
      {View::groups, "groups", group_columns, add_listed_rows, "groups"},
      {View::groups, "offsets", offset_columns, add_listed_rows, "groups.offsets"},
      {View::transactions, "producers", producer_columns, add_producer_rows, "txns"},
      {View::transactions, "transactions", transaction_columns, add_transaction_rows, "txns.transactions"}};
  return tables;
}

std::vector<std::string> limit_warnings(const FieldTree& json) {
  const bool report = json.has("seen");
  std::vector<std::string> warnings;
  for (const FieldTree& limit : (report ? json["seen"] : json)["limits"].items)
    warnings.push_back(format_text("not seen: {} beyond the limit", limit[report ? "name" : "table"].text()));
  return warnings;
}

/// Whether a `topic`, or a list such as `fetchedTopics`, anywhere in `tree` has an inferred name.
bool has_inferred_name(const FieldTree& tree, const InferredNames& inferred, bool is_topic = false) {
  is_topic = is_topic || tree.name == "topic" || tree.name.ends_with("Topics");
  if (is_topic && inferred.names.contains(tree.text())) return true;
  return std::ranges::any_of(tree.items,
                             [&](const FieldTree& item) { return has_inferred_name(item, inferred, is_topic); });
}

struct Coverage {
  std::string name;
  bool in_doubt = false;
};

Coverage coverage_of(const Summary& summary, const FieldTree& json, bool limited) {
  if (const FieldTree& verdict = json["verdict"]; json.has("verdict"))
    return {verdict["coverage"].text(), !verdict["doubt"].is_null()};
  // Filters choose the rows of groups and txns without changing them.
  RunStats run = summary.run;
  run.selected = {};
  run.skipped_records.clear();
  const CheckResult check =
      check_result(run, {.found = "", .nothing = "", .doubt = blind_spot(summary), .limited = limited});
  return {std::string(check.coverage), !check.doubt.empty()};
}

}  // namespace

std::vector<std::string_view> table_names(View view) {
  std::vector<std::string_view> names;
  for (const TableKind& kind : all_tables())
    if (kind.view == view) names.push_back(kind.name);
  return names;
}

const TableKind* find_table(View view, std::string_view name) {
  for (const TableKind& kind : all_tables())
    if (kind.view == view && kind.name == name) return &kind;
  return nullptr;
}

TableWriter::TableWriter(const TableKind& kind, FieldVisitor& out, bool separate)
    : kind_(kind), separate_(separate), sheet_(out, {capture_columns, kind.columns}) {}

Status TableWriter::add(const Summary& summary, std::vector<std::string>& warnings) {
  Status status;
  const Description description = [&](FieldVisitor& visitor) {
    status = analysis::describe(summary, RenderOptions{.view = kind_.view}, visitor);
  };
  std::vector<std::string> paths = kind_.lookups;
  paths.insert(paths.end(), {"seen.limits", "limits", "verdict"});
  const FieldTree json = read_fields(description, paths);
  if (!status.ok()) return status;
  warnings = limit_warnings(json);
  const Coverage coverage = coverage_of(summary, json, !warnings.empty());

  FieldTree capture;
  if (summary.run.inputs.size() == 1) capture.add("capture", FieldType::text, summary.run.inputs.front().name);
  capture.add("coverage", FieldType::text, coverage.name);
  const bool counts_are_right = coverage.name == "selected" || coverage.name == "partial";
  const Zeros zeros = coverage.in_doubt && !counts_are_right ? Zeros::unknown : Zeros::measured;
  bool has_rows = false;
  const InferredNames inferred(summary.inferred_names);
  const auto add_row = [&](const FieldTree& row, const FieldTree& more) {
    FieldTree mark;
    if (!row.items.empty()) mark.add("nameInferred", FieldType::boolean, has_inferred_name(row, inferred));
    sheet_.add_row({&capture, &mark, &row, &more}, zeros);
    has_rows = true;
  };
  kind_.add_rows({summary, sheet_, description, json, kind_.list, add_row});
  if (separate_ && !has_rows && (coverage.in_doubt || coverage.name == "partial")) add_row({}, {});
  return status;
}

void TableWriter::add_unreadable(const std::string& name, const std::string& why) {
  FieldTree row;
  row.add("capture", FieldType::text, name);
  row.add("coverage", FieldType::text, std::string("unreadable"));
  row.add("verdict", FieldType::text, std::string("inconclusive"));
  row.add("notSeen", FieldType::text, why);
  sheet_.add_row({&row});
}

}  // namespace kparse::analysis::sheets
