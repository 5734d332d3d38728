// SPDX-License-Identifier: MIT
// The part of the model that notices when the capture may lack a group's newest offsets.
#pragma once

#include <map>

#include "model/consumers/groups.h"

namespace kparse::model {

class MissedOffsets;

/// The capture lacks a message that may have offsets of this group, or a part of one. What is left of it follows.
struct OffsetsMissed {
  using Source = MissedOffsets;
  const Group& group;
  bool commit;  ///< Otherwise it is an OffsetFetch response, which only shows offsets.
};

class MissedOffsets final : public Part, public Channels<OffsetsMissed> {
 public:
  explicit MissedOffsets(Model& model);

  /// The current connection carries this group's commits, or else looks up its offsets.
  void add(const Group& group, bool commits);

  void expire(std::int64_t before_ns) override;
  void on_group(const GroupSeen& seen) override;
  void begin_response(const ConversationInfo& c, const Response& response) override;
  void on_unanswered(const ConversationInfo& c, std::uint64_t serial) override;
  void on_gap(const ConversationInfo& c, const Gap& gap) override;

 private:
  using GroupSet = std::map<std::uint32_t, Ref<Group>>;  ///< By index.
  /// The groups of a connection since it last lacked a message. Starting anew then keeps the time linear.
  struct Carried {
    GroupSet committing, looked_up;
  };

  void on_group_request(const GroupRequest& request) { add(request.group, true); }
  /// `api_key` is -1 if the message may be of any API.
  void report(std::int16_t api_key);

  const Connections& traffic_;
  const Groups& groups_;
  PerConnection<Carried> carried_;
};

}  // namespace kparse::model
