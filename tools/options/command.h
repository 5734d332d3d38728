// SPDX-License-Identifier: MIT
// What a command is, and what it gets to run. A new command is a file NAME_command.cpp that defines
// `make_NAME_command()`, and a line in command/build.cmake.
//
// A command's `short_help` chooses the options that -h shows. It writes results through Output, messages through
// Diagnostics, and captured text through printable().
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "options/options.h"
#include "options/result_files.h"
#include "process/diagnostics.h"
#include "process/file_output.h"

namespace kparse::cli {

/// The process's exit status (docs/output-formats.md).
enum ExitStatus : int { status_done = 0, status_findings = 1, status_usage = 2, status_input = 3 };

/// What every command says of itself.
struct CommandInfo {
  std::string_view summary;      ///< one line, in `kparse --help`
  /// Lines for the end of `kparse NAME --help`: a command, with an optional comment after two spaces; a line that is
  /// shown as it is, after "> "; or a paragraph.
  std::string_view examples;
  std::vector<Format> formats;   ///< what --format may be; the first is the default
  Takes takes = Takes::nothing;  ///< groups of common options
  std::string_view arguments = {};  ///< For the usage line, where the declared arguments do not say enough.
  Content writes = Content::result;  ///< To --output.
  /// The options that -h lists, by their first names and with the most used first. It has all that the examples use.
  std::string_view short_help;
  /// Common options of `takes` that check_arguments() always refuses. See Option::listed.
  std::string_view refuses = {};
  std::string_view capture_help = {};  ///< Replaces the usual help for CAPTURE.
};

struct Context {
  const CommonOptions& options;
  FileOutput& out;  ///< After run(), ResultFiles commits or discards it, unless run() has.
  Diagnostics& diagnostics;
  LiveFeed* feed = nullptr;  ///< With -i. It is also `options.live`.
  ResultFiles* files = nullptr;  ///< For further results. Null inside another program, where no option names a file.
  // For a command that runs inside another program.
  std::optional<std::string_view> input = {};  ///< What decode and encode read, in place of their arguments.
  FieldVisitor* rows = nullptr;                ///< Gets the rows of records, frames and lint, in place of `out`.
  bool failed_check = false;                   ///< check_status() sets it.

  [[nodiscard]] bool color() const noexcept { return wants_color(options.color, out.is_terminal()); }
  /// Columns of the terminal that the output goes to, or 0 if it goes elsewhere.
  [[nodiscard]] std::size_t width() const noexcept;
  /// Renders a view in the format and colour of the options.
  void show(const Summary&, RenderOptions) const;
};

/// The exit status for the result of a library call, whose diagnostics have already named an unreadable input or a bad
/// filter. Throws std::bad_alloc for out_of_memory, which main() reports.
[[nodiscard]] int exit_status(const Status&);

class Command {
 public:
  virtual ~Command() = default;
  [[nodiscard]] virtual CommandInfo info() const = 0;
  /// The command's own options; values go to members. C and Python take them from the same table.
  virtual void declare(OptionTable&) {}
  /// Called before parsing. It may remove arguments that are not its own, such as another program's after "--".
  virtual void take_arguments(std::vector<std::string>&) {}
  /// Called before the captures are looked at. It may take the name of its result out of them. Returns what is wrong
  /// with the call, or "".
  [[nodiscard]] virtual std::string check_arguments(CommonOptions&) { return ""; }
  /// Pipes are then read into memory first.
  [[nodiscard]] virtual bool reads_twice() const noexcept { return false; }
  /// Whether a broker's log segments may take the place of the captures.
  [[nodiscard]] virtual bool reads_log_segments() const noexcept { return false; }
  /// Whether the command also does something without a capture.
  [[nodiscard]] virtual bool runs_without_capture() const noexcept { return false; }
  /// How many captures are named beside -i, which is then the last input.
  [[nodiscard]] virtual std::size_t captures_beside_interface() const noexcept { return 0; }
  /// Called after check_arguments().
  [[nodiscard]] virtual ResultTraits result_traits() const noexcept { return {}; }
  /// Returns a ExitStatus. Write problems are no concern of it: they count as status_input. Long jobs should
  /// end early when `out.wanted()` is false (closed pipe, full disk).
  virtual int run(Context&) = 0;
};

/// Adds all options of `command`. `table` keeps references to the other two.
void declare_options(OptionTable& table, Command& command, CommonOptions& options);

/// One row of the table of commands, in the order of `kparse --help`.
struct CommandRow {
  std::string_view name;
  std::unique_ptr<Command> (*make)();
  std::string_view use = {};  ///< The heading under which it is listed.
};
[[nodiscard]] const std::vector<CommandRow>& command_table();
// The commands that the C interface runs too.
[[nodiscard]] std::unique_ptr<Command> make_decode_command();
[[nodiscard]] std::unique_ptr<Command> make_encode_command();
[[nodiscard]] std::unique_ptr<Command> make_frames_command();
[[nodiscard]] std::unique_ptr<Command> make_lint_command();
[[nodiscard]] std::unique_ptr<Command> make_records_command();

/// For run(): says what is wrong with the call, points to --help, and gives status_usage.
int usage_error(Context&, std::string_view command, std::string_view message);
/// For bytes that are no message. That is wrong usage on the command line, since other options may decode them, and
/// status_findings inside another program.
int unrecognised_input(Context&, std::string_view command, std::string_view message);

}  // namespace kparse::cli
