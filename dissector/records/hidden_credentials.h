// SPDX-License-Identifier: GPL-2.0-or-later
// Applies the library's rules for credentials to records. With kparse.show_secrets, nothing here finds or hides any.
#pragma once

#include "compat.h"
#include "kparse/records.h"

namespace kparse::dissector {

/// The record itself, or a copy without its credentials that is valid until the next call.
[[nodiscard]] const Record& shown_record(const Record& record);
/// The header itself, or one with the value "(redacted)".
[[nodiscard]] RecordHeader shown_header(const RecordHeader& header) noexcept;
/// For a header from one of these functions. Its items must not cover its value, because PDML prints covered bytes.
[[nodiscard]] bool is_redacted(const RecordHeader& header) noexcept;

/// For bytes that cannot be split into fields. Any word or form that goes with a credential counts.
[[nodiscard]] bool may_hold_credential(Bytes bytes) noexcept;
/// The same for bytes that begin with a batch. Compressed records that were not read may hold anything.
[[nodiscard]] bool batches_may_hold_credential(Bytes bytes) noexcept;

/// Makes `tree` and the items around it cover no bytes.
void uncover(proto_tree* tree) noexcept;

}  // namespace kparse::dissector
