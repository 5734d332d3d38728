// SPDX-License-Identifier: MIT
// The first reading for a copy of a whole capture: redacts each message, and stores it at its place in its stream.
#pragma once

#include <cstdint>
#include <set>
#include <string>

#include "kparse/analysis/options.h"
#include "kparse/events.h"
#include "model/network/ports.h"
#include "rewrite/extract/message_tally.h"
#include "rewrite/extract/redact_frame.h"
#include "rewrite/extract/stream_store.h"

namespace kparse::cli {

class StreamRedactor final : public Observer {
 public:
  /// The redactor must keep lengths.
  StreamRedactor(FrameRedactor& redactor, StreamStore& store, const analysis::PortSet& given_ports);

  void on_conversation(const ConversationInfo& c) override;
  void end_request(const ConversationInfo& c, const Request& r, const Error&) override;
  void end_response(const ConversationInfo& c, const Response& r, const Error&) override;
  void on_sasl(const ConversationInfo& c, const SaslToken& t) override;
  void on_broker(const BrokerSeen& broker) override;
  void on_other(const ConversationInfo& c, Side, std::string_view what, Stamp) override;
  void on_not_a_frame(const ConversationInfo& c, const NotAFrame& n) override;
  void on_close(const ConversationInfo& c, Stamp) override;

  /// Whether a connection to `server` ("ip:port") belongs in the copy.
  [[nodiscard]] bool is_wanted(const ConnectionFacts& facts, const std::string& server) const;
  /// Some messages were inside TLS. They have no place in the TCP streams, and were not stored.
  [[nodiscard]] bool decrypted() const noexcept { return decrypted_; }
  [[nodiscard]] const MessageTally& messages() const noexcept { return messages_; }

 private:
  /// Stores `frame_`.
  void store(const ConversationInfo& c, const auto& message);

  FrameRedactor& redactor_;
  StreamStore& store_;
  model::KafkaPorts ports_;
  std::set<std::string, std::less<>> servers_;
  MessageTally messages_;
  Writer frame_;
  bool decrypted_ = false;
};

}  // namespace kparse::cli
