// SPDX-License-Identifier: MIT
// Fields as JSON.
#pragma once

#include <string_view>
#include <vector>

#include "kparse/analysis/fields.h"
#include "kparse/analysis/output.h"
#include "kparse/json.h"

namespace kparse::analysis {

/// Writes each outermost object as one line when it ends. Within a Nesting::stream, each element has a line of its own
/// and is written at once.
class JsonRenderer final : public FieldVisitor {
 public:
  explicit JsonRenderer(Output& out) noexcept : out_(out) {}

  /// Begins an outermost object with the members `schemaVersion` and `kparse`.
  void begin_document();

  void field(const ResultField& field) override;
  void begin(std::string_view name, Nesting nesting) override;
  void end(Nesting nesting) override;

 private:
  void begin_value(std::string_view name);
  void write_out();

  Output& out_;
  JsonWriter json_;
  std::vector<Nesting> open_;
};

}  // namespace kparse::analysis
