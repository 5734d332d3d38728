// SPDX-License-Identifier: GPL-2.0-or-later
// The preferences kparse.only_topic, kparse.only_key, kparse.only_header and kparse.without_header.
//
// A display filter alone can only approximate kparse.without_header. This one misses a packet in which one record lacks
// the header and another has it twice: kparse.list && !(count(kparse.list.header.NAME) >= count(kparse.list.record))
#pragma once

#include "record_set.h"

namespace kparse::dissector {

/// Call it when the preferences have changed.
void load_record_filter();
/// The preferences that are set, for messages. Empty if there are none.
[[nodiscard]] const char* record_filter_text() noexcept;
/// The same without their values.
[[nodiscard]] const char* record_filter_names() noexcept;
[[nodiscard]] inline bool records_are_filtered() noexcept { return *record_filter_text() != 0; }
/// Every record of the set is selected, even one that cannot be read.
[[nodiscard]] bool whole_set_selected(const RecordSet& set) noexcept;
[[nodiscard]] bool record_selected(const RecordSet& set, const Batch& batch, const Record& record);

}  // namespace kparse::dissector
