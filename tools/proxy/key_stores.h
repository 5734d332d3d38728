// SPDX-License-Identifier: MIT
// Reads the binary stores that Java's clients use. As in Java, a store without a password is not checked for integrity.
#pragma once

#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include <openssl/x509.h>

namespace kparse::proxy {

using Certificate = std::shared_ptr<X509>;

struct Store {
  std::vector<Certificate> certificates;  ///< That of the key comes first.
  std::shared_ptr<EVP_PKEY> key;          ///< The first one that the password decrypts.
};

/// In UTF-8. Empty if there is none.
struct StorePasswords {
  std::string store;
  std::string key;  ///< That of the store is tried too.
  bool wants_key = false;
};

inline constexpr std::string_view needs_key_password =
    "its key needs the right ssl.key.password, from the file of --properties";

// These return what is wrong, or "".
[[nodiscard]] std::string read_pkcs12(std::string_view bytes, const StorePasswords& passwords, Store& store);
[[nodiscard]] std::string read_java_store(std::string_view bytes, const StorePasswords& passwords, Store& store);

/// A pointer for OpenSSL's d2i functions.
[[nodiscard]] inline const unsigned char* der_of(std::string_view bytes) noexcept {
  return reinterpret_cast<const unsigned char*>(bytes.data());
}

}  // namespace kparse::proxy
