// SPDX-License-Identifier: MIT
// Fetch requests and answers.
#pragma once

#include "protocol/decode/cut_records.h"
#include "kparse/cluster.h"
#include "kparse/decode.h"
#include "kparse/events.h"
#include "stream/session/listing.h"
#include "stream/session/routine_body.h"

namespace kparse {

/// What a Fetch request says; the lists belong to it and live until it is filled again.
struct FetchFacts {
  [[nodiscard]] std::uint64_t left_out() const noexcept { return named.left_out() + forgotten.left_out(); }

  FetchAsked asked;
  Listing<FetchTarget, FetchAsked::max_listed> named;
  Listing<PartitionRef, FetchAsked::max_listed> forgotten;
};

class FetchRequestSink : public Sink {
 public:
  FetchRequestSink(const Cluster& cluster, FetchFacts& facts) noexcept : cluster_(cluster), f_(facts) {
    f_.asked = {};
    f_.named.clear();
    f_.forgotten.clear();
  }
  /// Walks it.
  Error read(const Program&, Bytes body);
  /// Takes the fields of a routine body instead.
  void take(const RoutineBody&);
  void finish(int version) noexcept;

  void end_struct(NodeId, const std::uint8_t*);
  void integer(NodeId, std::int64_t, Bytes);
  void uuid(NodeId, Bytes) noexcept;
  void string(NodeId, std::string_view, Bytes) noexcept;

 private:
  const Cluster& cluster_;
  FetchFacts& f_;
  FetchTarget target_;
};

/// Where a partition was asked to be read from.
class AskedOffsets {
 public:
  virtual ~AskedOffsets() = default;
  [[nodiscard]] virtual std::int64_t of(const TopicRef&, std::int32_t partition) = 0;
};

/// Tells what it finds as it goes.
class FetchResponseSink : public Sink {
 public:
  /// `head(FetchAnswered)`: is called once, before the partitions, and may change what is told.
  struct Context {
    Cluster& cluster;
    Observer& observer;
    Wants wants;
    AskedOffsets& offsets;
    Listing<AbortedTransaction>& aborted;
    void (*head)(void* with, FetchAnswered&);
    void* with;
  };
  FetchResponseSink(const Context& c, const FetchAnswered& known) noexcept : c_(c), answered_(known) {}
  /// Walks it.
  Error read(const Program&, Bytes body);
  /// Takes the fields of a routine body without aborted transactions instead.
  void take(const RoutineBody&);
  void finish() { head(); }
  /// Before read(): a partition whose records are cut is not an empty one.
  void expect(const CutRecords& cut) noexcept { cut_ = cut; }

  void begin_array(NodeId, std::int32_t, const std::uint8_t*);
  void begin_struct(NodeId, const std::uint8_t*) noexcept;
  void end_struct(NodeId, const std::uint8_t*);
  void integer(NodeId, std::int64_t, Bytes) noexcept;
  void uuid(NodeId, Bytes) noexcept;
  void string(NodeId, std::string_view, Bytes) noexcept;
  void records(NodeId, Bytes, Bytes) noexcept;

 private:
  void head();
  void emit_partition();

  Context c_;
  FetchAnswered answered_;
  bool head_told_ = false;
  TopicRef topic_;
  PartitionFetched partition_;
  Cluster::Leader leader_;
  bool leader_told_ = false;
  AbortedTransaction aborted_{-1, -1};
  CutRecords cut_;
};

void add_fetch_interest(Interest&);

}  // namespace kparse
