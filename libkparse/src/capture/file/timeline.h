// SPDX-License-Identifier: MIT
// Many capture files as one observation, ordered by time.
#pragma once

#include <atomic>
#include <cstdint>
#include <memory>
#include <string>
#include <vector>

#include "capture/file/archive_index.h"
#include "capture/file/clocks.h"
#include "capture/file/filter.h"
#include "capture/file/source.h"

namespace kparse::capture {

struct TimelineOptions {
  const std::atomic<bool>* stop = nullptr;  ///< see Source
  std::size_t max_open = 64;                ///< files held open at once; more that overlap are opened for each read
  bool read_ahead = false;                  ///< by a thread for a file, at most two at a time
  DecompressLimits archive_limits = default_archive_limits;
  const OnWait* on_wait = nullptr;          ///< see RawSource
};

/// Order: files that don't overlap follow one another by the time of their first packets; overlapping ones are merged
/// packet by packet by time. Equal times: the file that begins earlier first, then the one given first. Packets of one
/// file are never reordered, even where its times go back. So a capture split at any packets, given in any order, comes
/// out as it was (as long as its times don't go back at a split).
/// Files and interfaces that have packets in common are first put on one clock, that of the one given first; packets and
/// FileInfo have the corrected times. Interfaces of one file whose clocks differ are merged as if they were files.
/// Files are opened when their turn comes, hundreds of them are fine. What can't be read twice (pipes, standard input)
/// stays open from the start. Not thread-safe.
class Timeline {
 public:
  explicit Timeline(std::vector<std::string> names, TimelineOptions = {});
  ~Timeline();
  Timeline(const Timeline&) = delete;
  Timeline& operator=(const Timeline&) = delete;

  /// BPF expression; empty, or what is wrong with it. Packets that don't pass count in FileInfo, but don't come out.
  [[nodiscard]] std::string filter(std::string expression) { return filter_.set(std::move(expression)); }
  /// Reading ends when its error() is set.
  [[nodiscard]] const Filter& packet_filter() const noexcept { return filter_; }
  /// Applies the filter to a packet from elsewhere.
  [[nodiscard]] bool passes(const Packet& p) { return filter_.empty() || filter_.passes(p); }
  /// Looks at the start of every file. Files that can't be read have `error` in files() and are left out.
  void open();
  /// Null: the end. The packet is valid until the next call.
  [[nodiscard]] const Packet* next() {
    if (only_ == nullptr || !only_->source->next(only_->head)) return next_of_many();
    if (only_->secrets < only_->source->secrets().size()) copy_secrets(*only_);
    return &only_->head;
  }
  /// What next() will probably give: see Reader. Nothing where files overlap or a filter chooses.
  std::size_t preview(std::span<Packet>) const noexcept;
  /// The file of the last packet, if it is a regular one that overlaps no other. Valid until the next next().
  [[nodiscard]] Source* sole_file() noexcept { return sole_; }
  /// In the order given; complete when next() gave null.
  [[nodiscard]] const std::vector<FileInfo>& files() const noexcept { return files_; }
  /// The same while files are still being read.
  [[nodiscard]] std::vector<FileInfo> files_so_far() const;
  /// How much of all files, as they are on disk, has been read.
  [[nodiscard]] std::uint64_t bytes_read() noexcept;
  /// The files and interfaces that have packets in common. Pipes are never among them: they cannot be read ahead.
  [[nodiscard]] const std::vector<ClockOffset>& clocks() const noexcept { return clocks_; }
  /// Secrets blocks of all pcapng files read so far, in the order of reading. For a TLS stage: those of a file stand in
  /// front of the packets that need them.
  [[nodiscard]] const std::vector<Secret>& secrets() const noexcept { return secrets_; }

 private:
  struct Input {
    std::uint32_t number = 0;  // in the order given
    std::size_t rank = 0;
    std::int64_t first_time = 0;
    std::unique_ptr<Source> source;
    Packet head;
    std::size_t secrets = 0;  // of this source, already copied
    bool regular = true;
    bool adjusted = false;       // its packets need a view, a corrected time, or both
    bool unrelated = false;      // see Packet::unrelated_view
    std::int64_t offset_ns = 0;  // it gives the packets of those interfaces of its file whose clock is ahead by this
  };
  struct Later;
  [[gnu::noinline]] const Packet* next_of_many();
  const Packet* next_any();
  [[gnu::noinline]] const Packet* earliest();
  [[gnu::cold, gnu::noinline]] void copy_secrets(Input&);
  bool start(Input&);
  bool advance(Input&);
  void peek(Input&);
  void close(Input&);
  void count_read(const Input&) noexcept;
  bool one_instant(const Input&) const;
  void sort_unopened();

  // timeline_clocks.cpp
  void align_clocks();
  /// For files that turn out to overlap in time after align_clocks() has read too little of them to see that.
  void align_clocks_late();
  [[nodiscard]] FileInfo info_of(const Input&) const;
  void store_info(const Input& in) { files_[in.number] = info_of(in); }
  void apply_clocks(std::vector<ClockOffset>);
  [[nodiscard]] std::vector<ClockFile> clock_files() const;
  /// Corrects `head`, and skips packets while it is another Input's. False: the file has ended.
  [[gnu::noinline]] bool adjust(Input&);

  KeepArchiveIndexes keep_indexes_;
  TimelineOptions options_;
  Filter filter_;
  std::vector<FileInfo> files_;
  std::vector<std::uint64_t> offsets_ = std::vector<std::uint64_t>(files_.size());  // Several Inputs may read one file.
  std::uint64_t bytes_read_ = 0;
  std::vector<std::unique_ptr<Input>> inputs_;  // by time of the first packet; index = rank
  std::size_t unopened_ = 0;                    // the first of inputs_ that is not open yet
  std::vector<Input*> open_;                    // heap: its front has the earliest packet
  Input* current_ = nullptr;                    // gave the last packet
  Input* only_ = nullptr;                       // current_, where no other is left and no filter chooses
  Source* sole_ = nullptr;
  std::vector<ClockOffset> clocks_;
  bool clocks_partial_ = false;
  std::vector<Secret> secrets_;
  std::size_t holding_ = 0;  // sources that hold a descriptor
};

}  // namespace kparse::capture
