// SPDX-License-Identifier: MIT
// How a Pipeline reads packets, and which messages reach the analyzers.
#pragma once

#include <array>
#include <atomic>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "kparse/analysis/live_source.h"
#include "kparse/analysis/memory_hint.h"
#include "kparse/analysis/output.h"
#include "kparse/analysis/table_limit.h"
#include "kparse/cluster.h"
#include "kparse/compress.h"
#include "kparse/stream_listener.h"

namespace kparse::analysis {

/// Gets the messages for people that come up while captures are read. The library itself never prints. `file` may be
/// empty, and both texts may contain control characters. The functions may throw std::bad_alloc, and nothing else.
class DiagnosticHandler {
 public:
  virtual ~DiagnosticHandler() = default;
  /// An input cannot be used. The Status says so too.
  virtual void error(std::string_view /*file*/, std::string_view /*message*/) {}
  /// Something changes what the results mean, such as a broken line in a key log.
  virtual void warning(std::string_view /*file*/, std::string_view /*message*/) {}
  /// Files are about to be read. `total_bytes` is their size on disk, or 0 if that is unknown.
  virtual void on_start(std::uint64_t /*total_bytes*/) {}
  /// Called about every thousand packets, possibly on one of the Pipeline's threads. `bytes` counts towards
  /// `total_bytes`. If that is 0, it is about the size of the packets so far.
  virtual void on_progress(std::uint64_t /*bytes*/, std::uint64_t /*packets*/) {}
  /// The files have been read.
  virtual void on_end() {}
};

/// An empty list lets everything through; within a list one match suffices; lists must all agree.
struct FilterOptions {
  std::vector<std::string> apis = {};     ///< names or keys
  std::vector<std::string> topics = {};   ///< names, patterns with * and ?, or ids in base64 or hex
  std::vector<std::string> groups = {};   ///< names, patterns, or lists of them with commas
  std::vector<std::string> clients = {};  ///< client ids, in the same forms
  std::vector<std::string> hosts = {};    ///< "ip", "ip:port" or "network/bits", of either side
  std::vector<std::uint64_t> conversations = {};

  [[nodiscard]] bool any() const noexcept {
    return !(apis.empty() && topics.empty() && groups.empty() && clients.empty() && hosts.empty() &&
             conversations.empty());
  }
};

/// TCP ports as `--port 9092,19092-19094` names them.
class PortSet {
 public:
  void add(std::uint16_t first, std::uint16_t last) { ranges_.emplace_back(first, last); }
  [[nodiscard]] bool empty() const noexcept { return ranges_.empty(); }
  [[nodiscard]] bool has(std::uint16_t port) const noexcept {
    for (const auto& [first, last] : ranges_)
      if (first <= port && port <= last) return true;
    return false;
  }
  [[nodiscard]] const auto& ranges() const noexcept { return ranges_; }

 private:
  std::vector<std::pair<std::uint16_t, std::uint16_t>> ranges_;
};

/// `--topic-id ID=NAME`.
struct NamedTopicId {
  std::array<std::uint8_t, 16> id;
  std::string name;
};

/// Which connections one of several runs analyses, so that each connection is in exactly one. See parts.h.
struct Split {
  /// Of runs over the same files, this is number `shard` of `shards`, counted from 0. The connections between one
  /// client host and one server address are in the same shard, and so are the copies of a connection that NAT leaves.
  std::uint32_t shard = 0, shards = 1;
  /// For runs over the files of different hosts: the IP addresses of the host on which these files were captured.
  std::vector<std::string> captured_on = {};
  /// The IP addresses of all hosts that have a run. A connection belongs to the run of its server, or to that of its
  /// client if the server has none. Loopback connections belong to the run that sees them.
  std::vector<std::string> captured_hosts = {};

  [[nodiscard]] bool any() const noexcept {
    return shard != 0 || shards != 1 || !captured_on.empty() || !captured_hosts.empty();
  }
};

/// Whatever the pointers refer to must outlive the Pipeline. All of them may be null.
struct PipelineOptions {  // NOLINT(clang-analyzer-optin.performance.Padding): designated initialisers rely on the order
  FilterOptions filter = {};
  /// Only messages that were complete in this time, both ends included. Nanoseconds since 1970.
  std::optional<std::int64_t> from_ns = {}, to_ns = {};
  std::string packet_filter = {};  ///< In the language of pcap-filter(7). It needs libpcap at run time.
  PortSet ports = {};              ///< Only connections with one of these ports. Empty: all.
  bool port_only = false;          ///< Take everything on `ports` for Kafka, without detection.

  std::vector<NamedTopicId> topic_ids = {};  ///< Names for ids that the captures do not name.
  /// Read the files twice, so that lint and your own analyzers know the names of topic ids from the start.
  bool names_first = false;

  std::vector<std::string> key_logs = {};  ///< TLS key log files. They are followed while they grow.
  /// A key log that is opened only when a secret is missing, and need not exist: the value of SSLKEYLOGFILE.
  std::string fallback_key_log = {};

  /// The threads of run() may call `diagnostics`, `on_wait` and the memory hook, one call at a time. With your own
  /// analyzers, observers, listeners, decoders or `cluster`, the analysis stays on the calling thread.
  unsigned threads = 1;  ///< 0: one for each processor. The results do not depend on it.
  /// Pipeline::advance() closes connections that have had no packet for this many nanoseconds. 0: never.
  std::int64_t idle_timeout_ns = 0;
  bool short_cuts = true;  ///< False turns the fast paths off, to test that they change nothing.

  /// When it becomes true, run() finishes as if the input had ended. Another thread or a signal handler may set it.
  /// It cannot interrupt a PacketSource that is waiting.
  const std::atomic<bool>* stop = nullptr;
  /// run() also finishes when this output is no longer wanted().
  const Output* output = nullptr;
  DiagnosticHandler* diagnostics = nullptr;
  /// Whether `diagnostics` also gets RunStats::not_seen, notes and unmatched as warnings at the end.
  bool warns_of_not_seen = true;
  /// Where topic ids and brokers are collected, for observers that look them up. Null: in the Pipeline itself.
  Cluster* cluster = nullptr;
  capture::MemoryHook memory_hook = nullptr;
  /// How far an archive, or a file compressed with xz, bzip2 or lz4, may expand. Plain .gz and .zst files are exempt.
  /// By default only the ratio is limited.
  DecompressLimits archive_limits = {.max_out = INT64_MAX};

  /// If set, Pipeline::run() and list() read this in place of their one file, which only gives the input its name. The
  /// source's clock then advances as by Pipeline::advance().
  LiveSource* live = nullptr;
  /// Called between packets when reading a pipe or a live source may have to wait, and repeatedly while it waits:
  /// the time to flush output. The argument is how long a pipe has been empty, in nanoseconds.
  std::function<void(std::int64_t)> on_wait = {};
  /// Gets the bytes of all TCP connections that pass `packet_filter`, once. Files are then read twice, and it has seen
  /// all of them before the first event. With a pipe, a live source or feed(), it gets them as they come.
  StreamListener* streams = nullptr;
  Split split = {};
  /// In bytes. The limits of the tables, and LintOptions::max_findings, grow and shrink in proportion to it. Incomplete
  /// messages share a part of it. See docs/limits.md.
  std::uint64_t memory_budget = default_memory_budget;
};

}  // namespace kparse::analysis
