// SPDX-License-Identifier: MIT
#include "command/command_spec.h"

#include <algorithm>
#include <stdexcept>

#include "base/support/format.h"
#include "kparse/draft_headers.h"
#include "kparse/schema.h"
#include "process/words.h"
#include "protocol/dump/payload.h"

namespace kparse::cli {
namespace {

constexpr std::string_view general_examples =
    "kparse capture.pcap  the same as kparse report capture.pcap\n"
    "kparse headers capture.pcap  who sends which header\n"
    "kparse records -h  examples and options of one command\n";

/// See CommandInfo::examples.
std::vector<ExampleLine> parse_examples(std::string_view text) {
  std::vector<ExampleLine> lines;
  while (!text.empty()) {
    std::string_view line = take_line(text);
    if (take_prefix(line, "> ")) {
      lines.push_back({ExampleLine::Kind::verbatim, std::string(line)});
    } else if (line = trimmed(line); line.starts_with("kparse ") || contains(line, "| kparse ")) {
      const std::size_t gap = std::min(line.find("  "), line.size());
      lines.push_back(
          {ExampleLine::Kind::command, std::string(line.substr(0, gap)), std::string(trimmed(line.substr(gap), " #"))});
    } else if (!line.empty()) {
      lines.push_back({ExampleLine::Kind::prose, std::string(line)});
    }
  }
  return lines;
}

/// Options before "kparse" belong to another program in the pipe.
bool uses(const ExampleLine& line, const Option& option) {
  if (line.kind != ExampleLine::Kind::command) return false;
  const std::vector<std::string> names = option.spellings();
  for (std::string_view rest = std::string_view(line.text).substr(line.text.find("kparse ")); !rest.empty();)
    if (std::ranges::count(names, take_word(rest)) > 0) return true;
  return false;
}

OptionSpec option_spec(const Option& option) {
  return {option.spellings(), option.is_argument() && option.type.empty() ? option.names : option.type, option.help};
}

std::vector<OptionSpec>& section_for(std::vector<OptionSection>& sections, const std::string& title) {
  const auto found = std::ranges::find(sections, title, &OptionSection::title);
  return (found != sections.end() ? *found : sections.emplace_back(OptionSection{title, {}})).options;
}

}  // namespace

std::string OptionSpec::label() const {
  return format_text("{}{}{}", join_text(names, ", "), names.empty() || value.empty() ? "" : " ", value);
}

bool OptionSpec::takes_file() const noexcept {
  return contains(value, "FILE") || value == "DIR" || value == "CAPTURE" || value.starts_with("SCRIPT");
}

std::vector<std::string> OptionSpec::choices() const {
  std::vector<std::string> words;
  if (value == "API")
    for (const Api& api : apis()) words.emplace_back(api.name);
  if (value == "PROFILE")
    for (const DraftProfileInfo& profile : draft_profiles()) words.emplace_back(profile.name);
  if (value == "KIND") words.assign(payload_kinds().begin(), payload_kinds().end());
  if (value == "COMMAND")
    for (const CommandRow& row : command_table()) words.emplace_back(row.name);
  if (value.empty() || value[0] < 'a') return words;
  for (std::string_view rest = value; !rest.empty(); take_prefix(rest, "|"))
    words.emplace_back(take_while(rest, [](char c) { return c != '|'; }));
  return words;
}

CommandSpec spec_of(const CommandRow& row) {
  const auto command = row.make();
  const CommandInfo info = command->info();
  CommonOptions options;
  OptionTable table;
  declare_options(table, *command, options);
  table.rows.push_back({{"--help,-h", "", "Show this help; -h shows only the most used options", option_group::output},
                        Option::Kind::flag});
  CommandSpec spec{std::string(row.name),
                   std::string(info.summary),
                   "[OPTION]...",
                   {{"Arguments", {}}},
                   parse_examples(info.examples)};
  for (const Option& option : table.rows) {
    if (!option.listed) {
      std::erase_if(spec.examples, [&option](const ExampleLine& line) { return uses(line, option); });
      continue;
    }
    OptionSpec entry = option_spec(option);
    if (option.is_argument() && entry.value != "CAPTURE") spec.most_used.push_back(entry);
    if (entry.names.empty())
      spec.usage += entry.value == "CAPTURE"
                        ? " CAPTURE..."
                        : format_text(" [{}]{}", entry.value, option.kind == Option::Kind::repeated ? "..." : "");
    section_for(spec.sections, entry.names.empty() ? "Arguments" : option.group).push_back(std::move(entry));
  }
  for (std::string_view rest = info.short_help; !rest.empty();) {
    const auto option = std::ranges::find(table.rows, take_word(rest), &Option::name);
    if (option == table.rows.end())
      throw std::logic_error(format_text("the short help of {} names an option that it does not have", row.name));
    if (option->listed) spec.most_used.push_back(option_spec(*option));
  }
  if (!info.arguments.empty()) spec.usage = format_text("[OPTION]... {}", info.arguments);
  std::erase_if(spec.sections, [](const OptionSection& section) { return section.options.empty(); });
  return spec;
}

CommandSpec spec_of_kparse() {
  std::vector<OptionSection> sections;
  for (const CommandRow& row : command_table())
    section_for(sections, std::string(row.use))
        .push_back({{}, std::string(row.name), std::string(row.make()->info().summary)});
  section_for(sections, "Options") = {
      {{"-h", "--help"}, "", "Show the most used commands or options (-h), or all of them (--help)"},
      {{"-V", "--version"}, "", "Show version and features; --format json for scripts"}};
  return {"", "Analyse Kafka traffic in packet captures", "COMMAND [OPTION]... [CAPTURE]...", std::move(sections),
          parse_examples(general_examples)};
}

}  // namespace kparse::cli
