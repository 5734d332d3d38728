// SPDX-License-Identifier: MIT
// What `report --details` adds of its own: leaders, throttling and fetch sessions.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "kparse/events.h"
#include "analysis/common/json.h"
#include "analysis/common/scene.h"
#include "analysis/common/topic_index.h"

namespace kparse::details {

using story::PartitionKey;

struct Leadership {
  std::int32_t leader = -1, epoch = -1;
  std::uint64_t changes = 0;  ///< to another leader
  std::uint64_t errors = 0;   ///< told with an error
};

struct Throttled {
  std::uint64_t answers = 0;
  std::int64_t sum_ms = 0, most_ms = 0;
};

struct Sessions {
  std::uint64_t opened = 0, refused = 0, lost = 0, broken = 0, closed = 0;
  std::uint64_t full = 0, incremental = 0, sessionless = 0;  ///< requests
};

struct DetailsSeen {
  std::map<PartitionKey, Leadership> leaders;
  std::map<std::pair<std::int16_t, std::string>, Throttled> throttled;       ///< by API and client id
  std::map<std::string, Sessions> sessions;                                  ///< by client id
  story::TopicIndex topics;                                                  ///< resolved
  std::vector<story::Limit> limits;
};

class DetailObserver final : public Observer {
 public:
  static constexpr std::size_t max_rows = 100'000;

  [[nodiscard]] DetailsSeen finish(const Cluster&);

  /// Whoever calls also tells `scene`.
  void share(story::Scene& scene) noexcept { scene_.share(scene); }

  Wants wants() const noexcept override { return Wants::fetches | Wants::cluster; }
  void begin_request(const ConversationInfo&, const Request&) override;
  void begin_response(const ConversationInfo&, const Response&) override;
  void on_throttle(std::int32_t ms) override;
  void on_leader(const LeaderTold&) override;
  void on_fetch_asked(const FetchAsked&) override;
  void on_fetch_answered(const FetchAnswered&) override;
  void on_close(const ConversationInfo&, Stamp) override;

 private:
  /// The client at hand, as a number.
  std::uint32_t client();

  DetailsSeen seen_;
  story::SomeScene scene_;
  std::map<std::string, std::uint32_t, std::less<>> numbers_;    ///< of client ids
  std::vector<std::string> names_;
  std::vector<Sessions> sessions_;  ///< by number
  std::uint64_t left_out_ = 0;
  bool client_known_ = false;  ///< client_ is of the frame at hand
  std::uint32_t client_ = 0;
  std::int16_t api_ = -1;
};

}  // namespace kparse::details
