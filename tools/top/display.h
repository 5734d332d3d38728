// SPDX-License-Identifier: MIT
// Where samples go: a screen or a log.
#pragma once

#include <chrono>
#include <cstdint>

#include "top/sample.h"

namespace kparse::top {

class Display {
 public:
  virtual ~Display() = default;
  /// Called once, when the input has proved readable.
  virtual void open() {}
  virtual void show(Sample sample) = 0;
  /// Attends to the user or flushes the output, and then waits for at most `wait`. Returns false if nothing more is
  /// wanted. Call it several times a second.
  [[nodiscard]] virtual bool attend(std::chrono::milliseconds wait) = 0;
  [[nodiscard]] virtual bool paused() const noexcept { return false; }
  /// Whether a sample replaces the previous one, so that an unfinished interval may be shown more than once.
  [[nodiscard]] virtual bool replaces_samples() const noexcept { return false; }
  /// For how long a pipe has been empty. The clock stands still meanwhile.
  virtual void set_starved(std::int64_t /*ns*/) {}
  /// By how much live traffic is held back behind missing data.
  virtual void set_delay(std::int64_t /*ns*/) {}
  /// A file or pipe has been read to its end.
  virtual void on_input_end() {}
};

}  // namespace kparse::top
