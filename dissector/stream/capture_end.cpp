// SPDX-License-Identifier: GPL-2.0-or-later
#include "capture_end.h"

#include <optional>
#include <utility>

#include "lint.h"
#include "notices.h"
#include "open_capture.h"

namespace kparse::dissector {
namespace {

struct PacketIdentity {
  std::uint32_t number = 0, length = 0;
  std::int64_t file_offset = 0;

  bool operator==(const PacketIdentity&) const = default;
};

// Not in Capture, because they must outlive it.
PacketIdentity newest_packet;
std::optional<PacketIdentity> final_packet;

}  // namespace

void finish_capture() {
  if (std::exchange(capture()->finished, true)) return;
  final_packet = newest_packet;
  for (const auto& conversation : capture()->conversations) {
    conversation->finish();
    conversation->close();
  }
  if (Lint* const findings = lint()) findings->finish();
}

void report_unfinished() {
  if (!is_capture_open() || capture()->finished) return;
  for (const auto& conversation : capture()->conversations)
    if (const std::uint64_t packet = conversation->waits_in()) return report_loss(Loss::unfinished, packet);
}

void follow_pass(const packet_info* pinfo) {
  if (!PINFO_FD_VISITED(pinfo))
    newest_packet = {pinfo->num, pinfo->fd->pkt_len, pinfo->fd->file_off};
  else if (newest_packet == final_packet)
    finish_capture();
}

}  // namespace kparse::dissector
