// SPDX-License-Identifier: MIT
// Recognises private keys and key stores by their first bytes, without a password.
#pragma once

#include <string_view>

namespace kparse::cli {

inline constexpr std::string_view jks_magic = "\xfe\xed\xfe\xed", jceks_magic = "\xce\xce\xce\xce";

[[nodiscard]] constexpr bool is_java_store(std::string_view bytes) noexcept {
  return bytes.starts_with(jks_magic) || bytes.starts_with(jceks_magic);
}
/// The bytes may be truncated.
[[nodiscard]] bool is_pkcs12(std::string_view bytes) noexcept;
/// JKS, JCEKS, PKCS#12, BCFKS or a Kerberos keytab.
[[nodiscard]] bool is_key_store(std::string_view bytes) noexcept;

/// PKCS#8 (also encrypted), PKCS#1, SEC1 or DSA.
[[nodiscard]] bool is_der_private_key(std::string_view bytes) noexcept;
/// Whether UTF-8 text has a private key in PEM, OpenSSH's, ssh.com's, PuTTY's or PGP's form. The key must begin a line,
/// or be the value of a setting such as ssl.keystore.key, so a listing that quotes one from a capture does not count.
[[nodiscard]] bool has_private_key(std::string_view text) noexcept;

}  // namespace kparse::cli
