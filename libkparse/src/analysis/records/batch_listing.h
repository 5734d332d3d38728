// SPDX-License-Identifier: MIT
// A row or a line of text for each batch.
#pragma once

#include <string>
#include <vector>

#include "analysis/records/place_columns.h"
#include "analysis/records/place_fields.h"

namespace kparse::analysis {

/// Gives the visitor one object for each batch.
class BatchRows final : public RecordOut {
 public:
  BatchRows(FieldVisitor& visitor, const std::vector<std::string>& captures) : f_(visitor, captures) {}
  /// A placeholder row, of which only the names and types mean anything.
  static void describe_columns(FieldVisitor& visitor);

  void begin_field(const RecordsPlace& place) override { place_.set(place); }
  void record(const Batch& /*batch*/, const Record& /*record*/, const RecordCopy& /*copy*/) override {}
  void end_batch(const Batch& batch, const BatchCopy& copy) override;

 private:
  Fields f_;
  PlaceFields place_;
};

class BatchText final : public RecordOut {
 public:
  BatchText(Output& out, Painter paint, std::size_t width) : paint_(paint), line_(out, width, paint) {}

  void begin_field(const RecordsPlace& place) override;
  void record(const Batch& /*batch*/, const Record& /*record*/, const RecordCopy& /*copy*/) override {}
  void end_batch(const Batch& batch, const BatchCopy& copy) override;

 private:
  Painter paint_;
  FittedLine line_;
  PlaceColumns columns_{line_, paint_, "records, size, compression, producer, next offset and client"};
  std::string client_id_;
};

}  // namespace kparse::analysis
