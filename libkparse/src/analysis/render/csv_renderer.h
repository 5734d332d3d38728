// SPDX-License-Identifier: MIT
// Flat rows of fields as CSV.
//
// To add an output format, follow this renderer, and escape all text. Then extend Format, write_view() in
// run/render.cpp, tools/options, the commands' `formats`, and all_renderings() in tests/analysis/api.
#pragma once

#include <array>
#include <cstdint>
#include <string_view>
#include <variant>

#include "analysis/render/csv.h"
#include "analysis/render/human.h"
#include "kparse/analysis/fields.h"

namespace kparse::analysis {

/// Each object is a line. The first one is the header: only the names of its fields are written.
class CsvRenderer final : public FieldVisitor {
 public:
  explicit CsvRenderer(Output& out) : csv_(out) {}

  void begin(std::string_view /*name*/, Nesting /*nesting*/) override {}
  void end(Nesting /*nesting*/) override {
    csv_.end_row();
    header_ = false;
  }
  void field(const ResultField& field) override {
    if (header_) return cell(field.name, FieldType::text);
    std::visit([&](const auto& value) { cell(value, field.type); }, field.value);
  }

 private:
  void cell(std::monostate /*null*/, FieldType /*type*/) { csv_.empty(); }
  void cell(bool value, FieldType /*type*/) { csv_.text(value ? "true" : "false"); }
  void cell(std::uint64_t value, FieldType /*type*/) { csv_.number(value); }
  void cell(double value, FieldType /*type*/) { csv_.number(value); }
  void cell(std::string_view value, FieldType /*type*/) { csv_.text(value); }
  void cell(std::int64_t value, FieldType type) {
    std::array<char, rfc3339_size> time{};
    type == FieldType::time ? csv_.text(rfc3339(value, time)) : csv_.number(value);
  }

  Csv csv_;
  bool header_ = true;
};

}  // namespace kparse::analysis
