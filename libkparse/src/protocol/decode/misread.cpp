// SPDX-License-Identifier: MIT
#include "protocol/decode/misread.h"

#include "kparse/walker.h"

namespace kparse {
namespace {

struct ShiftSink : Sink {
  bool shifted = false;
  void note(const Note& n) noexcept {
    // Brokers do send null records where the schema forbids it.
    const bool wrong_null = n.rule == Note::Rule::nullNotAllowed && field(n.node).type != Type::records;
    shifted = shifted || wrong_null || n.rule == Note::Rule::tagSize || n.rule == Note::Rule::tagOrder ||
              n.rule == Note::Rule::surplusBytes;
  }
};

}  // namespace

bool is_malformed(ProgramSet& programs, const Message& message, int version, Bytes body) {
  ShiftSink sink;
  const Error error = walk(programs.require(layout_for(message, version, body)), body, sink);
  return sink.shifted || error;
}

bool may_misplace_secret(ProgramSet& programs, const Message& message, int version, Bytes body) {
  return may_hold_secrets(message, body) && is_malformed(programs, message, version, body);
}

}  // namespace kparse
