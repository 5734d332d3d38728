// SPDX-License-Identifier: MIT
// The layout of Java's JKS and JCEKS stores. Nothing here needs a password.
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace kparse::proxy {

/// The views point into the store's bytes.
struct JavaStore {
  struct Entry {
    std::string_view key;                        ///< A PKCS#8 EncryptedPrivateKeyInfo. Empty for a trusted certificate.
    std::vector<std::string_view> certificates;  ///< In DER. That of the key comes first.
  };

  std::vector<Entry> entries;
  std::string_view content;     ///< What the digest covers.
  std::string_view digest;      ///< SHA-1, keyed with the password.
  bool has_secret_key = false;  ///< That is a serialized Java object without a length, so reading stops at it.
  bool damaged = false;
};

[[nodiscard]] JavaStore parse_java_store(std::string_view bytes);

}  // namespace kparse::proxy
