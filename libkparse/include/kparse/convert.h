// SPDX-License-Identifier: MIT
// Conversions between bytes and text: base64, hexadecimal, UUIDs and endpoints.
// The write_* and read_* functions use the caller's buffer. Those that return std::string allocate.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "kparse/bytes.h"

namespace kparse {

/// The two alphabets of RFC 4648.
enum class Base64 : std::uint8_t {
  standard,  ///< with '+' and '/', written with padding
  url,       ///< with '-' and '_', written without padding
};

/// The number of characters that write_base64() writes for so many bytes.
[[nodiscard]] constexpr std::size_t base64_text_size(std::size_t bytes, Base64 alphabet = Base64::standard) noexcept {
  return alphabet == Base64::standard ? (bytes + 2) / 3 * 4 : (bytes * 4 + 2) / 3;
}

/// The digit for the low six bits of `value`.
[[nodiscard]] constexpr char base64_digit(std::uint32_t value, Base64 alphabet = Base64::standard) noexcept {
  return (alphabet == Base64::standard
              ? "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/"
              : "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_")[value & 63];
}

/// Writes base64_text_size() characters and returns their end.
inline char* write_base64(Bytes bytes, char* out, Base64 alphabet = Base64::standard) noexcept {
  const std::uint8_t* at = bytes.data();
  for (std::size_t triples = bytes.size() / 3; triples > 0; --triples, at += 3) {
    const std::uint32_t bits = std::uint32_t{at[0]} << 16 | std::uint32_t{at[1]} << 8 | at[2];
    *out++ = base64_digit(bits >> 18, alphabet);
    *out++ = base64_digit(bits >> 12, alphabet);
    *out++ = base64_digit(bits >> 6, alphabet);
    *out++ = base64_digit(bits, alphabet);
  }
  const std::size_t rest = bytes.size() % 3;
  if (rest == 0) return out;
  const std::uint32_t bits = std::uint32_t{at[0]} << 16 | (rest == 2 ? std::uint32_t{at[1]} << 8 : 0);
  *out++ = base64_digit(bits >> 18, alphabet);
  *out++ = base64_digit(bits >> 12, alphabet);
  if (rest == 2) *out++ = base64_digit(bits >> 6, alphabet);
  if (alphabet == Base64::standard) {
    *out++ = '=';
    if (rest == 1) *out++ = '=';
  }
  return out;
}
[[nodiscard]] std::string base64_text(Bytes, Base64 = Base64::standard);

/// The number of bytes that `text` decodes to, or nothing if no base64 text has its length. Padding is required in the
/// standard alphabet and optional in the URL alphabet. The digits are not checked.
[[nodiscard]] std::optional<std::size_t> base64_decoded_size(std::string_view text, Base64 = Base64::standard) noexcept;
/// Decodes `text`, with or without padding, to six bits a digit, rounded down to whole bytes. Returns false if a
/// character is outside the alphabet; the contents of `out` are then unspecified.
[[nodiscard]] bool read_base64(std::string_view text, std::uint8_t* out, Base64 = Base64::standard) noexcept;
/// The decoded bytes, or nothing if base64_decoded_size() or read_base64() rejects `text`.
[[nodiscard]] std::optional<std::string> from_base64(std::string_view text, Base64 = Base64::standard);

/// The lower-case digit for the low four bits of `value`.
[[nodiscard]] constexpr char hex_digit(std::uint32_t value) noexcept { return "0123456789abcdef"[value & 15]; }
/// The value of a hexadecimal digit in either case, or -1.
[[nodiscard]] constexpr int hex_digit_value(char c) noexcept {
  if (c >= '0' && c <= '9') return c - '0';
  if (c >= 'a' && c <= 'f') return c - 'a' + 10;
  return c >= 'A' && c <= 'F' ? c - 'A' + 10 : -1;
}

/// Writes two lower-case digits for each byte and returns their end.
inline char* write_hex(Bytes bytes, char* out) noexcept {
  for (const std::uint8_t byte : bytes) {
    *out++ = hex_digit(byte >> 4);
    *out++ = hex_digit(byte);
  }
  return out;
}
[[nodiscard]] std::string to_hex(Bytes);
/// Decodes `text` to text.size() / 2 bytes. Returns false if its length is odd or a character is not a digit.
[[nodiscard]] bool read_hex(std::string_view text, std::uint8_t* out) noexcept;

inline constexpr std::size_t uuid_text_size = 22;
/// A UUID as Kafka prints it: base64url without padding. `id` points to 16 bytes.
void uuid_text(const std::uint8_t* id, char (&out)[uuid_text_size]) noexcept;
[[nodiscard]] std::string uuid_text(const std::uint8_t* id);
/// The reverse of uuid_text(). Like Kafka's Uuid.fromString, it accepts padding and ignores the last four bits.
[[nodiscard]] std::optional<std::array<std::uint8_t, 16>> uuid_from_text(std::string_view) noexcept;

inline constexpr std::size_t dashed_uuid_size = 36;
/// Writes the 16 bytes at `id` in the 8-4-4-4-12 form of java.util.UUID and returns the end.
char* write_dashed_uuid(const std::uint8_t* id, char* out) noexcept;

/// "10.0.0.1" for "10.0.0.1:9092", and "[::1]" for "[::1]:9092". The result is a view into `endpoint`.
[[nodiscard]] constexpr std::string_view without_port(std::string_view endpoint) noexcept {
  return endpoint.ends_with(']') ? endpoint : endpoint.substr(0, endpoint.rfind(':'));
}
/// Like without_port(), but an IPv6 address also loses its brackets: "::1" for "[::1]:9092".
[[nodiscard]] constexpr std::string_view host_of(std::string_view endpoint) noexcept {
  const std::string_view host = without_port(endpoint);
  return host.starts_with('[') && host.ends_with(']') ? host.substr(1, host.size() - 2) : host;
}

/// A text file's content as UTF-8: without a byte order mark, and converted if it has that of UTF-16, as files from
/// Windows PowerShell do. Broken UTF-16 becomes U+FFFD. Anything else is returned unchanged. Throws std::bad_alloc.
[[nodiscard]] std::string text_file_to_utf8(std::string content);

}  // namespace kparse
