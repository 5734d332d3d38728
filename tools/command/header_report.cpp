// SPDX-License-Identifier: MIT
#include "command/header_report.h"

#include "analysis/report/headers/section_fates.h"
#include "analysis/report/missing_records.h"
#include "analysis/report/report.h"
#include "base/support/format.h"
#include "kparse/analysis/pipeline.h"
#include "options/check_status.h"
#include "options/suggested_options.h"

namespace kparse::cli {
namespace {

int check_required_headers(Context& context, const report::Report& traffic, const RenderOptions& view, int status) {
  const std::vector<report::RequiredHeader> required = report::check_required(traffic, view.required_headers);
  Check check{.option = "--require", .doubt = report::check_of(traffic, required).doubt};
  for (const report::RequiredHeader& result : required) {
    if (!result.lacks.empty()) check.failed = true;
    if (context.options.format != Format::csv || result.lacks.empty()) continue;
    for (const report::RequiredHeader::Lack& lack : result.lacks)
      context.diagnostics.warning("--require", sentence_of(result, lack));
    const report::MissingRecords missing = report::missing_records(traffic, result, view);
    for (const auto& command : missing.commands)
      context.diagnostics.warning("--require", format_text("{} {}", missing.introduction, join_text(command, " ")));
  }
  return check_status(context, check, status);
}

}  // namespace

int report_headers(Context& context, HeaderSetup& headers, const std::vector<std::string>& required, bool all,
                   const OptionTable& typed) {
  const bool csv = context.options.format == Format::csv;
  PipelineOptions reading = context.options;
  reading.warns_of_not_seen = csv;  // Text and JSON say it themselves.
  const AnalyzerOptions analyzers{.records = context.options.record_options(headers.decoder()),
                                  .headers = &headers.names,
                                  .infer_names = true,
                                  .filters_only_records = true,
                                  .header_copies = !csv,
                                  .required_headers = required,
                                  .header_fates = true};
  Summary summary;
  const int status = exit_status(Pipeline(reading, analyzers).run(context.options.captures, summary));
  if (status == status_usage || read_nothing(summary.run)) return status;
  note_ending(context, summary.run);
  if (!csv)
    for (const std::string& sentence : summary.run.unmatched) context.diagnostics.warning("", sentence);
  const RenderOptions view{.view = View::headers,
                           .all = all,
                           .selection = options_to_repeat(typed, *make_records_command()),
                           .required_headers = required,
                           .capture_words = captures_to_repeat(typed)};
  context.show(summary, view);
  if (!csv && required.empty()) return status;
  const report::Report traffic(summary);
  if (csv) {
    for (const TableLimit& limit : traffic.full) context.diagnostics.warning("", report::not_seen(limit));
    if (const std::string fates = report::fates_sentence(traffic); !fates.empty())
      context.diagnostics.warning("", fates);
  }
  return required.empty() ? status : check_required_headers(context, traffic, view, status);
}

}  // namespace kparse::cli
