// SPDX-License-Identifier: MIT
#include "options/suggested_options.h"

#include <algorithm>

#include "analysis/render/shell.h"
#include "process/memory_file.h"

namespace kparse::cli {
namespace {

bool is_gone_after_run(const std::string& file) { return names_descriptor(file) || is_pipe(file); }

/// The name of the value's type, such as FILE, stands for a value that the user must supply again.
std::string value_to_repeat(const Option& row, const std::string& value) {
  return row.access == Option::Access::input && is_gone_after_run(value) ? row.type : value;
}

void repeat_option(const Option& row, std::vector<std::string>& words) {
  const std::string name(row.name());
  if (row.kind == Option::Kind::flag) {
    if (*row.flag) words.push_back(name);
    return;
  }
  for (const std::string& given : row.given) {
    const std::string value = value_to_repeat(row, given);
    if (value.starts_with('-') || row.kind == Option::Kind::attached_value) {
      words.emplace_back(name).append("=").append(value);
    } else {
      words.insert(words.end(), {name, value});
    }
  }
}

}  // namespace

std::vector<std::string> options_to_repeat(const OptionTable& typed, Command& suggested) {
  CommonOptions unused;
  OptionTable taken;
  declare_options(taken, suggested, unused);
  std::vector<std::string> words;
  for (const Option& row : typed.rows) {
    // Options that are only for the command line choose the input or the output, and do not change the result.
    if (row.given.empty() || row.is_argument() || !row.for_bindings || row.repeat == Option::Repeat::never) continue;
    const auto same = std::ranges::find(taken.rows, row.name(), &Option::name);
    if (same != taken.rows.end() && same->repeat != Option::Repeat::never) repeat_option(row, words);
  }
  return words;
}

std::vector<std::string> captures_to_repeat(const OptionTable& typed) {
  std::vector<std::string> captures;
  for (const Option& row : typed.rows) {
    if (row.name() == "--interface" && !row.given.empty()) return {"-"};
    if (!row.is_argument()) continue;
    for (const std::string& name : row.given) captures.push_back(is_gone_after_run(name) ? "-" : name);
  }
  return captures;
}

}  // namespace kparse::cli
