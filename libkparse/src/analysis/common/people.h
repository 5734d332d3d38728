// SPDX-License-Identifier: MIT
// Who speaks on a connection.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <string_view>

#include "kparse/analysis/client.h"
#include "kparse/connection_map.h"
#include "kparse/convert.h"
#include "kparse/events.h"

namespace kparse::analysis {

/// Text from the wire, kept: at most `most` bytes of it.
[[nodiscard]] std::string clipped(std::string_view, std::size_t most = 512);

/// The clients of open connections. A software that one connection told is that of the same client id at the same host.
class People {
 public:
  /// Returns whether the client id differs from that of the previous request.
  bool request(const ConversationInfo&, const Request&);
  void software(const ConversationInfo&, const ClientSoftwareSeen&);
  void close(const ConversationInfo&);
  /// Of the connection: by its newest request.
  [[nodiscard]] Person of(const ConversationInfo&) const;
  /// Likewise, its client id only, "" unknown. Valid until the next call of request() or close().
  [[nodiscard]] std::string_view client_id(const ConversationInfo&) const;

 private:
  struct Software {
    std::string name, version;
  };
  static constexpr std::size_t max_software = 20'000;
  ConnectionMap<Person> open_;
  std::map<std::pair<std::string, std::string>, Software> software_;  ///< by host and client id
};

/// When a frame was there: of one that lacks bytes, when the last of it that is there came.
[[nodiscard]] inline Stamp time_of(const Frame& f) noexcept { return f.whole() ? f.completed : f.last; }

/// Orders by time; where that is equal, by place.
[[nodiscard]] inline bool earlier(const Stamp& a, const Stamp& b) noexcept {
  if (a.time_ns != b.time_ns) return a.time_ns < b.time_ns;
  return a.file != b.file ? a.file < b.file : a.packet < b.packet;
}

}  // namespace kparse::analysis
