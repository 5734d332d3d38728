// SPDX-License-Identifier: MIT
// Bytes as string literals of C, Go, Java, JavaScript, Python and strace.
#include <charconv>

#include "base/support/format.h"
#include "paste/characters.h"
#include "paste/paste.h"
#include "process/words.h"

namespace kparse::cli {
namespace {

std::optional<unsigned> take_code(std::string_view& text, std::size_t fewest, std::size_t most, int base) {
  const std::string_view digits = text.substr(0, most);
  unsigned code = 0;
  const auto [end, error] = std::from_chars(digits.data(), digits.data() + digits.size(), code, base);
  const auto size = static_cast<std::size_t>(end - digits.data());
  if (error != std::errc{} || size < fewest) return std::nullopt;
  text.remove_prefix(size);
  return code;
}

void append_utf8(std::string& bytes, unsigned code) {
  const int tails = code < 0x80 ? 0 : code < 0x800 ? 1 : code < 0x10000 ? 2 : 3;
  bytes += static_cast<char>(tails == 0 ? code : (0xff80U >> tails | code >> (6 * tails)));
  for (int i = tails - 1; i >= 0; --i) bytes += static_cast<char>(0x80 | (code >> (6 * i) & 0x3f));
}

/// `text` starts after the backslash. Go's %q writes \x for bytes and \u for UTF-8; JavaScript has a \u for each byte.
bool take_escape(std::string_view& text, std::string& bytes, bool go_style) {
  constexpr std::string_view letters = "nrtabfve\\'\"`/";
  constexpr std::string_view meanings = "\n\r\t\a\b\f\v\x1b\\'\"`/";
  if (take_prefix(text, "\n")) return true;
  if (const std::size_t known = text.empty() ? letters.npos : letters.find(text[0]); known != letters.npos) {
    bytes += meanings[known];
    text.remove_prefix(1);
    return true;
  }
  const bool unicode = text.starts_with('u') || text.starts_with('U');
  const auto code = take_prefix(text, "x")   ? take_code(text, 2, 2, 16)
                    : take_prefix(text, "u") ? take_code(text, 4, 4, 16)
                    : take_prefix(text, "U") ? take_code(text, 8, 8, 16)
                                             : take_code(text, 1, 3, 8);
  if (!code || *code > (unicode && go_style ? 0x10ffffU : 0xffU)) return false;
  if (unicode && go_style) {
    append_utf8(bytes, *code);
  } else {
    bytes += static_cast<char>(*code);
  }
  return true;
}

/// Reads up to and past `quote`, or to the end if `quote` is 0. Line breaks come from wrapping, and are dropped.
std::string take_literal(std::string_view& text, char quote, bool go_style, std::string& bytes,
                         bool may_be_open = false) {
  while (!text.empty()) {
    const std::string_view from = text;
    text.remove_prefix(1);
    if (from[0] == quote)
      return text.starts_with("...") && contains(text, "\\")  // What follows would take the place of the missing bytes.
                 ? "the string is abbreviated with '...', so bytes are missing. With strace, pass -s 65536"
                 : "";
    if (from[0] == '\\') {
      if (!take_escape(text, bytes, go_style))
        return format_text("the escape at '{}' is not a byte", from.substr(0, 6));
    } else if (from[0] != '\n') {
      bytes += from[0];
    }
  }
  return quote == 0 || may_be_open ? "" : "the string has no closing quote, so its end is missing";
}

}  // namespace

std::optional<PasteResult> read_string_literals(std::string_view text) {
  const bool go_style = contains(text, "\\x");
  if (!go_style && !contains(text, "\\0") && !contains(text, "\\u00")) return std::nullopt;
  // A string that was logged as JSON has its backslashes doubled.
  std::string once;
  if (text.find("\\\\x00\\\\x") != std::string_view::npos && text.find("\\\\") == text.find('\\')) {
    for (std::size_t i = 0; i < text.size(); ++i)
      once += text[text[i] == '\\' && i + 1 < text.size() && text[i + 1] == '\\' ? ++i : i];
    text = once;
  }
  text = trimmed(text);
  Paste paste{"a string literal", {}};
  // Dots before the closing quote may be bytes, but not dots in place of it.
  if (text.ends_with("...") && !text.ends_with("\"...") && !text.ends_with("'...")) {
    text.remove_suffix(3);
    paste.warning = ends_abbreviated;
  }
  // The shell removes the quotes from b'\x00'.
  if (text.starts_with("b\\")) text.remove_prefix(1);
  if (text.find('\\') < quote_marks.find_in(text)) {
    if (!text.starts_with('\\')) return std::nullopt;
    const std::string why = take_literal(text, 0, go_style, paste.chunks.emplace_back());
    return why.empty() ? only_reading(std::move(paste)) : paste_error(why);
  }
  for (std::size_t open = 0; (open = quote_marks.find_in(text)) != std::string_view::npos;) {
    const bool continues = !paste.chunks.empty() && trimmed(text.substr(0, open), " \t\n\\+b").empty();
    const char quote = text[open];
    const std::string_view before = text = text.substr(open + 1);
    std::string bytes;
    if (std::string why = take_literal(text, quote, go_style, bytes, !paste.warning.empty()); !why.empty())
      return paste_error(std::move(why));
    if (text.starts_with("...")) paste.warning = std::string(ends_abbreviated) + ". With strace, pass -s 65536";
    if (continues) {
      paste.chunks.back() += bytes;
    } else if (contains(before.substr(0, before.size() - text.size()), "\\")) {  // not a name beside the bytes
      paste.chunks.push_back(std::move(bytes));
    }
  }
  return paste.chunks.empty() ? std::nullopt : std::optional(only_reading(std::move(paste)));
}

}  // namespace kparse::cli
