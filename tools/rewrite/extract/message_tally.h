// SPDX-License-Identifier: MIT
// Compares the messages that were written to a copy with those that are read from it.
#pragma once

#include <cstdint>
#include <vector>

#include "kparse/events.h"

namespace kparse::cli {

/// A multiset of messages in constant memory. The order does not count, because a reader may recognise connections
/// that began before the capture in another order than the writer did.
class MessageTally final : public Observer {
 public:
  /// `written`: what follows the size field in the copy.
  void add(const ConversationInfo& c, const Request& r, Bytes written);
  void add(const ConversationInfo& c, const Response& r, Bytes written);
  void add(const ConversationInfo& c, const SaslToken& t, Bytes written);

  void end_request(const ConversationInfo& c, const Request& r, const Error&) override { add(c, r, r.frame.data); }
  void end_response(const ConversationInfo& c, const Response& r, const Error&) override { add(c, r, r.frame.data); }
  void on_sasl(const ConversationInfo& c, const SaslToken& t) override { add(c, t, t.frame.data); }

  [[nodiscard]] std::uint64_t size() const noexcept { return size_; }
  /// 0 if both have the same messages. Otherwise a lower bound, which is close up to thousands of messages.
  [[nodiscard]] std::uint64_t differing(const MessageTally& other) const;

 private:
  void count(const ConversationInfo& c, const Frame& f, std::uint64_t meaning, Bytes written);

  std::vector<std::uint32_t> counts_ = std::vector<std::uint32_t>(std::size_t{1} << 16);  ///< By hash.
  std::uint64_t size_ = 0, hash_sum_ = 0;
};

}  // namespace kparse::cli
