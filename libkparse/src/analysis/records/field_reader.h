// SPDX-License-Identifier: MIT
// Decompresses a records field, and gives each record and batch to a RecordOut with its fate.
#pragma once

#include <cstdint>
#include <utility>

#include "analysis/records/batch_fates.h"
#include "analysis/records/record_field.h"

namespace kparse::analysis {

/// The batches that could not be read or trusted, and where the first was.
struct UnreadBatches {
  std::uint64_t malformed = 0;
  Error error;
  Stamp malformed_at;
  std::uint64_t redacted = 0;  ///< Their compressed data is filler.
  std::uint64_t wrong_crcs = 0;
  Stamp wrong_crc_at;
  std::uint64_t cut = 0;
  std::uint64_t cut_records = 0;         ///< The whole ones in those batches.
  std::uint64_t cut_and_compressed = 0;  ///< Those of which compression hides all records.
  Stamp cut_at;
};

class FieldReader {
 public:
  FieldReader(const RecordOptions& options, RecordOut& out) : options_(options), out_(out) {}

  /// Without it, the outcome of every transaction is unknown.
  void set_outcomes(OutcomeLookup outcomes) { outcomes_ = std::move(outcomes); }
  /// Also gives the whole records of batches that the capture has cut.
  void include_unverified() noexcept { unverified_ = true; }

  void read(const RecordField& field);
  /// Whether its fate depends on a transaction whose outcome is not known so far.
  [[nodiscard]] bool lacks_outcome(const RecordField& field) const;

  [[nodiscard]] const UnreadBatches& unread() const noexcept { return unread_; }
  [[nodiscard]] std::uint64_t batches() const noexcept { return batches_; }

 private:
  struct Sink;

  [[gnu::cold, gnu::noinline]] void read_cut(const RecordField& field, Sink& sink);

  const RecordOptions options_;
  RecordOut& out_;
  OutcomeLookup outcomes_;
  Scratch scratch_;
  bool unverified_ = false;
  UnreadBatches unread_;
  std::uint64_t batches_ = 0;
};

}  // namespace kparse::analysis
