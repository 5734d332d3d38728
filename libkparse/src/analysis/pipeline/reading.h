// SPDX-License-Identifier: MIT
// Captures to TCP streams, with what every reading has: diagnostics, progress and an early end.
#pragma once

#include <functional>
#include <span>
#include <string>
#include <vector>

#include "capture/capture.h"
#include "capture/side_work.h"
#include "kparse/analysis/packet_source.h"
#include "kparse/analysis/options.h"
#include "analysis/pipeline/secret_store.h"
#include "kparse/analysis/run_stats.h"
#include "analysis/pipeline/tls_gate.h"

namespace kparse::analysis {

/// The secrets of the run, and those that one reading meets.
class ReadingTls final : public TlsShared {
 public:
  explicit ReadingTls(SecretStore& store) : store_(store) {}
  KeyLog& log() noexcept override { return store_.log(); }
  bool look_for_more() override { return store_.look_for_more(met ? met() : std::span<const capture::Secret>()); }

  /// Gives the secrets that were embedded in the packets so far. May be empty.
  std::function<std::span<const capture::Secret>()> met;

 private:
  SecretStore& store_;
};

/// A pipe that has been empty for this long has paused.
inline constexpr std::int64_t pipe_pause_ns = 100'000'000;

/// Takes the packets of one observation through TCP to a handler: those of files, or those given to feed().
class Reading {
 public:
  /// The arguments must outlive this object. `side_work` is what the handler has for other threads; without it, one
  /// thread reads ahead.
  Reading(const PipelineOptions&, const std::vector<std::string>& files, capture::StreamHandler&, ReadingTls&,
          capture::SideWork* side_work = nullptr);

  /// `loud`: progress and problems with inputs go to the diagnostics, and reading ends when the output wants no more.
  void read_files(bool loud);
  /// While read_files() reads PipelineOptions::live, it calls this after advance(). False ends the reading.
  std::function<bool(std::int64_t time_ns)> on_tick;
  /// TCP gets only the segments for which `keeps` is true.
  void keep_only(std::function<bool(const capture::Segment&)> keeps) { reader_.keeps = std::move(keeps); }
  void feed(Packet);
  /// See TcpTable.
  void pause() { reader_.pause(); }
  void advance(std::int64_t time_ns) { reader_.advance(time_ns); }
  /// Closes all connections. The result has only what is known of packets and TCP.
  /// `source`, which may be null, knows the inputs better than the packets that it gave do.
  [[nodiscard]] RunStats finish(bool loud, const PacketSource* source = nullptr);
  /// The same so far.
  [[nodiscard]] RunStats stats(const PacketSource* source = nullptr) const;
  [[nodiscard]] const capture::TcpStats& tcp_stats() const noexcept { return reader_.tcp_stats(); }
  /// What is wrong with the packet filter, or "". No packet passes such a filter.
  [[nodiscard]] std::string filter_error() const;
  [[nodiscard]] bool reports_progress() const noexcept { return reports_progress_; }

 private:
  void read_live();

  const PipelineOptions& options_;
  const std::uint64_t size_;
  capture::SideWork* const side_work_;
  capture::OnWait on_wait_;
  capture::Capture reader_;
  std::string syntax_error_;
  std::vector<capture::FileInfo> fed_;  ///< by Stamp::file
  Drops earlier_drops_;                 ///< of the live source, before this reading
  bool started_ = false;
  bool reports_progress_ = false;
};

/// Bytes on disk, together; 0: not known (standard input, a pipe, one that can't be read).
[[nodiscard]] std::uint64_t size_of(const std::vector<std::string>& captures);

/// PipelineOptions::diagnostics, or a handler that does nothing.
[[nodiscard]] DiagnosticHandler& diagnostics_of(const PipelineOptions&) noexcept;

/// What --threads comes to: at least 1.
[[nodiscard]] unsigned threads_of(const PipelineOptions&);

}  // namespace kparse::analysis
