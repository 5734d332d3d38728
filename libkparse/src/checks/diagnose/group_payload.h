// SPDX-License-Identifier: MIT
// Finds the mistake in a subscription or an assignment of the consumer protocol. The bytes begin with their version.
#pragma once

#include "checks/diagnose/diagnoser.h"
#include "stream/session/consumer_protocol.h"

namespace kparse::diagnose {

/// The general diagnosis of the fields after the version. Offsets count from the version. It is explained or empty.
[[nodiscard]] Diagnosis diagnose_group_payload(Diagnoser& diagnoser, ConsumerProtocol::Payload payload, Bytes bytes);

/// Without a topic, a subscription and an assignment may have the same bytes.
[[nodiscard]] inline bool lists_topics(Bytes bytes) noexcept {
  return bytes.size() > 6 && load_be<std::int32_t>(&bytes[2]) != 0;
}

/// Whether the bytes are not a valid `payload`, but list a topic and decode exactly as the other kind.
[[nodiscard]] bool is_other_group_payload(ProgramSet& programs, ConsumerProtocol::Payload payload, Bytes bytes);

}  // namespace kparse::diagnose
