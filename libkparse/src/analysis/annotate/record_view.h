// SPDX-License-Identifier: MIT
// Batches, records and header sets in the annotated view.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string_view>

#include "analysis/annotate/hex_rows.h"
#include "kparse/json.h"
#include "protocol/records/entry_fields.h"

namespace kparse::analysis {

class RecordView {
 public:
  /// `json` has the options, and finds the secrets of internal topics. Both must outlive this object.
  RecordView(HexRows& rows, JsonDump& json) : rows_(rows), json_(json), options_(json.options()) {}

  /// `topic` is "" if it is unknown. `missing` is how many bytes the set lacks at its end, at most.
  void record_set(Bytes set, std::size_t depth, std::string_view topic, std::uint64_t missing);
  void header_set(Bytes set);

 private:
  /// What the library's reader says of a whole batch.
  struct Verdict;

  void batches(Bytes set, std::size_t depth, std::uint64_t missing);
  void whole_batch(Bytes bytes, std::size_t depth);
  void cut_batch(Bytes bytes, const EntryStart& start, std::size_t depth);
  /// Takes the header off `rest`. False if it is cut.
  bool batch_header(Bytes& rest, const Batch& batch, std::size_t depth);
  /// What follows the header in formats 0 and 1.
  void key_and_value(Bytes rest, const Verdict& verdict, std::size_t depth);
  void compressed(Bytes payload, const Verdict& verdict, std::size_t depth);
  void records(Bytes rest, std::size_t depth, bool cut);
  /// Takes one record off `rest`. False if it is broken or cut.
  bool record(Bytes& rest, std::size_t depth, bool hide_data);
  void varint_field(const EntryField& field, std::size_t depth, bool hide_data);
  void data(const EntryField& field, std::size_t depth, bool hidden);
  void unread(Bytes bytes, std::size_t depth, std::string_view label, bool may_be_secret);

  [[nodiscard]] Verdict check(Bytes batch);
  [[nodiscard]] bool is_internal_secret(Bytes key, Bytes value);
  [[nodiscard]] bool may_show_unread(Bytes payload, const Decompressed& plain, const Verdict& verdict) const;
  [[nodiscard]] bool is_internal() const noexcept;

  HexRows& rows_;
  JsonDump& json_;
  const JsonOptions& options_;
  std::string_view topic_;
  Scratch checking_, showing_;
};

}  // namespace kparse::analysis
