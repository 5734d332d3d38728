// SPDX-License-Identifier: MIT
#include "kparse/framing.h"

#include <algorithm>
#include <array>
#include <initializer_list>

#include "kparse/varint.h"
#include "protocol/compress/codecs.h"

namespace kparse {
namespace {

using Part = FramingPart::Kind;

bool starts_with(Bytes bytes, std::initializer_list<std::uint8_t> prefix) noexcept {
  return bytes.size() >= prefix.size() && std::equal(prefix.begin(), prefix.end(), bytes.begin());
}

bool starts_gzip(Bytes bytes) noexcept { return starts_with(bytes, {0x1f, 0x8b}); }
bool starts_lz4(Bytes bytes) noexcept { return starts_with(bytes, {0x04, 0x22, 0x4d, 0x18}); }
bool starts_zstd(Bytes bytes) noexcept { return starts_with(bytes, {0x28, 0xb5, 0x2f, 0xfd}); }
bool starts_skippable(Bytes bytes) noexcept {
  return !bytes.empty() && (bytes[0] & 0xf0) == 0x50 && starts_with(bytes.subspan(1), {0x2a, 0x4d, 0x18});
}

/// Takes parts from the front of a payload. After the first one that does not fit, it takes nothing and returns zeros.
class PartCursor {
 public:
  PartCursor(Bytes payload, FramingVisitor& visitor) noexcept : payload_(payload), visitor_(visitor) {}

  [[nodiscard]] bool ok() const noexcept { return ok_; }
  [[nodiscard]] Bytes rest() const noexcept { return ok_ ? payload_.subspan(at_) : Bytes{}; }
  void stop() noexcept { ok_ = false; }

  void take(Part kind, std::uint64_t size, std::uint64_t value = 0) noexcept {
    if (size > rest().size()) stop();
    if (!ok_ || size == 0) return;
    visitor_.part({kind, at_, static_cast<std::size_t>(size), value});
    at_ += static_cast<std::size_t>(size);
  }

  [[nodiscard]] std::uint64_t peek_little_endian(std::size_t size) const noexcept {
    const Bytes bytes = rest();
    std::uint64_t value = 0;
    for (std::size_t i = 0; i < size && size <= bytes.size(); ++i) value |= std::uint64_t{bytes[i]} << (8 * i);
    return value;
  }

  std::uint64_t little_endian(Part kind, std::size_t size) noexcept {
    const std::uint64_t value = peek_little_endian(size);
    take(kind, size, value);
    return value;
  }

  std::uint32_t big_endian32(Part kind) noexcept {
    const std::uint32_t value = rest().size() >= 4 ? load_be<std::uint32_t>(rest().data()) : 0;
    take(kind, 4, value);
    return value;
  }

  void zero_terminated(Part kind) noexcept {
    const Bytes bytes = rest();
    take(kind, static_cast<std::size_t>(std::find(bytes.begin(), bytes.end(), 0) - bytes.begin()) + 1);
  }

  void finish() noexcept {
    ok_ = true;
    take(Part::unreadable, rest().size());
  }

 private:
  Bytes payload_;
  FramingVisitor& visitor_;
  std::size_t at_ = 0;
  bool ok_ = true;
};

Error gzip_parts(PartCursor& in, std::uint64_t max_output) noexcept {
  while (starts_gzip(in.rest())) {
    in.take(Part::gzip_magic, 2);
    in.little_endian(Part::gzip_method, 1);
    const std::uint64_t flags = in.little_endian(Part::gzip_flags, 1);
    in.little_endian(Part::gzip_modified, 4);
    in.little_endian(Part::gzip_extra_flags, 1);
    in.little_endian(Part::gzip_system, 1);
    if (flags & 0x04) in.take(Part::gzip_extra, 2 + in.peek_little_endian(2));
    if (flags & 0x08) in.zero_terminated(Part::gzip_name);
    if (flags & 0x10) in.zero_terminated(Part::gzip_comment);
    if (flags & 0x02) in.little_endian(Part::gzip_header_crc, 2);
    std::size_t size = 0;
    if (const Error error = measure_deflate(in.rest(), max_output, size))
      return error.code == Code::noMemory ? error : Error{};
    in.take(Part::data, size);
    in.little_endian(Part::gzip_crc, 4);
    in.little_endian(Part::gzip_size, 4);
  }
  return {};
}

void xerial_parts(PartCursor& in) noexcept {
  while (in.rest().size() >= 4) {
    if (starts_xerial(in.rest())) {
      in.take(Part::xerial_magic, 8);
      in.big_endian32(Part::xerial_version);
      in.big_endian32(Part::xerial_compatible);
      continue;
    }
    const std::uint32_t length = in.big_endian32(Part::xerial_block_length);
    if (length == 0) in.stop();
    in.take(Part::data, length);
  }
}

void raw_snappy_parts(PartCursor& in) noexcept {
  const Bytes block = in.rest();
  std::uint32_t size = 0;
  const std::uint8_t* const data =
      block.empty() ? nullptr : read_uvarint(block.data(), block.data() + block.size(), size);
  if (data == nullptr) return;
  in.take(Part::snappy_size, static_cast<std::size_t>(data - block.data()), size);
  in.take(Part::data, in.rest().size());
}

void lz4_parts(PartCursor& in) noexcept {
  in.little_endian(Part::lz4_magic, 4);
  const std::uint64_t flags = in.little_endian(Part::lz4_flags, 1);
  in.little_endian(Part::lz4_block_descriptor, 1);
  if (flags & 0x08) in.little_endian(Part::lz4_content_size, 8);
  if (flags & 0x01) in.little_endian(Part::lz4_dictionary, 4);
  in.little_endian(Part::lz4_header_checksum, 1);
  while (in.peek_little_endian(4) != 0) {
    in.take(Part::data, in.little_endian(Part::lz4_block_header, 4) & 0x7fff'ffff);
    if (flags & 0x10) in.little_endian(Part::lz4_block_checksum, 4);
  }
  in.take(Part::lz4_end_mark, 4);
  if (flags & 0x04) in.little_endian(Part::lz4_content_checksum, 4);
}

void zstd_frame_parts(PartCursor& in) noexcept {
  in.little_endian(Part::zstd_magic, 4);
  const std::uint64_t descriptor = in.little_endian(Part::zstd_descriptor, 1);
  const bool single_segment = (descriptor & 0x20) != 0;
  if (!single_segment) {
    const std::uint64_t encoded = in.peek_little_endian(1);
    const std::uint64_t base = std::uint64_t{1} << (10 + (encoded >> 3));
    in.take(Part::zstd_window, 1, base + base / 8 * (encoded & 7));
  }
  constexpr std::array<std::size_t, 4> dictionary_widths{0, 1, 2, 4};
  in.little_endian(Part::zstd_dictionary, dictionary_widths[descriptor & 3]);
  const std::array<std::size_t, 4> size_widths{single_segment ? 1U : 0U, 2, 4, 8};
  const std::size_t width = size_widths[descriptor >> 6];
  in.take(Part::zstd_content_size, width, in.peek_little_endian(width) + (width == 2 ? 256 : 0));
  for (bool last = false; !last && in.ok();) {
    const std::uint64_t header = in.little_endian(Part::zstd_block_header, 3);
    const bool one_repeated_byte = (header >> 1 & 3) == 1;
    last = (header & 1) != 0;
    in.take(Part::data, one_repeated_byte ? 1 : header >> 3);
  }
  if (descriptor & 0x04) in.little_endian(Part::zstd_checksum, 4);
}

void zstd_parts(PartCursor& in) noexcept {
  while (true) {
    if (starts_zstd(in.rest())) {
      zstd_frame_parts(in);
    } else if (starts_skippable(in.rest())) {
      in.little_endian(Part::zstd_skippable_magic, 4);
      in.take(Part::data, in.little_endian(Part::zstd_skippable_size, 4));
    } else {
      return;
    }
  }
}

}  // namespace

std::string_view name_of(Framing framing) noexcept {
  constexpr std::array<std::string_view, framing_count> names{"none", "unknown",   "gzip",      "xerial",
                                                              "raw",  "lz4-frame", "zstd-frame"};
  const auto index = static_cast<std::size_t>(framing);
  return index < names.size() ? names[index] : "unknown";
}

Framing framing_of(Codec codec, Bytes payload) noexcept {
  switch (codec) {
    case Codec::none:
      return Framing::none;
    case Codec::gzip:
      return starts_gzip(payload) ? Framing::gzip : Framing::unknown;
    case Codec::snappy:
      return starts_xerial(payload) ? Framing::xerial : Framing::raw;
    case Codec::lz4:
      return starts_lz4(payload) ? Framing::lz4_frame : Framing::unknown;
    case Codec::zstd:
      return starts_zstd(payload) || starts_skippable(payload) ? Framing::zstd_frame : Framing::unknown;
  }
  return Framing::unknown;
}

Error read_framing(Codec codec, Bytes payload, FramingVisitor& visitor, std::uint64_t max_output) noexcept {
  PartCursor in(payload, visitor);
  Error error;
  switch (framing_of(codec, payload)) {
    case Framing::none:
      in.take(Part::data, payload.size());
      break;
    case Framing::unknown:
      break;
    case Framing::gzip:
      error = gzip_parts(in, max_output);
      break;
    case Framing::xerial:
      xerial_parts(in);
      break;
    case Framing::raw:
      raw_snappy_parts(in);
      break;
    case Framing::lz4_frame:
      lz4_parts(in);
      break;
    case Framing::zstd_frame:
      zstd_parts(in);
      break;
  }
  in.finish();
  return error;
}

}  // namespace kparse
