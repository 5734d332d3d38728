// SPDX-License-Identifier: MIT
#include "proxy/channel.h"

#include <sys/socket.h>

#include <cerrno>
#include <new>

#include <openssl/err.h>
#include <openssl/ssl.h>
#include <openssl/x509v3.h>

#include "base/support/format.h"
#include "proxy/tls_stores.h"

namespace kparse::proxy {
namespace {

bool would_block() noexcept { return errno == EAGAIN || errno == EINTR; }

}  // namespace

std::string TlsContext::load(const TlsOptions& options) {
  if (!options.enabled) return "";
  context_.reset(SSL_CTX_new(TLS_client_method()), SSL_CTX_free);
  SSL_CTX* const context = get();
  if (context == nullptr) return "TLS cannot be used: " + take_openssl_error();
  SSL_CTX_set_min_proto_version(context, TLS1_2_VERSION);
  SSL_CTX_set_verify(context, SSL_VERIFY_PEER, nullptr);
  SSL_CTX_set_mode(context, SSL_MODE_ENABLE_PARTIAL_WRITE | SSL_MODE_ACCEPT_MOVING_WRITE_BUFFER);
  // Kafka's own framing shows where a stream was cut short.
  SSL_CTX_set_options(context, SSL_OP_IGNORE_UNEXPECTED_EOF);
  // As in Java's trust stores, --ca may hold an intermediate certificate without its root.
  X509_VERIFY_PARAM_set_flags(SSL_CTX_get0_param(context), X509_V_FLAG_PARTIAL_CHAIN);
  checks_name_ = options.checks_name;
  return load_tls_stores(options, context);
}

void Channel::use_tls(const TlsContext& context, const std::string& host) {
  tls_.reset(SSL_new(context.get()), SSL_free);
  SSL* const tls = tls_.get();
  if (tls == nullptr || SSL_set_fd(tls, socket_) != 1) throw std::bad_alloc();
  SSL_set_connect_state(tls);
  SSL_set_hostflags(tls, X509_CHECK_FLAG_NO_PARTIAL_WILDCARDS);
  // RFC 6066 allows no IP address as a server name.
  X509_VERIFY_PARAM* const checks = SSL_get0_param(tls);
  if (X509_VERIFY_PARAM_set1_ip_asc(checks, host.c_str()) != 1 &&
      (SSL_set1_host(tls, host.c_str()) != 1 || SSL_set_tlsext_host_name(tls, host.c_str()) != 1))
    tls_error_ = "the host name cannot be verified: " + take_openssl_error();
  if (context.checks_name()) return;
  X509_VERIFY_PARAM_set1_ip(checks, nullptr, 0);
  X509_VERIFY_PARAM_set1_host(checks, nullptr, 0);
}

Channel::State Channel::tls_state(int result) {
  switch (SSL_get_error(tls_.get(), result)) {
    case SSL_ERROR_NONE:
      return State::done;
    case SSL_ERROR_WANT_READ:
      return State::needs_read;
    case SSL_ERROR_WANT_WRITE:
      return State::needs_write;
    case SSL_ERROR_ZERO_RETURN:
      return State::ended;
    case SSL_ERROR_SSL:
      if (const long verdict = SSL_get_verify_result(tls_.get()); verdict != X509_V_OK) {
        const bool wrong_name = verdict == X509_V_ERR_HOSTNAME_MISMATCH || verdict == X509_V_ERR_IP_ADDRESS_MISMATCH;
        const bool wrong_time = verdict == X509_V_ERR_CERT_HAS_EXPIRED || verdict == X509_V_ERR_CERT_NOT_YET_VALID;
        tls_error_ = format_text("its certificate cannot be verified: {}{}", X509_verify_cert_error_string(verdict),
                                 wrong_name   ? "; for a forwarded port, give the broker's own name and add --map"
                                 : wrong_time ? ""
                                              : "; --ca names the certificate of its authority");
      } else if (tls_error_.empty()) {
        tls_error_ = "TLS failed: " + take_openssl_error();
      }
      return State::failed;
    default:
      return State::failed;
  }
}

Channel::State Channel::handshake() {
  if (!tls_) return State::done;
  if (!tls_error_.empty()) return State::failed;
  ERR_clear_error();
  return tls_state(SSL_do_handshake(tls_.get()));
}

Channel::Result Channel::read(MutableBytes buffer) {
  if (tls_) {
    std::size_t count = 0;
    ERR_clear_error();
    const State state = tls_state(SSL_read_ex(tls_.get(), buffer.data(), buffer.size(), &count));
    return {state, count};
  }
  const ssize_t count = ::recv(socket_, buffer.data(), buffer.size(), MSG_DONTWAIT);
  if (count > 0) return {State::done, static_cast<std::size_t>(count)};
  if (count == 0) return {State::ended};
  return {would_block() ? State::needs_read : State::failed};
}

Channel::Result Channel::write(Bytes bytes) {
  if (tls_) {
    std::size_t count = 0;
    ERR_clear_error();
    const State state = tls_state(SSL_write_ex(tls_.get(), bytes.data(), bytes.size(), &count));
    return {state, count};
  }
  const ssize_t count = ::send(socket_, bytes.data(), bytes.size(), MSG_DONTWAIT | MSG_NOSIGNAL);
  if (count >= 0) return {State::done, static_cast<std::size_t>(count)};
  return {would_block() ? State::needs_write : State::failed};
}

Channel::State Channel::shut_down() {
  if (tls_ && tls_error_.empty()) {
    ERR_clear_error();
    const int result = SSL_shutdown(tls_.get());
    if (result < 0 && SSL_get_error(tls_.get(), result) == SSL_ERROR_WANT_WRITE) return State::needs_write;
  }
  ::shutdown(socket_, SHUT_WR);
  return State::done;
}

}  // namespace kparse::proxy
