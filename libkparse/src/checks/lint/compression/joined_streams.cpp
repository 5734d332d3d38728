// SPDX-License-Identifier: MIT
#include "checks/lint/compression/joined_streams.h"

#include <algorithm>

#include "checks/lint/records/batch_rule.h"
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

/// False if too few bytes follow the first block.
bool may_have_lz4_frames(Bytes in) noexcept {
  constexpr std::size_t smallest_frame = 11, flags_at = 4;
  if (in.size() < 2 * smallest_frame) return false;
  const std::size_t header = (in[flags_at] & 0x08) != 0 ? 15 : 7;
  return header + 4 + (load_le32(&in[header]) & 0x7fff'ffff) + smallest_frame <= in.size();
}

struct StreamCounter final : FramingVisitor {
  std::int32_t streams = 0;
  std::size_t end = 0;  ///< Of the last part that was readable.

  void part(const FramingPart& p) noexcept override {
    using Kind = FramingPart::Kind;
    if (p.kind == Kind::gzip_size || p.kind == Kind::xerial_magic || p.kind == Kind::lz4_end_mark) ++streams;
    if (p.kind != Kind::unreadable) end = p.offset + p.size;
  }
};

}  // namespace

std::size_t stray_xerial_bytes(const Batch& batch) noexcept {
  constexpr std::size_t header = 16, length_field = 4;
  if (batch.codec != Codec::snappy || !batch.xerial || batch.payload.size() < header || !sound(batch)) return 0;
  Bytes rest = batch.payload.subspan(header);
  while (rest.size() >= length_field) {
    const std::size_t size = load_be<std::uint32_t>(rest.data());
    if (size > rest.size() - length_field) return 0;  // Another stream begins.
    rest = rest.subspan(length_field + size);
  }
  return rest.size();
}

std::int32_t count_streams(const Batch& batch) {
  const bool possible = batch.codec == Codec::gzip ? may_have_members(batch)
                        : batch.codec == Codec::snappy
                            ? may_have_xerial_streams(batch)
                            : batch.codec == Codec::lz4 && may_have_lz4_frames(batch.payload);
  if (!possible || !sound(batch)) return 1;
  StreamCounter counter;
  Bytes rest = batch.payload;
  // read_framing() stops after one LZ4 frame.
  for (std::int32_t before = -1; counter.streams > before && !rest.empty(); rest = rest.subspan(counter.end)) {
    if (before >= 0 && batch.codec != Codec::lz4) break;
    before = counter.streams;
    counter.end = 0;
    throw_if_no_memory(read_framing(batch.codec, rest, counter, batch.uncompressed));
  }
  return std::max(counter.streams, 1);
}

}  // namespace kparse::lint
