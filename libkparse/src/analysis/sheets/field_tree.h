// SPDX-License-Identifier: MIT
// Chosen parts of a result's fields, kept so that they can be looked up by name.
#pragma once

#include <functional>
#include <string>
#include <string_view>
#include <vector>

#include "kparse/analysis/fields.h"

namespace kparse::analysis::sheets {

/// A JSON value. A path is member names joined by dots, such as "latencyMs.p99".
struct FieldTree {
  using Value = std::variant<std::monostate, bool, std::int64_t, std::uint64_t, double, std::string>;

  std::string name = {};
  FieldType type = FieldType::text;
  Value value = {};
  bool is_list = false;
  std::vector<FieldTree> items = {};  ///< Elements or members.

  /// A null value without a name if there is no such member.
  [[nodiscard]] const FieldTree& operator[](std::string_view member) const;
  [[nodiscard]] bool has(std::string_view member) const { return !(*this)[member].name.empty(); }
  [[nodiscard]] bool is_null() const noexcept { return value.index() == 0; }
  /// Empty or 0 if the value has another type.
  template <class T>
  [[nodiscard]] T as() const {
    const T* const held = std::get_if<T>(&value);
    return held != nullptr ? *held : T();
  }
  [[nodiscard]] std::string text() const { return as<std::string>(); }

  /// Adds a member.
  void add(std::string_view member, FieldType of_type, Value held) {
    items.push_back({.name = std::string(member), .type = of_type, .value = std::move(held)});
  }
  /// Makes every count of 0 null, for a result in which 0 only means that nothing could be counted.
  void forget_zeros();
};

/// Visits the members of an object.
using Description = std::function<void(FieldVisitor&)>;
/// `owner` is the object that has the list, with its members so far.
using RowHandler = std::function<void(FieldTree& row, const FieldTree& owner)>;

/// Keeps only the objects and lists on the way to one of `paths`. The objects of the list at the path `rows` go to
/// `handle` one by one and are not kept, so that a long table takes the memory of one row.
FieldTree read_fields(const Description& describe, const std::vector<std::string>& paths, std::string_view rows = {},
                      const RowHandler& handle = {});

}  // namespace kparse::analysis::sheets
