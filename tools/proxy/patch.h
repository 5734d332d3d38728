// SPDX-License-Identifier: MIT
// Changes numbers in a response where they stand. Every other byte stays as the broker sent it.
#pragma once

#include <cstdint>
#include <optional>

#include "proxy/buffer.h"
#include "proxy/fault_plan.h"
#include "proxy/fields.h"

namespace kparse::proxy {

/// Whether the top-level error field of this response is not the place for this error. In Fetch and a few others it
/// is about the session, and clients look for other errors in the topics and partitions.
[[nodiscard]] bool belongs_below_top_level(const Message& response, std::int16_t error_code);

/// `body` is `bytes`, decoded.
struct ResponsePatch {
  const Message& message;
  const Body& body;
  MutableBytes bytes;

  /// Sets the outermost error fields of the rule's topic and partition. False: the response has none.
  [[nodiscard]] bool set_error(const FaultRule& rule, const FaultPlan& plan) const;
  /// False: this version has no such field.
  [[nodiscard]] bool set_throttle_time(std::int32_t milliseconds) const;
  /// Lowers the versions of one API in an ApiVersions response. Returns the former range if it has changed.
  [[nodiscard]] std::optional<Versions> cap_version(std::int16_t api_key, std::int16_t max_version) const;
};

}  // namespace kparse::proxy
