// SPDX-License-Identifier: MIT
// The result of a call into the analysis library. Its entry points return errors and never throw.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

namespace kparse::analysis {

enum class Failure : std::uint8_t {
  none,
  out_of_memory,     ///< The operation has no result, and a Pipeline stays failed.
  unreadable_input,  ///< A capture or key log could not be read. The results cover the other inputs.
  bad_filter,        ///< PipelineOptions::packet_filter does not compile.
  bad_summary,       ///< The text is not a serialised Summary, is damaged, or has a later format version.
  bad_argument,      ///< The options or the order of calls are wrong.
  internal,          ///< An unexpected exception, which is a bug. The consequences are those of out_of_memory.
};

struct [[nodiscard]] Status {
  Failure failure = Failure::none;
  std::string detail = {};  ///< Empty for out_of_memory and internal. Prefer message().

  [[nodiscard]] bool ok() const noexcept { return failure == Failure::none; }
  /// The cause, for people. Empty if ok(). It may contain file names, and is valid as long as this object.
  [[nodiscard]] std::string_view message() const noexcept {
    if (failure == Failure::internal) return "an unexpected exception, which is a bug";
    return failure == Failure::out_of_memory ? std::string_view("out of memory") : std::string_view(detail);
  }
};

}  // namespace kparse::analysis
