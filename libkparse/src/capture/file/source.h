// SPDX-License-Identifier: MIT
// One capture file: pcap, pcapng or tcpdump's text, plain or packed, or standard input.
#pragma once

#include <atomic>
#include <memory>
#include <string>

#include "capture/file/byte_source.h"
#include "kparse/analysis/file_info.h"
#include "kparse/analysis/packet.h"
#include "capture/file/reader.h"
#include "capture/file/unwrap.h"
#include "capture/file/window.h"

namespace kparse::capture {

/// Reads in large pieces and gives packets as views into its buffer. Memory: the buffer (256 KiB, or the largest
/// packet).
class Source {
 public:
  /// `number` goes into Stamp::file. `stop` (may be null): when it becomes true, reading ends as if the file did.
  Source(std::string name, std::uint32_t number, const std::atomic<bool>* stop = nullptr,
         std::size_t read_size = Window::large_read, const DecompressLimits& archive_limits = any_size);
  Source(const Source&) = delete;
  Source& operator=(const Source&) = delete;

  /// False: info().error says why. Reads the first bytes only.
  bool open();
  /// The next packet, numbered from 1. False: the end, or info().damage.
  bool next(Packet&);
  /// See Reader.
  std::size_t preview(std::span<Packet> out) const noexcept { return reader_->preview(out); }
  [[nodiscard]] const FileInfo& info() const noexcept { return info_; }
  /// Secrets blocks of a pcapng met so far: a TLS stage asks after each packet, or once at the end.
  [[nodiscard]] const std::vector<Secret>& secrets() const noexcept { return reader_->secrets(); }
  /// How much of the file, as it is on disk, has been read.
  [[nodiscard]] std::uint64_t file_offset() const noexcept { return raw_.offset(); }
  /// Can be read again from its start.
  [[nodiscard]] bool regular() const noexcept { return raw_.regular(); }
  [[nodiscard]] bool packed() const noexcept { return unwrapped_ && !unwrapped_->suffix().empty(); }
  /// Holds no descriptor between reads; for when very many files are open.
  void close_between_reads() noexcept {
    raw_.close_between_reads();
    holds_ = false;
  }
  void set_on_wait(const OnWait* on_wait) noexcept { raw_.set_on_wait(on_wait); }
  /// After open(): see Window. Not together with close_between_reads().
  void read_ahead() noexcept {
    if (regular()) window_->read_ahead();
  }
  [[nodiscard]] Window& window() noexcept { return *window_; }
  [[nodiscard]] bool holds() const noexcept { return holds_; }

 private:
  /// The reader has stopped. True if another capture follows in the same file, and `p` is its first packet.
  [[gnu::cold]] bool next_of_another(Packet& p);
  void note_marks() noexcept;

  FileInfo info_;
  bool holds_ = true;
  std::uint32_t number_;
  const std::atomic<bool>* stop_;
  std::size_t read_size_;
  RawSource raw_;
  DecompressLimits archive_limits_;
  std::unique_ptr<UnpackedInput> unwrapped_;
  std::unique_ptr<Window> window_;
  std::unique_ptr<Reader> reader_;
};

/// Adds the sizes and the time of a packet to its file's totals.
[[gnu::always_inline]] inline void count_bytes(const Packet& p, FileInfo& info) noexcept {
  info.bytes += p.data.size();
  info.wire_bytes += p.wire_length;
  info.snaplen_cut += p.data.size() < p.wire_length ? 1 : 0;
  const std::int64_t t = p.stamp.time_ns;
  if (!info.first_time || t < *info.first_time) info.first_time = t;
  if (!info.last_time || t > *info.last_time) info.last_time = t;
}

[[gnu::always_inline]] inline bool Source::next(Packet& p) {
  if (!reader_->next(p) && !next_of_another(p)) return false;
  p.stamp.packet = ++info_.packets;
  p.stamp.file = number_;
  count_bytes(p, info_);
  return true;
}

}  // namespace kparse::capture
