// SPDX-License-Identifier: MIT
// From what a user names to a broker's log segments, and from a segment's path to its partition.
// Source: Kafka's LogFileUtils, LocalLog.parseTopicPartitionName and PartitionMetadataFile.
#pragma once

#include <array>
#include <atomic>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "capture/file/byte_source.h"
#include "kparse/analysis/options.h"
#include "kparse/analysis/status.h"
#include "kparse/records.h"

namespace kparse::analysis {

/// Whether the names stand for a broker's files or folders, and none for a capture. No input is consumed. With
/// `waits_for_pipes`, it waits until an inherited pipe has its first bytes or `stop` is set. Other pipes do not count.
[[nodiscard]] bool names_log_segments(const std::vector<std::string>& names, bool waits_for_pipes = false,
                                      const std::atomic<bool>* stop = nullptr);

/// Replaces each partition folder, log directory and pattern by its segments. It reports as expand_inputs() does.
Status expand_log_segments(std::vector<std::string>& names, const PipelineOptions& options);

/// What the name of a segment's folder and the file partition.metadata say. An internal topic is also recognised
/// by its records, whatever the folder is called.
struct SegmentOrigin {
  std::string topic = {};       ///< Empty if unknown.
  std::int32_t partition = -1;  ///< -1 if unknown.
  std::optional<std::array<std::uint8_t, 16>> topic_id = {};
  bool snapshot = false;  ///< The file is a KRaft snapshot, which has the format of a segment.

  /// Overrides what the folder's name says, unless `internal_topic` is empty.
  void set_internal(std::string_view internal_topic);
};
[[nodiscard]] SegmentOrigin origin_of_segment(const std::string& name);
/// The partitions in a broker's log directory that have a topic id, sorted by folder. Empty for any other directory.
[[nodiscard]] std::vector<SegmentOrigin> partitions_in(const std::string& directory);

/// The bytes of a file or pipe, decompressed if they are in gzip or zstd format.
class SegmentSource {
 public:
  SegmentSource(const std::string& name, const std::atomic<bool>* stop, const capture::OnWait* on_wait = nullptr);

  /// Why it cannot be opened, or empty.
  [[nodiscard]] const std::string& error() const noexcept { return error_; }
  [[nodiscard]] capture::ByteSource& bytes() noexcept { return unpacked_ ? *unpacked_ : raw_; }

 private:
  capture::RawSource raw_;
  std::string error_;
  std::unique_ptr<capture::ByteSource> unpacked_;
};

/// A record's timestamp in nanoseconds. Nothing if it has none, or one after the year 2262.
[[nodiscard]] std::optional<std::int64_t> record_time_ns(std::int64_t timestamp_ms) noexcept;
/// The earliest timestamp of a segment's first record, or the latest of any record. 0 if there is none.
[[nodiscard]] std::int64_t time_of_segments(const std::vector<std::string>& names, bool latest,
                                            const RecordOptions& records, const std::atomic<bool>* stop);
/// The most bytes that a batch may have in a file.
[[nodiscard]] std::uint64_t largest_stored_batch(const RecordOptions& records) noexcept;

}  // namespace kparse::analysis
