// SPDX-License-Identifier: MIT
// What changed between two captures or reports: the command diff.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>

#include "kparse/analysis/options.h"
#include "kparse/analysis/output.h"
#include "kparse/analysis/render.h"
#include "kparse/analysis/status.h"
#include "kparse/records.h"

namespace kparse::analysis::diff {

enum class Significance : std::uint8_t {
  low,  ///< It may come from a different workload.
  medium,
  high,  ///< A client or a broker behaves differently.
};

struct Options {
  Significance least = Significance::low;  ///< Less significant differences are left out.
  Format format = Format::text;            ///< text or json
  bool color = false;
  RecordOptions records = {};
  std::size_t width = 0;                   ///< See RenderOptions::width.
  const PipelineOptions* after = nullptr;  ///< For the second file, if its options differ, as its times may.
  /// If not null, it gets the reason why too little was seen to call the files equal, or "".
  std::string* doubt = nullptr;
};

/// Compares two files, writes the differences to `out` and sets their number. Each file is a capture, which is read
/// twice, or the JSON of a report. If too little was seen, the differences in how much was seen are not counted.
/// After PipelineOptions::stop, nothing is written and the result is unreadable_input.
Status compare_files(const std::string& before, const std::string& after, const PipelineOptions& pipeline,
                     const Options& options, Output& out, std::size_t& differences) noexcept;

}  // namespace kparse::analysis::diff
