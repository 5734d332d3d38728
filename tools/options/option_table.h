// SPDX-License-Identifier: MIT
// The options of one command or function as data. The parser (command_line.h), the help, the guard of outputs
// (output_guard.h) and Python's typed keywords all read this table.
//
// To add an option, add it to the command's declare(), or to options.cpp if it is shared. Say whether it is an input
// file, an output file or a URL, with the members below. If Python's options change, build the target option_tables and
// run:
//   python3 tests/bindings/python/keywords.py build/release/tests/option_tables --update
#pragma once

#include <cstdint>
#include <deque>
#include <functional>
#include <stdexcept>
#include <string>
#include <string_view>
#include <utility>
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

/// What an output holds. It decides which existing files the output may replace.
enum class Content : std::uint8_t {
  result,  ///< Text or data.
  capture,
  bytes,    ///< Bytes of Kafka's formats, which may look like a log segment.
  summary,  ///< A saved summary.
};

using Paths = std::vector<std::string>;

struct Option : OptionText {
  enum class Access : std::uint8_t { none, input, output };
  enum class Kind : std::uint8_t {
    flag,
    value,           ///< At most once.
    optional_value,  ///< The same, but `set` gets "" if no value follows.
    repeated,
    remaining,       ///< All arguments, exactly as they were typed. CLI11 splits a repeated argument such as "[0, 3]".
    attached_value,  ///< It takes a value only after "=", so that a file may follow it. The last one counts.
  };

  /// How a command that a report suggests repeats the option, if it takes it.
  enum class Repeat : std::uint8_t { as_given, never };

  /// What the parser does with a URL that has credentials or a query. Unless the option needs them, they never reach
  /// the command, so that no message, report or saved file can repeat them.
  enum class Urls : std::uint8_t {
    refused,
    shortened,  ///< They are removed. For a file or a topic, which is not found under either name.
    as_typed,   ///< `set` gets them. Whatever repeats the value must call url::without_credentials().
  };

  Kind kind = Kind::value;
  ValueParser set = {};       ///< Called for each value, in the order of the table. Empty for a flag.
  bool* flag = nullptr;       ///< Of a flag.
  std::string needs = {};     ///< An earlier option that must be given with this one.
  std::string excludes = {};  ///< An option that must not be given with this one.
  std::string implied = {};   ///< The value of an attached_value that has none.
  bool required = false;      ///< Only for arguments.
  bool for_bindings = true;
  /// False if the command or this build always refuses the option. It is still parsed, so that the error can give the
  /// reason, but help, manual pages, completions and hints leave it out.
  bool listed = true;
  /// After parsing: the values as typed, but URLs without credentials and queries; or an entry for each use of a flag.
  std::vector<std::string> given = {};

  Access access = Access::none;
  Content content = Content::result;  ///< Of an output.
  bool feeds_results = true;          ///< Of an input. See output_readers.h.
  std::function<Paths()> files = {};  ///< Of an input or output, where they are not simply the given values.
  std::string updates = {};           ///< The one input option whose file this output may replace.

  Repeat repeat = Repeat::as_given;
  Urls urls = Urls::refused;

  /// For a value that is compared with captured data, or sent to a server. Call it after input().
  Option& takes_urls() noexcept {
    urls = Urls::as_typed;
    return *this;
  }
  /// For an option that holds a secret, or does not change the result: suggested commands leave it out.
  Option& not_repeated() noexcept {
    repeat = Repeat::never;
    return *this;
  }
  /// Marks an option whose files the run reads. They may be patterns, or "-" for standard input.
  Option& input(std::function<Paths()> list = {}) {
    access = Access::input;
    urls = Urls::shortened;
    files = std::move(list);
    return *this;
  }
  /// The same for settings and certificates. Results hold nothing of them, and so may be more readable than they are.
  Option& settings_input(std::function<Paths()> list = {}) {
    feeds_results = false;
    return input(std::move(list));
  }
  /// Marks an option whose files the run writes.
  Option& output(Content what = Content::result, std::function<Paths()> list = {}) {
    access = Access::output;
    content = what;
    files = std::move(list);
    return command_line_only();
  }
  /// For an option that chooses an input or an output. C and Python refuse it.
  Option& command_line_only() noexcept {
    for_bindings = false;
    return *this;
  }
  /// The files of an input or output.
  [[nodiscard]] Paths paths() const { return files ? files() : given; }
  [[nodiscard]] bool is_argument() const noexcept { return !names.starts_with('-'); }
  /// The first of its names.
  [[nodiscard]] std::string_view name() const noexcept { return std::string_view(names).substr(0, names.find(',')); }
  /// All names with their dashes, the short ones first. Empty for an argument.
  [[nodiscard]] std::vector<std::string> spellings() const;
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
