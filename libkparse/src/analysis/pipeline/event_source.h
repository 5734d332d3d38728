// SPDX-License-Identifier: MIT
// Packets to the events of an Observer: TCP, TLS, messages, and the selection of PipelineOptions.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "analysis/pipeline/path_finder.h"
#include "kparse/analysis/options.h"
#include "kparse/analysis/packet_source.h"
#include "kparse/analysis/run_stats.h"
#include "kparse/analysis/status.h"
#include "kparse/analysis/topics.h"
#include "kparse/cluster.h"
#include "kparse/events.h"
#include "model/core/budget.h"

namespace kparse::analysis {

class Filter;
class SecretStore;

struct EventOptions {
  /// For an observer that applies part of the selection itself: the options before that part was removed.
  const PipelineOptions* as_given = nullptr;
  /// The observer and the Cluster may be used by other threads, one at a time, while the files are read further: see
  /// LaterStages. The observer's wants() must not depend on its events.
  bool in_stages = false;
  /// With `as_given`: the filter with those options that is part of the observer, if there is one.
  Filter* later_filter = nullptr;
  /// With `in_stages`, and without names that are read first: a second observer that wants the same events, and the
  /// Cluster for it. No filter applies to it. The two may run at the same time.
  Observer* second_observer = nullptr;
  Cluster* second_cluster = nullptr;
  std::optional<RecordOptions> opens = {};         ///< How it opens every record batch, if it does.
  bool needs_names = false;                        ///< It uses topic names while it reads, so `names_first` applies.
  bool reads_drafts = false;                       ///< It has a decoder for KIP-82 drafts.
  const PacketSource* source = nullptr;            ///< Where the packets of feed() come from.
  std::function<bool(std::int64_t)> on_tick = {};  ///< See Reading.
  std::function<bool()> chose_any = {};            ///< With `as_given`: whether the observer has selected a message.
  /// With `as_given`, for an observer that selects topics only at the end: the names that it knows.
  std::function<TopicNames()> final_names = {};
  bool warns_after_stop = false;      ///< Of what was not seen, also if PipelineOptions::output is no longer wanted.
  bool keeps_whole_messages = false;  ///< And open connections, whatever PipelineOptions::memory_budget is.
  /// Where the lines go. If it is still wanted and PipelineOptions::output is not, --count has ended the reading.
  const Output* destination = nullptr;
  ProxyCorrections* proxy_corrections = nullptr;  ///< Those of an earlier reading. This one adds its own.
};

/// Every function may throw std::bad_alloc, after which the object can only be destroyed.
class EventSource {
 public:
  /// The arguments must outlive this object. `files` is empty for feed(). Files are read twice, the first time only for
  /// the names in `cluster`, where those are needed early: also with --topic, which must know a name to match its id.
  EventSource(const PipelineOptions& options, const std::vector<std::string>& files, Cluster& cluster,
              Observer& observer, const EventOptions& more = {});
  ~EventSource();

  [[nodiscard]] bool can_read_twice() const;
  void read_files();
  void feed(const Packet& packet);
  /// The pipe that feed() is given packets from has paused: see pipe_pause_ns.
  void pause();
  void advance(std::int64_t time_ns);
  /// For the tables of fetch sessions and producers. Call it between packets.
  void expire(const model::Expiry& expiry);
  /// Afterwards the observer has had all events so far, and no other thread uses it until the reading goes on.
  [[nodiscard]] RunStats snapshot() const;
  /// Whether events of the packets so far may still come. See capture::Waits.
  [[nodiscard]] bool holds_events() const noexcept;
  /// Whether the packets so far prove it. Only for the thread that reads them.
  [[nodiscard]] bool has_two_clocks() const noexcept;
  /// Whether DiagnosticHandler::on_progress is running.
  [[nodiscard]] bool reports_progress() const noexcept;
  /// Closes all connections, and warns of what was not seen.
  [[nodiscard]] RunStats finish();
  /// A bad filter at any time, and unreadable inputs after finish().
  [[nodiscard]] const Status& status() const noexcept { return status_; }

 private:
  struct Pass;
  /// The first of two readings, for topic names and PipelineOptions::streams.
  void read_ahead();
  [[nodiscard]] bool filter_fails(const Pass& pass);
  void complete(RunStats& stats) const;
  [[nodiscard]] const PipelineOptions& as_given() const noexcept {
    return more_.as_given != nullptr ? *more_.as_given : options_;
  }

  const PipelineOptions& options_;
  const std::vector<std::string>& files_;
  Cluster& cluster_;
  const EventOptions more_;
  std::unique_ptr<SecretStore> secrets_;
  std::unique_ptr<Pass> pass_;
  Status status_;
};

/// False for a pipe and a live source.
[[nodiscard]] bool can_read_twice(const PipelineOptions& options, const std::vector<std::string>& files);

/// The same for a reading with an EventSource of its own, which opens the key logs again.
[[nodiscard]] bool can_read_again(const PipelineOptions& options, const std::vector<std::string>& files);

/// Reads the files and finishes.
RunStats read_events(const PipelineOptions& options, const std::vector<std::string>& files, Cluster& cluster,
                     Observer& observer, const EventOptions& more = {}, Status* status = nullptr);

/// unreadable_input with the error of the first file that has one, or no failure.
Status status_of_inputs(std::span<const capture::FileInfo> inputs);

}  // namespace kparse::analysis
