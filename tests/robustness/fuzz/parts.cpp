// SPDX-License-Identifier: MIT
#include "kparse/analysis/parts.h"

#include <algorithm>
#include <sstream>
#include <string>

#include "kparse/crc.h"
#include "model/core/explanation.h"
#include "summaries.h"
#include "targets.h"

namespace kparse::fuzz {
namespace {

using analysis::Part;

Part empty_part(std::uint32_t shard) {
  static const analysis::Summary empty = [] {
    analysis::Summary summary;
    const analysis::AnalyzerOptions analyzers{.incidents = true, .timeline = true, .details = true};
    KPARSE_HOLDS(analysis::Pipeline({}, analyzers).finish(summary).ok());
    return summary;
  }();
  return {.summary = empty, .split = {.shard = shard, .shards = 2}, .events_complete = true};
}

void merge_and_render(std::vector<Part> parts) {
  analysis::Summary merged;
  const analysis::Status status = merge_parts(std::move(parts), merged);
  KPARSE_HOLDS(status.ok() || status.failure == analysis::Failure::bad_summary ||
               status.failure == analysis::Failure::bad_argument);
  if (status.ok()) (void)render_all(merged, false);
}

/// Corrects the checksums, which would keep almost every mutation from the code behind them.
std::string with_checksums(std::string file) {
  constexpr std::size_t head = 12;
  for (std::size_t at = file.find('\n') + 1; at + head <= file.size();) {
    const auto* const section = reinterpret_cast<const std::uint8_t*>(file.data()) + at;
    const auto size = load_be<std::uint64_t>(section);
    if (size > file.size() - at - head) break;
    const std::uint32_t crc = crc32c({section + head, size});
    for (std::size_t i = 0; i < 4; ++i) file[at + 8 + i] = static_cast<char>(crc >> (24 - 8 * i));
    at += head + size;
  }
  return file;
}

void read_part_file(std::string_view bytes) {
  Part part;
  if (const analysis::Status status = load_part(bytes, part); !status.ok()) {
    KPARSE_HOLDS(status.failure == analysis::Failure::bad_summary);
    return;
  }
  analysis::StringOutput out;
  Part again;
  KPARSE_HOLDS(save_part(part, out).ok() && load_part(out.text(), again).ok());
  KPARSE_HOLDS(again.events == part.events && again.settings == part.settings);
  again.split.shard ^= 1;
  part.split.shards = again.split.shards = std::max(again.split.shards, 2U);
  merge_and_render({part, again});
}

}  // namespace

void saved_parts(Bytes input) {
  const std::string_view bytes = text(input);
  if (bytes.starts_with('k')) {
    read_part_file(bytes);
    return read_part_file(with_checksums(std::string(bytes)));
  }
  // Otherwise it is a block of events for each of two parts.
  constexpr std::string_view separator = "NEXT";
  const std::size_t middle = bytes.find(separator);
  std::vector<Part> parts = {empty_part(0), empty_part(1)};
  parts[0].events.emplace_back(bytes.substr(0, middle));
  if (middle != std::string_view::npos) parts[1].events.emplace_back(bytes.substr(middle + separator.size()));
  // As for parts that have only their changes.
  if (bytes.starts_with('s')) parts[0].events_complete = false;
  merge_and_render(std::move(parts));
}

void failure_facts(Bytes input) {
  std::istringstream lines(std::string(input.begin(), input.end()));
  std::vector<model::Failure> failures;
  for (std::string line; std::getline(lines, line);) {
    const std::string saved = failures.emplace_back(model::Failure::decode(line)).encode();
    KPARSE_HOLDS(model::Failure::decode(saved).encode() == saved);
  }
  KPARSE_HOLDS(model::explain(failures).count <= failures.size());
}

}  // namespace kparse::fuzz
