// SPDX-License-Identifier: MIT
// What the detail readers of one thread share: programs, and lists that are filled anew for each body.
#pragma once

#include "kparse/compress.h"
#include "kparse/decode.h"
#include "stream/session/consumer_protocol.h"
#include "stream/session/fetch_sink.h"
#include "stream/session/group_sink.h"
#include "stream/session/parts.h"
#include "stream/session/row_sink.h"
#include "stream/session/share_sink.h"

namespace kparse {

struct DetailPrograms {
  DetailPrograms();

  std::vector<Part> parts;
  ProgramSet programs;
  ConsumerProtocol consumer_protocol;
  GroupFacts asked_group, answered_group;
  RowFacts asked_rows, answered_rows;
  FetchFacts fetch;
  ShareFacts asked_share, answered_share;
  Listing<AbortedTransaction> aborted;
  Listing<PartitionRef> partitions;
  Listing<PartitionResult> results;

  Scratch scratch;

  /// How much found a list of a body full, over all bodies.
  [[nodiscard]] std::uint64_t left_out() const noexcept;
  std::uint64_t told = 0;  ///< of that
};

}  // namespace kparse
