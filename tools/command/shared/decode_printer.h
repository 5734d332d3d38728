// SPDX-License-Identifier: MIT
// Prints what kparse decode finds, and says what it assumed and where it failed.
#pragma once

#include <vector>

#include "analysis/annotate/hex_view.h"
#include "command/shared/decode_command.h"
#include "options/command.h"
#include "paste/paste.h"
#include "paste/readings.h"

namespace kparse::cli {

class DecodePrinter {
 public:
  /// `context`, `decoder` and `findings` must outlive this object.
  DecodePrinter(Context& context, JobDecoder& decoder, DecodeFindings& findings);

  /// Both take the first of `pastes` that decodes best, and return the exit status.
  [[nodiscard]] int messages(std::vector<Paste> pastes, const MessageHints& hints);
  /// Record batches, a header set or a payload.
  [[nodiscard]] int data(const DecodeJob& job, const std::vector<Paste>& pastes);

 private:
  int print(const Interpretation& reading, const MessageHints& hints);
  int print(const FoundMessage& found, bool with_name, const std::string& label);
  int print(const DecodeJob& job, Bytes bytes, const JsonWriter& json);
  /// Prints `sets`, which lie in `bytes`, and says what is skipped.
  int print_batches(Bytes bytes, const std::vector<Bytes>& sets);
  void print_title(const FoundMessage& found);
  void report_problems(const std::string& label, std::size_t offset, bool failed);
  void warn_of_other(const Paste& taken, const Paste& other);

  Context& context_;
  JobDecoder& decoder_;
  DecodeFindings& findings_;
  HexView view_;
  bool annotate_;
};

}  // namespace kparse::cli
