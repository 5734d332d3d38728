// SPDX-License-Identifier: MIT
// A result that is being written, and has not yet taken the place of an earlier one.
#pragma once

#include "platform/process/permissions.h"

namespace kparse::cli {

/// ResultFiles decides at the end of a run whether it is committed or discarded.
class PendingResult {
 public:
  virtual ~PendingResult() = default;

  /// Whether it is still open and goes to regular files. A stream has already passed on what was written.
  [[nodiscard]] virtual bool can_be_withheld() const noexcept = 0;
  /// Whether commit() would replace a file that is not empty.
  [[nodiscard]] virtual bool would_replace() const noexcept = 0;
  [[nodiscard]] virtual bool is_empty() = 0;

  /// Until this call, new files are private. A further call can only take readers away. If that is impossible, the
  /// error is printed and commit() fails.
  virtual void set_readers(platform::Readers readers) = 0;
  /// False if it could not be written; the error has been printed. True if it was already committed or discarded.
  [[nodiscard]] virtual bool commit() = 0;
  virtual void discard() noexcept = 0;
};

}  // namespace kparse::cli
