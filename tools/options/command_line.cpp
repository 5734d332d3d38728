// SPDX-License-Identifier: MIT
#include "options/command_line.h"

#include <algorithm>

#include <CLI/App.hpp>
#include <CLI/Config.hpp>
#include <CLI/Formatter.hpp>

#include "base/support/format.h"
#include "base/support/sort_rows.h"
#include "base/support/url.h"
#include "options/arguments.h"
#include "platform/files.h"
#include "platform/patterns.h"

namespace kparse::cli {
namespace {

bool store_value(Option& row, const std::string& typed) {
  const bool as_typed = row.urls == Option::Urls::as_typed;
  const std::string shown = as_typed ? url::without_credentials(typed) : url::shown_argument(typed);
  if (row.urls == Option::Urls::refused && shown != typed)
    throw WrongValue(format_text("invalid value '{}' for {} (it cannot be a URL with a user, a password or a query)",
                                 shown, row.name()));
  row.given.push_back(shown);
  return row.set(as_typed ? typed : shown);
}

/// Does what the shells of Windows leave to each program.
std::vector<std::string> expanded_for_windows(const Option& row, const std::vector<std::string>& values) {
  std::vector<std::string> names;
  for (std::string value : values) {
    // In "my folder\", the backslash escapes the quote. PowerShell 5 passes a completed name that way.
    if (const std::size_t quote = value.find('"');
        quote != std::string::npos && platform::is_folder(value.substr(0, quote))) {
      if (quote + 1 < value.size())
        throw WrongValue(format_text("remove the backslash after '{}': Windows takes it to escape the closing quote",
                                     value.substr(0, quote)));
      value.pop_back();
    }
    std::vector<std::string> matches;
    if (row.access == Option::Access::input && platform::has_wildcard(value)) matches = platform::expand_pattern(value);
    if (matches.empty()) matches = {value};
    if (matches.size() > 1 && row.kind != Option::Kind::repeated && row.kind != Option::Kind::remaining)
      throw WrongValue(format_text("'{}' matches {} files, but {} takes one", value, matches.size(), row.name()));
    names.insert(names.end(), matches.begin(), matches.end());
  }
  return names;
}

bool store_values(Option& row, std::vector<std::string> values) {
  if (platform::is_windows && row.access != Option::Access::none) values = expanded_for_windows(row, values);
  row.given.clear();
  return std::ranges::all_of(values, [&row](const std::string& value) { return store_value(row, value); });
}

/// CLI11 quotes words as they were typed. A password may have blanks, so only the words show where a URL ends.
std::string without_credentials_of(std::vector<std::string> words, std::string message) {
  sort_rows(words, std::greater(), &std::string::size);
  for (const std::string& word : words) {
    const std::string shown = url::shown_argument(word);
    if (shown == word) continue;
    const std::size_t same = word.find(":/");
    const std::string_view typed = std::string_view(word).substr(same);
    for (std::size_t at = message.find(typed); at != std::string::npos; at = message.find(typed, at + 1))
      message.replace(at, typed.size(), shown, same);
  }
  return message;
}

void declare_row(CLI::App& app, Option& row) {
  if (row.kind == Option::Kind::flag) {
    app.add_flag(row.names, *row.flag)->each([&row](const std::string& value) { row.given.push_back(value); });
  } else if (row.kind == Option::Kind::attached_value) {
    app.add_flag(format_text("{}{{{}}}", row.names, row.implied))->each([&row](const std::string& value) {
      store_value(row, value);
    });
  } else {
    const CLI::callback_t store = [&row](const CLI::results_t& values) { return store_values(row, values); };
    CLI::Option* const option = app.add_option(row.names, store)->type_name(row.type)->required(row.required);
    if (row.kind == Option::Kind::optional_value) option->expected(0, 1);
    // A repeated option takes one value each time, or it would take the captures after it too.
    if (row.kind == Option::Kind::repeated)
      row.is_argument() ? option->expected(1, -1)->allow_extra_args() : option->take_all();
  }
}

/// CLI11 compares each new option with all others, and C may parse options for each message. So it gets only these.
bool may_occur(const Option& row, const std::vector<std::string>& words) {
  for (const std::string& name : row.spellings())
    for (const std::string& word : words)
      if (word.starts_with(name) || (name.size() == 2 && word.starts_with('-') && !word.starts_with("--"))) return true;
  return false;
}

std::vector<OptionName> option_names(const OptionTable& table) {
  std::vector<OptionName> names;
  for (const Option& row : table.rows)
    for (std::string& name : row.spellings())
      names.push_back({std::move(name), row.kind == Option::Kind::value || row.kind == Option::Kind::repeated, row.type,
                       row.listed});
  return names;
}

std::string wrong_combination(const OptionTable& table) {
  for (const Option& row : table.rows) {
    if (row.given.empty()) continue;
    if (!row.needs.empty() && !table.was_given(row.needs)) return format_text("{} requires {}", row.name(), row.needs);
    if (!row.excludes.empty() && table.was_given(row.excludes))
      return format_text("{} excludes {}", row.excludes, row.name());
  }
  return "";
}

/// If `remaining` is given, it gets all arguments.
ParsedLine parse_words(OptionTable& table, const std::vector<std::string>& words, Option* remaining) try {
  CLI::App app;
  app.allow_windows_style_options(false);  // "/a.pcap" is a file.
  for (Option& row : table.rows)
    if (row.is_argument() ? remaining == nullptr : may_occur(row, words)) declare_row(app, row);
  app.allow_extras(remaining != nullptr);
  app.parse(std::vector(words.rbegin(), words.rend()));
  if (remaining != nullptr) {
    std::vector<std::string> values = app.remaining();
    std::erase(values, "--");
    if (!values.empty() && values[0].empty()) values.erase(values.begin());
    store_values(*remaining, values);
  }
  return {wrong_combination(table)};
} catch (const CLI::CallForHelp&) {
  return {.wants_help = true};
} catch (const std::runtime_error& error) {  // CLI11's errors and WrongValue
  const std::string text = without_credentials_of(words, error.what());
  return {text.substr(0, text.find('\n'))};
}

}  // namespace

ParsedLine parse_command_line(OptionTable& table, std::vector<std::string> words) {
  std::vector<OptionName> names = option_names(table);
  names.insert(names.end(), {{"--help", false}, {"-h", false}});
  if (std::string wrong = expand_options(names, words); !wrong.empty()) return {std::move(wrong)};
  const auto remaining = std::ranges::find(table.rows, Option::Kind::remaining, &Option::kind);
  return parse_words(table, words, remaining != table.rows.end() ? &*remaining : nullptr);
}

std::string parse_binding_options(OptionTable& table, const std::vector<std::string>& words) {
  if (words.empty()) return "";
  std::vector<std::string> expanded = words;
  if (std::string wrong = expand_options(option_names(table), expanded); !wrong.empty()) return wrong;
  if (const auto [typed, full] = std::ranges::mismatch(words, expanded); typed != words.end())
    return format_text("unknown option '{}'; did you mean {}?", url::shown_argument(*typed),
                       url::shown_argument(*full));
  Option arguments{{}, Option::Kind::remaining, [](const std::string& word) -> bool {
                     throw WrongValue(format_text("'{}' is neither an option nor the value of one", word));
                   }};
  arguments.urls = Option::Urls::shortened;
  const ParsedLine parsed = parse_words(table, words, &arguments);
  if (!parsed.error.empty()) return parsed.error;
  for (const Option& row : table.rows)
    if (!row.given.empty() && !row.for_bindings) return format_text("{} is only for the command line", row.name());
  return parsed.wants_help ? "--help is only for the command line" : "";
}

}  // namespace kparse::cli
