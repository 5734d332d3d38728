// SPDX-License-Identifier: MIT
// gzip through zlib, for builds without ISA-L. It accepts what gzip.cpp accepts; the offset of an error may differ.
#define ZLIB_CONST
#include <zlib.h>

#include <algorithm>
#include <array>
#include <limits>
#include <memory>
#include <new>

#include "protocol/compress/codecs.h"
#include "protocol/compress/gzip_member.h"

namespace kparse {

struct Inflate : z_stream {};
struct Deflate : z_stream {};

void InflateFree::operator()(Inflate* stream) const noexcept {
  inflateEnd(stream);
  delete stream;
}

void DeflateFree::operator()(Deflate* stream) const noexcept {
  deflateEnd(stream);
  delete stream;
}

namespace {

// zlib selects the format by the window size.
constexpr int raw_format = -MAX_WBITS, gzip_format = MAX_WBITS + 16;
constexpr std::size_t largest_zlib_buffer = std::numeric_limits<uInt>::max();

std::unique_ptr<Inflate, InflateFree> new_inflate(int format) noexcept {
  std::unique_ptr<Inflate, InflateFree> stream(new (std::nothrow) Inflate{});
  if (stream && inflateInit2(stream.get(), format) != Z_OK) stream.reset();
  return stream;
}

/// The error in a result of inflate(), which was called with room for output.
Error inflate_error(int result, std::size_t offset) noexcept {
  if (result == Z_OK || result == Z_STREAM_END) return {};
  if (result == Z_MEM_ERROR) return no_memory();
  return result == Z_BUF_ERROR ? truncated(offset, 1, 0) : corrupt(offset);
}

/// False if the input does not go on with a whole gzip header.
bool inflate_header(z_stream& stream) noexcept {
  constexpr int before_block = 128;  // a bit of data_type
  constexpr std::uint8_t reserved_flags = 0xe0;
  std::uint8_t unused = 0;
  stream.next_out = &unused;
  stream.avail_out = 0;
  bool whole = true;
  // Java ignores the reserved flags, which zlib refuses. Without them, a checksum of the header cannot be verified.
  if (const Bytes in(stream.next_in, stream.avail_in); in.size() >= 4 && (in[3] & reserved_flags) != 0) {
    const std::array<std::uint8_t, 4> start = {in[0], in[1], in[2], static_cast<std::uint8_t>(in[3] & ~reserved_flags)};
    stream.next_in = start.data();
    stream.avail_in = start.size();
    inflateValidate(&stream, 0);
    whole = inflate(&stream, Z_BLOCK) == Z_OK;
    stream.next_in = in.data() + start.size();
    stream.avail_in = static_cast<uInt>(in.size() - start.size());
  }
  whole = whole && inflate(&stream, Z_BLOCK) == Z_OK && (stream.data_type & before_block) != 0;
  inflateValidate(&stream, 1);
  stream.next_out = nullptr;
  return whole;
}

/// The deflate stream and the trailer of a member.
Error inflate_member(Bytes in, z_stream& stream, Output& out) noexcept {
  for (int result = Z_OK; result != Z_STREAM_END;) {
    if (!out.ensure(1)) return no_memory();
    const auto room = static_cast<uInt>(std::min(out.room(), largest_zlib_buffer));
    stream.next_out = out.buffer().tail();
    stream.avail_out = room;
    result = inflate(&stream, Z_NO_FLUSH);
    out.buffer().added(room - stream.avail_out);
    const std::size_t offset = in.size() - stream.avail_in;
    if (out.over()) return out.past(offset);
    if (const Error error = inflate_error(result, offset)) return error;
  }
  return {};
}

}  // namespace

Error measure_deflate(Bytes in, std::uint64_t& max_output, std::size_t& size, char* out) noexcept {
  if (in.empty() || in.size() > largest_zlib_buffer) return corrupt(0);
  const auto stream = new_inflate(raw_format);
  if (!stream) return no_memory();
  stream->next_in = in.data();
  stream->avail_in = static_cast<uInt>(in.size());
  std::array<std::uint8_t, 16384> discarded{};
  for (int result = Z_OK; result != Z_STREAM_END;) {
    stream->next_out = discarded.data();
    stream->avail_out = discarded.size();
    result = inflate(stream.get(), Z_NO_FLUSH);
    if (const Error error = inflate_error(result, result == Z_BUF_ERROR ? in.size() : 0)) return error;
    const std::size_t written = discarded.size() - stream->avail_out;
    if (written > max_output) return input_too_large(max_output, written);
    max_output -= written;
    if (out != nullptr) out = std::copy_n(discarded.begin(), written, out);
  }
  size = in.size() - stream->avail_in;
  return {};
}

Error read_gzip(Bytes in, Scratch::Impl& scratch, Output& out) noexcept {
  if (in.size() > largest_zlib_buffer) return out.past(0);
  if (!scratch.inflate) scratch.inflate = new_inflate(gzip_format);
  if (!scratch.inflate || !reserve_for_gzip(in, out)) return no_memory();
  z_stream& stream = *scratch.inflate;
  stream.next_in = in.data();
  stream.avail_in = static_cast<uInt>(in.size());
  for (bool first = true; first || stream.avail_in > smallest_gzip_member; first = false) {
    inflateReset(&stream);
    if (!inflate_header(stream)) {
      if (!first) return {};  // Java ignores what follows the last member.
      return stream.avail_in == 0 && in.size() < smallest_gzip_member
                 ? truncated(in.size(), smallest_gzip_member, in.size())
                 : corrupt(in.size() - stream.avail_in);
    }
    if (const Error error = inflate_member(in, stream, out)) return error;
  }
  return {};
}

Error write_gzip(Bytes in, Scratch::Impl& scratch, Writer& out) noexcept {
  constexpr std::size_t largest = std::numeric_limits<std::int32_t>::max();
  constexpr int memory_level = 8;  // zlib's default
  if (in.size() > largest) return input_too_large(largest, in.size());
  if (!scratch.deflate) {
    scratch.deflate.reset(new (std::nothrow) Deflate{});
    if (scratch.deflate && deflateInit2(scratch.deflate.get(), Z_BEST_SPEED, Z_DEFLATED, gzip_format, memory_level,
                                        Z_DEFAULT_STRATEGY) != Z_OK)
      scratch.deflate.reset();
  }
  if (!scratch.deflate) return no_memory();
  z_stream& stream = *scratch.deflate;
  deflateReset(&stream);
  stream.next_in = in.data();
  stream.avail_in = static_cast<uInt>(in.size());
  for (int result = Z_OK; result != Z_STREAM_END;) {
    const std::size_t before = out.size(), room = std::max<std::size_t>(64U << 10, in.size() / 8);
    stream.next_out = out.extend(room);
    if (stream.next_out == nullptr) return no_memory();
    stream.avail_out = static_cast<uInt>(room);
    result = deflate(&stream, Z_FINISH);
    if (result != Z_OK && result != Z_STREAM_END) return no_memory();
    out.truncate(before + room - stream.avail_out);
  }
  return {};
}

}  // namespace kparse
