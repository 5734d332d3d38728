// SPDX-License-Identifier: MIT
// Puts the inputs of a Timeline on one clock.
#include <algorithm>
#include <iterator>
#include <limits>
#include <set>
#include <span>

#include "base/support/saturate.h"
#include "capture/file/timeline.h"

namespace kparse::capture {
namespace {

// Most sets of files are one rotated capture, and reading those twice would be a waste. So only the beginnings are
// compared at first; files are read in full once something shows that there are several capture points.
// Clocks stay uncorrected if large files neither overlap in time nor share packets in their beginnings.
constexpr std::uint64_t first_look_each = 16u << 20, first_look_total = 256u << 20, first_look_least = 256u << 10;
constexpr std::uint64_t everything = std::numeric_limits<std::uint64_t>::max();

std::uint32_t view_of(CapturePoint p) noexcept { return 1 + (p.file << 8 | std::min(p.interface, 255u)); }

std::span<const ClockOffset> clocks_of(const std::vector<ClockOffset>& clocks, std::uint32_t file) {
  const auto file_of = [](const ClockOffset& c) { return c.point.file; };
  return {std::ranges::lower_bound(clocks, file, {}, file_of), std::ranges::upper_bound(clocks, file, {}, file_of)};
}

}  // namespace

/// Those that are being read come first, because their times can no longer be changed.
std::vector<ClockFile> Timeline::clock_files() const {
  std::set<std::pair<bool, std::uint32_t>> ordered;
  for (std::size_t i = 0; i < inputs_.size(); ++i)
    if (inputs_[i]->regular) ordered.emplace(i >= unopened_, inputs_[i]->number);
  std::vector<ClockFile> files;
  files.reserve(ordered.size());
  for (const auto& [unopened, number] : ordered) files.push_back({number, files_[number].name});
  return files;
}

void Timeline::align_clocks() {
  const auto has_interfaces = [this](const auto& in) { return files_[in->number].format.starts_with("pcapng"); };
  if (inputs_.size() < 2 && std::ranges::none_of(inputs_, has_interfaces)) return;
  for (const auto& in : inputs_) in->adjusted = !in->regular;
  const std::vector<ClockFile> files = clock_files();
  if (files.empty()) return;
  const std::uint64_t bytes = std::clamp(first_look_total / files.size(), first_look_least, first_look_each);
  ClockComparison found = compare_clocks(files, bytes, options_.stop);
  const auto across_files = [](const ClockOffset& c) { return c.series.file != c.reference.file; };
  if (found.partial && std::ranges::any_of(found.offsets, across_files))
    found = compare_clocks(files, everything, options_.stop);
  clocks_partial_ = found.partial && files.size() > 1;
  apply_clocks(std::move(found.offsets));
  for (const auto& in : inputs_)
    if (found.unrelated.contains(in->number) && !in->adjusted) in->adjusted = in->unrelated = true;
}

void Timeline::align_clocks_late() {
  clocks_partial_ = false;
  std::set<std::uint32_t> begun;
  for (std::size_t i = 0; i < unopened_; ++i) begun.insert(inputs_[i]->number);
  std::vector<ClockOffset> found = compare_clocks(clock_files(), everything, options_.stop).offsets;
  for (ClockOffset& clock : found) {
    if (!begun.contains(clock.point.file)) continue;
    const auto before = std::ranges::find(clocks_, clock.point, &ClockOffset::point);
    clock.offset_ns = before == clocks_.end() ? 0 : before->offset_ns;
  }
  apply_clocks(std::move(found));
  sort_unopened();
}

/// Gives each file that has not been opened one Input for each of its clocks.
void Timeline::apply_clocks(std::vector<ClockOffset> clocks) {
  clocks_ = std::move(clocks);
  std::set<std::uint32_t> begun;
  for (std::size_t i = 0; i < unopened_; ++i) {
    begun.insert(inputs_[i]->number);
    inputs_[i]->adjusted = inputs_[i]->adjusted || !clocks_of(clocks_, inputs_[i]->number).empty();
  }
  std::vector<std::unique_ptr<Input>> unopened;
  std::move(inputs_.begin() + static_cast<std::ptrdiff_t>(unopened_), inputs_.end(), std::back_inserter(unopened));
  inputs_.resize(unopened_);
  std::set<std::uint32_t> done;
  for (auto& in : unopened) {
    const auto own = clocks_of(clocks_, in->number);
    if (own.empty() || begun.contains(in->number)) {
      inputs_.push_back(std::move(in));
      continue;
    }
    if (!done.insert(in->number).second) continue;
    std::set<std::int64_t> offsets;
    for (const ClockOffset& clock : own) offsets.insert(clock.offset_ns);
    const std::int64_t recorded = saturated_sum(in->first_time, in->offset_ns);
    for (const std::int64_t offset : offsets) {
      Input& part = *inputs_.emplace_back(std::make_unique<Input>());
      part.number = in->number;
      part.adjusted = true;
      part.offset_ns = offset;
      part.first_time = saturated_difference(recorded, offset);
    }
  }
}

bool Timeline::adjust(Input& in) {
  const auto own = clocks_of(clocks_, in.number);
  do {
    const CapturePoint point{in.number, in.head.interface};
    const auto clock = std::ranges::find(own, point, &ClockOffset::point);
    // An interface that shares no packet with another goes by the first clock of its file.
    if (!own.empty() && (clock == own.end() ? own.begin() : clock)->offset_ns != in.offset_ns) continue;
    in.head.view = clock != own.end() ? view_of(clock->series) : in.regular ? 0 : view_of(point);
    if (in.unrelated) in.head.view = view_of({in.number, 0}) | Packet::unrelated_view;
    const std::int64_t time = in.head.stamp.time_ns = saturated_difference(in.head.stamp.time_ns, in.offset_ns);
    FileInfo& info = files_[in.number];
    info.first_time = std::min(info.first_time.value_or(time), time);
    info.last_time = std::max(info.last_time.value_or(time), time);
    return true;
  } while (in.source->next(in.head));
  return false;
}

FileInfo Timeline::info_of(const Input& in) const {
  FileInfo info = in.source->info();
  const auto corrected = [](const ClockOffset& c) { return c.offset_ns != 0; };
  if (std::ranges::any_of(clocks_of(clocks_, in.number), corrected)) {
    info.first_time = files_[in.number].first_time;
    info.last_time = files_[in.number].last_time;
  }
  return info;
}

std::vector<FileInfo> Timeline::files_so_far() const {
  std::vector<FileInfo> files = files_;
  for (const auto& in : inputs_)
    if (in->source) files[in->number] = info_of(*in);
  return files;
}

}  // namespace kparse::capture
