// SPDX-License-Identifier: MIT
#include "commands/lint_setup.h"

#include <fmt/format.h>

#include "cli/words.h"
#include "commands/option_kinds.h"

namespace kparse::cli {
namespace {

constexpr const char* rules_group = "Rules";

void add_list(OptionTable& table, const char* flag, const char* type, std::vector<std::string>& to, const char* help, bool commas) {
  add_repeated(table, {flag, type, help, rules_group, "a list with commas"}, [&to, commas](std::string_view list) {
    if (!commas || !contains(list, ",")) return append_to(to)(std::string(list));
    const std::size_t before = to.size();
    for (; !list.empty(); take_prefix(list, ","))
      if (const auto item = take_while(list, [](char c) { return c != ','; }); !item.empty()) to.emplace_back(item);
    return to.size() > before;
  });
}

}  // namespace

void ConfigOptions::add(OptionTable& table) {
  add_text(table,
           {"--config", "FILE",
            "Read FILE instead of the nearest .kparse.toml (in this or a parent directory)", rules_group},
           file_);
  add_flag(table, "--no-config", none_, "Do not read .kparse.toml", rules_group);
}

bool ConfigOptions::load(Context& context, findings::Config& config) const {
  if (none_) return true;
  const std::string file = file_.empty() ? findings::find_config(".") : file_;
  if (file.empty()) return true;
  context.diagnostics.detail(file, "using this configuration file");
  const findings::ConfigError error = findings::read_config(file, config);
  if (error.message.empty()) return true;
  context.diagnostics.error(file, error.line > 0 ? fmt::format("line {}: {}", error.line, error.message) : error.message);
  return false;
}

void RuleOptions::add(OptionTable& table) {
  add_list(table, "--select", "RULE", select_, "Run only these rules: ids, or prefixes such as 'KP-BATCH-*'", true);
  add_list(table, "--ignore", "RULE", ignore_, "Skip these rules", true);
  add_list(table, "--set", "RULE.OPTION=N", set_, "Set a rule's threshold; kparse rules RULE lists them", false);
  add_list(table, "--compacted", "TOPIC", compacted_, "Treat this topic as compacted", true);
}

int RuleOptions::load(Context& context, std::string_view command, const findings::Config& config, LintOptions& to) const {
  to = config.lint;
  to.short_cuts = context.options.short_cuts;
  if (!select_.empty()) to.select = select_;
  to.ignore.insert(to.ignore.end(), ignore_.begin(), ignore_.end());
  to.compacted.insert(to.compacted.end(), compacted_.begin(), compacted_.end());
  for (const std::string& text : set_)
    if (const std::string wrong = findings::add_setting(to, text); !wrong.empty())
      return usage_error(context, command, "--set: " + wrong);
  if (const std::string wrong = wrong_with(to); !wrong.empty()) return usage_error(context, command, wrong);
  return status_done;
}

int fail_on_status(Context& context, const RunStats& summary, bool fails) {
  if (fails) return status_findings;
  if (summary.drops.by_kernel + summary.drops.by_analysis > 0) {
    context.diagnostics.error("", "--fail-on: packets were dropped, so not all traffic was checked");
    return status_input;
  }
  if (!summary.analysed_nothing() && summary.connections.with_requests > 0) return status_done;
  context.diagnostics.error("", summary.analysed_nothing() ? "--fail-on: there is no Kafka traffic to check"
                                                           : "--fail-on: there is no Kafka request to check");
  return status_input;
}

}  // namespace kparse::cli
