// SPDX-License-Identifier: MIT
// Gives a table of options to CLI11, which parses the command line.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "commands/command.h"
#include "commands/option_table.h"

namespace kparse::cli {

/// Declares the rows from `first` on. `app` keeps references to them.
void feed_options(CLI::App& app, OptionTable& table, std::size_t first = 0);

/// Declares all options of `command`. `app` keeps references to the other three.
void declare_options(CLI::App& app, OptionTable& table, Command& command, CommonOptions& options);

/// expand_options() of arguments.h for the options of `app`, whose name is that of the command.
[[nodiscard]] std::string expand_options(const CLI::App& app, std::vector<std::string>& args);

}  // namespace kparse::cli
