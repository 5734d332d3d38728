// SPDX-License-Identifier: MIT
// A detector finds one cause, or one kind of harm. Its tracker records episodes while the capture is read, and its
// judge turns them into incidents afterwards. This header includes all that every detector needs.
#pragma once

#include <array>

#include <fmt/format.h>

#include "analysis/common/merge_limits.h"
#include "analysis/common/model.h"
#include "analysis/incidents/candidate.h"
#include "analysis/incidents/signals.h"
#include "analysis/render/human.h"
#include "base/support/saturate.h"

namespace kparse::analysis::incidents {

using model::Client, model::Exchange, model::Needs, model::Server;

/// The subject for a client, alone or at one server.
[[nodiscard]] inline Subject about(const Client& client, const Server* server = nullptr, std::int32_t number = -1) {
  return {.server = server != nullptr ? server->address : "",
          .client_id = client.id,
          .host = client.host,
          .number = number};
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
  server,   ///< All connections of a server, with their TCP segments.
  cluster,  ///< All connections, but only what parts::ChangeRecorder saves of them.
};

struct Detector {
  std::unique_ptr<Tracker> (*start)(Model&, Log&);
  void (*judge)(Facts&, std::vector<Candidate>&);  ///< Null if only other judges read its signals.
  Fault fault = Fault::none;  ///< What its incidents are, unless the judge says otherwise. See causes.cpp.
  Scope scope = Scope::connection;
  std::array<std::string_view, 9> signals = {};  ///< For the wider scopes: the names of all that it records.
};

template <class T>
std::unique_ptr<Tracker> start(Model& model, Log& log) {
  return std::make_unique<T>(model, log);
}

#define KPARSE_DETECTOR(name)     \
  namespace name {                \
  extern const Detector detector; \
  }
#include "analysis/incidents/detectors.def"

inline constexpr const Detector* detectors[] = {
#define KPARSE_DETECTOR(name) &name::detector,
#include "analysis/incidents/detectors.def"
};

}  // namespace kparse::analysis::incidents
