// SPDX-License-Identifier: MIT
#include "capture/file/clock_links.h"

#include <algorithm>
#include <numeric>
#include <set>
#include <tuple>

#include "base/support/saturate.h"
#include "capture/elapsed.h"

namespace kparse::capture {
namespace {

constexpr std::int64_t least_offset_ns = 1'000'000;
constexpr std::size_t most_differences = 4096;
// A router may hold a packet for this long, so that its copy lands in the next file of the same capture.
constexpr std::int64_t longest_queue_ns = 20'000'000;
// Packets from several processors reach a capture slightly out of order, so rotated files can overlap by this much.
constexpr std::int64_t rotation_overlap_ns = 10'000'000;
constexpr std::size_t successors_tried = 8;

std::int64_t median(std::vector<std::int64_t> values) {
  const auto middle = values.begin() + std::ssize(values) / 2;
  std::ranges::nth_element(values, middle);
  return *middle;
}

bool precedes(const FileSpan& a, const FileSpan& b) noexcept {
  return saturated_difference(a.last_ns, b.first_ns) <= rotation_overlap_ns;
}

/// Pairs of places in `files` of which the second may continue the first, the most likely first: rotated files have
/// similar names and follow one another closely.
std::vector<std::pair<std::size_t, std::size_t>> possible_successors(std::span<const FileSpan> files) {
  std::vector<std::size_t> by_time(files.size());
  std::iota(by_time.begin(), by_time.end(), 0);
  std::ranges::stable_sort(by_time, {}, [&](std::size_t i) { return files[i].first_ns; });
  std::set<std::tuple<std::ptrdiff_t, std::int64_t, std::size_t, std::size_t>> ranked;
  for (auto at = by_time.begin(); at != by_time.end(); ++at) {
    const FileSpan& a = files[*at];
    auto next = std::partition_point(at + 1, by_time.end(), [&](std::size_t i) { return !precedes(a, files[i]); });
    for (std::size_t tried = 0; next != by_time.end() && tried < successors_tried; ++next, ++tried) {
      const FileSpan& b = files[*next];
      const auto common_prefix = std::ranges::mismatch(a.file->name, b.file->name).in1 - a.file->name.begin();
      ranked.emplace(-common_prefix, elapsed_ns(a.last_ns, b.first_ns), *at, *next);
    }
  }
  std::vector<std::pair<std::size_t, std::size_t>> pairs;
  pairs.reserve(ranked.size());
  for (const auto& [prefix, gap, a, b] : ranked) pairs.emplace_back(a, b);
  return pairs;
}

/// The places in `files` of each series' members, by the number of its first. Files are of one series if they do not
/// overlap in time and no common packets show that their clocks differ.
std::map<std::uint32_t, std::vector<std::size_t>> find_series(std::span<const FileSpan> files,
                                                              const ClockLinks& links) {
  std::set<std::pair<std::uint32_t, std::uint32_t>> other_clock;
  for (const auto& [points, link] : links) {
    if (link.convincing() && points.first.interface == points.second.interface &&
        elapsed_ns(link.offset_ns(), 0) > longest_queue_ns)
      other_clock.emplace(points.first.file, points.second.file);
  }
  const auto compatible = [&](const FileSpan& a, const FileSpan& b) {
    return (precedes(a, b) || precedes(b, a)) && !other_clock.contains(std::minmax(a.file->number, b.file->number));
  };
  std::vector<std::size_t> leader(files.size());
  std::vector<std::vector<std::size_t>> members(files.size());
  for (std::size_t i = 0; i < files.size(); ++i) members[leader[i] = i] = {i};
  for (const auto& [first, second] : possible_successors(files)) {
    const std::size_t kept = std::min(leader[first], leader[second]), joined = std::max(leader[first], leader[second]);
    const auto fits = [&](std::size_t i) {
      return std::ranges::all_of(members[kept], [&](std::size_t k) { return compatible(files[i], files[k]); });
    };
    if (kept == joined || !std::ranges::all_of(members[joined], fits)) continue;
    for (const std::size_t i : std::exchange(members[joined], {})) members[leader[i] = kept].push_back(i);
  }
  std::map<std::uint32_t, std::vector<std::size_t>> series;
  for (std::size_t i = 0; i < files.size(); ++i)
    if (!members[i].empty()) series[files[i].file->number] = std::move(members[i]);
  return series;
}

}  // namespace

void ClockLink::add(std::uint64_t hosts, bool upward, std::int64_t difference_ns, bool has_payload, bool real_stack) {
  if (++packets_ <= most_differences) differences_[hosts][upward ? 1 : 0].push_back(difference_ns);
  payloads_ += has_payload ? 1 : 0;
  real_stack_ = real_stack_ || real_stack;
}

bool ClockLink::convincing() const noexcept {
  return real_stack_ || (payloads_ >= 3 && payloads_ >= 50 * contradictions_);
}

std::int64_t ClockLink::offset_ns() const {
  // The network's delay adds to the difference one way and subtracts from it the other way.
  std::vector<std::int64_t> offsets, delays, one_way;
  for (const auto& [hosts, directions] : differences_) {
    const auto& [down, up] = directions;
    if (down.empty() || up.empty()) {
      one_way.push_back(median(down.empty() ? up : down));
      continue;
    }
    const std::int64_t a = median(down), b = median(up);
    offsets.push_back(std::midpoint(a, b));
    delays.push_back(elapsed_ns(a, b) / 2);
  }
  if (offsets.empty()) return median(one_way);
  const std::int64_t offset = median(offsets);
  return elapsed_ns(offset, 0) <= median(delays) ? 0 : offset;
}

std::vector<ClockOffset> solve_clocks(std::span<const FileSpan> files, const ClockLinks& links) {
  if (links.empty()) return {};
  const auto series = find_series(files, links);
  std::map<std::uint32_t, std::uint32_t> series_of;
  for (const auto& [number, members] : series)
    for (const std::size_t i : members) series_of[files[i].file->number] = number;

  // Every link between two series gives an estimate.
  std::map<CapturePoint, std::map<CapturePoint, std::vector<std::int64_t>>> neighbours;
  for (const auto& [points, link] : links) {
    const CapturePoint a{series_of[points.first.file], points.first.interface};
    const CapturePoint b{series_of[points.second.file], points.second.interface};
    if (a == b || !link.convincing()) continue;
    neighbours[a][b].push_back(link.offset_ns());
    neighbours[b][a].push_back(saturated_difference(0, neighbours[a][b].back()));
  }

  // Following the links places also a series that shares nothing with the reference itself.
  std::map<CapturePoint, ClockOffset> placed;
  const auto place_from = [&](CapturePoint reference) {
    if (!placed.emplace(reference, ClockOffset{reference, reference, reference, 0}).second) return;
    std::vector<CapturePoint> reached{reference};
    for (std::size_t i = 0; i < reached.size(); ++i) {
      const std::int64_t base = placed[reached[i]].offset_ns;
      for (const auto& [next, estimates] : neighbours[reached[i]]) {
        const ClockOffset clock{next, next, reference, saturated_sum(base, median(estimates))};
        if (placed.emplace(next, clock).second) reached.push_back(next);
      }
    }
  };
  for (const FileSpan& span : files) {
    const std::uint32_t number = span.file->number;
    for (auto at = neighbours.lower_bound({number, 0}); at != neighbours.end() && at->first.file == number; ++at)
      place_from(at->first);
  }

  std::vector<ClockOffset> result;
  for (auto [point, clock] : placed) {
    if (elapsed_ns(clock.offset_ns, 0) < least_offset_ns) clock.offset_ns = 0;
    for (const std::size_t i : series.at(point.file)) {
      clock.point.file = files[i].file->number;
      result.push_back(clock);
    }
  }
  std::ranges::sort(result, {}, &ClockOffset::point);
  return result;
}

}  // namespace kparse::capture
