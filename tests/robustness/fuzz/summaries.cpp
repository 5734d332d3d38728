// SPDX-License-Identifier: MIT
#include "summaries.h"

#include <algorithm>
#include <cstdint>
#include <iostream>

#include "analysis/findings/report_form.h"
#include "paper.h"

namespace kparse::fuzz {
namespace {

using analysis::Format;
using analysis::Summary;
using analysis::View;

bool has_results(const Summary& summary, View view) {
  const auto in_shards = [&summary](auto member) {
    return !summary.shards.empty() &&
           std::ranges::all_of(summary.shards, [member](const auto& shard) { return (shard.*member).has_value(); });
  };
  if (view == View::report) return summary.traffic || !summary.metrics.empty();
  if (view == View::groups) return in_shards(&analysis::Shard::groups);
  if (view == View::transactions) return in_shards(&analysis::Shard::transactions);
  if (view == View::trace) return in_shards(&analysis::Shard::trace);
  return view == View::findings ? in_shards(&analysis::Shard::findings) : summary.audit.has_value();
}

bool has_format(const Summary& summary, View view, Format format) {
  if (format == Format::html) return view == View::report && summary.traffic;
  if (format == Format::ndjson || format == Format::sarif) return view == View::findings;
  return format == Format::csv ? view == View::audit : format != Format::markdown;
}

std::string render_one(const Summary& summary, const analysis::RenderOptions& options) {
  analysis::StringOutput out;
  const analysis::Status status = render(summary, options, out);
  if (!has_results(summary, options.view) || !has_format(summary, options.view, options.format)) {
    KPARSE_HOLDS(status.failure == analysis::Failure::bad_argument);
    return {};
  }
  KPARSE_HOLDS(status.ok());
  if (options.format == Format::json || options.format == Format::sarif) KPARSE_HOLDS(is_json(out.text()));
  return out.text();
}

/// The trace view takes time for each record, and a range of a few bytes can stand for billions.
bool trace_is_short(const Summary& summary) {
  std::uint64_t records = 0;
  for (const analysis::Shard& shard : summary.shards) {
    if (!shard.trace) continue;
    const auto& trace = *shard.trace;
    for (const auto& written : trace.written) records += written.count;
    for (const auto& read : trace.read) records += static_cast<std::uint64_t>(read.to - read.from) + 1;
  }
  return records <= 100'000;
}

}  // namespace

analysis::RunStats one_capture() {
  analysis::RunStats run;
  run.inputs.emplace_back().name = "fuzz.pcap";
  run.connections.kafka = 1;
  return run;
}

std::string render_all(const Summary& summary, bool with_trace) {
  std::string text;
  for (const View view : {View::report, View::groups, View::transactions, View::trace, View::findings, View::audit}) {
    if (view == View::trace && !with_trace) continue;
    for (const Format format :
         {Format::text, Format::json, Format::ndjson, Format::csv, Format::sarif, Format::markdown, Format::html})
      text += render_one(summary, {.view = view, .format = format});
    text += render_one(summary, {.view = view, .color = true, .all = true});
  }
  return text;
}

std::string stored(const Summary& summary) {
  analysis::StringOutput out;
  KPARSE_HOLDS(summary.serialize(out).ok());
  return out.text();
}

Summary stored_and_loaded(const Summary& summary) {
  Summary loaded;
  const analysis::Status status = loaded.deserialize(stored(summary));
  if (!status.ok()) std::cerr << status.message() << '\n';
  KPARSE_HOLDS(status.ok());
  return loaded;
}

/// Older summaries may have bytes of records, which are not stored again.
static void remove_record_bytes(Summary& summary) {
  analysis::remove_content(summary);
  for (analysis::Shard& shard : summary.shards) {
    if (!shard.trace) continue;
    std::size_t number = 0;
    for (std::string& mark : shard.trace->marks) mark = '#' + std::to_string(++number);
  }
}

void summary(Bytes input) {
  Summary loaded;
  if (const analysis::Status status = loaded.deserialize(text(input)); !status.ok()) {
    KPARSE_HOLDS(status.failure == analysis::Failure::bad_summary);
    return;
  }
  const bool with_trace = trace_is_short(loaded);
  (void)render_all(loaded, with_trace);
  remove_record_bytes(loaded);
  KPARSE_HOLDS(render_all(stored_and_loaded(loaded), with_trace) == render_all(loaded, with_trace));
  KPARSE_HOLDS(loaded.merge(Summary(loaded)).ok());
  (void)render_all(stored_and_loaded(loaded), with_trace);
}

}  // namespace kparse::fuzz
