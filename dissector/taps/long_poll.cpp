// SPDX-License-Identifier: GPL-2.0-or-later
// Requests that let the broker wait for data.
#include <cstddef>

#include "protocol/decode/read_fields.h"
#include "kparse/decode.h"
#include "stream/frame/long_poll.h"
#include "listeners.h"

namespace kparse::dissector {

namespace {

ProgramSet& wait_programs() {
  static ProgramSet* const programs = new ProgramSet(interest_in({}, {Mark::max_wait}));
  return *programs;
}

ProgramSet& data_programs() {
  static ProgramSet* const programs = new ProgramSet(interest_in_records());
  return *programs;
}

}  // namespace

void note_wait(const Pdu& p, Bytes body) {
  if (p.kind != Pdu::Kind::request || !may_wait(p.api_key) || !p.exchange || p.exchange->max_wait_ms >= 0) return;
  const FieldValue wait = read_field(wait_programs().require(*p.api()->request, p.version), body);
  if (wait.node != no_node) p.exchange->max_wait_ms = static_cast<std::int32_t>(wait.number);
}

bool waited_in_vain(const Pdu& p, const Body& body) {
  if (!body.message || !may_wait(p.api_key) || !p.exchange) return false;
  if (!is_empty_long_poll(p.exchange->max_wait_ms, p.latency_ns, false)) return false;  // saves walking the body
  bool empty = true;
  (void)read_fields(data_programs().require(layout_for(*body.message, body.version, body.bytes)), body.bytes,
                    [&empty](const FieldValue& records) { empty = empty && records.bytes.empty(); });
  return empty;
}

}  // namespace kparse::dissector
