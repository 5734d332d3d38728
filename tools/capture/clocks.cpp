// SPDX-License-Identifier: MIT
#include "capture/clocks.h"

#include <algorithm>
#include <array>
#include <filesystem>
#include <map>
#include <numeric>
#include <utility>

#include <absl/container/flat_hash_map.h>

#include "capture/decoder.h"
#include "capture/fingerprint.h"
#include "capture/source.h"
#include "capture/tcp_options.h"
#include "kparse/saturate.h"

namespace kparse::capture {
namespace {

constexpr std::int64_t least_offset_ns = 1'000'000;
constexpr std::size_t most_differences = 2048;
constexpr std::size_t most_links = 1u << 14;

/// Equal for a packet at every capture point: NAT changes none of this, and segmentation offload keeps it for the first
/// of the segments that it merges or splits.
std::uint64_t identity(const Segment& s) noexcept {
  const Bytes timestamps = find_option(s.options, TcpOption::timestamps);
  std::uint64_t h = mix(0, std::uint64_t{s.seq} << 32 | s.acknowledged);
  h = mix(h, std::uint64_t{s.ip_id} << 2 | (s.wire_payload != 0 ? 2 : 0) | (s.has(Segment::syn) ? 1 : 0));
  return mix(h, timestamps.size() == 8 ? load_be<std::uint64_t>(timestamps.data()) : 0);
}

std::int64_t median(std::vector<std::int64_t>& values) {
  const auto middle = values.begin() + std::ssize(values) / 2;
  std::ranges::nth_element(values, middle);
  return *middle;
}

/// The packets that two capture points have in common.
struct Link {
  /// The second point's time less the first's, for packets from the higher port and from the lower.
  std::array<std::vector<std::int64_t>, 2> differences;
  std::uint64_t same_payloads = 0, other_payloads = 0;
  bool real_stack = false;

  /// Generated captures may share sequence numbers by design, and their first request too.
  [[nodiscard]] bool convincing() const noexcept {
    return real_stack || (same_payloads >= 3 && same_payloads >= 50 * other_payloads);
  }

  /// The network's delay adds to the difference one way and subtracts from it the other way.
  [[nodiscard]] std::int64_t offset_ns() {
    const std::int64_t a = median(differences[differences[0].empty() ? 1 : 0]);
    const std::int64_t b = median(differences[differences[1].empty() ? 0 : 1]);
    const bool explained_by_delay = std::min(a, b) <= 0 && std::max(a, b) >= 0;
    return explained_by_delay ? 0 : std::midpoint(a, b);
  }
};

class Comparer {
 public:
  Comparer(std::size_t files, const std::atomic<bool>* stop)
      : samples_per_file_(std::clamp<std::size_t>((1u << 18) / std::max<std::size_t>(files, 1), 16, 2048)),
        stop_(stop) {}

  /// Looks every packet up among the samples so far, and adds samples from all over this file. False: there is more.
  bool scan(const ClockFile& file, std::uint64_t bytes) {
    Source source(file.name, file.number, stop_);
    if (!source.open()) return true;
    Decoder decoder;
    Packet packet;
    Segment segment;
    std::vector<std::uint64_t> sampled;
    std::uint64_t sample_below = ~std::uint64_t{0};
    while (source.next(packet)) {
      if (source.info().bytes > bytes) return false;
      if (decoder.decode(packet, segment) != Decoded::tcp || segment.has(Segment::rst)) continue;
      const std::uint64_t id = identity(segment);
      const CapturePoint point{file.number, packet.interface};
      if (const auto found = samples_.find(id); found != samples_.end()) {
        if (found->second.point != point) add_match(found->second, sample_of(point, packet, segment), segment);
      } else if (id < sample_below) {
        samples_.emplace(id, sample_of(point, packet, segment));
        sampled.push_back(id);
        if (sampled.size() < samples_per_file_) continue;
        sample_below /= 2;
        std::erase_if(sampled, [&](std::uint64_t old) { return old >= sample_below && samples_.erase(old) != 0; });
      }
    }
    return true;
  }

  [[nodiscard]] std::set<std::uint32_t> unrelated() const {
    std::set<std::uint32_t> files;
    for (const auto& [points, link] : links_)
      if (link.other_payloads > 0 && !link.convincing()) files.insert({points.first.file, points.second.file});
    return files;
  }

  /// Follows the links from each reference, so that files which share nothing with it directly are placed too.
  std::vector<ClockOffset> offsets(std::span<const ClockFile> by_preference) {
    std::map<CapturePoint, std::vector<std::pair<CapturePoint, std::int64_t>>> neighbours;
    for (auto& [points, link] : links_) {
      if (!link.convincing()) continue;
      const std::int64_t offset = link.offset_ns();
      neighbours[points.first].emplace_back(points.second, offset);
      neighbours[points.second].emplace_back(points.first, saturated_difference(0, offset));
    }
    std::map<CapturePoint, ClockOffset> placed;
    for (const ClockFile& file : by_preference) {
      for (auto at = neighbours.lower_bound({file.number, 0}); at != neighbours.end() && at->first.file == file.number;
           ++at) {
        const CapturePoint reference = at->first;
        if (!placed.emplace(reference, ClockOffset{reference, reference, 0}).second) continue;
        std::vector<CapturePoint> reached{reference};
        for (std::size_t i = 0; i < reached.size(); ++i) {
          const std::int64_t base = placed[reached[i]].offset_ns;
          for (const auto& [next, offset] : neighbours[reached[i]])
            if (placed.emplace(next, ClockOffset{next, reference, saturated_sum(base, offset)}).second)
              reached.push_back(next);
        }
      }
    }
    std::vector<ClockOffset> result;
    for (auto& [point, clock] : placed) {
      if (-least_offset_ns < clock.offset_ns && clock.offset_ns < least_offset_ns) clock.offset_ns = 0;
      result.push_back(clock);
    }
    return result;
  }

 private:
  struct Sample {
    CapturePoint point;
    std::int64_t time_ns;
    std::size_t captured;
    std::uint64_t content, beginning;  // hashes of the payload and of its first 8 bytes

    /// Segmentation and snapshot lengths may differ between capture points.
    [[nodiscard]] bool contradicts(const Sample& other) const noexcept {
      if (captured == other.captured) return content != other.content;
      return std::min(captured, other.captured) >= 8 && beginning != other.beginning;
    }
  };

  static Sample sample_of(CapturePoint point, const Packet& packet, const Segment& segment) noexcept {
    const Bytes payload = segment.payload;
    return {point, packet.stamp.time_ns, payload.size(), content_print(payload),
            content_print(payload.first(std::min<std::size_t>(payload.size(), 8)))};
  }

  void add_match(Sample first, Sample second, const Segment& segment) {
    if (second.point < first.point) std::swap(first, second);
    const std::pair points{first.point, second.point};
    if (links_.size() >= most_links && !links_.contains(points)) return;
    Link& link = links_[points];
    if (first.contradicts(second)) {
      ++link.other_payloads;
      return;
    }
    link.same_payloads += segment.wire_payload != 0 ? 1 : 0;
    link.real_stack = link.real_stack || !find_option(segment.options, TcpOption::timestamps).empty();
    auto& differences = link.differences[segment.source.port < segment.destination.port ? 1 : 0];
    if (differences.size() < most_differences)
      differences.push_back(saturated_difference(second.time_ns, first.time_ns));
  }

  const std::size_t samples_per_file_;
  const std::atomic<bool>* const stop_;
  absl::flat_hash_map<std::uint64_t, Sample> samples_;
  std::map<std::pair<CapturePoint, CapturePoint>, Link> links_;
};

}  // namespace

ClockComparison compare_clocks(std::span<const ClockFile> files, std::uint64_t bytes, const std::atomic<bool>* stop) {
  // Small files first: a sample of a client's capture is found in its broker's, but hardly the other way round.
  std::multimap<std::uintmax_t, const ClockFile*> by_size;
  for (const ClockFile& file : files) {
    std::error_code unknown;
    by_size.emplace(std::filesystem::file_size(file.name, unknown), &file);
  }
  Comparer comparer(files.size(), stop);
  ClockComparison result;
  for (const auto& [size, file] : by_size)
    if (!comparer.scan(*file, bytes)) result.partial = true;
  result.offsets = comparer.offsets(files);
  result.unrelated = comparer.unrelated();
  return result;
}

}  // namespace kparse::capture
