// SPDX-License-Identifier: GPL-2.0-or-later
// The topic or partition that an error code in a response belongs to.
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>

#include "body.h"

namespace kparse::dissector {

struct ErrorPlace {
  std::string_view topic;  ///< Empty if only the id is known.
  const std::uint8_t* topic_id = nullptr;
  std::optional<std::int32_t> partition{};  ///< Nothing for an error of the whole topic.
};

/// `code` is a row of the body. Nothing if it lies in no topic, or if the message breaks off before it says which.
[[nodiscard]] std::optional<ErrorPlace> place_of_error(const Body& body, const TreeNode& code) noexcept;

/// "payments-7", or "payments". Packet scope.
[[nodiscard]] const char* text_of_place(const ErrorPlace& place, packet_info* pinfo);
/// "NOT_LEADER_OR_FOLLOWER", or "error 999". Packet scope.
[[nodiscard]] const char* text_of_error_code(int code, packet_info* pinfo);

}  // namespace kparse::dissector
