// SPDX-License-Identifier: MIT
// The kparse command: finds the command, has its options parsed, runs it, and turns what happened into an exit status.

#include <algorithm>
#include <cstdio>
#include <cstdlib>
#include <exception>
#include <memory>
#include <new>
#include <string>
#include <vector>

#include "base/support/format.h"
#include "capture/file/archive_index.h"
#include "capture/file/fixed_sizes.h"
#include "options/habits.h"
#include "options/check_status.h"
#include "options/command.h"
#include "options/command_line.h"
#include "command/help.h"
#include "options/inputs.h"
#include "options/live_input.h"
#include "options/option_kinds.h"
#include "options/output_guard.h"
#include "options/result_name.h"
#include "options/topic_id_files.h"
#include "options/usage.h"
#include "command/version.h"
#include "base/wire/cpu.h"
#include "platform/files.h"
#include "platform/process/environment.h"
#include "platform/process/interrupt.h"
#include "platform/process/large_heap.h"
#include "process/memory_file.h"
#include "platform/process/terminal.h"
#include "process/words.h"
#include "analysis/render/text.h"
#include "base/support/url.h"

namespace kparse::cli {
namespace {

/// Prints a text that isn't a command's result.
int say(std::string_view text, bool may_page = false) {
  Diagnostics diagnostics;
  FileOutput out(diagnostics);
  if (!out.open("")) return status_input;
  if (may_page) out.allow_pager();
  platform::handle_interrupts();
  out.write(text);
  return out.commit() ? status_done : status_input;
}

std::string help_for(const CommandSpec& spec, int fd) { return help_text(spec, platform::terminal_size(fd).columns); }

int say_version(const std::vector<std::string>& args) {
  std::string format = "text";
  for (std::size_t i = 0; i < args.size(); ++i) {
    if (args[i] == "--version" || args[i] == "-V") continue;
    if (args[i] == "--format" && i + 1 < args.size()) {
      format = args[++i];
    } else if (args[i].starts_with("--format=")) {
      format = args[i].substr(9);
    } else {
      return usage("", format_text("'{}' does not go with --version", url::shown_argument(args[i])));
    }
  }
  if (format == "json") return say(version_json());
  if (format != "text") return usage("", invalid_value("--format", url::shown_argument(format), "text or json"));
  return say(version_text());
}

bool has_template(const OptionTable& table) {
  return std::ranges::any_of(table.rows, [](const Option& row) { return row.name() == "--template" && !row.given.empty(); });
}

/// Commands that write bytes or scripts have at most one format.
bool is_for_reading(const CommandInfo& info) { return info.formats.size() > 1; }

/// An option that other commands have is no typing error, so they are named in place of a similar spelling.
std::string with_other_commands(const std::string& error) {
  std::string_view rest = error;
  if (!take_prefix(rest, "unknown option '")) return error;
  const std::string_view typed = take_while(rest, [](char c) { return c != '\''; });
  if (rest != "'" && !(rest.ends_with('?') && typed.starts_with("--"))) return error;
  std::vector<std::string_view> owners;
  for (const CommandRow& row : command_table()) {
    const auto command = row.make();
    CommonOptions options;
    OptionTable table;
    declare_options(table, *command, options);
    if (std::ranges::any_of(table.rows, [typed](const Option& option) { return option.listed && std::ranges::count(option.spellings(), typed) > 0; }))
      owners.push_back(row.name);
  }
  return owners.empty() ? error : format_text("unknown option '{}'; commands that have it: {}", typed, join_text(owners, ", "));
}

ResultFiles* unfinished = nullptr;  ///< for an end without destructors

/// Reads the pipes that must be read twice into memory, among other things.
PreparedInputs prepare_captures(CommonOptions& options, const Command& command, Diagnostics& diagnostics) {
  if (options.captures.empty()) return {};
  const bool were_pipes = std::ranges::all_of(options.captures, is_pipe);
  const PreparedInputs inputs = prepare_inputs(options, &command, diagnostics);
  // Ctrl-C has ended the pipe, and must not end the analysis of its copy. A second one ends the process.
  if (were_pipes && platform::stopped_by_keyboard() && std::ranges::none_of(options.captures, is_pipe)) options.stop = nullptr;
  return inputs;
}

int run_command(const CommandRow& row, std::vector<std::string> args) {
  const std::string name(row.name);
  const auto command = row.make();
  const CommandInfo info = command->info();
  CommonOptions options;
  // KPARSE_SHORT_CUTS=off disables all fast paths. To measure what one layer's fast path gains, turn off short_cut or
  // short_cuts in that layer's options instead, and compare the least CPU time of at least five interleaved runs.
  if (const char* asked = std::getenv("KPARSE_SHORT_CUTS")) options.short_cuts = std::string_view(asked) != "off";
  if (const char* cpu = std::getenv("KPARSE_CPU"); cpu && std::string_view(cpu) == "baseline") use_baseline_cpu();
  OptionTable table;
  declare_options(table, *command, options);

  const bool has_dashes = std::ranges::count(args, "--") > 0;
  command->take_arguments(args);
  const ParsedLine line = parse_command_line(table, args);
  if (const std::string& wrong = line.error; !wrong.empty()) {
    const bool lacks_dashes = info.arguments.ends_with("[-- COMMAND...]") && wrong.starts_with("unknown") && !wrong.ends_with("?") && !has_dashes;
    return usage(name, lacks_dashes ? wrong + "; put -- before a command to run" : with_other_commands(wrong));
  }
  if (line.wants_help && std::ranges::count(args, "-h") > 0 && std::ranges::count(args, "--help") == 0)
    return say(short_help_text(spec_of(row), platform::terminal_size(platform::standard_output).columns));
  if (line.wants_help) return say(help_for(spec_of(row), platform::standard_output), std::ranges::count(args, "--no-pager") == 0);
  Diagnostics diagnostics;
  // It may find further names of files, so it comes before the guard.
  const std::string wrong_arguments = check_input_arguments(table, *command, options);
  if (const std::string refusal = check_outputs(table); !refusal.empty()) {
    diagnostics.error("", refusal);
    return status_usage;
  }
  if (!wrong_arguments.empty()) return usage(name, wrong_arguments);
  if (std::ranges::count(options.captures, "-") + std::ranges::count(options.topic_id_files, "-") > 1)
    return usage(name, "- (standard input) can be given only once");

  diagnostics.set_quiet(options.quiet);
  diagnostics.set_verbose(options.verbose);
  diagnostics.set_progress(options.progress);
  options.diagnostics = &diagnostics;
  options.stop = &platform::stop_flag();
  options.memory_hook = platform::tune_heap;
  if (const auto key_log = platform::variable("SSLKEYLOGFILE")) options.fallback_key_log = url::shown_argument(*key_log);
  platform::handle_interrupts();
  const bool interface = !options.interface.name.empty();
  const std::vector<std::string> named(options.captures.begin(), options.captures.end() - (interface ? 1 : 0));
  const bool live = interface || (info.takes & Takes::recording);
  ResultFiles files(table, options, diagnostics, command->result_traits(), live);
  unfinished = &files;
  const std::unique_ptr<ResultFiles, void (*)(ResultFiles*)> until_here(&files, [](ResultFiles*) { unfinished = nullptr; });
  if (live || files.any_named()) platform::handle_signals_for_files();
  const bool streams = !command->reads_twice() && (live || std::ranges::any_of(named, is_pipe));
  const capture::KeepArchiveIndexes keep_indexes;  // A command may read an archive many times.
  const PreparedInputs inputs = prepare_captures(options, *command, diagnostics);
  if (!inputs.readable) return files.finish(inputs.status);
  if (const std::string hint = format_hint(options, info.formats); !hint.empty() && !has_template(table))
    diagnostics.warning(options.output_file, hint);
  if (options.output_file == "beginning" || options.output_file == "end" || options.output_file == "stored")
    diagnostics.warning(options.output_file, "the result is written to this file; unlike in kcat, -o is --output, not --offset");
  ValueSetup values;
  if (const int wrong = values.load(options, diagnostics)) return files.finish(wrong);
  TopicIdFiles topic_ids(options, diagnostics);
  if (const int wrong = topic_ids.read_lists()) return files.finish(wrong);
  LiveInput input;
  if (const int wrong = interface ? input.open(options, diagnostics) : status_done) return files.finish(wrong);
  if (const int wrong = topic_ids.read_captures()) return files.finish(wrong);
  FileOutput* const opened = files.open_main();
  if (opened == nullptr) return files.finish(status_input);
  FileOutput& out = *opened;
  if (is_for_reading(info) && options.format == Format::text && !options.no_pager && !streams) out.allow_pager();
  if (live) options.output = &out;
  const int captured = interface && command->reads_twice() ? input.capture_to_memory(options, diagnostics) : status_done;
  // A capture may still be growing, and each reading must find the same packets.
  std::optional<capture::KeepFileSizes> keep_sizes;
  if (command->reads_twice()) keep_sizes.emplace();
  Context context{options, out, diagnostics, input.feed(), &files};
  int status = command->run(context);
  if (status != status_usage && out.wanted()) values.finish(diagnostics);
  if (status != status_usage)
    status = overall_status({status, inputs.status, status_of_readings(diagnostics), captured, input.finish()});
  return overall_status({status, files.finish(status, context.failed_check)});
}

/// A file that is missing counts too, so that the error is about the file.
bool names_a_capture(const std::string& word) {
  return word == "-" || platform::looks_like_path(word) || platform::exists(word);
}

int run(std::vector<std::string> args) {
  if (args.empty()) {
    platform::write(platform::standard_error, overview_text(platform::terminal_size(platform::standard_error).columns));
    return status_usage;
  }
  if (platform::is_windows) {
    std::ranges::replace(args, std::string("/?"), std::string("--help"));
    if (std::ranges::any_of(args, [](const std::string& word) { return word.starts_with('\''); }))
      Diagnostics().warning("", R"(an argument begins with ', which cmd.exe does not remove. Quote with " instead, and write an inner " as \")");
  }
  if (args[0] == "help" && args.size() == 2) args = {args[1], "--help"};
  if (args[0] == "-h") return say(overview_text(platform::terminal_size(platform::standard_output).columns));
  if (args[0] == "--help" || args[0] == "help") return say(help_for(spec_of_kparse(), platform::standard_output));
  if (args[0] == "--version" || args[0] == "-V" || (args[0].starts_with("--format") && args.back() == "--version"))
    return say_version(args);
  std::vector<std::string> names;
  for (const auto& row : command_table()) {
    if (row.name == args[0]) return run_command(row, {args.begin() + 1, args.end()});
    names.emplace_back(row.name);
  }
  if (args[0] == "proxy" || args[0] == "conform")
    return usage("", format_text("kparse for Windows has no {}; use kparse for Linux in WSL, or capture the client with "
                                 "Wireshark and run kparse lint on the file", args[0]));
  const auto is_command = [&names](const std::string& word) { return std::ranges::count(names, word) > 0; };
  const bool option_first = args[0].size() > 1 && args[0][0] == '-';
  if (option_first && std::ranges::any_of(args, is_command))
    return usage("", format_text("options come after the command: move '{}'", url::shown_argument(args[0])));
  if (option_first ? std::ranges::any_of(args, names_a_capture) : names_a_capture(args[0]))
    return run_command(*std::ranges::find(command_table(), "report", &CommandRow::name), args);
  if (option_first) return usage("", format_text("unknown option '{}'; give a command or a capture first", args[0]));
  return usage("", format_text("unknown command '{}'{}", args[0], hint_for_command(args[0], names)));
}

/// Of the exception at hand.
int say_failure() noexcept {
  try {
    throw;
  } catch (const std::bad_alloc&) {
    std::fputs("kparse: out of memory\n", stderr);
  } catch (const std::exception& error) {
    std::fprintf(stderr, "kparse: %s\n", error.what());
  } catch (...) {
    std::abort();
  }
  return status_input;
}

}  // namespace

}  // namespace kparse::cli

int main(int argc, char** argv) {
  kparse::platform::prepare_standard_streams();
  // Memory may run out below what is noexcept, or on another thread. A core file would hold the capture's secrets.
  std::set_terminate([] {
    if (kparse::cli::unfinished) kparse::cli::unfinished->discard();
    if (std::current_exception()) std::_Exit(kparse::cli::say_failure());
    std::abort();
  });
  try {
    return kparse::cli::run(kparse::platform::arguments(argc, argv));
  } catch (const std::exception&) {
    return kparse::cli::say_failure();
  }
}
