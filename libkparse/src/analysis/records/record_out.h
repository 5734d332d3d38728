// SPDX-License-Identifier: MIT
// Printing records: one class for each format.
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>

#include "kparse/events.h"
#include "kparse/records.h"

namespace kparse::analysis {

/// What a line tells of its frame: the packet that it begins in, and the time when it was complete.
[[nodiscard]] inline Stamp stamp_of(const Frame& f) noexcept {
  return {.time_ns = f.completed.time_ns, .packet = f.first.packet, .file = f.first.file};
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

  [[nodiscard]] bool has_partition() const noexcept { return partition >= 0 || !(stored || unmatched); }
  [[nodiscard]] std::string_view via_name() const noexcept {
    return stored && via != Via::snapshot ? "segment" : name_of(via);
  }
};

class RecordOut {
 public:
  virtual ~RecordOut() = default;
  /// Its topic lives until the field's last record.
  virtual void begin_field(const RecordsPlace&) = 0;
  virtual void begin_batch(const Batch&) = 0;
  /// `offset`: nothing where it isn't known.
  virtual void record(const Batch&, const Record&, std::optional<std::int64_t> offset) = 0;
  /// Writes what is buffered.
  virtual void flush() {}
  /// Whether the Fetch response lists the transaction of the following records as aborted.
  virtual void set_aborted(bool aborted) { aborted_ = aborted; }
  /// Whether the following records are from a batch that the capture has cut.
  virtual void set_unverified(bool unverified) { unverified_ = unverified; }
  /// Whether the following records are from a ShareFetch response, and if it is known, whether they were acquired.
  virtual void set_acquired(bool share_fetched, std::optional<bool> acquired) {
    share_fetched_ = share_fetched;
    acquired_ = acquired;
  }

 protected:
  bool aborted_ = false, unverified_ = false, share_fetched_ = false;
  std::optional<bool> acquired_;
};

}  // namespace kparse::analysis
