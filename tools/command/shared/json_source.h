// SPDX-License-Identifier: MIT
// A RapidJSON document as values for the encoder.
#pragma once

#include <string_view>
#include <unordered_map>

#include <rapidjson/document.h>

#include "kparse/value.h"

namespace kparse::cli {

class JsonSource final : public ValueSource {
 public:
  /// A view of `v`.
  [[nodiscard]] static Value value(const rapidjson::Value& v) noexcept;

  [[nodiscard]] Value element(const Value& array, std::size_t n) const noexcept override;
  [[nodiscard]] ValueMember member(const Value& object, std::size_t n) const noexcept override;

  /// From now on, member() returns `to` in place of this name of a member.
  void rename(const rapidjson::Value& name, std::string_view to) { names_[&name] = to; }
  void forget_names() noexcept { names_.clear(); }

 private:
  std::unordered_map<const rapidjson::Value*, std::string_view> names_;
};

}  // namespace kparse::cli
