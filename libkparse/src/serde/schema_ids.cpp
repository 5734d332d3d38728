// SPDX-License-Identifier: MIT
#include "serde/schema_ids.h"

#include <algorithm>
#include <cctype>
#include <charconv>

#include "kparse/convert.h"

namespace kparse::serde {

SchemaId guid_at(const std::uint8_t* bytes) noexcept {
  SchemaId id{SchemaId::Form::guid};
  std::copy_n(bytes, id.guid.size(), id.guid.begin());
  return id;
}

SchemaId parse_guid(std::string_view text) {
  if (text.size() != dashed_uuid_size || text[8] != '-' || text[13] != '-' || text[18] != '-' || text[23] != '-')
    return {};
  std::string digits(text);
  std::erase(digits, '-');
  SchemaId id{SchemaId::Form::guid};
  return digits.size() == 2 * id.guid.size() && read_hex(digits, id.guid.data()) ? id : SchemaId();
}

SchemaId parse_number(std::string_view text) {
  SchemaId id{SchemaId::Form::number};
  const char* const end = text.data() + text.size();
  const auto [stop, error] = std::from_chars(text.data(), end, id.number);
  return error == std::errc() && stop == end && id.number >= 0 ? id : SchemaId();
}

std::string percent_encoded(std::string_view text) {
  const bool only_dots = text.find_first_not_of('.') == std::string_view::npos;
  std::string encoded;
  for (const char c : text) {
    const auto byte = static_cast<unsigned char>(c);
    if (byte < 128 && (std::isalnum(byte) != 0 || c == '-' || c == '_' || (c == '.' && !only_dots))) {
      encoded += c;
    } else {
      encoded += {'%', "0123456789ABCDEF"[byte >> 4], "0123456789ABCDEF"[byte & 15]};
    }
  }
  return encoded;
}

std::string percent_decoded(std::string_view text) {
  std::string decoded;
  for (std::size_t i = 0; i < text.size(); ++i) {
    std::uint8_t byte = 0;
    const bool escape = text[i] == '%' && i + 2 < text.size() && read_hex(text.substr(i + 1, 2), &byte);
    decoded += escape ? static_cast<char>(byte) : text[i];
    i += escape ? 2 : 0;
  }
  return decoded;
}

std::string_view context_in(std::string_view subject) noexcept {
  const std::size_t end = subject.find(':', 1);
  return subject.starts_with(":.") && end != std::string_view::npos ? subject.substr(2, end - 2) : "";
}

std::string_view without_context(std::string_view subject) noexcept {
  const std::size_t end = subject.find(':', 1);
  return subject.starts_with(":.") && end != std::string_view::npos ? subject.substr(end + 1) : subject;
}

std::string in_context(std::string_view subject, std::string_view context) {
  const std::string_view name = without_context(subject);
  if (name.size() != subject.size()) context = context_in(subject);
  return context.empty() ? std::string(name) : ":." + std::string(context) + ':' + std::string(name);
}

}  // namespace kparse::serde
