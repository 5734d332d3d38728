// SPDX-License-Identifier: MIT
// The part of the model that knows for how long a coordinator's word holds, and whether the capture has all that was
// said since. The checks of coordinator_guarantees.h build on it.
#pragma once

#include "checks/guarantees/coordinator_guarantees.h"
#include "checks/guarantees/history.h"
#include "kparse/api_key.h"
#include "model/consumers/groups.h"
#include "model/error_code.h"
#include "protocol/decode/read_fields.h"

namespace kparse::model::coordinated {

namespace row = coordinator_guarantee;

inline constexpr std::int64_t one_second_ns = 1'000'000'000;
/// Less than the shortest session timeout that Kafka allows by default.
inline constexpr std::int64_t session_ns = 5 * one_second_ns;

/// A message that has established something.
struct Sighting {
  Stamp at{never_ns};
  std::uint64_t connection = 0;

  explicit operator bool() const noexcept { return at.time_ns != never_ns; }
};

/// A response that only a later one can prove wrong, since something that the capture lacks could explain it.
struct Suspicion {
  const Guarantee* guarantee = nullptr;
  Sighting seen;
  std::string fact;
  Excuses open = 0;
};

[[nodiscard]] inline std::uint64_t digest_of(std::string_view bytes, std::int32_t number = 0) noexcept {
  return std::hash<std::string_view>{}(bytes) + static_cast<std::uint64_t>(number);
}
[[nodiscard]] std::string in_quotes(std::string_view name);
[[nodiscard]] std::string partition_name(const PartitionRef& partition);

class Coordinators final : public Part {
 public:
  explicit Coordinators(Model& model);

  /// Whether anything follows from the current message.
  [[nodiscard]] bool is_usable() const noexcept;
  /// Only so many entities of each kind are followed, which bounds the memory.
  [[nodiscard]] bool follows(const Entity& entity) const noexcept { return entity.index < max_followed_; }
  [[nodiscard]] Sighting here() const noexcept { return {traffic_.first, traffic_.connection->number}; }
  [[nodiscard]] std::int64_t age_ns(const Sighting& seen) const noexcept {
    return traffic_.first.time_ns - seen.at.time_ns;
  }
  [[nodiscard]] bool precedes(const Sighting& seen) const noexcept { return seen && history_.precedes(seen.at); }
  [[nodiscard]] bool shares_connection(const Sighting& seen) const noexcept {
    return seen && seen.connection == traffic_.connection->number;
  }

  /// The current server has acted as the group's coordinator.
  void confirm(const Group& group);
  /// Whether no other server has since then. That could be a move, another cluster, or a proxy.
  [[nodiscard]] bool has_kept(const Group& group, const Sighting& since) const noexcept;
  /// Whether the current server has shown no restart or reload since then. Both lose what is not yet stored.
  [[nodiscard]] bool is_steady(const Sighting& since) const noexcept;
  [[nodiscard]] bool holds(const Group& group, const Sighting& since) const noexcept {
    return has_kept(group, since) && is_steady(since);
  }
  /// For a request that has succeeded. A coordinator that is loading accepts every classic Heartbeat, and nothing else.
  [[nodiscard]] Excuses unseen_load() const noexcept {
    return traffic_.response_key == api_key::heartbeat ? excuse::loading : Excuses{0};
  }
  /// Whether no message of the captured connections to the current server is known to be missing. It is slow.
  [[nodiscard]] bool saw_all(const Sighting& since) const { return survey().missed_ns < since.at.time_ns; }
  /// Whether a request that changes offsets waits on another connection to the current server. Likewise.
  [[nodiscard]] bool offsets_may_change() const { return survey().changes_offsets; }

  /// Calls `use` for each value of a message that is_usable().
  void read(const Request& request, const std::function<void(const FieldValue&)>& use);
  void read(const Response& response, const std::function<void(const FieldValue&)>& use);
  /// For APIs that have no events. One hook for all parts costs the other messages less.
  void on_requests(std::int16_t key, std::function<void(const Request&)> listener);
  void on_responses(std::int16_t key, std::function<void(const Response&)> listener);

  void on_error(const ErrorSeen& error) override;
  void end_request(const ConversationInfo& c, const Request& request, const Error& error) override;
  void end_response(const ConversationInfo& c, const Response& response, const Error& error) override;

 private:
  struct Tenure {
    Ref<Server> server;
    std::int64_t since_ns = never_ns;
  };
  struct Survey {
    Sighting of;
    std::int64_t missed_ns = never_ns;
    bool changes_offsets = false;
  };

  const Survey& survey() const;
  void on_closed(const Closed& closed);

  const Connections& traffic_;
  const History& history_;
  const std::size_t max_followed_;
  Slot<Group, Tenure> tenures_;
  Slot<Server, std::int64_t> upset_ns_;
  std::int64_t unread_ns_ = never_ns;  ///< When a message was last captured but not understood, or filtered out.
  mutable Survey survey_;
  ProgramSet programs_{Interest::everything()};
  std::vector<std::pair<std::int16_t, std::function<void(const Request&)>>> request_listeners_;
  std::vector<std::pair<std::int16_t, std::function<void(const Response&)>>> response_listeners_;
};

/// A part that checks some of the rows.
class Check : public Part {
 protected:
  explicit Check(Model& model)
      : traffic_(model.part<Connections>()),
        history_(model.part<History>()),
        coordinators_(model.part<Coordinators>()) {}

  void report(const Guarantee& broken, const Group& group, std::string claim, const Sighting& evidence,
              std::string fact, const Partition* partition = nullptr, Excuses open = 0);

  const Connections& traffic_;
  History& history_;
  Coordinators& coordinators_;
};

void follow_generations(Model& model);
void follow_ownership(Model& model);
void follow_commits(Model& model);
void follow_share_records(Model& model);

}  // namespace kparse::model::coordinated
