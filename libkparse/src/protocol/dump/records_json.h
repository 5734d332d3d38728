// SPDX-License-Identifier: MIT
// Record sets as JSON, in the shape of `kparse decode --records`.
#pragma once

#include "protocol/decode/cut_records.h"
#include "protocol/dump/shared.h"

namespace kparse {

/// A records field of a body: {"sizeInBytes":N, and what the options ask for}. `whole`: it begins with a batch.
void write_records_field(JsonDump::Impl&, JsonWriter&, Bytes records, std::string_view topic, bool whole);

/// The same for the field in which a body ends, with "capturedBytes".
void write_cut_records_field(JsonDump::Impl&, JsonWriter&, const CutRecords&, std::string_view topic, bool whole);

/// The members "batches", "partial" and "cutBatch". Returns the first error of a whole batch. `set_size` exceeds the
/// size of `records` if their end is missing.
Error write_record_set(JsonDump::Impl&, JsonWriter&, Bytes records, std::string_view topic, std::uint64_t set_size);

/// Whether a readable record has something that would be redacted.
[[nodiscard]] bool records_hold_secret(JsonDump::Impl&, Bytes records, std::string_view topic);

}  // namespace kparse
