// SPDX-License-Identifier: MIT
#include "command/help.h"

#include <algorithm>
#include <array>

#include "analysis/render/reflow.h"
#include "base/support/format.h"
#include "process/words.h"

namespace kparse::cli {
namespace {

std::string option_lines(const OptionSpec& option, std::size_t column, std::size_t width) {
  std::string lead = "  " + option.label();
  std::string own_line;
  if (lead.size() + 2 > column) own_line = std::exchange(lead, "") + '\n';
  lead.resize(column, ' ');
  return own_line + hanging(lead, option.help, column, width);
}

std::string example_lines(const ExampleLine& line, std::size_t width) {
  if (line.kind == ExampleLine::Kind::verbatim) return "    " + line.text + '\n';
  if (line.kind == ExampleLine::Kind::prose) return '\n' + hanging("  ", line.text, 2, width);
  if (line.comment.empty()) return continued_command(line.text, 2, width);
  const std::string together = format_text("  {}  # {}", line.text, line.comment);
  if (together.size() <= width) return together + '\n';
  std::string text;
  for (const std::string& part : reflow(line.comment, width - 4, width - 4)) text += "  # " + part + '\n';
  return text + continued_command(line.text, 2, width);
}

std::string_view take_shell_word(std::string_view& text) {
  char quote = 0;
  const std::string_view word = take_while(text, [&quote](char c) {
    if (c == quote || (quote == 0 && (c == '\'' || c == '"'))) quote = quote == 0 ? c : '\0';
    return c != ' ' || quote != 0;
  });
  take_prefix(text, " ");
  return word;
}

std::size_t width_for(std::size_t columns) { return std::clamp<std::size_t>(columns == 0 ? 80 : columns, 40, 100); }

std::string heading_lines(const CommandSpec& spec, std::size_t width) {
  return hanging("", spec.summary + '.', 0, width) +
         format_text("\nUsage: kparse {}{}{}\n", spec.name, spec.name.empty() ? "" : " ", spec.usage);
}

std::size_t option_column(std::size_t width) { return width < 70 ? 6 : 26; }

constexpr std::array<std::string_view, 9> everyday_commands{"report", "records", "headers", "frames", "dump",
                                                            "groups", "top",     "lint",    "decode"};

}  // namespace

std::string continued_command(std::string_view command, std::size_t indent, std::size_t width) {
  std::string text;
  std::string line = std::string(indent, ' ').append(take_shell_word(command));
  while (!command.empty()) {
    std::string word(take_shell_word(command));
    if (word == "|") word.append(" ").append(take_shell_word(command));
    if (line.size() + 1 + word.size() + (command.empty() ? 0 : 2) > width)
      text += std::exchange(line, std::string(indent + 1, ' ')) + " \\\n";
    line += ' ' + word;
  }
  return text + line + '\n';
}

std::string help_text(const CommandSpec& spec, std::size_t columns) {
  const std::size_t width = width_for(columns), column = spec.name.empty() ? 17 : option_column(width);
  std::string text = heading_lines(spec, width);
  for (const OptionSection& section : spec.sections) {
    text += format_text("\n{}:\n", section.title);
    for (const OptionSpec& option : section.options) text += option_lines(option, column, width);
  }
  if (!spec.examples.empty()) text += "\nExamples:\n";
  for (const ExampleLine& line : spec.examples) text += example_lines(line, width);
  if (spec.name.empty()) text += "\nExit status:\n" + hanging("  ", exit_status_help, 2, width);
  return text;
}

std::string short_help_text(const CommandSpec& spec, std::size_t columns) {
  const std::size_t width = width_for(columns);
  std::string text = heading_lines(spec, width) + "\nExamples:\n";
  for (const ExampleLine& line : spec.examples)
    if (line.kind == ExampleLine::Kind::command) text += example_lines(line, width);

  text += "\nMost used options:\n";
  for (const OptionSpec& option : spec.most_used) text += option_lines(option, option_column(width), width);
  const bool has_notes = std::ranges::count(spec.examples, ExampleLine::Kind::prose, &ExampleLine::kind) > 0;
  return text + '\n' +
         hanging("",
                 format_text("For all options{}: kparse {} --help", has_notes ? " and more details" : "", spec.name), 0,
                 width);
}

std::string overview_text(std::size_t columns) {
  const std::size_t width = width_for(columns);
  const CommandSpec spec = spec_of_kparse();
  std::string text = heading_lines(spec, width) + '\n';
  for (const std::string_view name : everyday_commands) {
    const auto row = std::ranges::find(command_table(), name, &CommandRow::name);
    text += option_lines({{}, std::string(name), std::string(row->make()->info().summary)}, 11, width);
  }
  std::string others;
  for (const CommandRow& row : command_table())
    if (std::ranges::count(everyday_commands, row.name) == 0) others.append(others.empty() ? "" : " ").append(row.name);
  text += '\n' + hanging("Also: ", others, 6, width) + "\nExamples:\n";
  for (const ExampleLine& line : spec.examples) text += example_lines(line, width);
  return text + '\n' + hanging("", "For all commands and the exit statuses: kparse --help", 0, width);
}

}  // namespace kparse::cli
