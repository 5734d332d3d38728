// SPDX-License-Identifier: MIT
// How clients ask: what they put into their requests, and in which order they call at connect.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "stream/frame/connection_map.h"
#include "kparse/decode.h"
#include "kparse/events.h"

namespace kparse::analysis::diff {

/// How often a value was seen, and from whom.
struct Sightings {
  static constexpr std::size_t most_clients = 64;
  std::uint64_t seconds = 0;  ///< The seconds in which it was seen. Unlike a count, a burst does not inflate them.
  std::int64_t last_second = 0;
  std::set<std::string, std::less<>> clients;

  void add(std::int64_t time_ns, std::string_view client);
};
using SeenValues = std::map<std::string, Sightings>;

/// Values of one field of a request.
struct FieldValues {
  static constexpr std::size_t most = 16;
  SeenValues values;  ///< as text
  bool more = false;  ///< there were others
};

struct Profile {
  /// By API and path: "Fetch", "maxWaitMs". Fields that only say what the client works on (topics, offsets, ids) are
  /// left out.
  std::map<std::pair<std::string, std::string>, FieldValues> fields;
  /// The first calls of a connection, "ApiVersions v4, Metadata v13", if its start was captured.
  SeenValues starts;
  bool starts_more = false;
};

class ProfileObserver final : public Observer {
 public:
  static constexpr std::size_t first_calls = 5;
  static constexpr std::size_t max_starts = 64;

  ProfileObserver();
  [[nodiscard]] Profile finish();

  void begin_request(const ConversationInfo&, const Request&) override;
  void on_close(const ConversationInfo&, Stamp) override;

 private:
  struct Start {
    std::string calls, last;
    std::size_t count = 0;
    std::int64_t time_ns = 0;
  };
  void settle(const Start&);

  std::vector<bool> telling_;  ///< by row of the schema
  ProgramSet programs_;
  Profile profile_;
  std::map<NodeId, FieldValues*> by_node_;
  ConnectionMap<Start> open_;
};

}  // namespace kparse::analysis::diff
