// SPDX-License-Identifier: MIT
#include "c/option_words.h"

#include <algorithm>
#include <cstdlib>
#include <optional>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "cli/words.h"
#include "commands/arguments.h"

namespace kparse::c {
namespace {

using cli::Option, cli::WrongValue;

struct Spelling : cli::OptionName {
  Option* row;
  bool negated;
};

std::vector<Spelling> spellings_of(cli::OptionTable& table) {
  std::vector<Spelling> spellings;
  for (Option& row : table.rows) {
    const bool takes_value = row.kind == Option::Kind::value || row.kind == Option::Kind::repeated;
    for (std::string_view rest = row.names; !row.is_argument() && !rest.empty(); cli::take_prefix(rest, ",")) {
      const bool negated = cli::take_prefix(rest, "!");
      const std::string name(cli::take_while(rest, [](char c) { return c != ','; }));
      spellings.push_back({{name, takes_value}, &row, negated});
    }
  }
  return spellings;
}

bool looks_like_option(std::string_view word) { return word.size() > 1 && word[0] == '-' && !cli::is_digit(word[1]); }

/// The values of "--flag=VALUE" that the command accepts.
std::optional<bool> truth_of(const std::string& text) {
  const auto among = [&text](std::initializer_list<std::string_view> words) {
    return std::ranges::any_of(words, [&text](std::string_view word) { return cli::equal_ignoring_case(word, text); });
  };
  if (among({"", "true", "on", "yes", "enable", "t", "y", "+"})) return true;
  if (among({"false", "off", "no", "disable", "f", "n", "-"})) return false;
  char* end = nullptr;
  const auto number = std::strtoll(text.c_str(), &end, 10);
  return end == text.c_str() ? std::nullopt : std::optional(number > 0);
}

/// `attached` is what follows "=" or a short name. `rest` has the later words, the next one last.
std::string take_value(const Spelling& option, const std::string& attached, std::vector<std::string>& rest) {
  if (option.row->kind == Option::Kind::flag) {
    const std::optional<bool> truth = truth_of(attached);
    if (!truth) return attached;
    return *truth != option.negated ? "true" : "false";
  }
  if (!attached.empty()) return attached;
  if (!option.takes_value && (rest.empty() || looks_like_option(rest.back()))) return "";
  if (rest.empty()) throw WrongValue(fmt::format("{}: 1 required {} missing", option.row->name(), option.row->type));
  std::string value = std::move(rest.back());
  rest.pop_back();
  return value;
}

/// Fills Option::given, and returns the words that belong to no option.
std::vector<std::string> sort_words(const std::vector<Spelling>& spellings, const std::vector<std::string>& words) {
  std::vector<std::string> rest(words.rbegin(), words.rend()), others;
  while (!rest.empty()) {
    const std::string word = std::move(rest.back());
    rest.pop_back();
    if (word == "--") break;
    const bool is_long = word.starts_with("--");
    const std::string name = word.substr(0, is_long ? word.find('=') : 2);
    std::string attached = word.substr(std::min(name.size() + (is_long ? 1 : 0), word.size()));
    const auto option = std::ranges::find(spellings, name, &Spelling::name);
    if (option == spellings.end()) {
      others.push_back(word);
      continue;
    }
    if (!is_long && !option->takes_value && !attached.empty()) rest.push_back("-" + std::exchange(attached, {}));
    option->row->given.push_back(take_value(*option, attached, rest));
  }
  others.insert(others.end(), rest.rbegin(), rest.rend());
  return others;
}

void store_given(const Option& row) {
  if (row.given.empty()) return;
  bool stored = false;
  if (row.kind == Option::Kind::flag) {
    const std::optional<bool> truth = truth_of(row.given.back());
    *row.flag = truth.value_or(false);
    stored = truth.has_value();
  } else if (row.kind == Option::Kind::repeated || row.given.size() == 1) {
    stored = std::ranges::all_of(row.given, std::cref(row.set));
  } else {
    throw WrongValue(fmt::format("{}: At Most 1 required but received {}", row.name(), row.given.size()));
  }
  if (!stored) throw WrongValue(fmt::format("Could not convert: {} = {}", row.name(), fmt::join(row.given, ",")));
}

std::string check_given(const cli::OptionTable& table, const std::vector<std::string>& others) {
  for (const Option& row : table.rows)
    if (!row.given.empty() && !row.needs.empty() && !table.was_given(row.needs))
      return fmt::format("{} requires {}", row.name(), row.needs);
  for (const Option& row : table.rows)
    if (!row.given.empty() && !row.for_bindings) return fmt::format("{} is only for the command line", row.name());
  return others.empty() ? "" : fmt::format("'{}' is neither an option nor the value of one", others.front());
}

}  // namespace

std::string parse_option_words(cli::OptionTable& table, std::string_view command,
                               const std::vector<std::string>& words) {
  if (words.empty()) return "";
  const std::vector<Spelling> spellings = spellings_of(table);
  std::vector<std::string> expanded = words;
  if (std::string wrong = cli::expand_options(command, {spellings.begin(), spellings.end()}, expanded); !wrong.empty())
    return wrong;
  // A later release may make an abbreviation ambiguous.
  if (const auto [typed, full] = std::ranges::mismatch(words, expanded); typed != words.end())
    return fmt::format("unknown option '{}'; did you mean {}?", *typed, *full);
  try {
    const std::vector<std::string> others = sort_words(spellings, words);
    for (const Option& row : table.rows) store_given(row);
    if (!others.empty() && std::ranges::none_of(table.rows, &Option::is_argument))
      return fmt::format("The following argument{} not expected: {}", others.size() > 1 ? "s were" : " was",
                         fmt::join(others.rbegin(), others.rend(), " "));
    return check_given(table, others);
  } catch (const WrongValue& wrong) {
    const std::string_view text = wrong.what();
    return std::string(text.substr(0, text.find('\n')));
  }
}

}  // namespace kparse::c
