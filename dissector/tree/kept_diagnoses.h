// SPDX-License-Identifier: GPL-2.0-or-later
// Diagnoses each broken message of a capture once, however often Wireshark dissects it.
#pragma once

#include <cstdint>
#include <vector>

#include "checks/diagnose/diagnoser.h"
#include "pdu.h"

namespace kparse::dissector {

struct PacketPlace {
  std::uint32_t packet = 0, connection = 0;
  bool is_first_pass = false;
};

/// Replaces `found` with the diagnosis of a message, or those of its batches. `pdu` is null if the bytes are no frame.
/// Only the first pass adds to what the diagnoser remembers, so no result depends on which packets the user has opened.
/// It calls nothing of Wireshark's.
void find_diagnoses(const Pdu* pdu, Bytes bytes, const PacketPlace& place,
                    std::vector<diagnose::Diagnosis>& found) noexcept;

/// Counts a message. True for one in every few dozen.
[[nodiscard]] bool is_next_sample() noexcept;

/// Call it when a capture is opened or closed.
void forget_diagnoses() noexcept;

}  // namespace kparse::dissector
