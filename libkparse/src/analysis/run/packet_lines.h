// SPDX-License-Identifier: MIT
// Describes the packets that were asked for by number, where no listed message stands for them.
// Examples are a FIN and a TLS record. Only text output has these lines, and only without another filter.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "analysis/pipeline/asked_packets.h"

namespace kparse::analysis {

class PacketLines {
 public:
  /// `packets` must outlive this object.
  explicit PacketLines(const std::vector<AskedPacket>& packets) : packets_(packets), uses_(packets.size()) {}

  /// Like touches(), and remembers the message.
  [[nodiscard]] bool selects(const ConversationInfo& connection, const Frame& frame);
  /// Emits one line for each packet. A range of several packets gets lines only if it has no message at all.
  void describe(const std::vector<PacketRange>& ranges, const std::function<void(const std::string&)>& emit) const;

 private:
  struct Use {
    bool in_message = false;
    bool starts_message = false;
  };

  const std::vector<AskedPacket>& packets_;
  std::vector<Use> uses_;
};

}  // namespace kparse::analysis
