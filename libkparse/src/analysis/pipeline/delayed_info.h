// SPDX-License-Identifier: MIT
// A connection as observers see it while the reading is ahead of them.
#pragma once

#include <memory>

#include "kparse/events.h"

namespace kparse::analysis {

/// A copy of a ConversationInfo and its TlsInfo. Changes reach it in order with the events, so that observers see the
/// same at each event as they would with one thread. One thread may call change_to() while another uses the rest.
class DelayedInfo {
 public:
  struct Change {
    ConversationInfo info;
    TlsInfo::Flow client, server;              ///< if `info.tls` is set; they change with every TLS record
    std::shared_ptr<const TlsInfo> handshake;  ///< null: the other members of TlsInfo are as before
  };

  /// The texts that `now` points to must stay unchanged as long as this object lives.
  [[nodiscard]] Change change_to(const ConversationInfo& now);
  void apply(const Change& change);
  [[nodiscard]] const ConversationInfo& info() const noexcept { return info_; }

 private:
  ConversationInfo info_;
  std::unique_ptr<TlsInfo> tls_;
  std::shared_ptr<const TlsInfo> last_handshake_;  ///< of change_to()
};

}  // namespace kparse::analysis
