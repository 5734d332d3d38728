// SPDX-License-Identifier: MIT
// KRaft's metadata log, which a Fetch handler with its own conventions serves.
#pragma once

#include <array>

#include "kparse/same.h"
#include "kparse/topic_ref.h"
#include "protocol/schema/secrets.h"

namespace kparse::model {

[[nodiscard]] inline bool is_metadata_log(const TopicRef& topic) noexcept {
  // Uuid.METADATA_TOPIC_ID
  constexpr std::array<std::uint8_t, 16> id{0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 1};
  return topic.name == metadata_log_name || (topic.id != nullptr && same_id(topic.id, id.data()));
}

}  // namespace kparse::model
