// SPDX-License-Identifier: MIT
// What Kafka Streams puts around an application's keys and values in its internal topics.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "kparse/value_decoder.h"

namespace kparse::serde {

/// What a topic's name says.
enum class StreamsTopic : std::uint8_t {
  no,
  unnamed,  ///< The capture has only its id.
  changelog,
  repartition,
  outer_join_store,
  subscription_store,  ///< This and the next two are those of a foreign-key join.
  subscriptions,
  subscription_responses,
};
[[nodiscard]] StreamsTopic streams_topic(std::string_view name);

struct StreamsLayout {
  Bytes inner;       ///< What the application's serializer wrote. Null if there is nothing.
  std::string note;  ///< Completes "a key" or "a value".
  bool certain;      ///< Otherwise it counts only if the whole cannot be decoded, and `inner` can.
};

/// The ways in which a key or value may be wrapped. Only the first can be certain.
[[nodiscard]] std::vector<StreamsLayout> streams_layouts(StreamsTopic topic, RecordPart part, Bytes bytes);

}  // namespace kparse::serde
