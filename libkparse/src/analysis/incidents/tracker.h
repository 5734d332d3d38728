// SPDX-License-Identifier: MIT
// A tracker records episodes while the capture is read.
#pragma once

#include <array>
#include <memory>

#include "analysis/common/merge_limits.h"
#include "analysis/common/model.h"
#include "analysis/incidents/signals.h"
#include "base/support/saturate.h"
#include "kparse/analysis/packet.h"
#include "model/cluster/partitions.h"

namespace kparse::analysis::incidents {

using model::Client, model::Exchange, model::Needs, model::Server;

/// The subject for a client, alone or at one server.
[[nodiscard]] inline Subject about(const Client& client, const Server* server = nullptr, std::int32_t number = -1) {
  return {.server = server != nullptr ? server->address : "",
          .client_id = client.id,
          .host = client.host,
          .number = number};
}

/// The subject for both ends of a connection, whether or not it has carried a request.
[[nodiscard]] inline Subject about(const model::Connection& c) {
  return {.server = std::string(c.server()),
          .client_id = c.from != nullptr ? c.from->id : "",
          .host = std::string(host_of(c.client()))};
}

/// Adds the topic and the number of a partition.
[[nodiscard]] inline Subject in_partition(Subject subject, const model::Partition& partition) {
  subject.topic = partition.topic->kept();
  subject.number = partition.number;
  return subject;
}

/// In nanoseconds. 0 if the timestamp is missing or lies ahead.
[[nodiscard]] inline std::int64_t age_at(const Stamp& at, std::int64_t timestamp_ms) noexcept {
  const std::int64_t now_ms = at.time_ns / millisecond;
  return timestamp_ms > 0 && timestamp_ms < now_ms ? (now_ms - timestamp_ms) * millisecond : 0;
}

/// Derive a class, and listen to the model's records in its constructor.
class Tracker {
 public:
  Tracker(Model& model, Log& log) : model_(model), seen_(model.part<model::Connections>()), log_(log) {}
  Tracker(const Tracker&) = delete;
  Tracker& operator=(const Tracker&) = delete;
  virtual ~Tracker() = default;

  /// Adds the episodes that have not ended, and the limits of its own tables, to a copy of the log.
  virtual void add_unfinished(Log& /*copy*/) const {}
  /// For a table of its own. See model::Part::expire().
  virtual void expire(std::int64_t /*before_ns*/) {}

 protected:
  /// Subject::cluster for the current message.
  [[nodiscard]] std::string here() const { return in_cluster(seen_.cluster()); }

  Model& model_;
  const model::Connections& seen_;  ///< The open connections, and the current packet and message.
  Log& log_;
};

/// What a tracker must see at once. A merge of saved summaries joins the episodes of a tracker that needs only
/// single connections, and runs the others again on the saved events.
enum class Scope : std::uint8_t {
  connection,
  path,     ///< All segments between one host and one server. A shard mostly has them: see parts::may_span_shards().
  server,   ///< All connections of a server, with the TCP segments that parts::SegmentPattern describes.
  cluster,  ///< All connections, but only what parts::ChangeRecorder saves of them.
};

struct TrackerType {
  std::unique_ptr<Tracker> (*start)(Model&, Log&);
  Scope scope = Scope::connection;
  std::array<std::string_view, 8> signals = {};  ///< For the wider scopes: the names of all that it records.
};

template <class T>
std::unique_ptr<Tracker> start(Model& model, Log& log) {
  return std::unique_ptr<Tracker>(new T(model, log));  // A std::unique_ptr for each T is slow to compile.
}

#define KPARSE_TRACKER(name)        \
  namespace name {                  \
  extern const TrackerType tracker; \
  }
#include "analysis/incidents/kinds.def"

inline constexpr const TrackerType* tracker_types[] = {
#define KPARSE_TRACKER(name) &name::tracker,
#include "analysis/incidents/kinds.def"
};

}  // namespace kparse::analysis::incidents
