// SPDX-License-Identifier: MIT
// How the command learns what was read, also from functions such as list() that return only a Status.
#pragma once

#include "kparse/analysis/run_stats.h"

namespace kparse::analysis {

/// A DiagnosticHandler that also derives from this class is called at the end of each reading that it has followed.
class ReadingListener {
 public:
  virtual ~ReadingListener() = default;
  /// `had_tls_secrets`: a key log or a capture supplied secrets, so the results may hold decrypted traffic.
  virtual void on_read(const RunStats& run, bool had_tls_secrets) noexcept = 0;
};

}  // namespace kparse::analysis
