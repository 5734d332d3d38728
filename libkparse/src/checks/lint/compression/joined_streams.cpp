// SPDX-License-Identifier: MIT
#include "checks/lint/compression/joined_streams.h"

#include <algorithm>

#include "kparse/error.h"
#include "kparse/framing.h"
#include "protocol/compress/xxh32.h"

namespace kparse::lint {
namespace {

/// The last trailer states the size of the last member only. Earlier members escape that test if they are empty.
bool may_have_members(const Batch& batch) noexcept {
  constexpr std::size_t header = 10, trailer = 8, smallest_member = header + 2 + trailer;
  const Bytes in = batch.payload;
  if (in.size() < 2 * smallest_member) return false;
  const bool starts_empty = in[header] == 0x03 && in[header + 1] == 0;
  return starts_empty || load_le32(&in[in.size() - 4]) != static_cast<std::uint32_t>(batch.uncompressed);
}

bool may_have_xerial_streams(const Batch& batch) noexcept {
  constexpr std::size_t header = 16;
  const Bytes in = batch.payload;
  return batch.xerial && in.size() >= 2 * header && load_be<std::uint32_t>(&in[header]) != in.size() - header - 4;
}

/// False for a frame of one block, without checksums, that fills the payload.
bool may_have_bytes_after_lz4(Bytes in) noexcept {
  constexpr std::size_t smallest_frame = 11, flags_at = 4, block_header = 4, end_mark = 4;
  if (in.size() <= smallest_frame) return false;
  const std::size_t header = (in[flags_at] & 0x08) != 0 ? 15 : 7;
  if (in.size() < header + block_header) return false;
  const std::size_t block = load_le32(&in[header]) & 0x7fff'ffff;
  return block == 0 || header + block_header + block + end_mark < in.size();
}

struct StreamCounter final : FramingVisitor {
  std::int32_t streams = 0;
  std::size_t end = 0;  ///< Of the last part that was readable.
  std::int32_t gzip_members = 0;
  bool has_old_version = false, ends_in_length = false;

  void part(const FramingPart& p) noexcept override {
    using Kind = FramingPart::Kind;
    if (p.kind == Kind::unreadable) return;
    end = p.offset + p.size;
    ends_in_length = p.kind == Kind::xerial_block_length;
    if (p.kind == Kind::xerial_magic || p.kind == Kind::lz4_end_mark) ++streams;
    if (p.kind == Kind::gzip_size) ++gzip_members;
    if (p.kind == Kind::gzip_size && p.value > 0) streams = gzip_members;
    if (p.kind == Kind::xerial_version && streams > 1 && static_cast<std::int32_t>(p.value) < 1) has_old_version = true;
  }
};

}  // namespace

Streams find_streams(const Batch& batch) {
  const bool possible = batch.codec == Codec::gzip ? may_have_members(batch)
                        : batch.codec == Codec::snappy
                            ? may_have_xerial_streams(batch)
                            : batch.codec == Codec::lz4 && may_have_bytes_after_lz4(batch.payload);
  if (!possible) return {};
  StreamCounter counter;
  throw_if_no_memory(read_framing(batch.codec, batch.payload, counter, batch.uncompressed));
  Bytes rest = batch.payload.subspan(counter.end);
  const bool has_ended = batch.codec != Codec::gzip && counter.streams > 0 && !counter.ends_in_length;
  const std::size_t stray_bytes = has_ended ? rest.size() : 0;
  // read_framing() stops after one LZ4 frame.
  for (std::int32_t before = 0; batch.codec == Codec::lz4 && counter.streams > before && !rest.empty();) {
    before = counter.streams;
    counter.end = 0;
    throw_if_no_memory(read_framing(batch.codec, rest, counter));
    rest = rest.subspan(counter.end);
  }
  return {
      .count = std::max(counter.streams, 1), .stray_bytes = stray_bytes, .has_old_version = counter.has_old_version};
}

}  // namespace kparse::lint
