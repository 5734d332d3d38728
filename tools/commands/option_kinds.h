// SPDX-License-Identifier: MIT
// Declarations of options whose values are checked, with one wording for all errors.
#pragma once

#include <functional>
#include <string>
#include <string_view>
#include <vector>

namespace CLI {
class App;
class Option;
}  // namespace CLI

namespace kparse::cli {

/// The headings of the help.
namespace option_group {
inline constexpr const char* own = "Options";
inline constexpr const char* output = "Output";
inline constexpr const char* reading = "Reading captures";
inline constexpr const char* live = "Live capture";
inline constexpr const char* values = "Record values";
inline constexpr const char* filters = "Filters";
inline constexpr const char* split = "Splitting the work";
inline constexpr const char* limits = "Limits";
}  // namespace option_group

struct OptionText {
  std::string names;  ///< "--count,-c"
  std::string type;   ///< "N"
  std::string help;
  const char* group = option_group::own;
  std::string expected = {};  ///< What a value has to be, for the error: "a number".
};

/// Stores the value, and returns false if the text is not one.
using ValueParser = std::function<bool(const std::string&)>;

CLI::Option* add_value(CLI::App& app, const OptionText& text, ValueParser parse);
/// May be given any number of times.
CLI::Option* add_repeated(CLI::App& app, const OptionText& text, ValueParser parse);
/// The same, and each value may be a list with commas. Spaces around the items are dropped.
CLI::Option* add_comma_list(CLI::App& app, const OptionText& text, ValueParser parse);
/// One of `choices`, in any case. `store` gets its index. An empty `text.type` lists the choices.
CLI::Option* add_choice(CLI::App& app, OptionText text, const std::vector<std::string_view>& choices,
                        std::function<void(std::size_t)> store);
/// --version N of a message, also written "v12".
CLI::Option* add_message_version(CLI::App& app, const std::string& help, int& version);

/// "invalid value 'x' for --format (expected text or json)".
[[nodiscard]] std::string invalid_value(std::string_view option, std::string_view value, std::string_view expected);

}  // namespace kparse::cli
