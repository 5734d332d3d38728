// SPDX-License-Identifier: MIT
// Reads trusted certificates and the client's own into an OpenSSL context.
#pragma once

#include <string>

#include "proxy/tls_options.h"

struct ssl_ctx_st;

namespace kparse::proxy {

/// The first of OpenSSL's queued errors, which is the cause. The queue is then empty.
[[nodiscard]] std::string take_openssl_error();

/// Returns what is wrong, or "". That never has a password or a part of a key.
[[nodiscard]] std::string load_tls_stores(const TlsOptions& options, ssl_ctx_st* context);

}  // namespace kparse::proxy
