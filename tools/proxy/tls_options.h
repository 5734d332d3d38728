// SPDX-License-Identifier: MIT
// How the proxy makes its TLS connections to brokers.
#pragma once

#include <string>

namespace kparse::proxy {

/// Certificates or a key: a PEM, PKCS#12, JKS or JCEKS file, or PEM text.
struct TlsSource {
  std::string setting = {};  ///< The option or property that gave it, for messages.
  std::string file = {}, text = {};
  std::string password = {};

  [[nodiscard]] bool empty() const noexcept { return file.empty() && text.empty(); }
};

struct TlsOptions {
  bool enabled = false;
  bool checks_name = true;
  TlsSource authorities{"--ca"};  ///< Empty: the system's.
  TlsSource certificate{"--cert"};
  TlsSource key{"--key"};  ///< Empty: it is with the certificate. Its password is then that of the key in that file.
};

}  // namespace kparse::proxy
