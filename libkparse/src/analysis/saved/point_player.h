// SPDX-License-Identifier: MIT
// Turns a point of a series back into the smallest exchange that changes the model in the same way.
#pragma once

#include "analysis/saved/events.h"
#include "model/consumers/offsets.h"

namespace kparse::analysis::parts {

class PointPlayer {
 public:
  explicit PointPlayer(model::Model& model);

  /// Before the first point of this connection.
  void introduce(const ConversationInfo& on, const Peer& peer, const Stamp& at);
  /// False if no SeriesLog can have written this point.
  [[nodiscard]] bool play(const ConversationInfo& on, bool follower, const Point& point, const Stamp& at);

 private:
  void request(const ConversationInfo& on, std::int16_t api_key, const Stamp& at, bool answer_expected);
  void respond(const ConversationInfo& on, const Stamp& at);

  Observer& to_;
  model::Connections& traffic_;
  model::Partitions& partitions_;
  model::Offsets& offsets_;
  Request request_;
  Response response_;
};

}  // namespace kparse::analysis::parts
