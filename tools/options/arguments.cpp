// SPDX-License-Identifier: MIT
#include "options/arguments.h"

#include <algorithm>

#include "base/support/format.h"
#include "base/support/sort_rows.h"
#include "options/habits.h"
#include "platform/files.h"
#include "base/support/url.h"

namespace kparse::cli {
namespace {

std::vector<std::string> completions_of(const std::vector<std::string>& names, std::string_view typed) {
  std::vector<std::string> meant;
  std::ranges::copy_if(names, std::back_inserter(meant), [typed](const auto& name) { return name.starts_with(typed); });
  sort_rows(meant);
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

std::string expand_options(const std::vector<OptionName>& options, std::vector<std::string>& args) {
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
      if (known == options.end()) return format_text("unknown option '{}'{}", arg.substr(0, 2), hint_among_listed(arg, options));
      if (known->takes_value && arg.size() == 2) ++i;
      continue;
    }
    const auto equals = arg.find('=');
    const std::string shown = url::without_credentials(arg);  // The name itself may be a URL, and is quoted below.
    std::string name = shown.substr(2, shown.find('=') - 2);
    if (std::find(names.begin(), names.end(), name) == names.end()) {
      const std::vector<std::string> meant = completions_of(names, name);
      const std::string value = equals != std::string::npos ? arg.substr(equals + 1) : i + 1 < args.size() ? args[i + 1] : "";
      if (is_record_filter(name, value))
        return format_text("unknown option '--{0}'; to find records, use kparse records --{0}", name);
      if (meant.size() > 1) return format_text("'--{}' could be --{}", name, join_text(meant, " or --"));
      if (meant.empty()) return format_text("unknown option '--{}'{}", name, hint_among_listed("--" + name, options));
      arg.replace(2, name.size(), meant[0]);
      name = meant[0];
    }
    if (equals == std::string::npos && find("--" + name)->takes_value) ++i;
  }
  return "";
}

}  // namespace kparse::cli
