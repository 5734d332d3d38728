// SPDX-License-Identifier: MIT
#include "bindings/python/rows.h"

#include <array>
#include <cstdint>
#include <string_view>
#include <utility>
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
    for (const ColumnReader& child : children_) null_row_[child.name_] = nb::none();
    if (type_ != 't') return;
    const nb::module_ datetime = nb::module_::import_("datetime");
    epoch_ = datetime.attr("datetime").attr("fromtimestamp")(0, datetime.attr("timezone").attr("utc"));
    timedelta_ = datetime.attr("timedelta");
  }

  [[nodiscard]] nb::object value(std::int64_t row) {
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
  [[nodiscard]] nb::object structure(std::int64_t row) {
    // A copy has its keys at once, whereas a new dict would grow several times.
    auto fields = nb::steal<nb::dict>(PyDict_Copy(null_row_.ptr()));
    if (!fields.is_valid()) throw nb::python_error();
    for (ColumnReader& child : children_)
      if (const nb::object field = child.value(row); !field.is_none()) fields[child.name_] = field;
    return fields;
  }
  [[nodiscard]] nb::object slice(std::int32_t from, std::int32_t end) {
    if (type_ == 'L') {
      nb::list items;
      for (std::int32_t i = from; i < end; ++i) items.append(children_.front().value(i));
      return items;
    }
    const std::string_view bytes(static_cast<const char*>(array_->buffers[2]) + from, end - from);
    auto& [known, made] = recent_[bytes.size() % recent_.size()];
    if (made.is_valid() && known == bytes) return made;
    made = type_ == 'u' ? nb::object(nb::str(bytes.data(), bytes.size())) : nb::bytes(bytes.data(), bytes.size());
    known = bytes;
    return made;
  }

  const ArrowArray* array_;
  char type_;
  nb::str name_;
  nb::object epoch_, timedelta_;
  nb::dict null_row_;
  /// By their length. Addresses, topics and header names repeat, so rows share their objects.
  std::array<std::pair<std::string_view, nb::object>, 16> recent_;
  std::vector<ColumnReader> children_;
};

}  // namespace

nb::list rows_of(const ArrowSchema& schema, const ArrowArray& batch, std::int64_t from, std::int64_t end) {
  ColumnReader table(schema, batch);
  nb::list rows;
  for (std::int64_t row = from; row < end; ++row) rows.append(table.value(row));
  return rows;
}

}  // namespace kparse::python
