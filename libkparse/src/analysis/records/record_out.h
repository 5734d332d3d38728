// SPDX-License-Identifier: MIT
// Printing records: one class for each format.
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>

#include "kparse/events.h"
#include "kparse/fate.h"
#include "kparse/records.h"

namespace kparse::analysis {

/// What a line tells of its frame: the packet that it begins in, and the time when it was complete.
[[nodiscard]] inline Stamp stamp_of(const Frame& f) noexcept {
  return {.time_ns = f.completed.time_ns, .packet = f.first.packet, .file = f.first.file};
}

/// In milliseconds, or -1.
[[nodiscard]] inline std::int64_t latest_timestamp(const Batch& b) noexcept {
  return b.magic == 2 && !b.draft ? b.max_timestamp : b.base_timestamp;
}

/// Where a records field stands.
struct RecordsPlace {
  const ConversationInfo& conversation;
  Stamp at;  ///< see stamp_of()
  std::string_view client_id;
  bool client_id_null;
  Via via;
  std::string_view topic;                ///< "" when only the id is known
  const std::uint8_t* topic_id;          ///< nullptr: none on the wire
  std::int32_t partition;
  /// Read from a broker's file, so there is no packet or connection. The time is then the record's own. It is negative
  /// if it is unknown, and so is the partition.
  bool stored = false;
  bool unmatched = false;  ///< Its response has no request, so the partition is -1 and only the metadata log is named.
  std::int16_t error = 0;  ///< Of the Produce response for this partition.
  std::optional<bool> follower = {};  ///< Whether a replica fetched it. Nothing if it was not fetched, or is not known.
  bool name_inferred = false;         ///< No message has paired `topic` with `topic_id`.

  [[nodiscard]] bool has_partition() const noexcept { return partition >= 0 || !(stored || unmatched); }
  [[nodiscard]] std::string_view via_name() const noexcept {
    return stored && via != Via::snapshot ? "segment" : name_of(via);
  }
};

/// What is known of one copy of a record, beside its content and its place.
struct RecordCopy {
  std::optional<std::int64_t> offset = {};
  Fate fate = Fate::unknown;
  bool unverified = false;         ///< The capture has cut its batch.
  bool listed_as_aborted = false;  ///< See model::FateEvidence.
};

/// The same of a batch.
struct BatchCopy {
  std::optional<std::int64_t> offset = {}, next_offset = {};  ///< The first of its range, and the one that follows it.
  Fate fate = Fate::unknown;  ///< That of the first record that counts, or else of the first.
  bool unverified = false;
  std::int16_t control_type = -1;
  Error error = {};  ///< Why it could not be read to its end.
};

class RecordOut {
 public:
  virtual ~RecordOut() = default;
  /// What the place refers to lives until the field's last batch has ended.
  virtual void begin_field(const RecordsPlace&) = 0;
  /// In a log segment, both come again whenever the time of the records changes.
  virtual void begin_batch(const Batch&) {}
  virtual void record(const Batch&, const Record&, const RecordCopy&) = 0;
  virtual void end_batch(const Batch&, const BatchCopy&) {}
  /// Writes what is buffered.
  virtual void flush() {}
};

}  // namespace kparse::analysis
