// SPDX-License-Identifier: MIT
// Where a Pipeline gets its packets.
#pragma once

#include <cstddef>
#include <memory>
#include <span>
#include <string>
#include <vector>

#include "kparse/analysis/file_info.h"
#include "kparse/analysis/packet.h"
#include "kparse/analysis/run_stats.h"
#include "kparse/analysis/status.h"

namespace kparse::analysis {

using capture::Packet;

/// The functions of a source of your own may throw std::bad_alloc, and nothing else.
class PacketSource {
 public:
  virtual ~PacketSource() = default;
  /// Gives the next packet, whose data is valid until the next call. Returns false at the end, or after a failure.
  virtual bool next(Packet& packet) = 0;
  /// After next() has returned false: whether everything could be read.
  virtual Status status() const { return {}; }
  /// The files that Stamp::file refers to. If there are none, the Pipeline counts the packets itself.
  [[nodiscard]] virtual std::span<const capture::FileInfo> inputs() const { return {}; }
  /// The corrections that were applied to the clocks of these files.
  [[nodiscard]] virtual std::span<const capture::ClockOffset> clocks() const { return {}; }
  /// The TLS secrets that were embedded in the packets so far. The list may only grow.
  [[nodiscard]] virtual std::span<const capture::Secret> secrets() const { return {}; }
};

/// The packets of capture files, merged by time: pcap and pcapng, also compressed with gzip or zstd. "-" is standard
/// input. A file that cannot be read is skipped, and status() names it. Only inputs() can throw.
class CaptureFiles final : public PacketSource {
 public:
  explicit CaptureFiles(const std::vector<std::string>& names) noexcept;
  CaptureFiles(const CaptureFiles&) = delete;
  CaptureFiles& operator=(const CaptureFiles&) = delete;
  ~CaptureFiles() override;

  bool next(Packet& packet) noexcept override;
  Status status() const noexcept override;
  /// What has been read so far. Valid until the next call of this function or status(). Throws std::bad_alloc.
  [[nodiscard]] std::span<const capture::FileInfo> inputs() const override;
  [[nodiscard]] std::span<const capture::ClockOffset> clocks() const noexcept override;
  [[nodiscard]] std::span<const capture::Secret> secrets() const noexcept override;

 private:
  struct Impl;
  std::unique_ptr<Impl> impl_;  ///< Null after running out of memory.
};

/// Packets in memory, which must outlive this object.
class PacketList final : public PacketSource {
 public:
  explicit PacketList(std::span<const Packet> packets) noexcept : packets_(packets) {}

  bool next(Packet& packet) noexcept override {
    if (packets_.empty()) return false;
    packet = packets_.front();
    packets_ = packets_.subspan(1);
    return true;
  }

 private:
  std::span<const Packet> packets_;
};

}  // namespace kparse::analysis
