// SPDX-License-Identifier: MIT
// Packets in, a Summary out: link layers, IP, TCP, TLS, Kafka messages, and the analyzers.
//
//   Summary summary;
//   if (Status status = Pipeline().run({"capture.pcap"}, summary); !status.ok()) std::cerr << status.message();
//
// To supply packets yourself, call feed() for each, snapshot() whenever you like, and finish() at the end.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "kparse/analysis/analyzer.h"
#include "kparse/analysis/options.h"
#include "kparse/analysis/packet_source.h"
#include "kparse/analysis/status.h"
#include "kparse/analysis/summary.h"
#include "kparse/header_register.h"
#include "kparse/lint.h"
#include "kparse/records.h"

namespace kparse::analysis {

/// Which analyzers run. Whatever the pointers refer to must outlive the Pipeline. `groups` with a filter on groups, and
/// `trace` with one on topics, must be the only analyzer, because they need messages that the filter would drop.
/// Where `groups`, `transactions` or `trace` is the only analyzer, it sees all messages, and the filters choose its
/// groups, producers or records without changing them. `incidents` and `lint` see the messages of all clients, groups
/// and topics, `incidents` also those of all APIs, and the filters on those choose among their results.
struct AnalyzerOptions {
  bool report = true;         ///< Summary::traffic
  bool incidents = false;     ///< Summary::observations
  bool timeline = false;      ///< Summary::timeline and network. Needs `report`.
  bool groups = false;        ///< Shard::groups
  bool transactions = false;  ///< Shard::transactions
  bool details = false;       ///< Shard::details and delays, and Summary::network. Implies groups and transactions.
  bool audit = false;         ///< Summary::audit
  std::optional<trace::Options> trace = {};  ///< Shard::trace. Its `records` are replaced by those below.
  std::optional<LintOptions> lint = {};      ///< Shard::findings. Its `records` are replaced by those below.
  RecordOptions records = {};                ///< Limits for decompression, and decoders for drafts and for values.
  const HeaderRegister* headers = nullptr;   ///< What header names mean, beyond the well-known conventions.
  std::vector<Analyzer*> custom = {};
  std::vector<Observer*> observers = {};        ///< They get the events, and add nothing to the Summary.
  FindingListener* finding_listener = nullptr;  ///< Called for each finding of `lint` as it occurs.
  /// If this is not 0, run() checks at this interval of a live source's clock whether a table of `lint` or `incidents`
  /// is full, and if so finishes as if the source had ended. Start a new Pipeline on the same source then.
  std::int64_t ends_when_full_ns = 0;
  /// Keeps an endless run from missing new clients. If this is not 0 and a table is filling up, advance() and a live
  /// source drop what has been idle for this long, with one warning. Of the built-in analyzers, only `lint` and
  /// `incidents` can run then.
  std::int64_t expires_after_ns = 0;
  std::int64_t max_lag_ns = 0;  ///< See incidents::Observations::max_lag_ns.
  bool infer_names = false;     ///< Summary::inferred_names, also where `report` or `audit` is the only analyzer.
  /// For View::headers. Where `report` is the only analyzer, it sees all messages, and the filters only choose the
  /// records that it counts.
  bool filters_only_records = false;
  /// Shard::header_copies, with `report`. View::headers shows it, unless summaries have been merged.
  bool header_copies = false;
  /// Those of RenderOptions::required_headers. One with a wildcard or a value can be checked only if it is given here.
  std::vector<std::string> required_headers = {};
  /// HeaderCopies::fates, with `report`. Files that have transactions are read once more, to learn their outcomes.
  bool header_fates = false;
};

/// A Pipeline analyses one observation: either one run(), or feed() and advance() up to finish(). After that, and after
/// out_of_memory or bad_filter, every call returns an error. A bad_argument leaves it as it was. It is not thread-safe;
/// separate pipelines share nothing. Memory is bounded, except that 5 to 14 KiB are kept for each open connection.
class Pipeline {
 public:
  /// Copies the options. If that fails, the first call returns the error.
  explicit Pipeline(const PipelineOptions& options = {}, const AnalyzerOptions& analyzers = {}) noexcept;
  Pipeline(Pipeline&& other) noexcept;
  Pipeline& operator=(Pipeline&& other) noexcept;
  ~Pipeline();

  /// Reads capture files as CaptureFiles does, and finishes. Only this function uses PipelineOptions::threads, and only
  /// it can read the input twice to learn the names of topic ids first. After unreadable_input, `summary` has the
  /// results of the other files. After any other failure it is unchanged.
  /// To follow a packet through the source, begin in analysis/run/pipeline.cpp.
  Status run(const std::vector<std::string>& files, Summary& summary) noexcept;
  /// Feeds all packets of the source, and finishes. A packet that feed() refuses ends the Pipeline.
  /// Unlike feed(), a source can supply the TLS secrets of a pcapng file. A capture of several clusters may need a
  /// second pass, which is possible only with files.
  Status run(PacketSource& source, Summary& summary) noexcept;

  /// Processes one packet, and copies what it must keep. Set `data`, `link_type` and `stamp.time_ns`. A `wire_length`
  /// of 0 means that the packet is whole, and a `stamp.packet` of 0 that the Pipeline numbers it. Numbers that you give
  /// must differ within each `stamp.file`, which must be below 65,536.
  Status feed(const Packet& packet) noexcept;
  /// Moves the clock forward without a packet. That ends overdue waits for missing segments, emits the messages behind
  /// them, closes idle connections, and calls Analyzer::on_tick. A time before the last packet or tick is ignored.
  Status advance(std::int64_t time_ns) noexcept;
  /// Closes all connections, and replaces `summary` with the final results.
  Status finish(Summary& summary) noexcept;

  /// Replaces `summary` with the results so far, and does not change the final ones. Open connections are included, but
  /// not the messages that still wait behind a missing segment, nor findings that are made when a connection or the
  /// capture ends. Of all callbacks, only DiagnosticHandler::on_progress and Analyzer::on_tick may call it.
  /// It takes time and memory in proportion to the results. If it fails, the Pipeline is not ended by that.
  Status snapshot(Summary& summary) const noexcept;

 private:
  class Impl;
  std::unique_ptr<Impl> impl_;
  Failure failure_ = Failure::none;  ///< What ended the pipeline, once impl_ is null.
};

}  // namespace kparse::analysis
