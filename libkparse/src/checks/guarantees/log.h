// SPDX-License-Identifier: MIT
// What the capture has established about the log of one partition.
#pragma once

#include <map>
#include <memory>
#include <optional>

#include "checks/guarantees/contents.h"
#include "checks/guarantees/history.h"
#include "model/cluster/log_end.h"

namespace kparse::model {

struct LoggedTransaction {
  enum class State : std::uint8_t { open, ending, committed, aborted };
  State state = State::open;
  std::int16_t epoch = -1;
  bool by_marker = false;
  std::uint64_t connection = 0;  ///< To its coordinator. Only there is it certain that no EndTxn was missed.
  Stamp ended_at{};
  /// A response has read beyond its start while it seemed open. The coordinator may have aborted it by then.
  SeenOffset passed{};
  Ref<Partition> passed_in{};

  [[nodiscard]] bool has_ended() const noexcept { return state >= State::committed; }
  [[nodiscard]] std::string outcome() const {
    return phrase(by_marker ? "has the marker that " : "confirmed that the producer ",
                  state == State::aborted ? "aborted" : "committed", " that transaction");
  }
};

/// A batch that was sent, acknowledged or fetched. Before format 2, it is all messages of a write, or one fetched
/// message.
struct LoggedBatch {
  std::int64_t base = 0, end = 0;  ///< Its first offset, and the one after its last.
  std::int64_t producer_id = -1;
  std::int32_t sequence = -1;
  std::int16_t producer_epoch = -1;
  std::int16_t marker = -1;       ///< See BatchSeen::control_type.
  std::uint32_t fingerprint = 0;  ///< Of its records. A retry keeps it, also in another producer epoch.
  std::uint32_t term = 0;         ///< See Log::term.
  bool transactional = false, control = false;

  /// What a server may change. It is as fetched, once the batch has been.
  struct Encoding {
    std::int64_t first_time = -1, max_time = -1;
    std::uint32_t crc = 0;
    std::int32_t count = 0, leader_epoch = -1;
    std::int16_t attributes = 0;
    bool legacy = false, compressed = false, server_time = false;
  } encoding;

  Stamp acknowledged_at, fetched_at;  ///< The first such responses. The packet is 0 if there was none.
  std::int64_t append_time = -1;      ///< In the Produce response.
  std::int64_t seen_to = 0;           ///< The end of its records that RecordCounts has as seen again, or changed.
  std::int32_t skipped = 0;           ///< Its records that count as lost because a Fetch has left them out.
  bool replicated = false;            ///< It was acknowledged with acks=-1.
  bool is_new = false;                ///< That response cannot be for a retry of a batch that was already stored.
  bool disputed = false;              ///< A violation has counted its records.
  mutable std::optional<Contents> contents;  ///< If they were kept. They are decoded on their first use.

  std::shared_ptr<LoggedTransaction> transaction;  ///< Null if it is not known.
  Stamp read_committed_at;                         ///< The first such Fetch response.
  bool listed_as_aborted = false;                  ///< By that response.

  [[nodiscard]] bool acknowledged() const noexcept { return acknowledged_at.packet != 0; }
  [[nodiscard]] bool fetched() const noexcept { return fetched_at.packet != 0; }
  [[nodiscard]] bool is_in_open_transaction() const noexcept {
    return transaction && transaction->state == LoggedTransaction::State::open;
  }
  [[nodiscard]] const Stamp& at() const noexcept { return acknowledged() ? acknowledged_at : fetched_at; }
  /// What the response at() has done.
  [[nodiscard]] const char* verb() const noexcept { return acknowledged() ? "acknowledged" : "delivered"; }
  /// "offset 4" or "offsets 4 to 6".
  [[nodiscard]] std::string offsets() const {
    return end - base == 1 ? "offset " + std::to_string(base)
                           : "offsets " + std::to_string(base) + " to " + std::to_string(end - 1);
  }
};

/// An offset that only rises. It keeps an older value too, for a request that began before the newest was seen.
struct RisingOffset {
  SeenOffset newest, older;  ///< Each with the first response that showed it.

  void raise(std::int64_t offset, const Stamp& at) noexcept {
    if (offset > newest.offset) older = std::exchange(newest, {offset, at});
  }
};

/// It is removed when the topic may have been recreated, whatever refers to it: attach state with a Slot.
struct Log : Entity {
  static Registry& registry(Model& model);

  const Partition* partition = nullptr;
  std::map<std::int64_t, LoggedBatch> batches;  ///< The newest ones, by their end. They do not overlap.
  LogEnd written, committed;

  /// A term lasts until a sign of a restart or a new leader, or a gap in the capture that may hide one.
  std::uint32_t term = 0;
  std::int64_t term_ns = 0;    ///< When it began.
  Ref<Server> server;          ///< The one that has served it in this term. Others may be followers that are behind.
  std::int64_t served_ns = 0;  ///< When it last did.
  struct Bounds {
    RisingOffset replicated, watermark, stable, start;
    /// The part of `stable` that no race explains. UnifiedLog.lastStableOffset has no lock, so it may pass a
    /// transaction whose first batch the high watermark passes meanwhile.
    RisingOffset surely_stable;
    RisingOffset epoch_end;  ///< From OffsetForLeaderEpoch.
  } bounds;                  ///< From that server, in this term.

  std::int32_t leader = -1, leader_epoch = -1;
  std::int64_t unknown_ns = never_ns;  ///< When a server last did not know the topic.
  bool asked_in_lower_epoch = false;   ///< By the newest Fetch that named it, as in a new topic.
  /// The newest response that still had a batch of an earlier message, and the oldest such message.
  Stamp survived_in, survived_since;
  std::uint32_t kept = 0;  ///< How many batches have had their contents kept.
  bool produced = false;
  bool relayed = false;                      ///< The capture has both sides of a proxy that changes its batches.
  bool verbatim = false, rewritten = false;  ///< Some batch came back byte for byte; some in another encoding.

  /// Null if no known batch has this offset.
  [[nodiscard]] LoggedBatch* at(std::int64_t offset) noexcept {
    const auto found = batches.upper_bound(offset);
    return found != batches.end() && found->second.base <= offset ? &found->second : nullptr;
  }
};

}  // namespace kparse::model
