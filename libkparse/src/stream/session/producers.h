// SPDX-License-Identifier: MIT
// The sequence numbers of idempotent producers. This is the one place that decides whether a batch is a resend: lint,
// txns and report all read its result in BatchSeen::sequence.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <unordered_map>

#include "kparse/events.h"

namespace kparse {

/// The latest batches of each producer and partition, as they were sent.
class Producers {
 public:
  static constexpr std::size_t limit = 100'000;

  std::size_t entry_limit = limit;

  /// Identifies a client by its host and client id. Two clusters can hand out the same producer id, and a proxy
  /// forwards the same batch from another host: neither is a resend.
  [[nodiscard]] static std::uint64_t client_of(const ConversationInfo&, const Request&) noexcept;

  /// Classifies a produced batch and remembers it. Throws std::bad_alloc without memory.
  Sequence follow(const TopicRef&, std::int32_t partition, const Batch&, std::uint64_t client = 0);
  [[nodiscard]] std::uint64_t left_out() const noexcept { return left_out_; }
  /// As FetchSessions::expire().
  void expire(std::int64_t now_ns, std::int64_t before_ns);

 private:
  /// Clients keep at most five batches in flight for a partition.
  static constexpr std::size_t remembered = 8;

  struct Key {
    std::uint64_t client = 0;
    std::uint64_t topic = 0;  ///< A hash of the name, or of the id while the name is unknown.
    std::int64_t producer_id = -1;
    std::int32_t partition = -1;
    friend bool operator==(const Key&, const Key&) = default;
  };
  struct KeyHash {
    std::size_t operator()(const Key&) const noexcept;
  };
  struct SentBatch {
    std::int32_t base_sequence = -1;
    std::int32_t count = 0;
    std::uint32_t payload_crc = 0;
    std::uint32_t payload_size = 0;
    friend bool operator==(const SentBatch&, const SentBatch&) = default;
  };
  struct Entry {
    std::int16_t epoch = -1;
    bool used = false;
    std::uint8_t next_slot = 0;
    std::int32_t after_highest = 0;  ///< The sequence number that follows the highest one seen.
    std::int32_t after_latest = 0;   ///< The one that follows the latest batch.
    std::array<SentBatch, remembered> sent{};
    std::int64_t used_ns = 0;
  };

  /// Returns nullptr if the table is full.
  Entry* entry_of(const TopicRef&, Key);

  std::unordered_map<Key, Entry, KeyHash> entries_;
  std::uint64_t left_out_ = 0;
  std::int64_t now_ns_ = 0;
};

}  // namespace kparse
