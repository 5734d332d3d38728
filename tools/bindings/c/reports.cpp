// SPDX-License-Identifier: MIT
// Summaries: making, saving, merging and rendering them.
#include <algorithm>

#include "analysis/pipeline/not_seen.h"
#include "analysis/render/csv_renderer.h"
#include "analysis/render/json_renderer.h"
#include "analysis/sheets/tables.h"
#include "base/support/format.h"
#include "base/support/url.h"
#include "bindings/c/invocation.h"
#include "bindings/c/summary.h"
#include "kparse/analysis/inputs.h"
#include "options/option_kinds.h"
#include "options/separate_analyses.h"

using namespace kparse;
using namespace kparse::c;

namespace {

/// `work` gets the loaded setup and returns an exit status.
Result run_report(const char* const* paths, const char* const* options, const Callbacks& callbacks, bool separate,
                  const std::function<int(const cli::ReportSetup&, cli::Context&)>& work) {
  ReportInvocation report;
  Invocation& call = report.call;
  if (const int wrong = call.parse(words_of(options))) return call.take_result(wrong);
  if (const int wrong = call.set_captures(words_of(paths))) return call.take_result(wrong);
  call.options().separate = separate;
  return run_stoppable(call, callbacks, [&] {
    return call.take_result(call.run([&](cli::Context& context) {
      const int wrong = report.setup.load(context);
      return wrong != 0 ? wrong : work(report.setup, context);
    }));
  });
}

Result merge_saved(std::span<const kparse_saved> saved, Invocation& call, kparse_summary& made) {
  if (const int wrong = call.prepare()) return call.take_result(wrong);
  std::vector<Part> parts;
  for (const kparse_saved& file : saved) {
    if (file.name == nullptr || (file.bytes == nullptr && file.size > 0)) return null_argument();
    Part& part = parts.emplace_back();
    part.name = url::shown_argument(file.name);
    Status status = load_part({static_cast<const char*>(file.bytes), file.size}, part);
    if (!status.ok()) return result_of({status.failure, part.name + ": " + status.detail});
    made.view.selection = part.selection;
    made.view.lint_words = part.lint_words;
    made.view.frames_words = part.frames_words;
    if (!part.summary.timeline) made.view.without_findings = cli::brief_report_note;
  }
  const Status status =
      merge_parts_named(std::move(parts), call.options().topic_ids, made.summary, call.options().stop);
  if (!status.ok()) return result_of(status);
  cli::Diagnostics& diagnostics = call.context().diagnostics;
  for (const NotSeen& entry : made.summary.run.merged.missing) diagnostics.warning("", "not seen: " + entry.message);
  for (const std::string& sentence : made.summary.run.unmatched) diagnostics.warning("", sentence);
  return call.take_result(cli::status_done);
}

template <class Renderer>
Result render_table(const Summary& summary, std::string_view name) {
  const sheets::TableKind* const kind = sheets::find_table(View::report, name);
  if (kind == nullptr)
    return {KPARSE_BAD_ARGUMENT,
            format_text("the table must be one of {}", join_text(sheets::table_names(View::report), ", "))};
  if (!kind->is_in(summary)) return {KPARSE_BAD_ARGUMENT, format_text("a brief report has no {}", name)};
  StringOutput out;
  Renderer renderer(out);
  std::vector<std::string> warnings;
  Result result = result_of(sheets::TableWriter(*kind, renderer, false).add(summary, warnings));
  for (const std::string& warning : warnings) result.warnings += warning + '\n';
  out.flush();
  result.data = out.text();
  return result;
}

}  // namespace

kparse_result* kparse_analyze(const char* const* paths, const char* const* options, const kparse_callbacks* callbacks,
                              kparse_summary** summary) {
  const Callbacks own(callbacks);
  return entry(summary, [&](auto& made) {
    return run_report(paths, options, own, false, [&](const cli::ReportSetup& setup, cli::Context& context) {
      made = std::make_unique<kparse_summary>();
      made->view = setup.view();
      const int status = setup.analyze(context, context.options.captures, made->summary);
      for (const std::string& sentence : made->summary.run.unmatched) context.diagnostics.warning("", sentence);
      if (read_nothing(made->summary.run)) made.reset();
      return status;
    });
  });
}

kparse_result* kparse_separate_html(const char* const* paths, const char* const* options,
                                    const kparse_callbacks* callbacks) {
  const Callbacks own(callbacks);
  return entry([&] {
    return run_report(paths, options, own, true, [](const cli::ReportSetup& setup, cli::Context& context) {
      return cli::write_overview(context, setup, Format::html, [&](const Summary& summary, int status) {
        for (const std::string& sentence : summary.run.unmatched) context.diagnostics.warning("", sentence);
        return status;
      });
    });
  });
}

kparse_result* kparse_save(const char* const* paths, const char* const* options, const kparse_callbacks* callbacks) {
  const Callbacks own(callbacks);
  return entry([&] {
    return run_report(paths, options, own, false, [](const cli::ReportSetup& setup, cli::Context& context) {
      Part part;
      const int status = setup.analyze(context, part);
      if (status != cli::status_usage) (void)cli::exit_status(save_part(part, context.out));
      return status;
    });
  });
}

kparse_result* kparse_merge(const kparse_saved* saved, size_t count, const char* const* options,
                            const kparse_callbacks* callbacks, kparse_summary** summary) {
  const Callbacks own(callbacks);
  return entry(summary, [&](auto& made) {
    if (saved == nullptr && count > 0) return null_argument();
    made = std::make_unique<kparse_summary>();
    Invocation call(cli::Takes::topic_ids,
                    [&](cli::OptionTable& table) { cli::add_flag(table, "--all", made->view.all, "List every row"); });
    if (const int wrong = call.parse(words_of(options))) return call.take_result(wrong);
    return run_stoppable(call, own, [&] { return merge_saved({saved, count}, call, *made); });
  });
}

kparse_result* kparse_summary_render(const kparse_summary* summary, const char* format) {
  return entry([&]() -> Result {
    if (summary == nullptr || format == nullptr) return null_argument();
    const std::string_view name = format, table = name.substr(name.find(':') + 1);
    if (name.starts_with("csv:")) return render_table<CsvRenderer>(summary->summary, table);
    if (name.starts_with("ndjson:")) return render_table<JsonRenderer>(summary->summary, table);
    for (const Format known : {Format::json, Format::text, Format::html}) {
      if (cli::name_of(known) != format) continue;
      RenderOptions how = summary->view;
      how.format = known;
      StringOutput out;
      Result result = result_of(render(summary->summary, how, out));
      result.data = out.text();
      return result;
    }
    return {KPARSE_BAD_ARGUMENT, "the format must be json, text, html, csv:TABLE or ndjson:TABLE"};
  });
}

kparse_result* kparse_summary_rename(kparse_summary* summary, const char* from, const char* to) {
  return entry([&]() -> Result {
    if (summary == nullptr || from == nullptr || to == nullptr) return null_argument();
    const std::string old = from, folder = old + '/';
    const auto rename = [&](std::string& name) {
      if (name == old || name.starts_with(folder)) name.replace(0, old.size(), to);
    };
    for (capture::FileInfo& file : summary->summary.run.inputs) rename(file.name);
    for (Shard& shard : summary->summary.shards) std::ranges::for_each(shard.captures, rename);
    explain(summary->summary.run);
    return {};
  });
}

void kparse_summary_free(kparse_summary* summary) { delete summary; }

kparse_result* kparse_find_config() {
  return entry([]() -> Result {
    Invocation call(cli::Takes::nothing);
    call.context().out.write(cli::search_config(call.context().diagnostics));
    return call.take_result(cli::status_done);
  });
}

kparse_result* kparse_find_hosts(const char* const* paths) {
  return entry([&] {
    Invocation call(cli::Takes::nothing);
    if (const int wrong = call.set_captures(words_of(paths))) return call.take_result(wrong);
    return call.take_result(call.run([](cli::Context& context) {
      JsonRenderer json(context.out);
      int status = cli::status_done;
      for (const std::string& file : context.options.captures) {
        CapturingHost host;
        const Status found = find_capturing_host(file, host);
        if (found.failure == Failure::unreadable_input) context.diagnostics.error("", found.message());
        status = std::max(status, cli::exit_status(found));
        json.begin({}, Nesting::object);
        json.field({"file", FieldType::text, std::string_view(file)});
        json.field(
            {"host", FieldType::text, host.address.empty() ? ResultField::Value() : std::string_view(host.address)});
        json.field({"tcp", FieldType::boolean, host.has_tcp});
        json.end(Nesting::object);
      }
      return status;
    }));
  });
}
