// SPDX-License-Identifier: MIT
#include "command/shared/lint_run.h"

#include <algorithm>

#include "analysis/findings/findings_out.h"
#include "base/support/format.h"
#include "checks/lint/engine/strictness.h"
#include "command/shared/finding_stream.h"
#include "kparse/analysis/rows.h"
#include "options/check_status.h"
#include "options/live_input.h"
#include "options/option_kinds.h"

namespace kparse::cli {
namespace {

/// Each filter may match some request, and yet no request match all of them. A capture may also have only responses.
bool selected_nothing(const RunStats& run) { return !run.unmatched.empty() || run.judged_requests == 0U; }

}  // namespace

void LintRun::add_options(OptionTable& table) {
  rules_.add(table);
  config_.add(table);
  add_text(table, {"--baseline", "FILE", "Hide the findings listed in FILE; --fail-on ignores them too", "Findings"},
           baseline_)
      .input([this] { return Paths{baseline_.empty() ? config_.baseline() : baseline_}; });
  add_text(table, {"--write-baseline", "FILE", "Save the findings to FILE, for use with --baseline", "Findings"},
           write_baseline_)
      .output()
      .updates = "--baseline";
  add_text(
      table,
      {"--fail-on", "SEVERITY",
       "Exit with status 1 on a finding of this severity or worse: error, warning, notice, info or never. Otherwise "
       "exit with 3 if too little was seen",
       "Findings"},
      fail_on_text_)
      .command_line_only();
  add_flag(table, "--allow-injected", allow_injected_,
           "With --fail-on, do not count the faults that kparse proxy injected", "Findings");
  add_flag(table, "--all", all_, "List every finding in text output (default: 5 per rule, and only a count of infos)",
           "Output");
}

int LintRun::load(Context& context, std::string_view command) {
  findings::Config config;
  if (!config_.load(context, config)) return status_usage;
  if (const int wrong = rules_.load(context, command, config, options_)) return wrong;
  fail_on_ = config.fail_on;
  if (fail_on_text_) {
    const auto parsed = findings::parse_fail_on(*fail_on_text_);
    if (!parsed)
      return usage_error(
          context, command,
          format_text("--fail-on: invalid severity '{}' (expected error, warning, notice, info or never)",
                      *fail_on_text_));
    fail_on_ = *parsed;
  }
  // A baseline that is being written is what there is, not what is new.
  const std::string& baseline = !baseline_.empty() || !write_baseline_.empty() ? baseline_ : config.baseline;
  if (!baseline.empty()) {
    if (const std::string wrong = known_.read(baseline); !wrong.empty()) {
      context.diagnostics.error(baseline, wrong);
      return status_input;
    }
  }
  if (write_baseline_ == "-") {
    context.diagnostics.error("", "--write-baseline needs a file name, because the findings go to standard output");
    return status_usage;
  }
  return status_done;
}

void LintRun::be_strict() { options_ = lint::strictly(std::move(options_)); }

bool LintRun::lists_infos() const noexcept { return !options_.select.empty() || fail_on_.at_least == Severity::info; }

bool LintRun::fails(const Findings& found) const {
  const std::optional<Severity> least = fail_on_.at_least;
  return least && std::ranges::any_of(found.findings, [&](const Finding& f) {
           return f.severity() >= *least && !(f.injected && allow_injected_);
         });
}

void LintRun::show(Context& context, Summary& summary, const FindingStream& stream) const {
  Findings& found = summary.shards.front().findings.value();
  found.known = std::erase_if(found.findings, [this](const Finding& f) { return known_.has(f); });
  const Severity least = fail_on_.at_least.value_or(Severity::warning);
  std::erase_if(found.undecided, [&](const Finding& f) {
    return known_.has(f) || f.severity() < least || (f.injected && allow_injected_);
  });
  if (context.options.format == Format::ndjson || context.rows != nullptr)
    for (const std::string& what : unsaid(found)) context.diagnostics.warning("", what);
  if (context.rows != nullptr) return (void)exit_status(describe_rows(summary, RowKind::findings, *context.rows));
  stream.omit_printed(found.findings);
  context.show(summary, {.view = View::findings, .all = all_, .list_infos = lists_infos()});
}

int LintRun::run(Context& context, const RecordOptions& records, const Analyze& analyze) {
  const Format format = context.options.format;
  const bool live = context.feed != nullptr;
  const bool streams =
      context.rows == nullptr && (format == Format::text || format == Format::ndjson) &&
      (live || (context.options.output_file.empty() && std::ranges::any_of(context.options.captures, is_pipe)));
  // Opened now, because a live capture drops the right to create it.
  FileOutput* const baseline = write_baseline_.empty() ? nullptr : context.files->open(write_baseline_, live);
  if (live && !write_baseline_.empty() && baseline == nullptr) return status_input;

  const auto needs_schemas = [](const std::string& id) { return find_rule(id) == find_rule("KP-SR-MISMATCH"); };
  if (records.values == nullptr && std::ranges::any_of(options_.select, needs_schemas))
    context.diagnostics.warning("", "KP-SR-MISMATCH checks nothing without --decode-values, --schemas or --registry");
  AnalyzerOptions analyzers{.report = false, .lint = options_, .records = records};
  analyzers.lint->streams = streams;
  // A single document or a baseline must cover the whole run, so only streamed output drops idle entries. A dropped
  // finding is printed again if it recurs. The names of topic ids and the tables of some rules are never dropped.
  if (live && streams && write_baseline_.empty()) analyzers.expires_after_ns = live_expiry_ns;
  Summary summary;
  const bool with_infos = all_ || lists_infos() || format == Format::ndjson;
  Cluster cluster;
  FindingStream stream(context, known_, cluster, with_infos ? Severity::info : Severity::notice);
  PipelineOptions options = context.options;
  if (streams) {
    analyzers.finding_listener = &stream;
    options.on_wait = [&stream](std::int64_t waited_ns) { stream.on_wait(waited_ns); };
    options.cluster = &cluster;
    options.output = &context.out;
  }
  const int status = exit_status(analyze(options, analyzers, summary));
  const bool ended_by_output = streams && !live && !context.out.wanted();
  if (status == status_usage || read_nothing(summary.run)) return status;  // "nothing found" would be said of nothing
  stream.release();
  note_ending(context, summary.run);
  if (format == Format::text && (stream.printed() || live)) context.out.write("\n");
  known_.name_topics(summary.topic_names);
  const Findings& found = summary.shards.front().findings.value();
  // Before show() removes the findings that the earlier baseline has.
  if (baseline != nullptr) {
    std::vector<Finding> accepted = found.findings;
    accepted.insert(accepted.end(), found.undecided.begin(), found.undecided.end());
    baseline->write(findings::baseline_text(accepted));
    if (ended_by_output) context.files->mark_incomplete("the output was closed before the end of the input");
    if (baseline->would_replace() && !live && selected_nothing(summary.run))
      context.files->mark_incomplete("no request was selected");
  }
  show(context, summary, stream);
  // A finding that was printed counts even if it has expired since.
  const bool failed = fails(found) || (found.left_out > 0 && stream.worst(!allow_injected_) >= fail_on_.at_least);
  if (!fail_on_.at_least) return status;
  const Check check{.failed = failed,
                    .doubt = ended_by_output ? "the output was closed before the end of the input"
                                             : check_of_findings(summary).doubt};
  return check_status(context, check, status);
}

}  // namespace kparse::cli
