// SPDX-License-Identifier: MIT
#include "options/arguments.h"

#include <algorithm>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "options/habits.h"
#include "platform/files.h"
#include "process/words.h"
#include "base/support/url.h"

namespace kparse::cli {
namespace {

/// Levenshtein's distance. Quadratic in short words only: the caller bounds them.
std::size_t distance(std::string_view a, std::string_view b) {
  std::vector<std::size_t> row(b.size() + 1);
  for (std::size_t j = 0; j <= b.size(); ++j) row[j] = j;
  for (std::size_t i = 1; i <= a.size(); ++i) {
    std::size_t diagonal = row[0];
    row[0] = i;
    for (std::size_t j = 1; j <= b.size(); ++j) {
      const std::size_t above = row[j];
      row[j] = std::min({row[j - 1] + 1, above + 1, diagonal + (a[i - 1] == b[j - 1] ? 0 : 1)});
      diagonal = above;
    }
  }
  return row.back();
}

/// The option that `typed` stood for in a release, or "".
std::string released_meaning(std::string_view command, std::string_view typed) {
  constexpr std::pair<std::string_view, std::string_view> released[] = {
#include "options/abbreviations.inc"
  };
  for (auto [name, options] : released) {
    while (name == command && !options.empty()) {
      std::string option(take_word(options));
      const std::size_t shortest = option.find('|');
      if (option.erase(shortest, 1).starts_with(typed) && typed.size() >= shortest) return option;
    }
  }
  return "";
}

std::vector<std::string> completions_of(std::string_view command, const std::vector<std::string>& names,
                                        std::string_view typed) {
  if (const std::string option = released_meaning(command, typed); std::ranges::count(names, option) > 0) return {option};
  std::vector<std::string> meant;
  std::ranges::copy_if(names, std::back_inserter(meant), [typed](const auto& name) { return name.starts_with(typed); });
  std::ranges::sort(meant);
  return meant;
}

/// --key and --header are rarely meant as abbreviations of --keylog and --header-register.
bool is_record_filter(std::string_view name, std::string_view value) {
  return (name == "key" || name == "header") && value != "-" && !platform::exists(std::string(value));
}

std::string hint_among_listed(const std::string& typed, std::vector<OptionName> options) {
  std::erase_if(options, [](const OptionName& option) { return !option.listed; });
  return hint_for_option(typed, options);
}

}  // namespace

std::string nearest(std::string_view typed, const std::vector<std::string>& names) {
  if (typed.empty() || typed.size() > 40) return "";
  std::string best;
  std::size_t best_distance = std::max<std::size_t>(1, typed.size() / 3) + 1;
  for (const auto& name : names) {
    const std::size_t d = distance(typed, name);
    if (d < best_distance) {
      best = name;
      best_distance = d;
    }
  }
  return best;
}

std::string expand_options(std::string_view command, const std::vector<OptionName>& options,
                           std::vector<std::string>& args) {
  const auto find = [&options](const std::string& name) { return std::ranges::find(options, name, &OptionName::name); };
  std::vector<std::string> names;
  for (const OptionName& option : options)
    if (option.name.starts_with("--")) names.push_back(option.name.substr(2));
  for (std::size_t i = 0; i < args.size(); ++i) {
    std::string& arg = args[i];
    if (arg == "--") break;
    if (arg.size() < 2 || arg[0] != '-') continue;
    if (arg[1] != '-') {
      const auto known = find(arg.substr(0, 2));
      if (known == options.end()) return fmt::format("unknown option '{}'{}", arg.substr(0, 2), hint_among_listed(arg, options));
      if (known->takes_value && arg.size() == 2) ++i;
      continue;
    }
    const auto equals = arg.find('=');
    const std::string shown = url::without_credentials(arg);  // The name itself may be a URL, and is quoted below.
    std::string name = shown.substr(2, shown.find('=') - 2);
    if (std::find(names.begin(), names.end(), name) == names.end()) {
      const std::vector<std::string> meant = completions_of(command, names, name);
      const std::string value = equals != std::string::npos ? arg.substr(equals + 1) : i + 1 < args.size() ? args[i + 1] : "";
      if (is_record_filter(name, value))
        return fmt::format("unknown option '--{0}'; to find records, use kparse records --{0}", name);
      if (meant.size() > 1) return fmt::format("'--{}' could be --{}", name, fmt::join(meant, " or --"));
      if (meant.empty()) return fmt::format("unknown option '--{}'{}", name, hint_among_listed("--" + name, options));
      arg.replace(2, name.size(), meant[0]);
      name = meant[0];
    }
    if (equals == std::string::npos && find("--" + name)->takes_value) ++i;
  }
  return "";
}

}  // namespace kparse::cli
