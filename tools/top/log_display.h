// SPDX-License-Identifier: MIT
// One block of text, or one JSON object or CSV line for each row, per interval.
#pragma once

#include <atomic>
#include <cstddef>
#include <optional>

#include "kparse/analysis/output.h"
#include "kparse/analysis/render.h"
#include "top/columns.h"
#include "top/csv_log.h"
#include "top/display.h"

namespace kparse::top {

class LogDisplay final : public Display {
 public:
  struct Options {
    Arrangement arrangement = {};
    Format format = Format::text;
    bool color = false;
    const std::atomic<bool>* stop = nullptr;  ///< Ends a replay that waits for its next interval.
  };

  LogDisplay(Output& out, const Options& options) : out_(out), options_(options) {
    if (options.format == Format::csv) csv_.emplace(out, options.arrangement.by);
  }

  void show(Sample sample) override;
  bool attend(std::chrono::milliseconds wait) override;

 private:
  void write_text(const Sample& sample);
  void describe_rows(const Sample& sample, FieldVisitor& visitor) const;

  Output& out_;
  const Options options_;
  std::optional<CsvLog> csv_;
  bool first_ = true;
};

}  // namespace kparse::top
