// SPDX-License-Identifier: MIT
// Sources: RFC 5958 (PKCS#8), RFC 8017 (PKCS#1), RFC 5915 (SEC1), RFC 7292 (PKCS#12) and RFC 7468 (PEM).
#include "process/key_files.h"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <optional>

#include "process/words.h"

namespace kparse::cli {
namespace {

enum class DerTag : char { integer = 0x02, octet_string = 0x04, object_id = 0x06, sequence = 0x30 };

/// Removes an ASN.1 element with this tag, and returns as much of its content as `bytes` has.
std::optional<std::string_view> take_element(std::string_view& bytes, DerTag tag) noexcept {
  constexpr std::size_t long_form = 0x80;
  if (bytes.size() < 2 || bytes[0] != static_cast<char>(tag)) return std::nullopt;
  std::size_t length = static_cast<std::uint8_t>(bytes[1]);
  const std::size_t digits = length > long_form ? length - long_form : 0;
  if (digits > 4 || bytes.size() < 2 + digits) return std::nullopt;
  // Some programs write PKCS#12 with an indefinite length.
  if (length >= long_form) length = digits == 0 ? bytes.size() : 0;
  for (const char digit : bytes.substr(2, digits)) length = length << 8U | static_cast<std::uint8_t>(digit);
  const std::string_view content = bytes.substr(2 + digits, length);
  bytes.remove_prefix(2 + digits + content.size());
  return content;
}

/// The content of the SEQUENCE at the start, or nothing.
std::string_view sequence_of(std::string_view bytes) noexcept {
  return take_element(bytes, DerTag::sequence).value_or("");
}

/// An algorithm and encrypted bytes. A public key has a BIT STRING in their place.
bool is_encrypted_der(std::string_view bytes) noexcept {
  std::string_view fields = sequence_of(bytes);
  std::string_view algorithm = take_element(fields, DerTag::sequence).value_or("");
  return take_element(algorithm, DerTag::object_id) && take_element(fields, DerTag::octet_string);
}

/// Whether `text` is what precedes the value in `ssl.keystore.key=`, `export SSL_KEY="` or `..., "privateKey": "`.
bool names_key_setting(std::string_view text) noexcept {
  text = text.substr(0, text.find_last_not_of(" \t\"'=:") + 1);
  const auto in_name = [](char c) { return is_letter(c) || is_digit(c) || c == '.' || c == '_' || c == '-'; };
  const std::string_view name(std::find_if_not(text.rbegin(), text.rend(), in_name).base(), text.end());
  const std::string_view before = trimmed(text.substr(0, text.size() - name.size()), " \t-");
  // A listing has other words before the name of a header, and the bare word "key" before the key of a record.
  const bool is_setting = before.empty() || before == "export" || before.ends_with('"');
  return is_setting && name.size() > 3 && (contains(name, "key") || contains(name, "Key") || contains(name, "KEY"));
}

bool begins_private_key(std::string_view line) noexcept {
  if (line.starts_with("PuTTY-User-Key-File-")) return true;
  line = trimmed(line, " \t\xef\xbb\xbf");  // With a byte order mark.
  // One line of JSON may have a certificate first. Each piece ends with the dashes before a label.
  for (std::size_t at = 0; (at = line.find("BEGIN ")) != std::string_view::npos; line.remove_prefix(at + 1)) {
    const std::string_view piece = line.substr(0, at), label = line.substr(at, 40);
    const std::string_view before = piece.substr(0, piece.find_last_not_of("- ") + 1);
    const bool is_label =
        contains(piece.substr(before.size()), "----") && contains(label.substr(0, label.find('-')), "PRIVATE KEY");
    if (is_label && (before.empty() || names_key_setting(before))) return true;
  }
  return false;
}

}  // namespace

bool is_pkcs12(std::string_view bytes) noexcept {
  std::string_view fields = sequence_of(bytes);
  return take_element(fields, DerTag::integer) == "\3";
}

bool is_key_store(std::string_view bytes) noexcept {
  constexpr std::string_view keytab("\5\2\0\0", 4);  // The version, and the first half of an entry's size.
  return is_java_store(bytes) || is_pkcs12(bytes) || is_encrypted_der(sequence_of(bytes)) || bytes.starts_with(keytab);
}

bool is_der_private_key(std::string_view bytes) noexcept {
  std::string_view fields = sequence_of(bytes);
  const std::string_view version = take_element(fields, DerTag::integer).value_or("");
  if (version.size() != 1 || static_cast<std::uint8_t>(version[0]) > 1) return is_encrypted_der(bytes);
  return take_element(fields, DerTag::sequence) || take_element(fields, DerTag::integer) ||
         take_element(fields, DerTag::octet_string);
}

bool has_private_key(std::string_view text) noexcept {
  // Binary data, such as a decrypted stream, may carry a key without being a key file.
  for (text = text.substr(0, text.find('\0')); !text.empty();)
    if (begins_private_key(take_line(text))) return true;
  return false;
}

}  // namespace kparse::cli
