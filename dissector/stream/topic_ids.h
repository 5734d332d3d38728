// SPDX-License-Identifier: GPL-2.0-or-later
// Where the names of topic ids come from: the user table kparse_topic_ids, or a message in the capture.
#pragma once

#include <array>
#include <map>
#include <set>
#include <vector>

#include "compat.h"
#include "kparse/cluster.h"
#include "pdu.h"

namespace kparse::dissector {

void register_topic_ids(module_t* module);
/// Call it on an empty cluster, so that the user's names take precedence.
void add_configured_topic_ids(Cluster& cluster) noexcept;

/// Remembers which message first named each id, so that it is saved with the messages that use the id.
class TopicSources {
 public:
  /// The current message pairs this id with a name.
  void on_named(const std::uint8_t* id);
  /// The current message refers to this id.
  void on_used(const std::uint8_t* id);
  /// Ends the current message, and adds its sources to its exchange.
  void end_message(const Pdu& message);

 private:
  using Id = std::array<std::uint8_t, 16>;
  static Id copy_of(const std::uint8_t* id) noexcept;

  std::map<Id, const Pdu*> named_by_;
  std::set<std::vector<const Pdu*>> lists_;  ///< Shared by the exchanges.
  std::vector<Id> named_;
  std::vector<const Pdu*> used_;
};

}  // namespace kparse::dissector
