// SPDX-License-Identifier: MIT
#include "analysis/pipeline/delayed_info.h"

#include <tuple>

namespace kparse::analysis {
namespace {

/// All members but the flows. The binding stops compiling when TlsInfo gets another member.
auto handshake_of(const TlsInfo& tls) {
  const auto& [version, suite, sni, alpn, fingerprint, resumed, certificate, client_certificate, alert,
               alert_from_server, client, server] = tls;
  return std::tie(version, suite, sni, alpn, fingerprint, resumed, certificate, client_certificate, alert,
                  alert_from_server);
}

}  // namespace

DelayedInfo::Change DelayedInfo::change_to(const ConversationInfo& now) {
  if (now.tls == nullptr) return {now, {}, {}, nullptr};
  const bool changed = !last_handshake_ || handshake_of(*last_handshake_) != handshake_of(*now.tls);
  if (changed) last_handshake_ = std::make_shared<const TlsInfo>(*now.tls);
  return {now, now.tls->client, now.tls->server, changed ? last_handshake_ : nullptr};
}

void DelayedInfo::apply(const Change& change) {
  if (change.handshake) {
    if (!tls_) tls_ = std::make_unique<TlsInfo>();
    *tls_ = *change.handshake;
  }
  if (tls_) {
    tls_->client = change.client;
    tls_->server = change.server;
  }
  info_ = change.info;
  info_.tls = tls_.get();
}

}  // namespace kparse::analysis
