// SPDX-License-Identifier: MIT
#include "protocol/encode/fields.h"

#include "protocol/encode/scalar.h"
#include "kparse/convert.h"
#include "protocol/schema/defaults.h"

namespace kparse {
namespace {

bool uuid_differs(const Value& v) noexcept {
  if (v.kind == Value::Kind::bytes) return v.data.size() != 16 || !is_zero(v.data);
  const auto id = v.kind == Value::Kind::string ? uuid_from_text(text(v.data)) : std::nullopt;
  return !id || !is_zero(*id);
}

bool struct_differs(const ValueSource& source, NodeId n, const Value& v) noexcept {
  if (v.kind != Value::Kind::object) return true;
  FieldList list(n);
  match(source, v, list, [](std::string_view) {});
  if (list.tags != FieldList::none) {
    const Value tags = source.member(v, list.tags).value;
    if (tags.kind != Value::Kind::array || tags.size > 0) return true;
  }
  for (std::size_t i = 0; i < list.count; ++i)
    if (list.member[i] != FieldList::none &&
        differs_from_default(source, list.node[i], source.member(v, list.member[i]).value))
      return true;
  return false;
}

}  // namespace

FieldList::FieldList(NodeId structure) noexcept {
  const auto end = static_cast<NodeId>(structure + field(structure).below);
  for (auto n = static_cast<NodeId>(structure + 1); n <= end && count < max;
       n = static_cast<NodeId>(n + 1 + field(n).below)) {
    node[count] = n;
    member[count] = none;
    ++count;
  }
}

std::size_t FieldList::find(std::string_view name, std::size_t hint) const noexcept {
  for (std::size_t k = 0; k < count; ++k) {
    const std::size_t at = hint + k < count ? hint + k : hint + k - count;
    if (field(node[at]).name == name) return at;
  }
  return count;
}

bool differs_from_default(const ValueSource& source, NodeId n, const Value& v) noexcept {
  const Field& f = field(n);
  const bool null_is_default = f.default_value == "null" || (f.type == Type::records && !f.array);
  if (v.kind == Value::Kind::null) return !null_is_default;
  if (null_is_default) return true;
  if (f.array) return v.kind != Value::Kind::array || v.size > 0;
  switch (f.type) {
    case Type::boolean:
      return v.kind != Value::Kind::boolean || v.boolean != default_boolean(f);
    case Type::float64:
      return float_of(v) != default_float(f);
    case Type::uuid:
      return uuid_differs(v);
    case Type::string:
      return v.kind != Value::Kind::string || text(v.data) != f.default_value;
    case Type::bytes:
    case Type::records:
      return !v.data.empty() || (v.kind != Value::Kind::string && v.kind != Value::Kind::bytes);
    case Type::structure:
      return struct_differs(source, n, v);
    default:
      return integer_of(v) != default_integer(f);
  }
}

Value default_value_of(const Field& f, int version) noexcept {
  static constexpr std::array<std::uint8_t, 16> zero_uuid{};
  const bool may_be_null = f.nullable.has(version) || !f.versions.has(version);
  if (may_be_null && (f.default_value == "null" || f.type == Type::records)) return Value::of_null();
  if (f.array) return Value::array(nullptr, 0);
  if (f.type == Type::structure) return Value::object(nullptr, 0);
  if (f.type == Type::boolean) return Value::of(default_boolean(f));
  if (f.type == Type::float64) return Value::of(default_float(f));
  if (f.type == Type::string) return Value::of(f.default_value == "null" ? "" : f.default_value);
  if (is_integer(f.type)) return Value::of(default_integer(f));
  return Value::of(f.type == Type::uuid ? Bytes(zero_uuid) : Bytes());
}

}  // namespace kparse
