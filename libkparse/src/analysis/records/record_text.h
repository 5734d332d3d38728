// SPDX-License-Identifier: MIT
// Records for people.
#pragma once

#include <string>
#include <vector>

#include "kparse/json.h"
#include "kparse/analysis/output.h"
#include "analysis/render/text.h"
#include "analysis/records/carriers_out.h"
#include "analysis/records/internal_decoder.h"
#include "analysis/records/place_columns.h"

namespace kparse::analysis {

/// One aligned entry for each record. Every cut is marked.
class RecordText final : public RecordOut {
 public:
  RecordText(Output&, BytesAs, Painter, bool show_secrets, RecordExtras = {}, std::size_t width = 0);

  void begin_field(const RecordsPlace&) override;
  void record(const Batch&, const Record&, const RecordCopy& copy) override;

 private:
  /// Appends `bytes` to item_ as text for people, at most `width` columns.
  void append_shown(Bytes bytes, std::size_t width);
  /// The same for bytes that are not all printable ASCII. `head` is as much of them as can be shown.
  [[nodiscard]] std::string encoded(Bytes head, std::size_t width);
  void append_header_value(const RecordHeader&, TypedHeaders&, std::size_t width);
  void add_headers(const Batch&, const Record&);
  /// How much of a part is shown.
  [[nodiscard]] std::size_t limit(std::size_t on_terminal) const noexcept;
  /// The same, if a terminal shows what is left of a line after `used` columns and the mark of a cut.
  [[nodiscard]] std::size_t room(std::size_t most, std::size_t used) const noexcept;
  /// The columns of item_, which only matter in a terminal.
  [[nodiscard]] std::size_t used() const noexcept;

  const BytesAs bytes_;
  const RecordExtras extras_;
  InternalDecoder internal_;
  const Painter paint_;
  FittedLine line_;
  PlaceColumns columns_{line_, paint_, "key = value  header=value"};
  bool stored_ = false;
  std::string_view topic_name_;
  std::string item_;  ///< The part of the line that is being made.
  JsonWriter scratch_;
};

}  // namespace kparse::analysis
