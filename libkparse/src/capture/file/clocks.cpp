// SPDX-License-Identifier: MIT
#include "capture/file/clocks.h"

#include <algorithm>
#include <limits>
#include <map>
#include <utility>

#include "base/support/hash_table.h"
#include "base/support/saturate.h"
#include "capture/file/clock_links.h"
#include "capture/file/source.h"
#include "capture/file/virtual_file.h"
#include "capture/net/decoder.h"
#include "capture/net/fingerprint.h"
#include "capture/tcp/tcp_options.h"

namespace kparse::capture {
namespace {

constexpr std::size_t most_links = 1u << 14;

/// Equal for a packet at every capture point: NAT changes none of this, and segmentation offload keeps it for the first
/// of the segments that it merges or splits.
std::uint64_t identity(const Segment& s) noexcept {
  const Bytes timestamps = find_option(s.options, TcpOption::timestamps);
  std::uint64_t h = mix(0, std::uint64_t{s.seq} << 32 | s.acknowledged);
  h = mix(h, std::uint64_t{s.ip_id} << 2 | (s.wire_payload != 0 ? 2 : 0) | (s.has(Segment::syn) ? 1 : 0));
  return mix(h, timestamps.size() == 8 ? load_be<std::uint64_t>(timestamps.data()) : 0);
}

class Comparer {
 public:
  Comparer(std::size_t files, const std::atomic<bool>* stop)
      : samples_per_file_(std::clamp<std::size_t>((1u << 18) / std::max<std::size_t>(files, 1), 16, 2048)),
        stop_(stop) {}

  /// Looks every packet up among the samples so far, and adds samples from all over this file. False: there is more.
  bool scan(FileSpan& span, std::uint64_t bytes) {
    const ClockFile& file = *span.file;
    Source source(file.name, file.number, stop_);
    if (!source.open()) return true;
    Decoder decoder;
    Packet packet;
    Segment segment;
    std::vector<std::uint64_t> sampled;
    std::uint64_t sample_below = ~std::uint64_t{0};
    while (source.next(packet)) {
      span.first_ns = source.info().first_time.value_or(0);
      span.last_ns = source.info().last_time.value_or(0);
      if (source.info().bytes > bytes) {
        span.last_ns = std::numeric_limits<std::int64_t>::max();
        return false;
      }
      if (decoder.decode(packet, segment) != Decoded::tcp || segment.has(Segment::rst)) continue;
      const std::uint64_t id = identity(segment);
      const CapturePoint point{file.number, packet.interface};
      if (const auto found = samples_.find(id); found != samples_.end()) {
        if (found->second.point != point) add_match(found->second, sample_of(point, packet, segment), segment);
      } else if (id < sample_below) {
        samples_.insert({id, sample_of(point, packet, segment)});
        sampled.push_back(id);
        if (sampled.size() < samples_per_file_) continue;
        sample_below /= 2;
        std::erase_if(sampled, [&](std::uint64_t old) { return old >= sample_below && samples_.erase(old) != 0; });
      }
    }
    return true;
  }

  [[nodiscard]] const ClockLinks& links() const noexcept { return links_; }

 private:
  struct Sample {
    CapturePoint point;
    std::int64_t time_ns;
    std::size_t captured;
    std::uint64_t hosts;
    bool upward;
    std::uint64_t content, beginning;  // hashes of the payload and of its first 8 bytes

    /// Segmentation and snapshot lengths may differ between capture points.
    [[nodiscard]] bool contradicts(const Sample& other) const noexcept {
      if (captured == other.captured) return content != other.content;
      return std::min(captured, other.captured) >= 8 && beginning != other.beginning;
    }
  };

  static Sample sample_of(CapturePoint point, const Packet& packet, const Segment& segment) noexcept {
    const Bytes payload = segment.payload;
    return {point,
            packet.stamp.time_ns,
            payload.size(),
            content_print(segment.source.ip) + content_print(segment.destination.ip),
            segment.source < segment.destination,
            content_print(payload),
            content_print(payload.first(std::min<std::size_t>(payload.size(), 8)))};
  }

  void add_match(Sample first, Sample second, const Segment& segment) {
    if (second.point < first.point) std::swap(first, second);
    const std::pair points{first.point, second.point};
    if (links_.size() >= most_links && !links_.contains(points)) return;
    ClockLink& link = links_[points];
    if (first.contradicts(second)) return link.add_contradiction();
    link.add(first.hosts, first.upward, saturated_difference(second.time_ns, first.time_ns), segment.wire_payload != 0,
             timestamp_of(segment).has_value());
  }

  const std::size_t samples_per_file_;
  const std::atomic<bool>* const stop_;
  HashMap<std::uint64_t, Sample> samples_;
  ClockLinks links_;
};

}  // namespace

ClockComparison compare_clocks(std::span<const ClockFile> files, std::uint64_t bytes, const std::atomic<bool>* stop) {
  // Small files first: a sample of a client's capture is found in its broker's, but hardly the other way round.
  std::multimap<std::uintmax_t, const ClockFile*> by_size;
  for (const ClockFile& file : files) by_size.emplace(regular_file_size(file.name).value_or(UINTMAX_MAX), &file);
  Comparer comparer(files.size(), stop);
  ClockComparison result;
  std::vector<FileSpan> spans(files.size());
  for (const auto& [size, file] : by_size) {
    FileSpan& span = spans[static_cast<std::size_t>(file - files.data())];
    span.file = file;
    if (!comparer.scan(span, bytes)) result.partial = true;
  }
  result.offsets = solve_clocks(spans, comparer.links());
  for (const auto& [points, link] : comparer.links())
    if (link.contradicted()) result.unrelated.insert({points.first.file, points.second.file});
  return result;
}

}  // namespace kparse::capture
