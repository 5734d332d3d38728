// SPDX-License-Identifier: MIT
// The part of the model that knows what `kparse proxy` did to the traffic, from the packet comments that it writes.
#pragma once

#include <cstdint>
#include <deque>
#include <map>
#include <string_view>
#include <utility>
#include <vector>

#include "base/support/proxy_comments.h"
#include "model/network/connections.h"

namespace kparse::model {

class ProxyNotes;

/// What the proxy did to a request and its response, or to a connection.
struct ProxyEffects {
  enum Kind : std::uint16_t {
    error = 1,  ///< The response has an injected error code.
    throttle = 2,
    versions = 4,  ///< It offers fewer versions than the broker did.
    delay = 8,     ///< At least half of the request's latency was injected.
    cut = 16,
    silence = 32,      ///< The proxy withheld responses until the connection ended.
    overwritten = 64,  ///< The recorded bytes are a filler.
    tls_client = 128,  ///< The client spoke TLS to the proxy.
    tls_broker = 256,  ///< The proxy spoke TLS to the broker.
  };
  unsigned kinds = 0;
  std::vector<std::int16_t> errors = {};
  bool forwarded = false;     ///< The broker has handled the request, whatever the error code says.
  std::int64_t delay_ns = 0;  ///< Of this response alone.
};

struct FaultInjected : Origin {
  using Source = ProxyNotes;
  ProxyEffects::Kind kind;
  std::int16_t error;
  std::int64_t since_ns;  ///< When the client began to wait for the response.
  std::string_view text;  ///< The comment's line, without its prefix.
};

/// The proxy could not connect to an advertised broker.
struct BrokerUnreachable : Origin {
  using Source = ProxyNotes;
  std::string_view address, reason;
};

/// The proxy's own TLS connection to the broker has failed.
struct BrokerTlsFailed : Origin {
  using Source = ProxyNotes;
  std::string_view reason;
};

/// It remembers only the newest packets and connections. What it has forgotten counts as not injected.
class ProxyNotes final : public Part, public Channels<FaultInjected, BrokerUnreachable, BrokerTlsFailed> {
 public:
  explicit ProxyNotes(Model& model) : traffic_(model.part<Connections>()), delays_(model) {}

  /// Whether the capture has had a comment of the proxy.
  [[nodiscard]] bool any() const noexcept { return any_; }
  /// For the first packet of a request or a response, and for the packet with the comment.
  [[nodiscard]] const ProxyEffects& of_packet(const Stamp& at) const noexcept;
  /// Its `cut`, `silence`, `tls_client` and `tls_broker`, also after it has closed.
  [[nodiscard]] unsigned of_connection(std::uint64_t number) const noexcept;
  /// Whether its bytes crossed the network without TLS. A recording has plaintext even if they did not.
  [[nodiscard]] bool was_unencrypted(const Connection& c) const noexcept {
    return c.in_clear() && (!any_ || (of_connection(c.number) & ProxyEffects::tls_broker) == 0);
  }

  void on_comment(const ConversationInfo& c, const CommentSeen& comment) override;
  void begin_response(const ConversationInfo& c, const Response& response) override;

 private:
  /// When responses were held back, the oldest first.
  using Delays = std::deque<std::pair<std::int64_t, std::int64_t>>;

  void read_fault(std::string_view line, const Origin& origin);
  ProxyEffects& edit(const Stamp& at);
  void mark_connection(ProxyEffects::Kind kind);

  const Connections& traffic_;
  PerConnection<Delays> delays_;
  std::map<std::pair<std::uint32_t, std::uint64_t>, ProxyEffects> by_packet_;
  std::map<std::uint64_t, unsigned> by_connection_;
  bool any_ = false;
};

}  // namespace kparse::model
