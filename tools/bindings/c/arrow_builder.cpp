// SPDX-License-Identifier: MIT
#include "bindings/c/arrow_builder.h"

#include <algorithm>
#include <bit>

#include "kparse/error.h"

namespace kparse::c {
namespace {

using Type = Column::Type;

std::string snake_case(std::string_view name) {
  std::string result;
  for (const char c : name) {
    const bool upper = c >= 'A' && c <= 'Z';
    if (upper) result += '_';
    result += upper ? static_cast<char>(c - 'A' + 'a') : c;
  }
  return result.empty() ? "item" : result;
}

Type type_of(FieldType type) noexcept {
  switch (type) {
    case FieldType::boolean:
      return Type::boolean;
    case FieldType::integer:
    case FieldType::count:
    case FieldType::bytes:
      return Type::int64;
    case FieldType::number:
    case FieldType::milliseconds:
      return Type::float64;
    case FieldType::time:
      return Type::timestamp;
    case FieldType::binary:
      return Type::binary;
    case FieldType::text:
    case FieldType::json:
      break;
  }
  return Type::text;
}

class ColumnFinder final : public FieldVisitor {
 public:
  Column table{"", Type::structure};

  void field(const ResultField& field) override {
    std::vector<Column>& columns = open_.back()->children;
    columns.emplace_back(snake_case(field.name), type_of(field.type));
    if (field.type == FieldType::time) columns.emplace_back(snake_case(field.name) + "_ns", Type::int64);
  }
  void begin(std::string_view name, Nesting nesting) override {
    const Type type = nesting == Nesting::object ? Type::structure : Type::list;
    open_.push_back(open_.empty() ? &table : &open_.back()->children.emplace_back(snake_case(name), type));
  }
  void end(Nesting /*nesting*/) override { open_.pop_back(); }

 private:
  std::vector<Column*> open_;
};

}  // namespace

Column columns_of(RowKind kind) {
  ColumnFinder finder;
  if (!describe_columns(kind, finder).ok()) throw_no_memory();
  return std::move(finder.table);
}

void BatchBuilder::field(const ResultField& field) {
  Column& column = *next_;
  next_ += step_;
  if (const auto* const text = std::get_if<std::string_view>(&field.value)) {
    bytes_ += text->size();
    return column.add_bytes(*text);
  }
  const auto* const integer = std::get_if<std::int64_t>(&field.value);
  if (column.type == Type::timestamp) {
    Column& exact = *next_++;
    if (integer == nullptr) return column.add_null(), exact.add_null();
    column.add_number(*integer / 1000 - (*integer % 1000 < 0 ? 1 : 0));
    exact.add_number(*integer);
  } else if (integer != nullptr) {
    column.add_number(*integer);
  } else if (const auto* const count = std::get_if<std::uint64_t>(&field.value)) {
    column.add_number(static_cast<std::int64_t>(std::min<std::uint64_t>(*count, INT64_MAX)));
  } else if (const auto* const flag = std::get_if<bool>(&field.value)) {
    column.add_number(*flag ? 1 : 0);
  } else if (const auto* const number = std::get_if<double>(&field.value)) {
    column.add_number(std::bit_cast<std::int64_t>(*number));
  } else {
    column.add_null();
  }
}

void BatchBuilder::begin(std::string_view /*name*/, Nesting /*nesting*/) {
  open_.push_back(next_);
  step_ = next_->type == Type::structure ? 1 : 0;
  next_ = next_->children.data();
  bytes_ += 8;  // A record can have very many empty headers.
}

void BatchBuilder::end(Nesting /*nesting*/) {
  Column* const closed = open_.back();
  open_.pop_back();
  closed->add_nested();
  step_ = !open_.empty() && open_.back()->type == Type::structure ? 1 : 0;
  next_ = closed + step_;
  if (open_.empty() && (table_.length() >= max_rows || bytes_ >= max_bytes)) flush();
}

void BatchBuilder::flush() {
  if (table_.length() == 0) return;
  ExportedBatch batch;
  table_.export_array(batch.array);
  bytes_ = 0;
  on_batch_(std::move(batch));
}

}  // namespace kparse::c
