// SPDX-License-Identifier: MIT
// One column of an Arrow batch while it is filled, and its export through the C data interface.
// nanoarrow would do the same, but Debian 12 does not have it.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "kparse/c.h"

namespace kparse::c {

/// All functions may throw std::bad_alloc.
class Column {
 public:
  enum class Type : std::uint8_t { boolean, int64, float64, timestamp, text, binary, list, structure };

  Column(std::string column_name, Type column_type) : name(std::move(column_name)), type(column_type) {}

  std::string name;
  Type type;
  std::vector<Column> children;

  [[nodiscard]] std::size_t length() const noexcept { return length_; }

  /// Nulls cost next to nothing: their slots are filled when a value follows. Not for a structure.
  void add_null() noexcept { ++length_; }
  /// For boolean, int64, timestamp in microseconds, and the bits of a float64.
  void add_number(std::int64_t value) {
    if (numbers_.size() != length_) [[unlikely]]
      fill_nulls();
    numbers_.push_back(value);
    ++length_;
  }
  /// For text and binary. Invalid UTF-8 in a text becomes U+FFFD.
  void add_bytes(std::string_view value);
  /// For list and structure, after the children have got their values.
  void add_nested();

  void export_schema(ArrowSchema& to) const;
  /// Moves the values out, and leaves the column empty.
  void export_array(ArrowArray& to);

 private:
  [[nodiscard]] bool has_offsets() const noexcept {
    return type == Type::text || type == Type::binary || type == Type::list;
  }
  void fill_nulls();
  void add_end(std::size_t offset);

  std::size_t length_ = 0;
  std::vector<std::pair<std::size_t, std::size_t>> null_runs_;
  std::vector<std::int64_t> numbers_;
  std::vector<std::int32_t> offsets_ = {0};
  std::string bytes_;
};

/// Owns an exported batch.
class ExportedBatch {
 public:
  ExportedBatch() noexcept = default;
  ExportedBatch(ExportedBatch&& other) noexcept : array(other.take()) {}
  ExportedBatch& operator=(ExportedBatch&&) = delete;
  ~ExportedBatch() {
    if (array.release != nullptr) array.release(&array);
  }
  [[nodiscard]] ArrowArray take() noexcept { return std::exchange(array, {}); }

  ArrowArray array{};
};

}  // namespace kparse::c
