// SPDX-License-Identifier: MIT
// Non-blocking reads and writes on a socket, with or without TLS.
#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <string>

#include "proxy/buffer.h"
#include "proxy/tls_options.h"

struct ssl_st;
struct ssl_ctx_st;

namespace kparse::proxy {

class TlsContext {
 public:
  /// Returns what is wrong with the files, or "".
  [[nodiscard]] std::string load(const TlsOptions& options);
  /// Null without TLS.
  [[nodiscard]] ssl_ctx_st* get() const noexcept { return context_.get(); }

  [[nodiscard]] bool checks_name() const noexcept { return checks_name_; }

 private:
  std::shared_ptr<ssl_ctx_st> context_;
  bool checks_name_ = true;
};

/// It does not own the socket. Asio's TLS stream is not used, because it cannot close one direction alone.
class Channel {
 public:
  enum class State : std::uint8_t { done, needs_read, needs_write, ended, failed };
  struct Result {
    State state;
    std::size_t bytes = 0;
  };

  explicit Channel(int socket = -1) noexcept : socket_(socket) {}

  /// The peer's certificate must be valid for `host`, a name or an IP address, if the context checks names.
  void use_tls(const TlsContext& context, const std::string& host);
  [[nodiscard]] State handshake();
  [[nodiscard]] Result read(MutableBytes buffer);
  /// After a result other than `done`, the next call must begin with the same bytes.
  [[nodiscard]] Result write(Bytes bytes);
  /// Ends the sending direction.
  [[nodiscard]] State shut_down();

  /// Why TLS has failed. It is empty if the socket has.
  [[nodiscard]] const std::string& tls_error() const noexcept { return tls_error_; }

 private:
  [[nodiscard]] State tls_state(int result);

  int socket_;
  std::shared_ptr<ssl_st> tls_;
  std::string tls_error_;
};

}  // namespace kparse::proxy
