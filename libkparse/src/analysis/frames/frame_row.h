// SPDX-License-Identifier: MIT
// A line of `kparse frames` as a flat, typed row. The JSON lines are written by hand for speed, and a test holds them
// to these fields.
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>

#include "analysis/common/describe.h"
#include "analysis/frames/frame_summary.h"
#include "kparse/events.h"

namespace kparse::analysis {

/// A view that is valid during the event that it is made from.
struct FrameRow {
  std::string_view kind = {};
  ConversationInfo connection = {};
  Side from = Side::client;
  Stamp first = {}, last = {}, completed = {};
  std::optional<std::uint64_t> offset = {}, size = {};
  std::optional<std::int64_t> api_key = {}, version = {}, correlation_id = {}, latency_ns = {};
  std::optional<std::uint64_t> request_packet = {};
  std::string_view api = {};  ///< For the kind "other", the protocol.
  std::string_view client_id = {};
  const FrameSummary* content = nullptr;  ///< Of a request or response.
  Error error = {};
};

/// Lists are joined by spaces.
void describe(Fields& f, const FrameRow& row);

}  // namespace kparse::analysis
