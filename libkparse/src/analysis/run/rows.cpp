// SPDX-License-Identifier: MIT
#include "kparse/analysis/rows.h"

#include <algorithm>

#include "analysis/common/inferred_names.h"
#include "analysis/findings/findings_out.h"
#include "analysis/frames/frame_row.h"
#include "analysis/records/batch_listing.h"
#include "analysis/records/record_rows.h"
#include "analysis/render/guard.h"
#include "analysis/timeline/timeline_view.h"
#include "kparse/analysis/summary.h"

namespace kparse::analysis {

Status describe_columns(RowKind kind, FieldVisitor& visitor) noexcept {
  return guarded([&] {
    const std::vector<std::string> captures;
    const InferredNames none;
    InferredMarks marks(visitor, none, InferredMarks::As::column);
    Fields f(kind == RowKind::frames ? visitor : marks, captures);
    if (kind == RowKind::records) RecordRows::describe_typed_columns(visitor);
    if (kind == RowKind::batches) BatchRows::describe_columns(visitor);
    if (kind == RowKind::frames) describe_typed_columns(f);
    if (kind == RowKind::timeline) timeline::describe_columns(f);
    if (kind == RowKind::findings) {
      Finding finding;
      finding.rule = rule_catalogue().front();
      finding.places.emplace_back();
      f.object({}, [&] { describe(f, finding, true); });
    }
    return Status();
  });
}

Status describe_rows(const Summary& summary, RowKind kind, FieldVisitor& visitor) noexcept {
  return guarded([&]() -> Status {
    const InferredNames inferred(summary.inferred_names);
    InferredMarks marks(visitor, inferred, InferredMarks::As::column);
    if (kind == RowKind::timeline && summary.timeline && summary.traffic) {
      const std::vector<std::string> captures;
      Fields f(marks, captures);
      const report::Report report(summary);
      timeline::describe_rows(f, timeline::View(summary, report));
      return {};
    }
    const auto has_findings = [](const Shard& shard) { return shard.findings.has_value(); };
    if (kind != RowKind::findings || summary.shards.empty() || !std::ranges::all_of(summary.shards, has_findings))
      return {Failure::bad_argument, "the summary does not have these rows"};
    for (const Shard& shard : summary.shards) {
      Fields f(marks, shard.captures);
      for (const Finding& finding : shard.findings.value().findings) f.object({}, [&] { describe(f, finding, true); });
    }
    return {};
  });
}

}  // namespace kparse::analysis
