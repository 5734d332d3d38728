// SPDX-License-Identifier: MIT
// The fields that the rows of records and of batches share.
#pragma once

#include <optional>

#include "analysis/common/describe.h"
#include "analysis/records/record_out.h"
#include "kparse/convert.h"

namespace kparse::analysis {

/// Until set() is called, it describes a placeholder.
class PlaceFields {
 public:
  /// What `place` refers to must stay valid while it is described.
  void set(const RecordsPlace& place);
  [[nodiscard]] const RecordsPlace& get() const noexcept { return place_ ? *place_ : nowhere_; }

  /// From "capture" to "partition".
  void describe(Fields& f) const;
  /// "fate", "error", "follower" and "nameInferred".
  void describe_fate(Fields& f, Fate fate) const;

 private:
  ConversationInfo no_connection_;
  RecordsPlace nowhere_{no_connection_, {}, {}, false, Via::produce, {}, nullptr, -1};
  std::optional<RecordsPlace> place_;
  char topic_id_[uuid_text_size] = {};
};

}  // namespace kparse::analysis
