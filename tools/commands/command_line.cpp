// SPDX-License-Identifier: MIT
#include "commands/command_line.h"

#include <algorithm>

#include <CLI/App.hpp>

#include "commands/arguments.h"

namespace kparse::cli {
namespace {

bool store_values(Option& row, const std::vector<std::string>& values) {
  row.given = values;
  try {
    return std::ranges::all_of(values, std::ref(row.set));
  } catch (const WrongValue& wrong) {
    throw CLI::ValidationError(wrong.what());
  }
}

/// CLI11 takes the first argument, so that the help lists it, and leaves the others as extras.
CLI::Option* declare_remaining(CLI::App& app, Option& row) {
  CLI::Option* const first = app.add_option(row.names, CLI::callback_t(), row.help);
  app.allow_extras()->callback([&app, &row, first] {
    std::vector<std::string> values = app.remaining();
    std::erase(values, "--");
    if (first->count() > 0 && !first->results()[0].empty()) values.insert(values.begin(), first->results()[0]);
    store_values(row, values);
  });
  return first;
}

CLI::Option* declare_row(CLI::App& app, Option& row) {
  if (row.kind == Option::Kind::remaining) return declare_remaining(app, row);
  if (row.kind == Option::Kind::flag)
    return app.add_flag(row.names, *row.flag, row.help)->each([&row](const std::string& value) {
      row.given.push_back(value);
    });
  const CLI::callback_t store = [&row](const CLI::results_t& values) { return store_values(row, values); };
  CLI::Option* const option = app.add_option(row.names, store, row.help);
  if (row.kind == Option::Kind::optional_value) return option->expected(0, 1);
  if (row.kind != Option::Kind::repeated) return option;
  // A repeated option takes one value each time, or it would take the captures after it too.
  return row.is_argument() ? option->expected(1, -1)->allow_extra_args() : option->take_all();
}

}  // namespace

void feed_options(CLI::App& app, OptionTable& table, std::size_t first) {
  for (std::size_t i = first; i < table.rows.size(); ++i) {
    Option& row = table.rows[i];
    CLI::Option* const option = declare_row(app, row)->type_name(row.type)->group(row.group)->required(row.required);
    if (!row.needs.empty()) option->needs(row.needs);
  }
}

void declare_options(CLI::App& app, OptionTable& table, Command& command, CommonOptions& options) {
  const CommandInfo info = command.info();
  app.set_help_flag();
  app.option_defaults()->always_capture_default(false);
  command.declare(table);
  feed_options(app, table);
  command.add_options(app);
  const std::size_t own = table.rows.size();
  add_common_options(table, options, info.takes, info.formats);
  feed_options(app, table, own);
  app.set_help_flag("--help,-h", "Show this help")->group(option_group::output);
}

std::string expand_options(const CLI::App& app, std::vector<std::string>& args) {
  std::vector<OptionName> names;
  for (const CLI::Option* option : app.get_options()) {
    const bool takes_value = option->get_items_expected_min() > 0;
    for (const std::string& name : option->get_lnames()) names.push_back({"--" + name, takes_value});
    for (const std::string& name : option->get_snames()) names.push_back({"-" + name, takes_value});
  }
  return expand_options(app.get_name(), names, args);
}

}  // namespace kparse::cli
