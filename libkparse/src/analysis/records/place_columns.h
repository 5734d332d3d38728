// SPDX-License-Identifier: MIT
// The first columns of the text of records and of batches: time, direction, fate and place.
#pragma once

#include <string>
#include <string_view>

#include "analysis/common/fitted_line.h"
#include "analysis/records/record_out.h"

namespace kparse::analysis {

class PlaceColumns {
 public:
  /// `heads` are those of what the caller adds to each line. They and `line` must outlive this object.
  PlaceColumns(FittedLine& line, Painter paint, std::string_view heads) noexcept
      : line_(line), paint_(paint), heads_(heads) {}

  void set(const RecordsPlace& place);
  /// Begins a line, after the heads if it is the first. `offsets` follows the partition and "@".
  void begin_line(Fate fate, std::string_view offsets, bool unverified);

 private:
  void add_column(std::string_view text, std::size_t width);

  FittedLine& line_;
  Painter paint_;
  std::string_view heads_, via_;
  std::string place_;
  std::size_t partition_size_ = 0;  ///< Of the part of `place_` that ends with "@".
  std::int64_t time_ns_ = 0;
  std::int16_t error_ = 0;
  bool stored_ = false, name_inferred_ = false;
};

}  // namespace kparse::analysis
