// SPDX-License-Identifier: MIT
// The selected frames as a capture of their own.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <vector>

#include "rewrite/decrypt/packets.h"
#include "rewrite/extract/message_tally.h"
#include "rewrite/extract/redact_frame.h"
#include "rewrite/extract/selection.h"
#include "kparse/events.h"

namespace kparse::cli {

/// Hears everything, writes what is selected.
class Copier final : public Observer {
 public:
  /// Without a selection, all messages are written.
  Copier(const Selection* selection, FrameRedactor* redactor, capture::PcapngWriter& to)
      : selection_(selection), redactor_(redactor), packets_(to) {}

  void end_request(const ConversationInfo&, const Request&, const Error&) override;
  void end_response(const ConversationInfo&, const Response&, const Error&) override;
  void on_sasl(const ConversationInfo&, const SaslToken&) override;
  void on_close(const ConversationInfo&, Stamp) override;
  void finish() { packets_.finish(); }

  /// Of the frames as they were written.
  [[nodiscard]] const MessageTally& messages() const noexcept { return messages_; }
  [[nodiscard]] std::uint64_t conversations() const noexcept { return conversations_; }
  /// Whether a message that can hold a secret, such as a SASL token, was written without redaction.
  [[nodiscard]] bool copied_secrets() const noexcept { return copied_secrets_; }

 private:
  struct Talk {
    OpenedConnection connection;
  };
  Talk& talk(const ConversationInfo&, const Stamp&);
  void write(const ConversationInfo&, const auto& message);
  [[nodiscard]] bool wanted(const ConversationInfo& c, const Frame& f) const {
    return selection_ == nullptr || selection_->has(key_of(c, f));
  }

  const Selection* selection_;
  FrameRedactor* redactor_;  ///< nullptr: as it is
  PacketWriter packets_;
  std::map<std::uint64_t, Talk> talks_;
  MessageTally messages_;
  std::uint64_t conversations_ = 0;
  Writer frame_;
  std::int64_t last_time_ = 0;
  bool copied_secrets_ = false;
};

}  // namespace kparse::cli
