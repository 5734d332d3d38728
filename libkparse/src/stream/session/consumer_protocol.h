// SPDX-License-Identifier: MIT
// The subscriptions and assignments that members of a classic "consumer" group exchange as opaque bytes.
#pragma once

#include <cstdint>
#include <functional>
#include <string_view>

#include "kparse/decode.h"
#include "kparse/topic_ref.h"

namespace kparse {

/// Not thread-safe. Throws std::bad_alloc.
class ConsumerProtocol {
 public:
  enum class Payload : std::uint8_t { subscription, assignment };
  /// Receives each partition that is assigned or owned, and each subscribed topic as partition -1. Names point into the
  /// bytes being read.
  using Visitor = std::function<void(const PartitionRef&)>;

  /// Reads a 16-bit version and the message after it. Empty bytes list nothing and are no error. The visitor may have
  /// been called before an error.
  Error read(Payload payload, Bytes bytes, const Visitor& visitor);
  /// True if read() failed only because the bytes end before a field that follows the topics or partitions. kafka-go,
  /// @platformatic/kafka and pykafka write such messages, and their groups work.
  [[nodiscard]] static bool only_ends_early(const Error& error) noexcept;
  /// True if the bytes are exactly a version 0 message without the version in front.
  [[nodiscard]] bool lacks_version(Payload payload, Bytes bytes);

 private:
  ProgramSet programs_{Interest::everything()};
};

}  // namespace kparse
