// SPDX-License-Identifier: MIT
// Records for people.
#pragma once

#include <string>
#include <vector>

#include "kparse/json.h"
#include "kparse/analysis/output.h"
#include "render/text.h"
#include "analysis/common/fitted_line.h"
#include "analysis/records/carriers_out.h"
#include "analysis/records/internal_decoder.h"
#include "analysis/records/record_out.h"

namespace kparse::analysis {

/// One aligned entry for each record; keys and values are cut.
class RecordText final : public RecordOut {
 public:
  RecordText(Output&, BytesAs, Painter, bool show_secrets, RecordExtras = {}, std::size_t width = 0);

  void begin_field(const RecordsPlace&) override;
  void begin_batch(const Batch&) override {}
  void record(const Batch&, const Record&, std::optional<std::int64_t> offset) override;

 private:
  /// `bytes` as text for people, at most `width` columns.
  std::string shown(Bytes bytes, std::size_t width);

  
  const BytesAs bytes_;
  const RecordExtras extras_;
  InternalDecoder internal_;
  const Painter paint_;
  FittedLine line_;
  std::int64_t time_ns_ = 0;
  std::string_view via_;
  bool has_heads_ = false;
  std::string topic_;
  std::string_view topic_name_;
  JsonWriter scratch_;
};

}  // namespace kparse::analysis
