// SPDX-License-Identifier: GPL-2.0-or-later
#include "header_field_names.h"

namespace kparse::dissector {
namespace {

bool is_word_character(char c) noexcept {
  return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') || c == '_';
}

bool is_allowed_at(std::string_view name, std::size_t i) noexcept {
  const bool inner = i > 0 && i + 1 < name.size() && name[i - 1] != '.';
  return is_word_character(name[i]) || (inner && (name[i] == '.' || name[i] == '-'));
}

}  // namespace

std::string field_suffix(std::string_view header) {
  std::string name(header);
  for (std::size_t i = 0; i < name.size(); ++i)
    if (!is_allowed_at(name, i)) name[i] = '_';
  return name;
}

bool fits_field_name(std::string_view header) noexcept {
  constexpr std::size_t longest = 100;
  if (header.empty() || header.size() > longest) return false;
  for (std::size_t i = 0; i < header.size(); ++i)
    if (!is_allowed_at(header, i)) return false;
  return true;
}

std::vector<std::string_view> listed_headers_in(std::string_view text, std::string_view prefix) {
  std::vector<std::string_view> headers;
  for (std::size_t at = 0; (at = text.find(prefix, at)) != std::string_view::npos;) {
    const std::size_t begin = at += prefix.size();
    while (at < text.size() && (is_word_character(text[at]) || text[at] == '.' || text[at] == '-')) ++at;
    if (const std::string_view name = text.substr(begin, at - begin); fits_field_name(name)) headers.push_back(name);
  }
  return headers;
}

}  // namespace kparse::dissector
