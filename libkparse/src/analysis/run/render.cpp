// SPDX-License-Identifier: MIT
#include "kparse/analysis/render.h"

#include <algorithm>
#include <cstdint>
#include <set>
#include <string>
#include <vector>

#include "analysis/audit/audit.h"
#include "analysis/audit/clients.h"
#include "analysis/common/inferred_names.h"
#include "analysis/common/phrases.h"
#include "analysis/details/everything.h"
#include "analysis/findings/findings_out.h"
#include "analysis/groups/group_out.h"
#include "analysis/html/html_report.h"
#include "analysis/html/sections.h"
#include "analysis/pipeline/not_seen.h"
#include "analysis/render/csv_renderer.h"
#include "analysis/render/guard.h"
#include "analysis/render/json_renderer.h"
#include "analysis/render/text_renderer.h"
#include "analysis/run/audit_check.h"
#include "analysis/run/full_report.h"
#include "analysis/trace/trace_out.h"
#include "analysis/transactions/txn_out.h"
#include "base/support/extract_inputs.h"
#include "base/support/format.h"
#include "protocol/schema/releases.h"

namespace kparse::analysis {
namespace {

/// The verdicts, with the rows that they refer to.
struct JudgedSummary {
  JudgedSummary(const Summary& summary, const RenderOptions& options)
      : rows(audit::consolidate(summary.audit.value())),
        audit(audit::judge_all(rows, {options.audit_target.value_or(current_release()), options.audit_target_name},
                               summary.run)) {
    if (summary.unselected.empty()) return;
    if (const auto& all = summary.unselected.front().audit) {
      unselected_rows = audit::consolidate(*all);
      add_unselected(audit, audit::judge_all(unselected_rows, audit.target, summary.run), summary.run);
    }
  }
  JudgedSummary(const JudgedSummary&) = delete;
  JudgedSummary& operator=(const JudgedSummary&) = delete;

  audit::Seen rows, unselected_rows;
  audit::Audit audit;
};

/// Empty if the summary has what the view shows, and else the member of AnalyzerOptions that was not set.
std::string_view missing_analyzer(const Summary& summary, View view) {
  const auto in_shards = [&summary](auto member) {
    return !summary.shards.empty() &&
           std::ranges::all_of(summary.shards, [&](const Shard& shard) { return (shard.*member).has_value(); });
  };
  switch (view) {
    case View::report:
      return summary.traffic || !summary.metrics.empty() ? "" : "report";
    case View::headers:
      return summary.traffic ? "" : "report";
    case View::groups:
      return in_shards(&Shard::groups) ? "" : "groups";
    case View::transactions:
      return in_shards(&Shard::transactions) ? "" : "transactions";
    case View::trace:
      return in_shards(&Shard::trace) ? "" : "trace";
    case View::findings:
      return in_shards(&Shard::findings) ? "" : "lint";
    case View::audit:
      break;
  }
  return summary.audit ? "" : "audit";
}

Status check_view(const Summary& summary, const RenderOptions& options) {
  if (const std::string_view missing = missing_analyzer(summary, options.view); !missing.empty())
    return {Failure::bad_argument, format_text("the summary was made without AnalyzerOptions::{}", missing)};
  if (options.audit_target.value_or(0) >= releases().size())
    return {Failure::bad_argument, "the audit's target is not an index into releases()"};
  return {};
}

bool has_details(const Shard& shard) { return shard.details && shard.groups && shard.transactions && shard.delays; }

bool has_network_details(const Summary& summary) {
  return summary.network && std::ranges::any_of(summary.shards, has_details);
}

/// Whether the view has a part for each shard.
bool shows_shards(const Summary& summary, View view) {
  if (view != View::report) return view != View::audit;
  return std::ranges::any_of(summary.shards, [](const Shard& shard) { return shard.findings || has_details(shard); });
}

std::vector<std::string> captures_of(const Summary& summary) {
  std::vector<std::string> names;
  names.reserve(summary.run.inputs.size());
  for (const capture::FileInfo& file : summary.run.inputs) names.push_back(file.name);
  return names;
}

// Fields

// JSON (report): `kparse merge` prints the same members. `.details`, `.guarantees` and `.consumerRacks` need
// `--details`. Lists such as `.apis` and `.topics` include replication traffic.
// JSON (lint): `.guarantees` appears if records were acknowledged.
void describe_shard(Fields& f, const Shard& shard, const RenderOptions& options, const Summary* whole) {
  if (options.view == View::groups) describe(f, shard.groups.value());
  if (options.view == View::transactions) describe(f, shard.transactions.value());
  if (options.view == View::trace) describe(f, shard.trace.value(), options.trace);
  if (options.view == View::findings) describe(f, shard.findings.value());
  if (options.view != View::report) return;
  if (shard.findings) describe_list(f, *shard.findings);
  if (has_details(shard) && shard.findings) describe(f, shard.findings->acknowledged);
  if (has_details(shard)) describe(f, details::Everything(shard, whole));
}

// JSON (report, metrics): For each metric of your own analyzers, by name, this lists the `key`, the `count` and the
// distribution of `values`.
void describe_metrics(Fields& f, const std::map<std::string, Metric>& metrics) {
  f.each("metrics", Nesting::map, metrics, [&](const auto& metric) {
    f.rows(metric.first, metric.second, [&](const auto& row) {
      f.text("key", row.first);
      f.count("count", row.second.count());
      f.percentiles("values", row.second);
    });
  });
}

// JSON (report, shards): This lists each merged summary's `captures`, `.findings`, `.guarantees` and `.details`. It
// appears if the summaries lacked the events that `kparse merge` needs to combine these results.
void describe_view(const Summary& summary, const RenderOptions& options, FieldVisitor& out) {
  const std::vector<std::string> captures = captures_of(summary);
  const InferredNames inferred(summary.inferred_names);
  InferredMarks marks(out, inferred);
  FieldVisitor& visitor = inferred.names.empty() ? out : marks;
  Fields f(visitor, captures);
  const bool report = options.view == View::report;
  if (options.view == View::audit) {
    const JudgedSummary judged(summary, options);
    describe(f, judged.audit);
    return describe(f, check_of(judged.audit, summary), summary.run);
  }
  describe(f, inferred);
  if (options.view == View::headers)
    return report::describe_header_view(f, report::Report(summary), options.required_headers);
  if (report && summary.traffic) describe(f, FullReport(summary));
  if (summary.shards.size() == 1) {
    Fields of_shard(visitor, summary.shards.front().captures);
    describe_shard(of_shard, summary.shards.front(), options, &summary);
  } else if (shows_shards(summary, options.view)) {
    f.rows("shards", summary.shards, [&](const Shard& shard) {
      Fields of_shard(visitor, shard.captures);
      of_shard.texts("captures", shard.captures);
      describe_shard(of_shard, shard, options, nullptr);
    });
    if (report && has_network_details(summary)) {
      details::describe_network(f, summary);
      f.limits({details::limit_of(summary.network.value())});
    }
  }
  if (report && !summary.metrics.empty()) describe_metrics(f, summary.metrics);
  if (options.view == View::findings) describe(f, check_of_findings(summary), summary.run);
}

// Text

/// Whether an empty result would wrongly suggest that all is well.
bool proves_nothing(const Summary& summary, const Shard& shard, View view) {
  if (view == View::report || !summary.run.analysed_nothing()) return false;
  if (view == View::groups) return shard.groups.value().groups.empty();
  return view != View::findings || shard.findings.value().findings.empty();
}

void compose_nothing_analysed(Page& page, const Summary& summary) {
  page.section("nothing");
  page.line(0, Style::plain, nothing_analysed_line(summary.run));
}

void compose_selection(Page& page, const CheckResult& check, const RunStats& run) {
  const std::string sentence = selection_sentence(check, run);
  if (sentence.empty()) return;
  page.section("selection");
  page.blank();
  page.line(0, Style::plain, sentence);
}

void compose_shard(Page& page, const Summary& summary, const Shard& shard, const RenderOptions& options) {
  if (proves_nothing(summary, shard, options.view)) return compose_nothing_analysed(page, summary);
  if (options.view == View::groups) compose(page, shard.groups.value(), options.all);
  if (options.view == View::transactions) compose(page, shard.transactions.value(), options.all);
  if (options.view == View::trace) compose(page, shard.trace.value(), options.trace, options.all);
  if (options.view == View::findings) {
    compose(page, Found{shard.findings.value(), shard.captures}, options.all, options.list_infos,
            check_of_findings(summary));
    if (const extract_mark::Marks marks = extract_mark::of_inputs(summary.run); marks.any())
      page.line(0, "Not all rules were applied, because the capture is {} by kparse extract.",
                marks.selected ? "a selection" : "redacted");
  }
  if (options.view != View::report) return;
  if (shard.findings && (summary.shards.size() > 1 || !summary.traffic))
    compose_top(page, Found{*shard.findings, shard.captures}, summary.run);
  if (!has_details(shard)) return;
  if (shard.findings && shard.findings->acknowledged.count > 0) {
    page.section("acknowledged");
    page.title("Acknowledged records");
    page.paragraph(what_held(shard.findings->acknowledged), 2);
  }
  compose(page, details::Everything(shard, summary.shards.size() == 1 ? &summary : nullptr));
}

void compose_shards(Page& page, const Summary& summary, const RenderOptions& options) {
  std::size_t number = 0;
  for (const Shard& shard : summary.shards) {
    page.section("shard");
    page.title(
        format_text("Shard {} of {}: {}", ++number, summary.shards.size(), printable(join_text(shard.captures, ", "))));
    compose_shard(page, summary, shard, options);
  }
  if (options.view != View::report || !has_network_details(summary)) return;
  details::compose_network(page, summary);
  compose_limits(page, {details::limit_of(summary.network.value())});
}

void compose_metrics(Page& page, const std::map<std::string, Metric>& metrics) {
  for (const auto& [name, metric] : metrics) {
    Table table({{printable(name)},
                 {"count", Align::right},
                 {"p50", Align::right},
                 {"p90", Align::right},
                 {"p99", Align::right},
                 {"max", Align::right}});
    for (const auto& [key, values] : metric)
      table.row({printable(key), human_count(values.count()), std::to_string(values.percentile(50)),
                 std::to_string(values.percentile(90)), std::to_string(values.percentile(99)),
                 std::to_string(values.max())});
    page.section("metric");
    page.blank();
    page.table(table, 0);
  }
}

void compose_audit(Page& page, const Summary& summary, const audit::Audit& audit) {
  if (!summary.run.analysed_nothing() || !audit.clients.empty()) {
    const CheckResult check = check_of(audit, summary);
    if (!check.doubt.empty()) {
      page.section("audit");
      page.paragraph(format_text("The result is {}: {}.",
                                 worst(audit) == audit::Verdict::refused ? "incomplete" : "inconclusive", check.doubt),
                     0);
    }
    compose(page, audit);
    return compose_selection(page, check, summary.run);
  }
  compose_nothing_analysed(page, summary);
  compose_blind(page, audit);
}

void compose_report(Page& page, const FullReport& all, const RenderOptions& options) {
  compose_verdict(page, all, options.selection, options.width);
  const bool tables_first = all.has_tables_first();
  if (tables_first) compose_tables(page, all);
  const std::vector<Shard>& shards = all.summary.shards;
  if (shards.size() == 1 && shards.front().findings) {
    compose_top(page, Found{*shards.front().findings, shards.front().captures}, all.summary.run);
  } else if (shards.size() == 1 && !options.without_findings.empty()) {
    page.section("findings");
    if (tables_first) page.blank();
    page.line(0, Style::plain, options.without_findings);
  }
  if (!tables_first) compose_tables(page, all);
  compose_footer(page, all);
}

/// What follows the traffic: the parts of the shards, and the metrics.
void compose_rest(Page& page, const Summary& summary, const RenderOptions& options) {
  if (summary.shards.size() == 1) {
    compose_shard(page, summary, summary.shards.front(), options);
  } else if (shows_shards(summary, options.view)) {
    compose_shards(page, summary, options);
  }
  if (options.view == View::report) compose_metrics(page, summary.metrics);
}

bool has_unnamed_topic(const TopicLabels& topics) {
  return std::ranges::any_of(topics.entries, [](const TopicLabels::Entry& topic) {
    const bool is_zero = topic.label.id.find_first_not_of('A') == std::string::npos;
    return topic.label.name.empty() && !is_zero;
  });
}

/// The report has its own note, and so has lint when it lists its infos.
bool needs_topic_id_note(const Shard& shard, const RenderOptions& options) {
  if (options.view == View::groups)
    return !shard.groups.value().groups.empty() && has_unnamed_topic(shard.groups.value().topics);
  if (options.view == View::transactions) {
    const txns::TxnsSeen& seen = shard.transactions.value();
    return !(seen.producers.empty() && seen.held.empty()) && has_unnamed_topic(seen.topics);
  }
  if (options.view == View::trace) return has_unnamed_topic(shard.trace.value().names);
  if (options.view != View::findings || options.all || options.list_infos) return false;
  const std::vector<Finding>& findings = shard.findings.value().findings;
  std::set<std::string_view> ids;
  for (const Finding& finding : findings)
    if (finding.rule->id == "KP-TOPIC-ID-UNKNOWN") ids.insert(finding.topic);
  return std::ranges::any_of(findings,
                             [&](const Finding& f) { return f.severity() > Severity::info && ids.contains(f.topic); });
}

void compose_topic_id_note(Page& page, const Summary& summary, const RenderOptions& options) {
  if (!summary.inferred_names.empty() && options.view != View::report) {
    page.blank();
    compose(page, InferredNames(summary.inferred_names));
  }
  if (std::ranges::none_of(summary.shards, [&](const Shard& shard) { return needs_topic_id_note(shard, options); }))
    return;
  page.blank();
  page.line(0, "Some topics are known only by id. --topic-ids FILE reads their names from kafka-topics --describe.");
}

void compose_headers(Page& page, const Summary& summary, const RenderOptions& options) {
  if (summary.run.analysed_nothing()) return compose_nothing_analysed(page, summary);
  report::Report traffic(summary);
  if (options.all) traffic.least_rows = SIZE_MAX;
  report::compose_header_view(page, traffic, options);
  compose(page, InferredNames(summary.inferred_names));
  compose_selection(page, check_of(traffic, report::check_required(traffic, options.required_headers)), summary.run);
}

void compose_view(const Summary& summary, const RenderOptions& options, BlockVisitor& visitor) {
  Page page(visitor);
  const bool report = options.view == View::report;
  if (options.view == View::audit) return compose_audit(page, summary, JudgedSummary(summary, options).audit);
  if (options.view == View::headers) return compose_headers(page, summary, options);
  if (report && summary.traffic) {
    FullReport all(summary);
    if (options.all) all.report.least_rows = SIZE_MAX;
    compose_report(page, all, options);
  }
  compose_rest(page, summary, options);
  compose_topic_id_note(page, summary, options);
  if (options.view == View::findings && !summary.run.analysed_nothing())
    compose_selection(page, check_of_findings(summary), summary.run);
}

// Formats

// JSON (lint): `--format ndjson` prints one finding on each line, and reports tables that became full on standard
// error.
void write_findings_ndjson(const Summary& summary, Output& out) {
  JsonRenderer json(out);
  const InferredNames inferred(summary.inferred_names);
  InferredMarks marks(json, inferred);
  for (const Shard& shard : summary.shards) {
    Fields f(marks, shard.captures);
    for (const Finding& finding : shard.findings.value().findings) f.object({}, [&] { describe(f, finding); });
  }
}

void write_html(const Summary& summary, const RenderOptions& options, Output& out) {
  FullReport all(summary);
  all.report.least_rows = options.all ? SIZE_MAX : html::max_rows;
  all.report.sparklines = false;
  Document text;
  Page page(text);
  compose_report(page, all, options);
  compose_rest(page, summary, options);
  html::write_report({.summary = summary,
                      .report = all.report,
                      .incidents = all.incidents ? &*all.incidents : nullptr,
                      .timeline = all.timeline ? &*all.timeline : nullptr,
                      .options = options,
                      .text = text},
                     out);
}

/// The default report is meant to be read at a glance, and ends by saying what --all adds.
Overflow overflow_of(const Summary& summary, const RenderOptions& options) {
  const bool default_report = options.view == View::report && !options.all && summary.traffic && summary.timeline &&
                              std::ranges::none_of(summary.shards, has_details);
  return default_report ? Overflow::drop : Overflow::split;
}

Status write_view(const Summary& summary, const RenderOptions& options, Output& out) {
  const bool findings = options.view == View::findings;
  if (options.format == Format::text) {
    TextRenderer text(out, options.color, options.width, overflow_of(summary, options));
    compose_view(summary, options, text);
  } else if (options.format == Format::json) {
    JsonRenderer json(out);
    json.begin_document();
    describe_view(summary, options, json);
    json.end(Nesting::object);
  } else if (options.format == Format::html && options.view == View::report && summary.traffic) {
    write_html(summary, options, out);
  } else if (options.format == Format::csv && (options.view == View::audit || options.view == View::headers)) {
    const std::vector<std::string> captures = captures_of(summary);
    CsvRenderer csv(out);
    const InferredNames inferred(summary.inferred_names);
    InferredMarks marks(csv, inferred, InferredMarks::As::column);
    Fields f(options.view == View::headers ? static_cast<FieldVisitor&>(marks) : csv, captures);
    if (options.view == View::audit)
      describe_lines(f, JudgedSummary(summary, options).audit);
    else
      report::describe_header_lines(f, report::Report(summary));
  } else if (options.format == Format::ndjson && findings) {
    write_findings_ndjson(summary, out);
  } else if (options.format == Format::sarif && findings) {
    std::vector<Found> runs;
    runs.reserve(summary.shards.size());
    const InferredNames inferred(summary.inferred_names);
    for (const Shard& shard : summary.shards) runs.push_back({shard.findings.value(), shard.captures, &inferred});
    write_sarif(out, runs, check_of_findings(summary));
  } else {
    return {Failure::bad_argument, "this view cannot be written in this format"};
  }
  out.flush();
  return {};
}

}  // namespace

Status render(const Summary& summary, const RenderOptions& options, Output& out) noexcept {
  return guarded([&] {
    Status status = check_view(summary, options);
    return status.ok() ? write_view(summary, options, out) : status;
  });
}

Status compose(const Summary& summary, const RenderOptions& options, BlockVisitor& visitor) noexcept {
  return guarded([&] {
    Status status = check_view(summary, options);
    if (status.ok()) compose_view(summary, options, visitor);
    return status;
  });
}

Status describe(const Summary& summary, const RenderOptions& options, FieldVisitor& visitor) noexcept {
  return guarded([&] {
    Status status = check_view(summary, options);
    if (status.ok()) describe_view(summary, options, visitor);
    return status;
  });
}

Status render_text(const Document& document, bool color, Output& out) noexcept {
  return render_text(document, color, 0, out);
}

Status render_text(const Document& document, bool color, std::size_t width, Output& out) noexcept {
  return guarded([&] {
    TextRenderer text(out, color, width);
    for (const Document::Section& section : document.sections)
      for (const Block& block : section.blocks) text.block(block);
    out.flush();
    return Status();
  });
}

CheckResult check_of_audit(const Summary& summary, const RenderOptions& options) {
  return check_of(JudgedSummary(summary, options).audit, summary);
}

}  // namespace kparse::analysis
