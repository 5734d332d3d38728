// SPDX-License-Identifier: MIT
// Bytes from the text that tools and programming languages print them as.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace kparse::cli {

/// One way to read a text.
struct Paste {
  std::string_view form;            ///< "hex", "a hex dump", ...
  std::vector<std::string> chunks;  ///< The bytes of each dump, array or literal.
  std::string warning = {};
};

struct PasteResult {
  std::vector<Paste> readings;  ///< The likeliest first. Empty if there is an error.
  std::string error;
  /// A short dump with nothing to tell its offsets from bytes.
  bool may_be_plain_hex = false;
  bool recognised = true;  ///< False if the text is in none of the forms, as opposed to a broken one.
};

/// `text` is UTF-8, in one of these forms:
/// - hex with any separators and comments (see comments.h), or base64;
/// - a dump from Wireshark (also Follow TCP Stream), gdb (x and p/x), tcpdump, xxd, hexdump, od, Netty or Go's
///   hex.Dump, or a table with '|' between its columns. Its lines may have any prefix, and other log lines may come
///   between them;
/// - an array or string as C, Go, Java, Node.js, Python or strace print it.
[[nodiscard]] PasteResult read_paste(std::string text);
/// The same for a file's content, which may have a byte order mark. Content that is not text is its own bytes.
[[nodiscard]] PasteResult read_pasted_file(std::string content);

// The forms. Each returns nothing if the text is not of its kind.

/// Lines that start with an offset: Wireshark, tcpdump, xxd, hexdump, od, Netty.
[[nodiscard]] std::optional<PasteResult> read_hex_dump(std::string_view text);
/// Lines that start with an address, from gdb's command x.
[[nodiscard]] std::optional<PasteResult> read_gdb_dump(std::string_view text);
/// Strings with backslash escapes.
[[nodiscard]] std::optional<PasteResult> read_string_literals(std::string_view text);
/// Numbers in brackets or braces.
[[nodiscard]] std::optional<PasteResult> read_arrays(std::string_view text);
/// Hex or decimal numbers with any separators. `decimal_first` says which is likelier if both fit.
[[nodiscard]] std::optional<PasteResult> read_numbers(std::string_view text, bool decimal_first);

/// Whether read_numbers() takes the text to be of its kind.
[[nodiscard]] bool is_numbers(std::string_view text);
/// Writes out what gdb's command print abbreviates as "<repeats 20 times>". Nothing if the result is too large.
/// The result is `text` itself, or in `out`, which must be empty.
[[nodiscard]] std::optional<std::string_view> with_repeats_expanded(std::string_view text, std::string& out);

/// The warning for a text of which only the start was printed.
inline constexpr std::string_view ends_abbreviated = "the text ends in '...', so bytes are missing";
/// The start of the warning for a dump whose first lines are missing.
inline constexpr std::string_view starts_at_offset = "the dump starts at offset";

// Unlike a braced list, these do not copy the bytes.
[[nodiscard]] inline Paste paste_of(std::string_view form, std::string bytes) {
  Paste paste{form, {}};
  paste.chunks.push_back(std::move(bytes));
  return paste;
}
[[nodiscard]] inline PasteResult only_reading(Paste paste) {
  PasteResult result;
  result.readings.push_back(std::move(paste));
  return result;
}

[[nodiscard]] inline PasteResult paste_error(std::string why) { return {{}, std::move(why)}; }

}  // namespace kparse::cli
