// SPDX-License-Identifier: MIT
// --table, and the CSV that it chooses.
#pragma once

#include <optional>
#include <string>

#include "analysis/render/csv_renderer.h"
#include "analysis/sheets/tables.h"
#include "options/command.h"

namespace kparse::cli {

class TableOption {
 public:
  /// `options` must outlive the use of this object.
  void declare(OptionTable& options, View view);
  /// Makes CSV the format if --table was given. Returns what is wrong with the call, or "".
  [[nodiscard]] std::string check(CommonOptions& options) const;
  [[nodiscard]] const sheets::TableKind& kind() const noexcept { return *kind_; }

  /// Context::show(), except that CSV is the chosen table. Further calls add their rows to it.
  void show(Context& context, const Summary& summary, const RenderOptions& how);

 private:
  sheets::TableWriter& writer(Context& context);

  const OptionTable* options_ = nullptr;
  const sheets::TableKind* kind_ = nullptr;
  std::optional<CsvRenderer> csv_;
  std::optional<sheets::TableWriter> writer_;
};

}  // namespace kparse::cli
