// SPDX-License-Identifier: GPL-2.0-or-later
// The Wireshark plugin's own parsers.
#include <cstring>

#include "content_type.h"
#include "input.h"
#include "segment_search.h"
#include "targets.h"

namespace kparse::fuzz {

void plugin(Bytes input) {
  Input in(input);
  const std::uint8_t how = in.u8();
  const Copy copy(in.rest());
  const Bytes bytes = copy;

  // Zeros, so that mutations find the addresses and ports easily.
  constexpr std::uint8_t zeros[16] = {};
  const Bytes address = Bytes(zeros).first((how & 1) != 0 ? 16 : 4);
  const std::size_t wire_size = bytes.size() + (how >> 3);
  if (const auto found = dissector::find_segment(bytes, wire_size, {address, address, 0, 0}))
    KPARSE_HOLDS(found->payload_at <= bytes.size() && found->payload_at + found->payload_size <= wire_size);

  const dissector::ContentType type = dissector::parse_content_type(text(bytes));
  KPARSE_HOLDS(std::strlen(type.media_type.data()) <= bytes.size() && type.message_type.size() <= bytes.size());

  const Bytes payload = dissector::without_schema_prefix(bytes, static_cast<dissector::ValueFormat>(how >> 1 & 3));
  KPARSE_HOLDS(payload.empty() || (payload.size() <= bytes.size() && &payload.back() == &bytes.back()));
}

}  // namespace kparse::fuzz
