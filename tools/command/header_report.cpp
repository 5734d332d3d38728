// SPDX-License-Identifier: MIT
#include "command/header_report.h"

#include "analysis/report/report.h"
#include "common/commands/check_status.h"
#include "kparse/analysis/pipeline.h"

namespace kparse::cli {
namespace {

int check_required_headers(Context& context, const Summary& summary, const report::Report& traffic,
                           const std::vector<std::string>& required, int status) {
  Check check{.option = "--require"};
  for (const std::string& name : required) {
    const report::RequiredHeader result = report::check_required(traffic, name);
    if (!result.lacks.empty()) check.failure = "a record without a required header";
    if (check.doubt.empty()) check.doubt = result.doubt;
    if (context.options.format != Format::csv) continue;
    for (const report::RequiredHeader::Lack& lack : result.lacks)
      context.diagnostics.warning("--require", sentence_of(result, lack));
  }
  return check_status(context, check, summary.run, status);
}

}  // namespace

int report_headers(Context& context, HeaderSetup& headers, const std::vector<std::string>& required, bool all) {
  const bool csv = context.options.format == Format::csv;
  PipelineOptions reading = context.options;
  reading.warns_of_not_seen = csv;  // Text and JSON say it themselves.
  const AnalyzerOptions analyzers{.records = context.options.record_options(headers.decoder()),
                                  .headers = &headers.names,
                                  .infer_names = true,
                                  .filters_only_records = true};
  Summary summary;
  const int status = exit_status(Pipeline(reading, analyzers).run(context.options.captures, summary));
  if (status == status_usage || read_nothing(summary.run)) return status;
  if (!csv)
    for (const std::string& sentence : summary.run.unmatched) context.diagnostics.warning("", sentence);
  context.show(summary, {.view = View::headers, .all = all, .required_headers = required});
  if (!csv && required.empty()) return status;
  const report::Report traffic(summary);
  if (csv)
    for (const TableLimit& limit : traffic.full) context.diagnostics.warning("", report::not_seen(limit));
  return required.empty() ? status : check_required_headers(context, summary, traffic, required, status);
}

}  // namespace kparse::cli
