// SPDX-License-Identifier: MIT
#include "bindings/python/rows.h"

#include <cstdint>
#include <vector>

namespace nb = nanobind;

namespace kparse::python {
namespace {

bool bit_at(const void* bits, std::int64_t index) {
  return (static_cast<const std::uint8_t*>(bits)[index / 8] >> (index % 8) & 1) != 0;
}

class ColumnReader {
 public:
  ColumnReader(const ArrowSchema& schema, const ArrowArray& array)
      : array_(&array),
        type_(schema.format[0] == '+' ? upper(schema.format[1]) : schema.format[0]),
        name_(schema.name) {
    for (std::int64_t i = 0; i < schema.n_children; ++i)
      children_.emplace_back(*schema.children[i], *array.children[i]);
    if (type_ != 't') return;
    const nb::module_ datetime = nb::module_::import_("datetime");
    epoch_ = datetime.attr("datetime").attr("fromtimestamp")(0, datetime.attr("timezone").attr("utc"));
    timedelta_ = datetime.attr("timedelta");
  }

  [[nodiscard]] nb::object value(std::int64_t row) const {
    if (array_->null_count > 0 && !bit_at(array_->buffers[0], row)) return nb::none();
    switch (type_) {
      case 'b':
        return nb::bool_(bit_at(array_->buffers[1], row));
      case 'l':
        return nb::int_(at<std::int64_t>(row));
      case 'g':
        return nb::float_(at<double>(row));
      case 't':
        return epoch_ + timedelta_(0, 0, at<std::int64_t>(row));
      case 'S':
        return structure(row);
      default:
        return slice(at<std::int32_t>(row), at<std::int32_t>(row + 1));
    }
  }

 private:
  /// Tells a list and a structure from the other types.
  static char upper(char c) { return static_cast<char>(c - 'a' + 'A'); }

  template <class T>
  [[nodiscard]] T at(std::int64_t row) const {
    return static_cast<const T*>(array_->buffers[1])[row];
  }
  [[nodiscard]] nb::object structure(std::int64_t row) const {
    nb::dict fields;
    for (const ColumnReader& child : children_) fields[child.name_] = child.value(row);
    return std::move(fields);
  }
  [[nodiscard]] nb::object slice(std::int32_t from, std::int32_t end) const {
    if (type_ == 'L') {
      nb::list items;
      for (std::int32_t i = from; i < end; ++i) items.append(children_.front().value(i));
      return std::move(items);
    }
    const char* const bytes = static_cast<const char*>(array_->buffers[2]) + from;
    if (type_ == 'u') return nb::str(bytes, end - from);
    return nb::bytes(bytes, end - from);
  }

  const ArrowArray* array_;
  char type_;
  nb::str name_;
  nb::object epoch_, timedelta_;
  std::vector<ColumnReader> children_;
};

}  // namespace

nb::list rows_of(const ArrowSchema& schema, const ArrowArray& batch) {
  const ColumnReader table(schema, batch);
  nb::list rows;
  for (std::int64_t row = 0; row < batch.length; ++row) rows.append(table.value(row));
  return rows;
}

}  // namespace kparse::python
