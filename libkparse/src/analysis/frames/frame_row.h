// SPDX-License-Identifier: MIT
// A line of `kparse frames` as a flat, typed row. The JSON lines are written by hand for speed, and a test holds them
// to these fields.
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>

#include "analysis/common/describe.h"
#include "analysis/frames/connection_end.h"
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
  const ConnectionEnd* end = nullptr;

  // Only typed rows have these.
  bool offset_exact = true, has_client_id = false, cut = false;
  std::optional<std::int64_t> header_version = {};
  std::uint32_t request_file = 0;
  std::int16_t guess = -1;
  std::string_view mechanism = {};
  std::optional<Bytes> token = {};  ///< Of the kind "sasl", unless it is redacted.
};

/// Lists are joined by spaces.
void describe(Fields& f, const FrameRow& row);
/// With every member of the JSON lines: see kparse/analysis/rows.h.
void describe_typed(Fields& f, const FrameRow& row);
/// The placeholder row for describe_typed().
void describe_typed_columns(Fields& f);

}  // namespace kparse::analysis
