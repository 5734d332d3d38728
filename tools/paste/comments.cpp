// SPDX-License-Identifier: MIT
#include "paste/comments.h"

#include <algorithm>

#include "paste/characters.h"
#include "paste/paste.h"
#include "process/words.h"

namespace kparse::cli {
namespace {

/// Leaves the line break after a comment. A block that is never closed is not a comment, since it would hide bytes.
class CommentReader {
 public:
  explicit CommentReader(std::string_view text) noexcept {
    const std::size_t last = text.rfind("*/");
    after_last_block_ = last == std::string_view::npos ? text.size() : text.size() - last;
  }

  /// `rest` is an end of the text.
  bool take(std::string_view& rest) const noexcept {
    if (rest.starts_with("/*") && rest.size() >= after_last_block_ + 2) {
      rest.remove_prefix(rest.find("*/", 2) + 2);
      return true;
    }
    if (!rest.starts_with("//") && !rest.starts_with('#')) return false;
    take_while(rest, [](char c) { return c != '\n'; });
    return true;
  }

 private:
  std::size_t after_last_block_;
};

/// These markers also separate bytes, so they start comments only if words follow one of them, or if several lines
/// have one each, after a space.
bool starts_comments(std::string_view marker, std::string_view text) {
  std::size_t lines = 0, lines_with_one = 0;
  while (!text.empty()) {
    std::string_view line = take_line(text);
    const std::size_t at = line.find(marker);
    if (at == std::string_view::npos) continue;
    ++lines;
    lines_with_one += at > 0 && contains(" \t", line.substr(at - 1, 1)) && line.rfind(marker) == at ? 1 : 0;
    line.remove_prefix(at);
    take_while(line, [marker](char c) { return c == marker[0]; });
    line = line.substr(0, line.find(marker));
    if (std::ranges::any_of(line, is_letter) && !is_numbers(line)) return true;
  }
  return lines > 1 && lines_with_one == lines;
}

std::string without_line_ends(std::string_view marker, std::string_view text) {
  std::string out;
  while (!text.empty()) {
    const std::string_view line = take_line(text);
    out.append(line.substr(0, line.find(marker))) += '\n';
  }
  return out;
}

/// Removes and returns a string with its quotes.
std::string_view take_string(std::string_view& text) noexcept {
  std::size_t end = 1;
  while (end < text.size() && text[end] != text[0]) end += text[end] == '\\' ? 2 : 1;
  const std::string_view string = text.substr(0, end + 1);
  text.remove_prefix(string.size());
  return string;
}

}  // namespace

std::string_view without_comments(std::string_view text, std::string& out) {
  if (!contains(text, "#") && !contains(text, "//") && !contains(text, "/*")) return text;
  static constexpr CharacterSet markers("#/");
  const CommentReader comments(text);
  out.reserve(text.size());
  while (!text.empty()) {
    if (comments.take(text)) {
      out += ' ';
    } else {
      const std::string_view code = text.substr(0, markers.find_in(text, 1));
      out += code;
      text.remove_prefix(code.size());
    }
  }
  return out;
}

std::optional<std::string> commented_numbers(std::string_view text) {
  std::string copy;
  std::string_view code = without_comments(text, copy);
  for (const std::string_view marker : {";", "--"})
    if (contains(code, marker) && starts_comments(marker, code)) code = copy = without_line_ends(marker, code);
  if (code.data() == text.data() || code == text || !is_numbers(code)) return std::nullopt;
  // The spaces that aligned the comments would suggest a dump with offsets.
  std::string numbers;
  for (std::string_view rest = code; !rest.empty();) numbers.append(trimmed(take_line(rest))) += '\n';
  return numbers;
}

std::string_view without_comments_after_strings(std::string_view text, std::string& out) {
  if (!has_any_of(text, "#/") || !has_any_of(text, "'\"")) return text;
  if (text.find('\\') < quote_marks.find_in(text)) return text;  // A literal without quotes.
  const CommentReader comments(text);
  for (bool has_bytes = false; !text.empty();) {
    out += take_while(text, [](char c) { return c != '"' && c != '\''; });
    if (text.empty()) break;
    const std::string_view string = take_string(text);
    has_bytes = has_bytes || contains(string, "\\") || is_numbers(trimmed(string, "'\""));
    out += string;
    out += take_while(text, [](char c) { return contains(" \t+,;)", {&c, 1}); });
    const bool is_number_sign = text.size() > 1 && text[0] == '#' && is_digit(text[1]);
    if (has_bytes && !is_number_sign) comments.take(text);
  }
  return out;
}

}  // namespace kparse::cli
