// SPDX-License-Identifier: MIT
// A detector finds one cause. Its tracker records episodes while the capture is read, and its judge turns them into
// incidents afterwards. To add one, write its file and list it in detectors.def.
#pragma once

#include <array>
#include <memory>
#include <string_view>
#include <vector>

#include "analysis/common/analyzer_set.h"
#include "analysis/common/exchanges.h"
#include "analysis/common/merge_limits.h"
#include "analysis/incidents/facts.h"
#include "analysis/incidents/log.h"

namespace kparse::analysis::incidents {

/// Derive a final class, and override the events that you need.
class Tracker : public Observer {
 public:
  Tracker(const Exchanges& exchanges, Log& log) noexcept : seen_(exchanges), log_(log) {}

  /// Adds the episodes that have not ended, and the limits of its own tables, to a copy of the log.
  virtual void add_unfinished(Log& /*copy*/) const {}

 protected:
  /// The sender or receiver of the current message. Null if it is not known.
  [[nodiscard]] const Client* client() const noexcept { return seen_.link != nullptr ? seen_.link->client : nullptr; }
  [[nodiscard]] const Server* server() const noexcept { return seen_.link != nullptr ? seen_.link->server : nullptr; }

  const Exchanges& seen_;
  Log& log_;
};

struct Detector {
  std::unique_ptr<Tracker> (*start)(const Exchanges&, Log&, AnalyzerSet&);
  void (*judge)(Facts&, std::vector<Candidate>&);
  /// What the tracker must see at once. A merge of saved summaries joins the episodes of a tracker that needs only
  /// single connections, and runs the others again on the saved events.
  enum class Scope : std::uint8_t {
    connection,
    server,   ///< All connections of a server, with their TCP segments.
    cluster,  ///< All connections, without segments.
  };
  Scope scope = Scope::connection;
  std::array<std::string_view, 4> signals = {};  ///< For the wider scopes: the names of all that it records.
};

template <class T>
std::unique_ptr<Tracker> start(const Exchanges& exchanges, Log& log, AnalyzerSet& events) {
  auto tracker = std::make_unique<T>(exchanges, log);
  events.add(*tracker);
  return tracker;
}

#define KPARSE_DETECTOR(name) extern const Detector name;
#include "analysis/incidents/detectors.def"

inline constexpr const Detector* detectors[] = {
#define KPARSE_DETECTOR(name) &(name),
#include "analysis/incidents/detectors.def"
};

}  // namespace kparse::analysis::incidents
