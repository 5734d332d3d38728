// SPDX-License-Identifier: MIT
#include "rewrite/extract/packet_copier.h"

#include <algorithm>
#include <cstdlib>
#include <optional>
#include <utility>

#include "analysis/pipeline/tls_gate.h"
#include "capture/capture.h"
#include "capture/net/segment_writer.h"
#include "kparse/analysis/output.h"
#include "rewrite/extract/envelope.h"
#include "rewrite/extract/packet_redactor.h"
#include "rewrite/extract/recent_map.h"

namespace kparse::cli {
namespace {

using Evidence = ConnectionFacts::Evidence;

CopyInterfaces::key_type interface_of(const capture::Packet& p, const capture::Segment& s) {
  return {p.view, p.interface, link_type_of_copy(p, s)};
}

std::uint32_t first_data_number(const capture::Segment& s) { return s.seq + (s.has(capture::Segment::syn) ? 1 : 0); }

/// Follows the TCP connections as the first reading did, so that they have the same numbers and offsets.
class SegmentReading : public capture::StreamHandler {
 public:
  [[nodiscard]] bool wants_segments() const noexcept final { return true; }

  /// Returns whether everything was read.
  bool read(const CopyJob& job) {
    const analysis::PipelineOptions& options = job.options;
    capture::Capture reader(job.files, *this, {.stop = options.stop, .archive_limits = options.archive_limits},
                            {.short_cut = options.short_cuts, .idle_timeout_ns = options.idle_timeout_ns});
    if (!reader.filter(options.packet_filter).empty()) return false;
    reader.keeps = [this](const capture::Segment& s) {
      segment_ = &s;
      return true;
    };
    reader.open();
    while (const capture::Packet* packet = reader.step()) {
      on_packet(*packet, std::exchange(segment_, nullptr));
      if (options.output != nullptr && !options.output->wanted()) return false;
    }
    reader.finish();
    const auto failed = [](const capture::FileInfo& file) { return !file.error.empty(); };
    return (options.stop == nullptr || !*options.stop) && std::ranges::none_of(reader.timeline().files(), failed);
  }

 protected:
  /// After the events of the packet. `segment` is null if it has none.
  virtual void on_packet(const capture::Packet& packet, const capture::Segment* segment) = 0;
  /// Only in on_segment().
  [[nodiscard]] const capture::Segment& current() const noexcept { return *segment_; }

 private:
  const capture::Segment* segment_ = nullptr;
};

class Planner final : public SegmentReading {
 public:
  Planner(const CopyJob& job, const StreamRedactor& first_reading, CopyPlan& plan)
      : job_(job), first_reading_(first_reading), plan_(plan) {}

  /// The first segments of a connection that began before the capture come before their offsets are known.
  void on_segment(capture::Conn& c, const SegmentSeen& seen) override {
    const capture::Segment& s = current();
    job_.store.update(c.number(), [&](ConnectionFacts& facts) {
      ConnectionFacts::Stream &own = facts.streams[seen.direction], &peer = facts.streams[1 - seen.direction];
      own.has_fin = own.has_fin || s.has(capture::Segment::fin);
      if (seen.placed) {
        learn(own, Evidence::segment, first_data_number(s) - static_cast<std::uint32_t>(seen.offset));
      } else if (seen.captured > 0) {
        learn(own, Evidence::lowest_sequence_number, s.seq);
      }
      if (seen.acknowledges && !peer.has_fin)
        learn(peer, Evidence::acknowledgement, s.acknowledged - static_cast<std::uint32_t>(seen.acknowledged));
    });
  }

  void on_data(capture::Conn& c, int direction, std::uint64_t offset, Bytes bytes, const Stamp&,
               const Stamp&) override {
    auto found = envelopes_.find({c.number(), direction});
    if (found == envelopes_.end()) {
      const ConnectionFacts facts = job_.store.facts(c.number());
      if (!is_wanted(c, facts)) return;
      const StreamId stream{c.number(), direction};
      place_first_bytes(stream, offset);
      const auto keep = [this, stream](std::uint64_t at, Bytes kept) { job_.store.put(stream, at, kept); };
      const auto tls = facts.encrypted(direction) ? std::optional(facts.hellos) : std::nullopt;
      found = envelopes_.try_emplace({c.number(), direction}, tls, job_.names, keep).first;
    }
    found->second.data(offset, bytes);
  }

  void on_close(capture::Conn& c, capture::CloseReason, const Stamp&) override {
    for (const int direction : {0, 1}) envelopes_.erase({c.number(), direction});
    job_.store.update(c.number(), [&](ConnectionFacts& facts) {
      facts.copied = is_wanted(c, facts);
      if (facts.copied) ++plan_.connections;
      if (facts.tls && !facts.copied) ++plan_.tls_left_out;
    });
  }

 private:
  void on_packet(const capture::Packet& packet, const capture::Segment* segment) override {
    if (segment != nullptr) plan_.interfaces.try_emplace(interface_of(packet, *segment));
  }

  /// The bytes with the lowest sequence number come first, but a gap may precede them.
  void place_first_bytes(StreamId id, std::uint64_t offset) {
    job_.store.update(id.connection, [&](ConnectionFacts& facts) {
      ConnectionFacts::Stream& stream = facts.streams[id.direction];
      if (stream.evidence == Evidence::lowest_sequence_number)
        learn(stream, Evidence::first_bytes, stream.origin - static_cast<std::uint32_t>(offset));
    });
  }

  static void learn(ConnectionFacts::Stream& stream, Evidence evidence, std::uint32_t origin) {
    const bool lower = evidence == Evidence::lowest_sequence_number && stream.evidence == evidence &&
                       static_cast<std::int32_t>(origin - stream.origin) < 0;
    if (evidence <= stream.evidence && !lower) return;
    stream.evidence = evidence;
    stream.origin = origin;
  }

  [[nodiscard]] bool is_wanted(const capture::Conn& c, const ConnectionFacts& facts) const {
    const int server = 1 - analysis::likely_client(c, job_.options.ports);
    const capture::Endpoint* const translated = c.translated_address(server);
    return first_reading_.is_wanted(facts, c.address(server).text()) ||
           (translated != nullptr && first_reading_.is_wanted(facts, translated->text()));
  }

  const CopyJob& job_;
  const StreamRedactor& first_reading_;
  CopyPlan& plan_;
  std::map<std::pair<std::uint64_t, int>, EnvelopeReader> envelopes_;
};

class PacketCopier final : public SegmentReading {
 public:
  PacketCopier(const CopyJob& job, const CopyInterfaces& interfaces, capture::PcapngWriter& to, CopiedPackets& counts)
      : job_(job), interfaces_(interfaces), to_(to), counts_(counts) {
    for (const auto& [key, number] : interfaces) to.interface(std::get<2>(key), 0);
  }

  void on_segment(capture::Conn& c, const SegmentSeen& seen) override {
    const std::uint32_t number = first_data_number(current());
    const std::uint32_t origin = job_.store.facts(c.number()).streams[seen.direction].origin;
    const std::int64_t offset =
        seen.placed ? static_cast<std::int64_t>(seen.offset) : static_cast<std::int32_t>(number - origin);
    place_ = Place{{c.number(), seen.direction}, number, offset};
  }

  void finish() {
    if (last_left_out_ && last_written_ && *last_left_out_ - *last_written_ > noticeable_ns) mark_time(*last_left_out_);
  }

 private:
  static constexpr std::int64_t noticeable_ns = 1'000'000'000;
  static constexpr std::int64_t no_offset = INT32_MIN;
  /// A sequence number and its offset in a stream.
  struct Place {
    StreamId stream;
    std::uint32_t number = 0;
    std::int64_t offset = 0;
  };

  /// TCP ignores stray segments, and those after the end of a connection. They go by the last one with their addresses.
  std::optional<Place> place_of(const capture::Segment& s) {
    constexpr std::int64_t largest_window = std::int64_t{16} << 20;
    if (place_) return recent_.put({s.source, s.destination}, std::exchange(place_, std::nullopt).value());
    const std::uint32_t number = first_data_number(s);
    if (const Place* known = recent_.find({s.source, s.destination})) {
      const std::int64_t ahead = static_cast<std::int32_t>(number - known->number);
      return Place{known->stream, number, std::abs(ahead) <= largest_window ? known->offset + ahead : no_offset};
    }
    if (const Place* peer = recent_.find({s.destination, s.source}))
      return Place{{peer->stream.connection, 1 - peer->stream.direction}, number, no_offset};
    return std::nullopt;
  }

  void on_packet(const capture::Packet& packet, const capture::Segment* segment) override {
    const std::int64_t time = packet.stamp.time_ns;
    const std::optional<Place> place = segment != nullptr ? place_of(*segment) : std::nullopt;
    const ConnectionFacts facts = place ? job_.store.facts(place->stream.connection) : ConnectionFacts{};
    if (!first_) first_ = time;
    if (!place || !facts.copied) {
      ++counts_.left_out;
      last_left_out_ = std::max(last_left_out_.value_or(time), time);
      return;
    }
    if (!last_written_ && time - *first_ > noticeable_ns) mark_time(*first_);
    last_written_ = std::max(last_written_.value_or(time), time);
    payload_.assign(segment->payload.size(), facts.encrypted(place->stream.direction) ? encrypted_filling : filling);
    if (!payload_.empty() && place->offset != no_offset) job_.store.get(place->stream, place->offset, payload_);
    write(packet, *segment);
  }

  void write(const capture::Packet& packet, const capture::Segment& segment) {
    const auto interface = interfaces_.find(interface_of(packet, segment));
    if (interface == interfaces_.end()) return;  // The file has grown since the last reading.
    redact_packet(packet, segment, payload_, job_.names, bytes_);
    const std::size_t cut = packet.wire_length - std::min<std::size_t>(packet.wire_length, packet.data.size());
    to_.packet(interface->second, packet.stamp.time_ns, {Bytes(bytes_)},
               static_cast<std::uint32_t>(bytes_.size() + cut), redact_comment(packet.comment, job_.names));
    ++counts_.written;
  }

  /// An empty segment without addresses or ports. It shows that the capture was running while Kafka was silent.
  void mark_time(std::int64_t time_ns) {
    if (!marks_interface_) to_.interface(capture::raw_ip, 0);
    marks_interface_ = true;
    capture::Segment empty;
    empty.flags = capture::Segment::ack;
    empty.window = 0xffff;
    capture::build_packet(empty, bytes_);
    to_.packet(static_cast<std::uint32_t>(interfaces_.size()), time_ns, {Bytes(bytes_)}, 0,
               "kparse extract: only the time of a packet that was left out");
  }

  const CopyJob& job_;
  const CopyInterfaces& interfaces_;
  capture::PcapngWriter& to_;
  CopiedPackets& counts_;
  std::optional<Place> place_;  ///< Of the current segment.
  RecentMap<std::pair<capture::Endpoint, capture::Endpoint>, Place, 1U << 15> recent_;
  std::optional<std::int64_t> first_, last_written_, last_left_out_;
  bool marks_interface_ = false;
  std::vector<std::uint8_t> payload_, bytes_;
};

}  // namespace

CopyPlan plan_copy(const CopyJob& job, const StreamRedactor& first_reading) {
  CopyPlan plan;
  plan.complete = Planner(job, first_reading, plan).read(job);
  std::uint32_t next = 0;
  for (auto& [key, number] : plan.interfaces) number = next++;
  return plan;
}

CopiedPackets copy_packets(const CopyJob& job, const CopyPlan& plan, capture::PcapngWriter& to) {
  CopiedPackets counts;
  PacketCopier copier(job, plan.interfaces, to, counts);
  counts.complete = copier.read(job);
  copier.finish();
  return counts;
}

}  // namespace kparse::cli
