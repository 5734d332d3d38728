// SPDX-License-Identifier: MIT
// Each field of a message beside its bytes.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>

#include "analysis/render/text.h"
#include "kparse/analysis/output.h"
#include "kparse/records.h"
#include "kparse/tree.h"
#include "paste/readings.h"
#include "process/library.h"
#include "protocol/decode/message_secrets.h"
#include "protocol/records/entry_fields.h"

namespace kparse::cli {

class HexView {
 public:
  /// `width` is the terminal's, or 0. `out` must outlive this object.
  HexView(Output& out, Painter paint, std::size_t width, const RecordOptions& records, bool show_credentials);

  /// Sets the secrets of the request, which the next message's error messages may repeat.
  void expect_secrets(std::optional<SecretWords> words) { request_secrets_ = std::move(words); }

  /// With `hide_secrets`, fields that may hold one are shown as "**". Offsets count from the size prefix, if any.
  void message(const FoundMessage& found, bool hide_secrets);
  /// With `hide_secrets`, a record that is cut is shown as "**", because nothing tells what it holds.
  void record_batches(Bytes bytes, bool hide_secrets = false);
  /// In place of bytes that may hold a secret in any field.
  void withheld(Bytes bytes, std::string_view name);

 private:
  void fields(const Message& message, int version, Bytes bytes, bool hide_secrets, std::uint64_t missing = 0);
  void leaf(const TreeNode& row, Bytes bytes, std::size_t depth, const std::string& name, bool hide_secrets);
  /// `missing` is how many bytes the set lacks at its end.
  void batches(Bytes set, std::size_t depth, std::uint64_t missing = 0, bool hide_cut_record = false);
  void cut_batch(Bytes bytes, const EntryStart& start, std::size_t depth, bool hide_cut_record);
  /// Takes the header off `rest`. False if it is cut.
  bool header(Bytes& rest, const Batch& batch, std::size_t depth);
  void batch(Bytes bytes, std::size_t depth);
  /// Takes one record off `rest`. False if it is broken or cut.
  bool record(Bytes& rest, std::size_t depth, std::string_view title, bool hide_data = false);
  void key_and_value(Bytes& rest, std::size_t depth);
  void entry_field(const EntryField& field, std::size_t depth, bool hide_data);

  /// Writes `bytes` at the current offset, and moves on.
  void row(Bytes bytes, std::size_t depth, std::string_view label, bool hidden = false);
  void failure(std::string_view what);

  Output& out_;
  Painter paint_;
  std::size_t width_;
  RecordOptions records_;
  bool show_credentials_;
  std::optional<SecretWords> request_secrets_ = SecretWords();
  std::size_t offset_ = 0;
  bool cut_ = false;  ///< Whether the end of the current message is known to be missing.
  ProgramSet programs_{Interest::everything()};
};

}  // namespace kparse::cli
