// SPDX-License-Identifier: MIT
// One block of text, or one JSON object for each row, per interval.
#pragma once

#include <atomic>
#include <cstddef>

#include "command/top/columns.h"
#include "command/top/display.h"
#include "kparse/analysis/output.h"

namespace kparse::top {

class LogDisplay final : public Display {
 public:
  struct Options {
    Arrangement arrangement = {};
    bool json = false;
    bool color = false;
    const std::atomic<bool>* stop = nullptr;  ///< Ends a replay that waits for its next interval.
  };

  LogDisplay(Output& out, const Options& options) noexcept : out_(out), options_(options) {}

  void show(Sample sample) override;
  bool attend(std::chrono::milliseconds wait) override;

 private:
  void write_text(const Sample& sample);
  void write_json(const Sample& sample);

  Output& out_;
  const Options options_;
  bool first_ = true;
};

}  // namespace kparse::top
