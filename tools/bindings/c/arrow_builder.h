// SPDX-License-Identifier: MIT
// Typed rows to Arrow batches.
#pragma once

#include <functional>
#include <vector>

#include "bindings/c/arrow_column.h"
#include "bindings/c/result.h"
#include "kparse/analysis/rows.h"

namespace kparse::c {

/// The columns of a table, as a structure. Names are in snake_case. A time becomes a timestamp in microseconds, since
/// Spark refuses finer ones, and an int64 column NAME_ns. Counts are int64 too, and JSON is text.
[[nodiscard]] Column columns_of(RowKind kind);

class BatchBuilder final : public FieldVisitor {
 public:
  /// A batch ends with the row that reaches one of these.
  static constexpr std::size_t max_rows = 8192, max_bytes = std::size_t{8} << 20;

  BatchBuilder(RowKind kind, std::function<void(ExportedBatch)> on_batch)
      : table_(columns_of(kind)), on_batch_(std::move(on_batch)) {}

  void field(const ResultField& field) override;
  void begin(std::string_view name, Nesting nesting) override;
  void end(Nesting nesting) override;
  /// Passes on the rows so far, if there are any.
  void flush();

 private:
  Column table_;
  std::function<void(ExportedBatch)> on_batch_;
  std::vector<Column*> open_;
  Column* next_ = &table_;  ///< Rows have their fields in a fixed order, so no name is looked up.
  std::size_t step_ = 0;    ///< 1 in a structure, and 0 in a list.
  std::size_t bytes_ = 0;
};

}  // namespace kparse::c
