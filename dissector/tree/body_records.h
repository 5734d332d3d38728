// SPDX-License-Identifier: GPL-2.0-or-later
// Finds the record sets of a decoded body, with their topics and partitions.
#pragma once

#include "body.h"

namespace kparse::dissector {

/// Follows the leaves of a body in wire order.
class RecordSetFinder {
 public:
  /// Returns the set if `row` is a records field that begins with a batch, or the captured start of one. Otherwise
  /// null.
  const RecordSet* next(const Body& body, const TreeNode& row) noexcept;

 private:
  RecordSet set_;
  bool inside_batch_ = false, had_bytes_ = false;
};

/// Calls `visit(with, set)` for each record set that is not empty.
void visit_record_sets(const Body& body, void* with, void (*visit)(void* with, const RecordSet&));

/// The topic's name, or else its id. Packet scope.
[[nodiscard]] const char* topic_label(const RecordSet& set, packet_info* pinfo);

}  // namespace kparse::dissector
