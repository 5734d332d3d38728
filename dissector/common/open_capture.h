// SPDX-License-Identifier: GPL-2.0-or-later
// What the open capture has taught, and the memory that lasts as long as it is open.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <new>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <unordered_set>
#include <utility>
#include <vector>

#include "batch_links.h"
#include "conversation.h"
#include "kept_bytes.h"
#include "kparse/cluster.h"
#include "model/fate/resends.h"
#include "nat_copies.h"
#include "topic_ids.h"
#include "transaction_ends.h"

namespace kparse::dissector {

/// Wireshark's file scope; small pieces are cut from larger ones.
void* in_file_scope(std::size_t size);

template <class T>
T* in_file_scope() {
  static_assert(alignof(T) <= 8);
  return new (in_file_scope(sizeof(T))) T;
}

using ServerKey = std::pair<std::uint32_t, std::array<std::uint8_t, 16>>;  ///< Port and IP address.

struct Capture {
  Cluster cluster;
  std::unordered_set<std::string> words;  ///< that Pdus point to
  std::set<std::optional<std::vector<std::string>>> secret_words;  ///< Exchanges point to them.
  ByteStore bytes{in_file_scope};
  std::vector<std::unique_ptr<Conversation>> conversations;
  std::uint8_t* spare = nullptr;  ///< for small things: file scope takes 16 to 32 bytes more for each call
  std::size_t spare_bytes = 0;
  std::set<ServerKey> servers;  ///< Known to speak plaintext Kafka.
  BatchLinks links{cluster};
  model::Resends resends;
  TransactionEnds transactions;
  TopicSources topic_sources;
  NatCopies nat_copies;
  bool finished = false;  ///< No more packets will come.
  bool warned_of_builtin = false, warned_of_filter = false, warned_of_ids = false, warned_of_links = false;
  unsigned warned_of_omissions = 0, reported_losses = 0;  ///< A bit for each kind.
  std::vector<bool> packets_with_records;                 ///< By number. Only decoded messages count.
  std::int64_t header_sample_bytes = 1 << 20;             ///< What may still be read to find the names of headers.
};
/// Made when it is first needed, which is before any packet is shown.
Capture* capture();
[[nodiscard]] bool is_capture_open() noexcept;
void close_capture() noexcept;

/// Of equal words the same, until the capture is closed. A zero follows it.
std::string_view keep(std::string_view word);

}  // namespace kparse::dissector
