// SPDX-License-Identifier: MIT
// Reads the files of --topic-ids into CommonOptions::topic_ids.
// --topic-id overrides these names, and both override the names in the capture. If a file is another capture, --keylog
// applies to it too.
#pragma once

#include <string>
#include <vector>

#include "kparse/analysis/topics.h"
#include "options/options.h"
#include "process/diagnostics.h"

namespace kparse::cli {

/// There are two steps, so that a live capture can drop its privileges before any packet is parsed. Both print their
/// errors and return an ExitStatus.
class TopicIdFiles {
 public:
  /// The arguments must outlive this object.
  TopicIdFiles(CommonOptions& options, Diagnostics& diagnostics) : options_(options), diagnostics_(diagnostics) {}

  /// Reads the files that are text.
  [[nodiscard]] int read_lists();
  /// Then reads the others.
  [[nodiscard]] int read_captures();

 private:
  // These two return what is wrong, or "".
  [[nodiscard]] std::string read_list(const std::string& name);
  [[nodiscard]] std::string add(const std::string& file, const TopicNames& names);
  [[nodiscard]] int fail(const std::string& file, const std::string& why);

  CommonOptions& options_;
  Diagnostics& diagnostics_;
  std::vector<std::string> captures_;
  TopicNames names_;
};

}  // namespace kparse::cli
