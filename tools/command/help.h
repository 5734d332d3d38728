// SPDX-License-Identifier: MIT
// The texts of -h and --help.
#pragma once

#include <cstddef>
#include <string>

#include "command/command_spec.h"

namespace kparse::cli {

/// `columns` is the terminal's width, or 0 for none.
[[nodiscard]] std::string help_text(const CommandSpec& spec, std::size_t columns);
/// For -h: the examples, and the options that are used most.
[[nodiscard]] std::string short_help_text(const CommandSpec& spec, std::size_t columns);
/// For `kparse -h`: the everyday commands, and only the names of the others.
[[nodiscard]] std::string overview_text(std::size_t columns);
/// A command in lines that a shell joins again. It is broken only between words, and never inside quotes.
[[nodiscard]] std::string continued_command(std::string_view command, std::size_t indent, std::size_t width);

}  // namespace kparse::cli
