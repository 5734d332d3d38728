// SPDX-License-Identifier: MIT
// Collects the TLS handshakes that failed. Why they failed often shows only in other connections to the same address.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "checks/lint/engine/rule.h"
#include "model/network/tls_handshake.h"

namespace kparse::lint {

enum class TlsFault : std::uint8_t {
  none,
  plaintext_server,  ///< Nothing shows that the address speaks TLS.
  no_server_name,
  alert,
  closed,  ///< The address speaks TLS, but closed this connection without an alert.
};

struct FailedHandshake : model::HandshakeFailure {
  Witness witness;
  std::string server_name;
  bool lacks_name = false;  ///< The whole ClientHello was captured, and has no server name.
};

/// A base class for the rules that report one TlsFault each.
class TlsHandshakeRule : public Rule {
 public:
  using Rule::Rule;

  void on_other(const Conn& c, Side from, std::string_view what, const Stamp& at) override;
  void on_close(const Conn& c, const Stamp& at) override;
  void on_finish(const Stamp& end) override;

 protected:
  /// Called at the end of the capture for each failed handshake.
  virtual void judge(const FailedHandshake& handshake, TlsFault fault) = 0;

 private:
  using State = model::Opening;
  struct Address {
    bool speaks_tls = false;
    bool accepts_name = false, accepts_no_name = false;
  };

  void learn(const Conn& c, const TlsInfo& tls, const State& state);
  [[nodiscard]] TlsFault fault_of(const FailedHandshake& handshake);

  Room room_for_failures_{*this, "failed TLS handshakes"};
  Room room_for_addresses_{*this, "TLS servers"};
  PerConnection<Stamp> begun_{model()};  ///< The client's first TLS record.
  Bounded<std::string, Address> addresses_;
  std::vector<FailedHandshake> failures_;
};

}  // namespace kparse::lint
