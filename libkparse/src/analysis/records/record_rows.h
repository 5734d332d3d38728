// SPDX-License-Identifier: MIT
// Records as flat, typed rows. The JSON lines are written by hand for speed, and a test holds them to these fields.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "analysis/records/carriers_out.h"
#include "analysis/records/internal_decoder.h"
#include "analysis/records/place_fields.h"
#include "kparse/json.h"

namespace kparse::analysis {

/// Gives the visitor one object for each record.
class RecordRows final : public RecordOut {
 public:
  enum class Form : std::uint8_t {
    flat,          ///< For CSV. The first object is a placeholder that only names the columns.
    flat_decoded,  ///< The same, with the decoded keys and values of internal topics.
    typed,         ///< See kparse/analysis/rows.h.
  };

  RecordRows(FieldVisitor& visitor, const std::vector<std::string>& captures, BytesAs bytes, bool show_secrets,
             RecordExtras extras = {}, Form form = Form::flat);
  /// The placeholder row for Form::typed.
  static void describe_typed_columns(FieldVisitor& visitor);

  void begin_field(const RecordsPlace& place) override;
  void record(const Batch& batch, const Record& record, const RecordCopy& copy) override;

 private:
  void describe_content(const Batch& batch, const Record& record);
  void describe_typed_content(const Batch& batch, const Record& record);
  void describe_carrier(const Batch& batch, const Record& record);
  void describe_decoded(const Batch& batch, const Record& record, RecordPart part);
  void describe_bytes(std::string_view name, Bytes bytes);
  /// What was written to scratch_.
  [[nodiscard]] std::string_view written() const;

  Fields f_;
  const Form form_;
  const BytesAs bytes_;
  const RecordExtras extras_;
  InternalDecoder internal_;
  PlaceFields place_;
  JsonWriter scratch_;
};

}  // namespace kparse::analysis
