// SPDX-License-Identifier: MIT
#include "checks/lint/engine/text.h"

#include <algorithm>
#include <cstdio>
#include <functional>

#include "kparse/convert.h"
#include "checks/diagnose/secret_bytes.h"
#include "checks/lint/text/settings.h"
#include "protocol/decode/message_secrets.h"

namespace kparse::lint {

Text::Text() noexcept = default;
Text::Text(const Text&) = default;
Text::Text(Text&&) noexcept = default;
Text& Text::operator=(const Text&) = default;
Text& Text::operator=(Text&&) noexcept = default;
Text::~Text() = default;

Text& Text::operator<<(std::string_view s) { return text_ += s, *this; }
Text& Text::operator<<(const char* s) { return text_ += s, *this; }
Text& Text::add_integer(std::int64_t n) { return text_ += std::to_string(n), *this; }
Text& Text::add_integer(std::uint64_t n) { return text_ += std::to_string(n), *this; }
Text& Text::operator<<(const Counted& c) { return *this << c.count << " " << (c.count == 1 ? c.one : c.many); }

Text& Text::operator<<(const Quoted& q) {
  const std::string_view shown = q.text.substr(0, q.most);
  for (const char c : shown) {
    const auto byte = static_cast<unsigned char>(c);
    if (byte >= 0x20 && byte < 0x7f) {
      text_ += c;
    } else {
      text_ += "\\x";
      text_ += hex_digit(byte >> 4);
      text_ += hex_digit(byte);
    }
  }
  if (shown.size() < q.text.size()) text_ += "...";
  if (shown.find('.') != std::string_view::npos && names_setting(shown)) verbatim_ = text_.size();
  return *this;
}

Text& Text::operator<<(const Hex& h) {
  const Bytes shown = h.bytes.first(h.bytes.size() < h.most ? h.bytes.size() : h.most);
  for (std::size_t i = 0; i < shown.size(); ++i) {
    if (i > 0) text_ += ' ';
    text_ += hex_digit(shown[i] >> 4);
    text_ += hex_digit(shown[i]);
  }
  if (shown.size() < h.bytes.size()) text_ += " ...";
  return *this;
}

Text& Text::operator<<(const Content& content) {
  const std::size_t begin = text_.size();
  *this << content.before << Quoted{without_secrets(content.text, {}, content.most), SIZE_MAX} << content.after;
  contents_.push_back({begin, text_.size(), std::string(content.otherwise)});
  return *this;
}

Text& Text::operator<<(const HexContent& content) {
  const Bytes shown = content.bytes.first(std::min(content.bytes.size(), content.most));
  const bool is_inside = std::less_equal()(content.around.data(), shown.data()) &&
                         std::less_equal()(shown.data() + shown.size(), content.around.data() + content.around.size());
  const Bytes around = is_inside ? content.around : content.bytes;
  const std::vector<bool> secret =
      diagnose::secret_bytes(around, static_cast<std::size_t>(shown.data() - around.data()), shown.size());
  const std::size_t begin = text_.size();
  text_ += ':';
  for (std::size_t i = 0; i < shown.size(); ++i) (text_ += ' ') += secret[i] ? "**" : to_hex(shown.subspan(i, 1));
  if (shown.size() < content.bytes.size()) text_ += " ...";
  contents_.push_back({begin, text_.size(), {}});
  return *this;
}

Text& Text::operator<<(const Text& other) {
  for (const Span& span : other.contents_)
    contents_.push_back({text_.size() + span.begin, text_.size() + span.end, span.otherwise});
  text_ += other.text_;
  return *this;
}

Text Text::without_content() const {
  Text plain;
  std::size_t at = 0;
  const auto copy_until = [&](std::size_t end) {
    if (verbatim_ > at) plain.verbatim_ = plain.text_.size() + std::min(verbatim_, end) - at;
    plain.text_.append(text_, at, end - at);
  };
  for (const Span& span : contents_) {
    copy_until(span.begin);
    plain.text_ += span.otherwise;
    at = span.end;
  }
  copy_until(text_.size());
  return plain;
}

Text& Text::operator<<(const Decimal& d) {
  char out[64];
  const int n = std::snprintf(out, sizeof out, "%.*f", d.decimals, d.value);
  std::string_view s(out, n > 0 ? static_cast<std::size_t>(n) : 0);
  if (s.find('.') != s.npos) {
    while (s.ends_with('0')) s.remove_suffix(1);
    if (s.ends_with('.')) s.remove_suffix(1);
  }
  return *this << s;
}

}  // namespace kparse::lint
