// SPDX-License-Identifier: MIT
// Which layout a body has, where one version number had several.
#include <algorithm>
#include <bitset>
#include <new>

#include "protocol/decode/fit.h"
#include "protocol/decode/thread_programs.h"
#include "kparse/api_key.h"
#include "kparse/decode.h"

namespace kparse {
namespace {

/// Hears only whether the walk ends at the body's end.
struct Fit : Sink {
  bool surplus = false;
  void note(const Note& n) noexcept { surplus = surplus || n.rule == Note::Rule::surplusBytes; }
};

/// Brokers of 0.9 answer a failed Produce or Fetch of version 1 as if it had been version 0.
bool answered_as_version_0(const Message& m, int version) noexcept {
  return version == 1 && m.kind == Kind::response && (m.api_key == api_key::produce || m.api_key == api_key::fetch);
}

/// Looked up by the root row: most messages have none.
bool has_alternatives(const Message& m) noexcept {
  static const auto known = []() __attribute__((noinline)) {
    std::bitset<no_node> bits;
    for (const AltLayout& alt : alt_layouts())
      if (const Message* of = find_message(alt.message); of) bits[of->root] = true;
    return bits;
  }
  ();
  return known[m.root];
}

[[gnu::noinline]] Layout layout_that_fits(const Message& m, int version, Bytes body) noexcept try {
  Layout newest{.message = &m, .version = version};
  const bool old_broker = answered_as_version_0(m, version);
  ProgramSet& programs = thread_programs<Interest::nothing>();
  if (fits_exactly(programs.get(m, version), body)) return newest;
  if (old_broker) {
    if (!fits_exactly(programs.get(m, 0), body)) return newest;
    return {.message = &m,
            .version = 0,
            .differs = true,
            .note = {.rule = Note::Rule::otherVersion, .node = m.root, .have = 0, .need = 1}};
  }
  for (const AltLayout& alt : alt_layouts()) {
    if (alt.version != version || alt.message != m.name || !fits_exactly(programs.get_alt(alt), body)) continue;
    return {.message = &m,
            .version = version,
            .alt = &alt,
            .differs = true,
            .note = {.rule = Note::Rule::altLayout, .node = m.root}};
  }
  return newest;
} catch (const std::bad_alloc&) {
  return {.message = &m, .version = version, .no_memory = true};
}

/// Whether the topics of a Produce request can start at `at`: none and nothing after them, or fewer than 65536 of which
/// the first has a name of under 256 bytes. Unlike a walk, this gives the same result for a truncated request.
bool topics_start_at(Bytes body, std::size_t at) noexcept {
  if (body.size() < at + 4) return false;
  const auto count = load_be<std::uint32_t>(body.data() + at);
  if (body.size() == at + 4) return count == 0;
  return count > 0 && count <= 0xffff && body[at + 4] == 0;
}

}  // namespace

bool fits_exactly(const Program& program, Bytes body) {
  throw_if_no_memory(program.error());
  Fit fit;
  return !walk(program, body, fit) && !fit.surplus;
}

Layout layout_for(const Message& m, int version, Bytes body) noexcept {
  if (answered_as_version_0(m, version) || has_alternatives(m)) return layout_that_fits(m, version, body);
  return {.message = &m, .version = version};
}

int draft_body_version(const Message& m, int version, Bytes body) noexcept {
  constexpr std::size_t acks_and_timeout = 6;
  if (version != 3 || m.api_key != api_key::produce || m.kind != Kind::request) return version;
  if (!topics_start_at(body, acks_and_timeout)) return version;
  const auto id_length = static_cast<std::size_t>(std::max<int>(load_be<std::int16_t>(body.data()), 0));
  return topics_start_at(body, 2 + id_length + acks_and_timeout) ? version : 2;
}

}  // namespace kparse
