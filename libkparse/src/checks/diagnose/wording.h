// SPDX-License-Identifier: MIT
// Mistakes in words.
#pragma once

#include <string>

#include "checks/diagnose/search.h"
#include "kparse/error.h"

namespace kparse::diagnose {

/// "1 byte", "2 bytes"
[[nodiscard]] std::string bytes_text(std::uint64_t count);

/// Mistake::message. The first fit must have been traced. `message` is null for a batch.
[[nodiscard]] std::string clause_of(const Candidate& candidate, const Message* message, int version);

/// The same for a reading that no mistake explains. `error` is the decoder's.
[[nodiscard]] std::string clause_of_stop(const Edit& stop, const Error& error, bool secret);

/// What is added to that if a value before the stop is implausible, and otherwise nothing.
[[nodiscard]] std::string clause_of_oddity(const Reading& reading, const Message* message);

/// Mistake::field.
[[nodiscard]] std::string field_of(const Edit& edit);

}  // namespace kparse::diagnose
