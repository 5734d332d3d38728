// SPDX-License-Identifier: MIT
// From the frames of one connection to typed events: walks each body once and tells an Observer what it means.
#pragma once

#include <cstdint>
#include <memory>

#include "kparse/cluster.h"
#include "kparse/connection.h"
#include "kparse/events.h"
#include "kparse/prefetch.h"

namespace kparse {

struct BodyFindings;
struct CutRecords;
class DetailReader;
struct RequestFacts;
struct RoutineBody;

/// Compiled programs and buffers that the interpreters of one thread share. Built once: some 100 µs.
class InterpreterPrograms {
 public:
  InterpreterPrograms();
  ~InterpreterPrograms();
  InterpreterPrograms(InterpreterPrograms&&) noexcept;
  struct Impl;
  Impl& impl() noexcept { return *impl_; }

 private:
  std::unique_ptr<Impl> impl_;
};

struct InterpreterOptions {
  bool bodies = true;   ///< false: headers only, begin_* and end_* come without anything between (latency needs no more)
  bool short_cut = true;  ///< for the most frequent bodies; off to test that it changes nothing
};

/// One per connection; give it to a Connection as its handler. Everything it holds must outlive it. Not thread-safe.
/// Memory: what a request's answer needs to know of it (group, wait), for at most 4096 requests; the tail of the
/// snapshot that is being fetched, at most 16 MiB. Allocates nothing per frame after warm-up. For what an observer wants
/// beside the basics: copies of requests that wait for their answer (at most 512, together 4 MiB, and up to three
/// times as much for the decoded partitions of Fetch requests), and what Cluster keeps.
/// A body that the capture has cut gives the events up to there. A malformed one gives none after its last whole record
/// batch, because its fields may be shifted. In both cases end_* has the error.
/// std::bad_alloc, its own or the observer's, passes to the caller. If that is not a Connection, call on_failure() then,
/// and nothing else but on_close(). The Cluster and the programs stay usable for other connections.
class Interpreter final : public ConnectionHandler {
 public:
  Interpreter(const ConversationInfo&, Cluster&, InterpreterPrograms&, Observer&, const InterpreterOptions&);
  ~Interpreter() override;

  void on_request(const Request&) override;
  void on_response(const Response&) override;
  void on_sasl(const SaslToken&) override;
  void on_gap(const Gap&) override;
  void on_other(Side, std::string_view what, Stamp) override;
  void on_not_a_frame(const NotAFrame&) override;
  void on_unanswered(std::uint64_t serial) override;
  void on_resync(Side, std::uint64_t skipped, Stamp) override;
  void on_failure(const Error&) noexcept override;
  /// The connection is over: call once, after the last event.
  void on_close(Stamp);
  /// Its own memory and the observer's: see prefetch.h.
  void prefetch(int step) const noexcept {
    if (step == 0 && state_ && !routine_observer_) prefetch_bytes<40>(state_.get());
    observer_.prefetch(info_, step);
  }

 private:
  struct State;
  [[gnu::cold]] void speaks_kafka();
  template <bool response, class R>
  [[nodiscard]] bool read_produce(const R&) noexcept;
  /// False: nothing was told. `data`: any partition has records.
  [[nodiscard]] bool tell_fetch_partitions(bool response, bool& data);
  [[gnu::noinline]] void tell_request(const Request&);
  [[gnu::noinline]] void tell_response(const Response&);
  /// `cut_records` is null for a whole body.
  Error walk_body(const Message&, int version, Bytes body, std::uint64_t serial, const CutRecords* cut_records);
  /// The body if it is routine, else nullptr.
  template <bool response, class R>
  const RoutineBody* read_body(const Message&, const R&, Error&);
  template <bool produce, bool response>
  void tell_routine(std::uint64_t serial);
  [[gnu::noinline]] void tell_routine_metadata();
  void tell_records(RecordsSeen&);
  void learn(const RecordsSeen&);
  void asked(int api_key, std::uint64_t serial, const BodyFindings&);
  void answered(int api_key, const RequestFacts*, const BodyFindings&);

  const ConversationInfo& info_;
  Cluster& cluster_;
  InterpreterPrograms::Impl& programs_;
  Observer& observer_;
  RoutineObserver* routine_observer_ = nullptr;  ///< while nothing else is to be told with the next request
  std::unique_ptr<State> state_;   ///< made at the first frame: most connections of a capture may not be Kafka
  InterpreterOptions options_;
  Wants wants_;
  bool announced_ = false;
};

}  // namespace kparse
