// SPDX-License-Identifier: MIT
#include "commands/option_kinds.h"

#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <CLI/App.hpp>

#include "cli/words.h"
#include "commands/parse.h"

namespace kparse::cli {
namespace {

ValueParser throwing(const OptionText& text, ValueParser parse) {
  return [name = text.names.substr(0, text.names.find(',')), expected = text.expected,
          parse = std::move(parse)](const std::string& value) {
    if (!parse(value)) throw CLI::ValidationError(invalid_value(name, value, expected));
    return true;
  };
}

}  // namespace

std::string invalid_value(std::string_view option, std::string_view value, std::string_view expected) {
  return fmt::format("invalid value '{}' for {} (expected {})", value, option, expected);
}

CLI::Option* add_value(CLI::App& app, const OptionText& text, ValueParser parse) {
  return app.add_option_function<std::string>(text.names, throwing(text, std::move(parse)), text.help)
      ->type_name(text.type)
      ->group(text.group);
}

CLI::Option* add_repeated(CLI::App& app, const OptionText& text, ValueParser parse) {
  // An option of vector type would take the captures after it too, and would split a value in square brackets.
  const auto each = [parse = throwing(text, std::move(parse))](const CLI::results_t& values) {
    return std::all_of(values.begin(), values.end(), parse);
  };
  return app.add_option(text.names, each, text.help)->take_all()->type_name(text.type)->group(text.group);
}

CLI::Option* add_comma_list(CLI::App& app, const OptionText& text, ValueParser parse) {
  return add_repeated(app, text, [parse = throwing(text, std::move(parse))](std::string_view list) {
    if (list.starts_with('[') && list.ends_with(']') && !contains(list, ":")) list = list.substr(1, list.size() - 2);
    bool any = false;
    while (!list.empty()) {
      const std::string_view item = trimmed(take_while(list, [](char c) { return c != ','; }));
      take_prefix(list, ",");
      if (!item.empty()) any = parse(std::string(item));
    }
    return any || parse("");
  });
}

CLI::Option* add_choice(CLI::App& app, OptionText text, const std::vector<std::string_view>& choices,
                        std::function<void(std::size_t)> store) {
  if (text.type.empty()) text.type = fmt::format("{}", fmt::join(choices, "|"));
  for (std::size_t i = 0; i < choices.size(); ++i)
    text.expected.append(i == 0 ? "" : i + 1 == choices.size() ? " or " : ", ").append(choices[i]);
  return add_value(app, text, [choices, store = std::move(store)](const std::string& value) {
    for (std::size_t i = 0; i < choices.size(); ++i) {
      if (!equal_ignoring_case(choices[i], trimmed(value))) continue;
      store(i);
      return true;
    }
    return false;
  });
}

CLI::Option* add_message_version(CLI::App& app, const std::string& help, int& version) {
  return add_value(app, {.names = "--version", .type = "N", .help = help, .expected = "a number such as 12 or v12"},
                   [&version](std::string_view text) {
                     if (!take_prefix(text, "v")) take_prefix(text, "V");
                     const auto range = parse_range(text);
                     if (!range || range->first != range->last || range->first > INT16_MAX) return false;
                     version = static_cast<int>(range->first);
                     return true;
                   });
}

}  // namespace kparse::cli
