// SPDX-License-Identifier: MIT
// RFC 1952 as java.util.zip.GZIPInputStream reads it.
// ISA-L is 1.7 times as fast as zlib, but the portable builds lack it and use gzip_zlib.cpp.
#include <isa-l/igzip_lib.h>

#include <algorithm>
#include <array>
#include <limits>
#include <new>

#include "protocol/compress/codecs.h"
#include "protocol/compress/gzip_member.h"

namespace kparse {

struct Inflate : inflate_state {};

void InflateFree::operator()(Inflate* i) const noexcept { delete i; }

namespace {

/// False: no (whole) gzip header.
bool read_header(inflate_state& state) noexcept {
  isal_gzip_header header;
  isal_gzip_header_init(&header);
  return isal_read_gzip_header(&state, &header) == ISAL_DECOMP_OK;
}

/// The deflate stream and the trailer of one member, whose header is read.
Error read_member(Bytes in, inflate_state& state, Output& out) noexcept {
  while (state.block_state != ISAL_BLOCK_FINISH) {
    if (!out.ensure(1)) return no_memory();
    const auto room =
        static_cast<std::uint32_t>(std::min<std::size_t>(out.room(), std::numeric_limits<std::uint32_t>::max()));
    state.next_out = out.buffer().tail();
    state.avail_out = room;
    const int answer = isal_inflate(&state);
    // ISA-L moves past a match before it checks the distance, and those bytes still hold an earlier output.
    constexpr std::uint32_t longest_match = 258;
    const bool has_unwritten = answer == ISAL_INVALID_LOOKBACK || answer == ISAL_INVALID_SYMBOL;
    const std::uint32_t passed = room - state.avail_out;
    out.buffer().added(has_unwritten ? passed - std::min(passed, longest_match) : passed);
    // After an error ISA-L may hand back more bytes than it was given.
    const std::size_t offset = in.size() - std::min<std::size_t>(state.avail_in, in.size());
    if (out.over()) return out.past(offset);
    if (answer != ISAL_DECOMP_OK) return corrupt(offset);
    const bool starved = state.avail_in == 0 && state.avail_out > 0;
    if (state.block_state != ISAL_BLOCK_FINISH && starved) return truncated(offset, 1, 0);
  }
  return {};
}

}  // namespace

Error measure_deflate(Bytes in, std::uint64_t& max_output, std::size_t& size, char* out) noexcept {
  if (in.empty() || in.size() > std::numeric_limits<std::uint32_t>::max()) return corrupt(0);
  const std::unique_ptr<inflate_state> state(new (std::nothrow) inflate_state);
  if (!state) return no_memory();
  isal_inflate_init(state.get());
  state->next_in = const_cast<std::uint8_t*>(in.data());
  state->avail_in = static_cast<std::uint32_t>(in.size());
  std::array<std::uint8_t, 16384> discarded;
  while (state->block_state != ISAL_BLOCK_FINISH) {
    state->next_out = discarded.data();
    state->avail_out = discarded.size();
    if (isal_inflate(state.get()) != ISAL_DECOMP_OK) return corrupt(0);
    const std::size_t written = discarded.size() - state->avail_out;
    if (written > max_output) return input_too_large(max_output, written);
    max_output -= written;
    if (out != nullptr) out = std::copy_n(discarded.begin(), written, out);
    const bool starved = state->avail_in == 0 && state->avail_out > 0;
    if (state->block_state != ISAL_BLOCK_FINISH && starved) return truncated(in.size(), 1, 0);
  }
  // ISA-L reads ahead into a buffer of bits.
  size = in.size() - state->avail_in - static_cast<std::size_t>(state->read_in_length / 8);
  return {};
}

Error read_gzip(Bytes in, Scratch::Impl& scratch, Output& out) noexcept {
  if (in.size() > std::numeric_limits<std::uint32_t>::max()) return out.past(0);
  if (!scratch.inflate) {
    scratch.inflate.reset(new (std::nothrow) Inflate);
    if (!scratch.inflate) return no_memory();
    isal_inflate_init(scratch.inflate.get());
  }
  inflate_state& state = *scratch.inflate;

  if (!reserve_for_gzip(in, out)) return no_memory();
  for (std::size_t at = 0;;) {
    isal_inflate_reset(&state);
    state.crc_flag = ISAL_GZIP_NO_HDR_VER;
    state.next_in = const_cast<std::uint8_t*>(in.data()) + at;
    state.avail_in = static_cast<std::uint32_t>(in.size() - at);
    if (!read_header(state)) {
      if (at > 0) return {};  // what follows the last member is nobody's business
      const bool short_one = state.avail_in == 0 && in.size() < smallest_gzip_member;
      return short_one ? truncated(in.size(), smallest_gzip_member, in.size()) : corrupt(in.size() - state.avail_in);
    }
    if (const Error e = read_member(in, state, out)) return e;
    at = in.size() - state.avail_in;
    if (in.size() - at <= smallest_gzip_member) return {};
  }
}

}  // namespace kparse
