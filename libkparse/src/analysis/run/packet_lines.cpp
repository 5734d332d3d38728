// SPDX-License-Identifier: MIT
#include "analysis/run/packet_lines.h"

#include <algorithm>
#include <utility>

#include "analysis/render/human.h"
#include "base/support/format.h"

namespace kparse::analysis {

bool PacketLines::selects(const ConversationInfo& connection, const Frame& frame) {
  return touches(packets_, connection, frame, [&](const AskedPacket& packet) {
    Use& use = uses_[&packet - packets_.data()];
    use.in_message = true;
    use.starts_message |= packet.file == frame.first.file && packet.number == frame.first.packet;
  });
}

void PacketLines::describe(const std::vector<PacketRange>& ranges,
                           const std::function<void(const std::string&)>& emit) const {
  const auto place = [](const AskedPacket& p) { return std::pair(p.file, p.number); };
  std::vector<bool> wanted(packets_.size());
  for (const PacketRange& range : ranges) {
    const auto from =
        std::ranges::lower_bound(packets_, std::pair(range.file, range.first), {}, place) - packets_.begin();
    const auto to = std::ranges::upper_bound(packets_, std::pair(range.file, range.last), {}, place) - packets_.begin();
    if (from < to && (range.first == range.last ||
                      std::none_of(uses_.begin() + from, uses_.begin() + to, std::mem_fn(&Use::in_message))))
      std::fill(wanted.begin() + from, wanted.begin() + to, true);
  }
  for (std::size_t i = 0; i < packets_.size(); ++i) {
    const AskedPacket& p = packets_[i];
    if (!wanted[i] || (uses_[i].starts_message && !p.ends_connection)) continue;
    const std::string_view use =
        uses_[i].in_message ? "; sent within a message above" : "; not readable as Kafka, or a retransmission";
    emit(format_text("packet {}  {} UTC  {}{}{}", p.number, human_time(p.time_ns),
                     p.source.empty() ? "" : format_text("{} > {}  ", p.source, p.destination), p.content,
                     p.has_payload ? use : ""));
  }
}

}  // namespace kparse::analysis
