// SPDX-License-Identifier: GPL-2.0-or-later
#include "facts.h"

#include <bitset>
#include <utility>

#include "kparse/api_key.h"
#include "kparse/node.h"

namespace kparse::dissector {

namespace {

struct FactSink : Sink {
  Facts facts;
  unsigned groups = 0;

  void integer(NodeId n, std::int64_t v, Bytes) noexcept {
    if (n == node::find_coordinator_request::key_type && v != 0) groups += 2;  // The keys are not groups.
  }
  void string(NodeId n, std::string_view v, Bytes) noexcept {
    if (field(n).mark == Mark::group || n == node::find_coordinator_request::key ||
        n == node::find_coordinator_request::coordinator_keys) {
      facts.group = v;
      ++groups;
    }
    switch (field(n).mark) {
      case Mark::protocol_type: facts.protocol_type = v; break;
      case Mark::protocol_name: facts.protocol_name = v; break;
      case Mark::mechanism: facts.mechanism = v; break;
      default: break;
    }
  }
  void bytes(NodeId n, Bytes v, Bytes) noexcept {
    if (n == node::envelope_request::request_data) facts.inner_request = v;
  }
};

ProgramSet& programs() {
  static ProgramSet* programs = [] {
    Interest wanted = Interest::nothing();
    for (Mark m : {Mark::protocol_type, Mark::protocol_name, Mark::mechanism, Mark::group}) wanted.add(m);
    wanted.add(node::find_coordinator_request::key);
    wanted.add(node::find_coordinator_request::key_type);
    wanted.add(node::find_coordinator_request::coordinator_keys);
    wanted.add(node::envelope_request::request_data);
    return new ProgramSet(std::move(wanted));
  }();
  return *programs;
}

}  // namespace

bool tells_facts(int api_key) noexcept {
  static const std::bitset<256> tells = [] {
    std::bitset<256> keys;
    for (const int key : {api_key::find_coordinator, api_key::sasl_handshake, api_key::envelope}) keys[static_cast<std::size_t>(key)] = true;
    for (const Api& api : apis())
      if (api.request && api.key < 256 && names_group(*api.request, api.request->versions.hi)) keys[static_cast<std::size_t>(api.key)] = true;
    return keys;
  }();
  return api_key >= 0 && api_key < 256 && tells[static_cast<std::size_t>(api_key)];
}

bool names_group(const Message& message, int version) noexcept {
  for (int n = message.root; n <= message.root + field(message.root).below; ++n) {
    const Field& f = field(static_cast<NodeId>(n));
    if (f.mark == Mark::group && f.versions.has(version)) return true;
  }
  return false;
}

Facts facts_of(const Message& message, int version, Bytes body) {
  FactSink sink;
  throw_if_no_memory(walk(programs(), layout_for(message, version, body), body, sink));
  if (sink.groups != 1) sink.facts.group = {};
  return sink.facts;
}

}  // namespace kparse::dissector
