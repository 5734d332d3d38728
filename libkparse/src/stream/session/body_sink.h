// SPDX-License-Identifier: MIT
// The sink that turns the fields of one body into events. On the stack for the time of one walk.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <string_view>

#include "protocol/decode/cut_records.h"
#include "kparse/cluster.h"
#include "kparse/decode.h"
#include "kparse/events.h"
#include "stream/session/request_memory.h"
#include "stream/session/roles.h"
#include "stream/session/scope.h"
#include "stream/session/snapshot_joiner.h"

namespace kparse {

/// What the interpreter wants back from a body, beside the events.
struct BodyFindings {
  BodyFindings() noexcept {}  // NOLINT: with = default gcc clears it by a call
  std::string_view group, mechanism, software_name, software_version;
  Bytes auth_bytes;
  bool has_auth = false;
  bool has_wait = false;
  std::int32_t max_wait_ms = 0;
  bool data = false;               ///< a records field that isn't empty
  bool errors = false;             ///< an error code that isn't 0
};

class BodySink : public Sink {
 public:
  struct Context {
    const Role* roles;
    Cluster& cluster;
    Observer& observer;
    std::unique_ptr<SnapshotJoiner>& snapshots;  ///< made for the first slice
    Via via;
    bool response;
    std::uint64_t serial;
    std::string_view group;        ///< of the request, for a response
    void (*tell_records)(void* with, RecordsSeen&);
    void* with;
    const CutRecords& cut;         ///< the field in which the body ends, if it is cut
  };

  /// `c` must outlive it.
  explicit BodySink(const Context& c) noexcept : c_(c) { top().group = c.group; }

  /// Walks it and tells all; what open structs hold back too where it breaks off.
  Error read(const Program&, Bytes body);
  [[nodiscard]] const BodyFindings& findings() const noexcept { return found_; }

  void begin_struct(NodeId, const std::uint8_t*) noexcept;
  void end_struct(NodeId, const std::uint8_t*);
  void integer(NodeId, std::int64_t, Bytes);
  void uuid(NodeId, Bytes);
  void string(NodeId, std::string_view, Bytes);
  void bytes(NodeId, Bytes, Bytes) noexcept;
  void records(NodeId, Bytes, Bytes);

 private:
  Level& top() noexcept { return levels_.top(); }
  SnapshotSlice& slice() noexcept { return slice_ ? *slice_ : slice_.emplace(); }
  void other_integer(NodeId, std::int64_t);
  void other_string(NodeId, std::string_view);
  void error(NodeId, std::int16_t);
  void tell_errors(Level&);
  void tell_partition(const TopicRef&, std::int32_t);
  void pair(Level&);
  void leave(Level&, const std::uint8_t* at);
  void emit_cut_records();
  void snapshot(Bytes);
  void tell_records(RecordsSeen seen) { c_.tell_records(c_.with, seen); }

  const Context& c_;
  BodyFindings found_;
  std::optional<SnapshotSlice> slice_;
  Levels levels_;
};

}  // namespace kparse
