// SPDX-License-Identifier: MIT
// kparse merge: one report from saved summaries.
#include <algorithm>
#include <memory>

#include "base/support/format.h"
#include "command/has_result.h"
#include "command/incident_gate.h"
#include "command/shared/byte_input.h"
#include "command/table_option.h"
#include "options/check_status.h"
#include "options/option_kinds.h"
#include "options/output_guard.h"
#include "options/report_setup.h"
#include "platform/files.h"

namespace kparse::cli {
namespace {

class MergeCommand final : public Command {
 public:
  [[nodiscard]] CommandInfo info() const override {
    return {.summary = "Join summaries that report --save wrote into one report",
            .examples =
                "kparse report --shard 0/2 --save a.kps big.pcap\n"
                "kparse report --shard 1/2 --save b.kps big.pcap\n"
                "kparse merge a.kps b.kps\n"
                "kparse merge --format html -o report.html summaries/\n",
            .formats = {Format::text, Format::json, Format::html, Format::csv},
            .takes = Takes::topic_ids | Takes::budget,
            .arguments = "FILE...",
            .short_help = "--output --format --all --details --table --fail-on-incident"};
  }

  void declare(OptionTable& table) override {
    table_ = &table;
    add_repeated(table, {"FILE", "", "A saved summary, a directory of them, or - for standard input"},
                 append_to(files_))
        .input([this] { return with_files_inside(files_); });
    add_flag(table, "--brief", brief_, "Print only the counts, without incidents, findings or the timeline", "Output");
    add_flag(table, "--details", details_,
             "Fail unless the summaries were saved with report --details. Without it, these sections are shown if they "
             "were saved",
             "Output");
    add_flag(table, "--all", all_, "List every table row and header name, not only the first few", "Output");
    add_flag(table, "--lint,!--no-lint", lint_,
             "Include lint findings (default: if they were saved, except with --brief)", "Output");
    add_max_lag(table, max_lag_ns_);
    csv_.declare(table, View::report);
    gate_.declare(table);
  }

  std::string check_arguments(CommonOptions& options) override {
    if (std::string wrong = csv_.check(options); !wrong.empty()) return wrong;
    if (std::ranges::count(files_, "-") > 0 && std::ranges::count(options.topic_id_files, "-") > 0)
      return "- (standard input) can be given only once";
    return files_.empty() ? "missing saved summaries; kparse report --save FILE writes them" : gate_.check(files_);
  }

  [[nodiscard]] ResultTraits result_traits() const noexcept override { return {.cover_any_traffic = true}; }

  int run(Context& context) override {
    std::vector<Part> parts;
    gate_.explain_missing_files(context, files_);
    const bool read_all_parts = read_parts(context, parts);
    if (parts.empty()) return status_input;
    for (Part& part : parts)
      if (const std::string wrong = trim(part); !wrong.empty()) return usage_error(context, "merge", wrong);
    if (table_->was_given("--memory-budget"))
      for (Part& part : parts) part.summary.run.memory_budget = context.options.memory_budget;
    const RenderOptions how{.all = all_,
                            .without_findings = parts.front().summary.timeline ? "" : brief_report_note,
                            .selection = parts.front().selection,
                            .lint_words = parts.front().lint_words,
                            .frames_words = parts.front().frames_words};
    Summary summary;
    const Status status = merge_parts_named(std::move(parts), context.options.topic_ids, summary, context.options.stop);
    if (status.failure == Failure::bad_argument || status.failure == Failure::bad_summary) {
      context.diagnostics.error("", status.message());
      return status_input;
    }
    (void)exit_status(status);
    summary.run.unreadable = summary.run.unreadable || !read_all_parts;
    note_ending(context, summary.run);
    context.diagnostics.on_read(summary.run, has_decrypted_traffic(summary));
    if (summary.observations && max_lag_ns_ > 0) summary.observations->max_lag_ns = max_lag_ns_;
    warn_of_unmatched(context, summary);
    for (const NotSeen& entry : summary.run.merged.missing)
      if (context.options.format != Format::csv) context.diagnostics.warning("", "not seen: " + entry.message);
    csv_.show(context, summary, how);
    return gate_.status_for(context, summary, read_all_parts ? status_done : status_input);
  }

 private:
  static bool has_decrypted_traffic(const Summary& summary) {
    return summary.traffic &&
           std::ranges::any_of(summary.traffic->tls.by_key, [](const auto& row) { return row.second.opened > 0; });
  }

  /// Returns why the file cannot be used, or "".
  static std::string read_part(const std::string& name, Part& part) {
    const InputFile in = open_input(name);
    if (!in) return platform::error_text();
    // A capture that was named by mistake may be huge.
    std::string bytes(32, '\0');
    bytes.resize(std::fread(bytes.data(), 1, bytes.size(), in.get()));
    if (std::ferror(in.get()) != 0 || (starts_part(bytes) && !read_all(in.get(), bytes))) return platform::error_text();
    const Status status = load_part(bytes, part);
    if (status.failure != Failure::bad_summary) (void)exit_status(status);
    return std::string(status.message());
  }

  /// Replaces each directory by the files in it that are not hidden.
  void expand_directories(Context& context) {
    std::vector<std::string> files;
    for (const std::string& name : files_) {
      if (!platform::is_folder(name)) {
        files.push_back(name);
        continue;
      }
      const platform::FolderListing listing = platform::list_folder(name);
      files.insert(files.end(), listing.paths.begin(), listing.paths.end());
      if (listing.error.empty() && !listing.paths.empty()) continue;
      context.diagnostics.error(name, listing.error.empty() ? "the directory has no files" : listing.error);
    }
    files_ = std::move(files);
  }

  /// False if any file had to be left out.
  bool read_parts(Context& context, std::vector<Part>& parts) {
    expand_directories(context);
    for (const std::string& name : files_) {
      Part& part = parts.emplace_back();
      part.name = name == "-" ? "standard input" : name;
      const std::string why = read_part(name, part);
      if (why.empty()) continue;
      context.diagnostics.error(part.name, why);
      parts.pop_back();
    }
    return context.diagnostics.errors() == 0;
  }

  /// Removes what was not asked for. Returns what the part lacks, or "".
  std::string trim(Part& part) const {
    Summary& summary = part.summary;
    const bool lint_given = table_->was_given("--lint");
    if (!summary.traffic) return part.name + " has no report";
    if (!csv_.kind().is_in(summary)) return format_text("{} was saved without the {}", part.name, csv_.kind().name);
    for (Shard& shard : summary.shards) {
      if (details_ && !shard.details) return part.name + " was saved without --details";
      if (lint_ && !shard.findings) return part.name + " was saved without findings";
      if (lint_given ? !lint_ : brief_) shard.findings.reset();
      if (brief_ && !details_)
        shard = {.captures = shard.captures,
                 .groups = {},
                 .transactions = {},
                 .trace = {},
                 .delays = {},
                 .details = {},
                 .findings = shard.findings};
    }
    if (!brief_) return "";
    summary.timeline.reset();
    summary.observations.reset();
    if (!details_) summary.network.reset();
    return "";
  }

  const OptionTable* table_ = nullptr;
  std::int64_t max_lag_ns_ = 0;
  IncidentGate gate_;
  TableOption csv_;
  std::vector<std::string> files_;
  bool brief_ = false, details_ = false, all_ = false, lint_ = false;
};

}  // namespace

std::unique_ptr<Command> make_merge_command() { return std::make_unique<MergeCommand>(); }

}  // namespace kparse::cli
