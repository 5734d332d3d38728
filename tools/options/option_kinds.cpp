// SPDX-License-Identifier: MIT
#include "options/option_kinds.h"

#include <cstdlib>
#include <utility>

#include "base/support/format.h"
#include "options/parse.h"
#include "process/words.h"

namespace kparse::cli {
namespace {

ValueParser throwing(const OptionText& text, ValueParser parse) {
  return [name = text.names.substr(0, text.names.find(',')), expected = text.expected,
          parse = std::move(parse)](const std::string& value) {
    if (!parse(value)) throw WrongValue(invalid_value(name, value, expected));
    return true;
  };
}

}  // namespace

std::vector<std::string> Option::spellings() const {
  std::vector<std::string> all;
  for (std::string_view rest = names; !is_argument() && !rest.empty(); take_prefix(rest, ",")) {
    take_prefix(rest, "!");
    const std::string_view one = take_while(rest, [](char c) { return c != ','; });
    all.emplace(one.starts_with("--") ? all.end() : all.begin(), one);
  }
  return all;
}

std::string invalid_value(std::string_view option, std::string_view value, std::string_view expected) {
  return format_text("invalid value '{}' for {} (expected {})", value, option, expected);
}

ValueParser append_to(std::vector<std::string>& list) {
  return [&list](const std::string& text) {
    list.push_back(text);
    return true;
  };
}

Option& add_flag(OptionTable& table, std::string names, bool& to, std::string help, const char* group) {
  return table.rows.emplace_back(Option{{std::move(names), "", std::move(help), group}, Option::Kind::flag, {}, &to});
}

Option& add_text(OptionTable& table, const OptionText& text, std::string& to) {
  return add_value(table, text, [&to](const std::string& value) {
    to = value;
    return true;
  });
}

Option& add_text(OptionTable& table, const OptionText& text, std::optional<std::string>& to) {
  return add_value(table, text, [&to](const std::string& value) { return (to = value).has_value(); });
}

template <class Integer>
Option& add_integer(OptionTable& table, const OptionText& text, Integer& to) {
  const auto parse = [&to](const std::string& value) {
    char* end = nullptr;
    const auto number = std::strtoll(value.c_str(), &end, 0);
    to = static_cast<Integer>(number);
    return *end == '\0' && static_cast<std::int64_t>(to) == number;
  };
  return table.rows.emplace_back(Option{text, Option::Kind::value, parse});
}
template Option& add_integer(OptionTable&, const OptionText&, int&);
template Option& add_integer(OptionTable&, const OptionText&, std::int64_t&);
template Option& add_integer(OptionTable&, const OptionText&, std::uint64_t&);

Option& add_value(OptionTable& table, const OptionText& text, ValueParser parse) {
  return table.rows.emplace_back(Option{text, Option::Kind::value, throwing(text, std::move(parse))});
}

Option& add_repeated(OptionTable& table, const OptionText& text, ValueParser parse) {
  return table.rows.emplace_back(Option{text, Option::Kind::repeated, throwing(text, std::move(parse))});
}

Option& add_comma_list(OptionTable& table, const OptionText& text, ValueParser parse) {
  return add_repeated(table, text, [parse = throwing(text, std::move(parse))](std::string_view list) {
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

Option& add_choice(OptionTable& table, OptionText text, const std::vector<std::string_view>& choices,
                   std::function<void(std::size_t)> store) {
  if (text.type.empty()) text.type = join_text(choices, "|");
  for (std::size_t i = 0; i < choices.size(); ++i)
    text.expected.append(i == 0 ? "" : i + 1 == choices.size() ? " or " : ", ").append(choices[i]);
  return add_value(table, text, [choices, store = std::move(store)](const std::string& value) {
    for (std::size_t i = 0; i < choices.size(); ++i) {
      if (!equal_ignoring_case(choices[i], trimmed(value))) continue;
      store(i);
      return true;
    }
    return false;
  });
}

Option& add_message_version(OptionTable& table, const std::string& help, int& version) {
  return add_value(table, {.names = "--version", .type = "N", .help = help, .expected = "a number such as 12 or v12"},
                   [&version](std::string_view text) {
                     if (!take_prefix(text, "v")) take_prefix(text, "V");
                     const auto range = parse_range(text);
                     if (!range || range->first != range->last || range->first > INT16_MAX) return false;
                     version = static_cast<int>(range->first);
                     return true;
                   });
}

}  // namespace kparse::cli
