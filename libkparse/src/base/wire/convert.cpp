// SPDX-License-Identifier: MIT
#include "kparse/convert.h"

namespace kparse {
namespace {

constexpr std::uint8_t not_base64 = 64;

constexpr std::array<std::uint8_t, 256> base64_values(Base64 alphabet) {
  std::array<std::uint8_t, 256> values{};
  values.fill(not_base64);
  for (std::uint8_t v = 0; v < 64; ++v) values[static_cast<std::uint8_t>(base64_digit(v, alphabet))] = v;
  return values;
}
constexpr auto standard_values = base64_values(Base64::standard), url_values = base64_values(Base64::url);

std::string_view without_padding(std::string_view text) noexcept {
  for (int i = 0; i < 2 && text.ends_with('='); ++i) text.remove_suffix(1);
  return text;
}

}  // namespace

std::string base64_text(Bytes bytes, Base64 alphabet) {
  std::string out(base64_text_size(bytes.size(), alphabet), '\0');
  write_base64(bytes, out.data(), alphabet);
  return out;
}

std::optional<std::size_t> base64_decoded_size(std::string_view text, Base64 alphabet) noexcept {
  const std::size_t digits = without_padding(text).size();
  const bool needs_padding = alphabet == Base64::standard || digits < text.size();
  if (digits % 4 == 1 || (needs_padding && text.size() % 4 != 0)) return std::nullopt;
  return digits * 3 / 4;
}

bool read_base64(std::string_view text, std::uint8_t* out, Base64 alphabet) noexcept {
  const auto& values = alphabet == Base64::standard ? standard_values : url_values;
  std::uint32_t bits = 0, seen = 0;
  int pending = 0;
  for (const char c : without_padding(text)) {
    const std::uint8_t value = values[static_cast<std::uint8_t>(c)];
    seen |= value;
    bits = bits << 6 | (value & 63u);
    pending += 6;
    if (pending < 8) continue;
    pending -= 8;
    *out++ = static_cast<std::uint8_t>(bits >> pending);
  }
  return (seen & not_base64) == 0;
}

std::optional<std::string> from_base64(std::string_view text, Base64 alphabet) {
  const auto size = base64_decoded_size(text, alphabet);
  if (!size) return std::nullopt;
  std::string out(*size, '\0');
  if (!read_base64(text, reinterpret_cast<std::uint8_t*>(out.data()), alphabet)) return std::nullopt;
  return out;
}

std::string to_hex(Bytes bytes) {
  std::string out(2 * bytes.size(), '\0');
  write_hex(bytes, out.data());
  return out;
}

bool read_hex(std::string_view text, std::uint8_t* out) noexcept {
  if (text.size() % 2 != 0) return false;
  for (std::size_t i = 0; i < text.size(); i += 2) {
    const int high = hex_digit_value(text[i]), low = hex_digit_value(text[i + 1]);
    if (high < 0 || low < 0) return false;
    *out++ = static_cast<std::uint8_t>(high << 4 | low);
  }
  return true;
}

void uuid_text(const std::uint8_t* id, char (&out)[uuid_text_size]) noexcept {
  write_base64({id, 16}, out, Base64::url);
}

std::string uuid_text(const std::uint8_t* id) { return base64_text({id, 16}, Base64::url); }

std::optional<std::array<std::uint8_t, 16>> uuid_from_text(std::string_view text) noexcept {
  std::array<std::uint8_t, 16> id{};
  if (base64_decoded_size(text, Base64::url) != id.size() || !read_base64(text, id.data(), Base64::url))
    return std::nullopt;
  return id;
}

char* write_dashed_uuid(const std::uint8_t* id, char* out) noexcept {
  for (std::size_t i = 0; i < 16; ++i) {
    if (i == 4 || i == 6 || i == 8 || i == 10) *out++ = '-';
    out = write_hex({id + i, 1}, out);
  }
  return out;
}

}  // namespace kparse
