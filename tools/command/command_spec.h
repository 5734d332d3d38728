// SPDX-License-Identifier: MIT
// The options of a command as plain data, from which its help, man page and completions are written.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "options/command.h"

namespace kparse::cli {

struct OptionSpec {
  std::vector<std::string> names;  ///< "-o", "--output". Empty for an argument.
  std::string value;               ///< "FILE" or "text|json". Empty for a flag.
  std::string help;

  /// "-o, --output FILE"
  [[nodiscard]] std::string label() const;
  /// The values that a shell can offer. Empty if they are files or free text.
  [[nodiscard]] std::vector<std::string> choices() const;
  [[nodiscard]] bool takes_file() const noexcept;
};

struct OptionSection {
  std::string title;
  std::vector<OptionSpec> options;
};

struct ExampleLine {
  enum class Kind : std::uint8_t { command, prose, verbatim };
  Kind kind;
  std::string text;
  std::string comment = {};  ///< Of a command.
};

struct CommandSpec {
  std::string name, summary;
  std::string usage;                    ///< "[OPTION]... CAPTURE..."
  std::vector<OptionSection> sections;  ///< The arguments come first.
  std::vector<ExampleLine> examples;
  std::vector<OptionSpec> most_used = {};  ///< What -h lists: the command's own arguments, and CommandInfo::short_help.
};

[[nodiscard]] CommandSpec spec_of(const CommandRow& row);
/// kparse itself: a section for the commands of each use, and then its options.
[[nodiscard]] CommandSpec spec_of_kparse();

inline constexpr std::string_view exit_status_help =
    "1 a failure or difference was found; otherwise 3 if part of an input could not be read, the output could not be "
    "written, or a check saw too little; otherwise 0. Wrong usage gives 2.";

}  // namespace kparse::cli
