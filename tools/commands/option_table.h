// SPDX-License-Identifier: MIT
// The options of one command or function as data. The command feeds CLI11 from the table (command_line.h), the C
// interface parses its words with it (c/option_words.h), and Python's typed keywords are generated from it.
#pragma once

#include <cstdint>
#include <deque>
#include <functional>
#include <stdexcept>
#include <string>
#include <string_view>
#include <vector>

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
  /// "--count,-c". A name after "!" turns a flag off, and a name without a dash is that of an argument.
  std::string names;
  std::string type;  ///< "N". It also decides the type of the Python keyword.
  std::string help;
  const char* group = option_group::own;
  std::string expected = {};  ///< What a value has to be, for the error: "a number".
};

/// Stores the value. If the text is not one, it returns false or throws WrongValue.
using ValueParser = std::function<bool(const std::string&)>;

/// Its text is the whole error message.
struct WrongValue : std::runtime_error {
  using std::runtime_error::runtime_error;
};

struct Option : OptionText {
  enum class Kind : std::uint8_t {
    flag,
    value,           ///< At most once.
    optional_value,  ///< The same, but `set` gets "" if no value follows.
    repeated,
    remaining,  ///< All arguments, exactly as they were typed. CLI11 splits a repeated argument such as "[0, 3]".
  };

  Kind kind = Kind::value;
  ValueParser set = {};    ///< Called for each value, in the order of the table. Empty for a flag.
  bool* flag = nullptr;    ///< Of a flag.
  std::string needs = {};  ///< An earlier option that must be given with this one.
  bool required = false;   ///< Only for arguments.
  bool for_bindings = true;
  std::vector<std::string> given = {};  ///< After parsing: the values as typed, or an entry for each use of a flag.

  /// For an option that chooses an input or an output. C and Python refuse it.
  Option& command_line_only() noexcept {
    for_bindings = false;
    return *this;
  }
  [[nodiscard]] bool is_argument() const noexcept { return !names.starts_with('-'); }
  /// The first of its names.
  [[nodiscard]] std::string_view name() const noexcept { return std::string_view(names).substr(0, names.find(',')); }
};

/// option_kinds.h has the functions that add rows. The rows refer to the variables that get their values.
struct OptionTable {
  std::deque<Option> rows;

  /// Option::given of the row with this first name, which must exist.
  [[nodiscard]] const std::vector<std::string>& given(std::string_view name) const {
    for (const Option& row : rows)
      if (row.name() == name) return row.given;
    throw std::logic_error("there is no option " + std::string(name));
  }
  [[nodiscard]] bool was_given(std::string_view name) const { return !given(name).empty(); }
};

}  // namespace kparse::cli
