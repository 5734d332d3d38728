// SPDX-License-Identifier: MIT
// What a line of `kparse frames` says about a message without records: the same as Wireshark's Info column.
#pragma once

#include <string>
#include <string_view>

#include "kparse/cluster.h"
#include "kparse/events.h"
#include "kparse/tree.h"
#include "protocol/info/info.h"
#include "stream/frame/connection_map.h"
#include "stream/frame/request_map.h"

namespace kparse::analysis {

/// It must get every message, also those that are not listed. Its results are valid until the next one.
class FrameInfo {
 public:
  FrameInfo(const Cluster& cluster, bool show_secrets) : cluster_(cluster), show_secrets_(show_secrets) {}

  std::string_view describe(const ConversationInfo& connection, const Request& request);
  std::string_view describe(const ConversationInfo& connection, const Response& response);
  void close(const ConversationInfo& connection) { contexts_.erase(connection); }

 private:
  struct Context {
    std::string protocol_type, mechanism;
    RequestMap<SecretWords> secrets;  ///< Of the pending requests that may hold some, and could be read.
  };

  [[nodiscard]] bool hides_secrets_of(const Api& api) const noexcept;
  std::string_view describe_body(Context& context, const Message& message, int version, Bytes body,
                                 const std::optional<SecretWords>& words);

  const Cluster& cluster_;
  bool show_secrets_;
  ProgramSet programs_{Interest::everything()};
  Tree tree_;
  ConnectionMap<Context> contexts_;
  std::string text_;
};

}  // namespace kparse::analysis
