// SPDX-License-Identifier: MIT
// The parts of `kparse extract --redact` that read bytes: padding, PROXY and TLS headers, greetings, packets and
// comments.
#include <algorithm>
#include <optional>
#include <string>
#include <vector>

#include "capture/net/decoder.h"
#include "input.h"
#include "rewrite/extract/envelope.h"
#include "rewrite/extract/packet_redactor.h"
#include "rewrite/extract/padding.h"
#include "stream/frame/greeting.h"
#include "targets.h"

namespace kparse::fuzz {
namespace {

void padded_data_decompresses(Input in) {
  static Scratch scratch;
  const auto codec = static_cast<Codec>(1 + in.u8() % 4);
  const std::uint8_t flags = in.u8();
  const std::size_t extra = in.u32() % (std::size_t{4} << (flags >> 4));
  Writer plain, packed;
  while (!in.done() && plain.size() < 200'000) {
    plain.bytes(in.take(in.u8() % 80));
    plain.text(std::string(std::size_t{in.u8()} << (flags & 4) * 2, 'x'));
  }
  KPARSE_HOLDS(!compress(codec, plain.view(), scratch, packed, {.xerial = (flags & 1) != 0}));
  const std::vector<std::uint8_t> original(packed.size() + extra, (flags & 2) != 0 ? 0x20 : 0);
  const std::optional<std::string> padded = cli::pad_compressed(codec, packed.view(), plain.view(), original);
  if (!padded) return;
  KPARSE_HOLDS(padded->size() == original.size());
  const Decompressed back =
      decompress(codec, {reinterpret_cast<const std::uint8_t*>(padded->data()), padded->size()}, scratch);
  KPARSE_HOLDS(!back.error && std::ranges::equal(back.data, plain.view()));
}

void envelopes_stay_in_their_stream(Input in) {
  constexpr std::size_t longest_hello = 100;
  const std::uint8_t flags = in.u8();
  cli::Pseudonyms names(true);
  const cli::TlsHellos hellos{static_cast<std::uint16_t>(0x0301 + flags % 4), 0x1301, (flags & 4) != 0, true};
  std::uint64_t end = 0;
  cli::EnvelopeReader reader(hellos, (flags & 8) != 0 ? &names : nullptr, [&end](std::uint64_t offset, Bytes kept) {
    KPARSE_HOLDS(offset <= end && offset + kept.size() <= end + longest_hello);
  });
  while (!in.done()) {
    const std::uint8_t size = in.u8();
    const Bytes piece = in.take(size);
    end += piece.size() + (size == 7 ? 1 : 0);
    reader.data(end - piece.size(), Copy(piece));
  }
}

/// Every start of a whole greeting is a cut one, and letters in its private parts leave it whole.
void greetings_keep_their_outline(Bytes bytes) {
  for (const auto read : {read_greeting, read_greeting_reply}) {
    const Greeting greeting = read(bytes);
    KPARSE_HOLDS(greeting.length <= bytes.size());
    if (greeting.state != Greeting::State::whole) continue;
    KPARSE_HOLDS(read(Copy(bytes.first(bytes.back() % greeting.length))).state == Greeting::State::cut);
    std::vector<std::uint8_t> copy(bytes.begin(), bytes.end());
    for (const auto [at, size] : greeting.private_parts) std::fill_n(copy.data() + at, size, cli::filling);
    const Greeting outline = read(copy);
    KPARSE_HOLDS(outline.state == Greeting::State::whole && outline.length == greeting.length);
  }
}

void packets_keep_their_segment(Input in) {
  constexpr std::uint16_t link_types[] = {0, 1, 9, 101, 108, 113, 228, 276};
  const std::uint8_t flags = in.u8();
  const Copy bytes(in.rest());
  capture::Packet packet;
  packet.data = bytes;
  packet.wire_length = static_cast<std::uint32_t>(packet.data.size() + (flags >> 4));
  packet.link_type = link_types[flags % 8];
  cli::Pseudonyms names(true);
  (void)cli::redact_comment(text(packet.data), &names);
  capture::Decoder decoder, copy_decoder;
  capture::Segment before, after;
  if (decoder.decode(packet, before) != capture::Decoded::tcp) return;
  const std::vector<std::uint8_t> payload(before.payload.size(), 'x');
  std::vector<std::uint8_t> copy;
  cli::redact_packet(packet, before, payload, (flags & 8) != 0 ? &names : nullptr, copy);
  packet.link_type = cli::link_type_of_copy(packet, before);
  packet.data = copy;
  packet.wire_length = static_cast<std::uint32_t>(copy.size() + (flags >> 4));
  KPARSE_HOLDS(copy_decoder.decode(packet, after) == capture::Decoded::tcp);
  KPARSE_HOLDS(after.seq == before.seq && after.flags == before.flags && after.wire_payload == before.wire_payload);
  KPARSE_HOLDS(std::ranges::equal(after.payload, payload));
}

}  // namespace

void redaction(Bytes bytes) {
  greetings_keep_their_outline(bytes);
  Input in(bytes);
  const int part = in.u8() % 3;
  if (part == 0) padded_data_decompresses(in);
  if (part == 1) envelopes_stay_in_their_stream(in);
  if (part == 2) packets_keep_their_segment(in);
}

}  // namespace kparse::fuzz
