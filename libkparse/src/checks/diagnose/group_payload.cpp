// SPDX-License-Identifier: MIT
#include "checks/diagnose/group_payload.h"

#include <algorithm>
#include <optional>

#include "checks/diagnose/verify.h"

namespace kparse::diagnose {
namespace {

constexpr std::size_t version_size = 2;

std::optional<MessageBytes> body_of(bool is_assignment, Bytes bytes) noexcept {
  if (bytes.size() < version_size || load_be<std::int16_t>(bytes.data()) < 0) return std::nullopt;
  const Message* const message =
      find_message(is_assignment ? "ConsumerProtocolAssignment" : "ConsumerProtocolSubscription");
  // Kafka reads a later version as the newest that it knows.
  return MessageBytes{.bytes = bytes.subspan(version_size),
                      .start = Start::body,
                      .message = message,
                      .version = std::min<int>(load_be<std::int16_t>(bytes.data()), message->versions.hi)};
}

}  // namespace

Diagnosis diagnose_group_payload(Diagnoser& diagnoser, ConsumerProtocol::Payload payload, Bytes bytes) {
  const auto body = body_of(payload == ConsumerProtocol::Payload::assignment, bytes);
  if (!body) return {};
  diagnoser.begin_message();
  Diagnosis diagnosis = diagnoser.message(*body);
  if (!diagnosis.is_explained()) return {};
  for (Mistake& mistake : diagnosis.mistakes) {
    mistake.offset += version_size;
    mistake.excerpt_offset += version_size;
  }
  return diagnosis;
}

bool is_other_group_payload(ProgramSet& programs, ConsumerProtocol::Payload payload, Bytes bytes) {
  const auto decodes_as = [&](bool is_assignment) {
    const auto body = body_of(is_assignment, bytes);
    return body && !verdict_on(programs, *body->message, body->version, body->bytes).error;
  };
  const bool is_assignment = payload == ConsumerProtocol::Payload::assignment;
  return lists_topics(bytes) && !decodes_as(is_assignment) && decodes_as(!is_assignment);
}

}  // namespace kparse::diagnose
