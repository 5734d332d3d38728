// SPDX-License-Identifier: MIT
#include "decode/misread.h"

#include "kparse/walker.h"
#include "schema/secret_names.h"

namespace kparse {
namespace {

struct ShiftSink : Sink {
  bool shifted = false;
  void note(const Note& n) noexcept {
    shifted = shifted || n.rule == Note::Rule::tagSize || n.rule == Note::Rule::tagOrder ||
              (n.rule == Note::Rule::surplusBytes && n.have > harmless_surplus_bytes);
  }
};

}  // namespace

bool may_misplace_secret(ProgramSet& programs, const Message& message, int version, Bytes body) {
  if (!may_hold_secrets(message, body)) return false;
  ShiftSink sink;
  const Error error = walk(programs.require(layout_for(message, version, body)), body, sink);
  return sink.shifted || error;
}

}  // namespace kparse
