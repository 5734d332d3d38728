// SPDX-License-Identifier: MIT
// What all parts of one JsonDump share.
#pragma once

#include <array>

#include "kparse/json.h"
#include "protocol/decode/message_secrets.h"
#include "protocol/records/record_mask.h"
#include "protocol/schema/credentials.h"

namespace kparse {

struct JsonDump::Impl {
  explicit Impl(const JsonOptions& o) : options(o), programs(Interest::everything()) {}

  void add(const Note& n) noexcept {
    if (note_count < notes.size()) notes[note_count] = n;
    ++note_count;
  }

  JsonOptions options;
  ProgramSet programs;
  JsonWriter tags;  ///< "$tags" of the structs that are open
  std::array<Note, max_notes> notes;
  std::uint64_t note_count = 0;
  std::size_t begun_at = 0;  ///< size of the output before the body or record set at hand
  BodyFacts facts;
  bool broken_batch = false, partial_batch = false;  ///< The last body had one.
  std::uint64_t missing = UINT64_MAX;  ///< Bytes that the next body lacks, if its caller knows.
  bool hides_header_tags = false;      ///< The next body is a header, and hides_unknown_tags() holds for its message.
  /// Of the request whose response is the next body. Without a value, all its error messages are withheld.
  std::optional<SecretWords> request_secrets = SecretWords();
  RecordMask mask;
  Scratch records_scratch;  ///< in use while records are told
  Scratch payload_scratch;
};

}  // namespace kparse
