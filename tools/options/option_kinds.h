// SPDX-License-Identifier: MIT
// Adds options to a table, with one wording for all errors.
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "options/option_table.h"

namespace kparse::cli {

Option& add_flag(OptionTable& table, std::string names, bool& to, std::string help,
                 const char* group = option_group::own);
/// Any text.
Option& add_text(OptionTable& table, const OptionText& text, std::string& to);
Option& add_text(OptionTable& table, const OptionText& text, std::optional<std::string>& to);
/// An integer as C writes it.
template <class Integer>
Option& add_integer(OptionTable& table, const OptionText& text, Integer& to);
Option& add_value(OptionTable& table, const OptionText& text, ValueParser parse);
/// May be given any number of times.
Option& add_repeated(OptionTable& table, const OptionText& text, ValueParser parse);
/// The same, and each value may be a list with commas. Spaces around the items are dropped.
Option& add_comma_list(OptionTable& table, const OptionText& text, ValueParser parse);
/// One of `choices`, in any case. `store` gets its index. An empty `text.type` lists the choices.
Option& add_choice(OptionTable& table, OptionText text, const std::vector<std::string_view>& choices,
                   std::function<void(std::size_t)> store);
/// --version N of a message, also written "v12".
Option& add_message_version(OptionTable& table, const std::string& help, int& version);

/// Accepts any text.
[[nodiscard]] ValueParser append_to(std::vector<std::string>& list);

/// "invalid value 'x' for --format (expected text or json)".
[[nodiscard]] std::string invalid_value(std::string_view option, std::string_view value, std::string_view expected);

}  // namespace kparse::cli
