// SPDX-License-Identifier: GPL-2.0-or-later
// The label of an item, put together without printf: trees have many.
#pragma once

#include <charconv>
#include <cstdint>
#include <cstring>
#include <string_view>

namespace kparse::dissector {

/// As long as Wireshark's labels; what doesn't fit is left away.
class TextLine {
 public:
  void put(std::string_view text) noexcept {
    if (cut_ || text.empty()) return;
    const std::size_t n = whole_characters(text, most - size_);
    std::memcpy(data_ + size_, text.data(), n);
    size_ += n;
    cut_ = n < text.size();
  }
  /// At most `limit` bytes of UTF-8 text, with line breaks and tabs as \n, \r and \t.
  void put_escaped(std::string_view text, std::size_t limit) noexcept {
    const std::size_t end = whole_characters(text, limit);
    std::size_t from = 0;
    for (std::size_t i = 0; i < end; ++i) {
      if (text[i] != '\n' && text[i] != '\r' && text[i] != '\t') continue;
      put(text.substr(from, i - from));
      put(text[i] == '\n' ? "\\n" : text[i] == '\r' ? "\\r" : "\\t");
      from = i + 1;
    }
    put(text.substr(from, end - from));
    if (end < text.size()) put("…");
  }
  [[nodiscard]] bool cut() const noexcept { return cut_; }
  void put(std::int64_t v) noexcept {
    char digits[20];
    put(std::string_view(digits, std::to_chars(digits, digits + sizeof digits, v).ptr));
  }
  [[nodiscard]] const char* text() noexcept {
    data_[size_] = 0;
    if (cut_) std::memcpy(data_ + size_, "…", sizeof "…");
    return data_;
  }

 private:
  static std::size_t whole_characters(std::string_view text, std::size_t limit) noexcept {
    if (text.size() <= limit) return text.size();
    while (limit > 0 && (text[limit] & 0xc0) == 0x80) --limit;
    return limit;
  }

  static constexpr std::size_t most = 235;
  char data_[most + sizeof "…"];
  bool cut_ = false;
  std::size_t size_ = 0;
};

}  // namespace kparse::dissector
