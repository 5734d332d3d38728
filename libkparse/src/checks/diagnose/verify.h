// SPDX-License-Identifier: MIT
// Checks a correction with the real decoder. Every correction passes through here before it is reported.
#pragma once

#include <optional>
#include <string>

#include "base/support/ascii.h"
#include "checks/diagnose/diagnoser.h"

namespace kparse::diagnose {

/// The size of the header, or nothing if it does not decode.
[[nodiscard]] std::optional<std::size_t> header_size(const Message& message, int version, Bytes bytes) noexcept;

/// What the decoder makes of a body, with those of its complaints that Kafka's readers share.
struct Verdict {
  Error error;
  bool only_surplus = false;
  bool other_layout = false;  ///< It was read in the layout of another version.
};
[[nodiscard]] Verdict verdict_on(ProgramSet& programs, const Message& message, int version, Bytes body);

/// Whether `corrected` differs from the original message and decodes exactly. `original.message` must be set. If
/// `partial`, both are only the start of a message, and decoding may run out of bytes.
[[nodiscard]] bool corrects_message(ProgramSet& programs, const MessageBytes& original, Bytes corrected, bool partial);

/// Gives `corrected`, one batch of any format, its length and checksum. Returns whether it then differs from the batch
/// that `original` starts with, and decodes with all its records.
[[nodiscard]] bool corrects_batch(Bytes original, std::string& corrected);

/// Sets the codec in the attributes of a batch whose header is whole.
void set_codec(std::string& batch, Codec codec) noexcept;

}  // namespace kparse::diagnose
