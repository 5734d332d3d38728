// SPDX-License-Identifier: MIT
// How the C library's callbacks reach Python. They may come on any thread, and without the GIL.
#pragma once

#include <memory>
#include <mutex>
#include <string>
#include <vector>

#include "kparse/c.h"

namespace kparse::python {

/// The warnings of one table.
class WarningLog {
 public:
  /// False if it has the message already.
  bool add(const std::string& message);
  [[nodiscard]] std::vector<std::string> messages() const;

 private:
  mutable std::mutex mutex_;
  std::vector<std::string> messages_;
};

/// Call it once, with the GIL.
void remember_main_thread();

/// Callbacks that stop the work when a signal handler raises an exception, as that of Ctrl-C does. Python raises it
/// when it next runs, or in raise_pending(). `log` may be null. With `announce`, its new messages also become Python
/// warnings, in the same way.
[[nodiscard]] kparse_callbacks make_callbacks(std::shared_ptr<WarningLog> log = nullptr, bool announce = false);

/// With the GIL. Throws nanobind::python_error.
void raise_pending();

}  // namespace kparse::python
