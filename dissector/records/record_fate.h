// SPDX-License-Identifier: GPL-2.0-or-later
// The fate of a record's copy. The evidence is in the message itself, and in what FateCollector has kept of others.
#pragma once

#include <cstdint>
#include <optional>

#include "items.h"
#include "model/fate/fate_evidence.h"
#include "record_set.h"

namespace kparse::dissector {

struct RecordFate {
  Fate fate = Fate::unknown;
  std::int16_t error = 0;             ///< Of the Produce response.
  std::optional<bool> follower = {};  ///< Only of a fetched copy whose request could be read.

  /// For a label, in packet scope. Null for a stored or delivered record.
  [[nodiscard]] const char* remark(packet_info* pinfo) const;
};

/// Call it for each outermost message that is decoded. `body` must stay valid while its records are read.
void begin_fates(const Pdu& message, int version, Bytes body) noexcept;

class BatchFate {
 public:
  /// `position` is that of the batch in the set. With `is_checked`, the batch has the results of all its CRCs.
  /// Throws std::bad_alloc.
  BatchFate(const RecordSet& set, const Batch& batch, std::uint64_t position, bool is_checked,
            const packet_info* pinfo);

  [[nodiscard]] RecordFate of(const Record& record) const noexcept;

 private:
  void add_produce_evidence(const RecordSet& set, const packet_info* pinfo);

  model::FateEvidence evidence_;
  Batch batch_;
  std::optional<bool> follower_;
  bool is_decidable_ = true;
};

}  // namespace kparse::dissector
