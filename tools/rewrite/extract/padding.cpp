// SPDX-License-Identifier: MIT
// Sources: RFC 1952, RFC 8878, the LZ4 frame and block formats, and Snappy's format_description.txt.
// A second member or frame would be simpler, but some of Kafka's clients cannot read that.
#include "rewrite/extract/padding.h"

#include <algorithm>
#include <cstdint>
#include <vector>

namespace kparse::cli {
namespace {

void append_le(std::string& to, std::size_t value, std::size_t bytes) {
  for (; bytes > 0; --bytes, value >>= 8) to += static_cast<char>(value);
}

std::size_t take_le(Bytes& from, std::size_t bytes) {
  std::size_t value = 0;
  for (std::size_t i = bytes; i-- > 0;) value = value << 8 | from[i];
  from = from.subspan(bytes);
  return value;
}

Bytes take_front(Bytes& from, std::size_t bytes) {
  const Bytes front = from.first(bytes);
  from = from.subspan(bytes);
  return front;
}

/// With a file name in the header.
std::string pad_gzip(Bytes packed, std::size_t extra) {
  constexpr std::size_t header = 10;
  constexpr char has_name = 8;
  std::string out(text(packed));
  if (extra == 0) return out;
  out[3] = has_name;
  return out.insert(header, std::string(extra - 1, 'x') + '\0');
}

/// With empty blocks of three bytes, and a dictionary id of 0, which means none.
std::string pad_zstd(Bytes packed, std::size_t plain_size, Bytes original) {
  constexpr std::size_t header = 6;  // magic number, descriptor, window
  const bool sized = original.size() > 4 && (original[4] & 0xe0) != 0;
  const bool single_segment = sized && plain_size < 0x10100;
  const std::size_t size_bytes = !sized ? 0 : !single_segment ? 4 : plain_size < 0x100 ? 1 : 2;
  const std::size_t least = packed.size() + size_bytes - (single_segment ? 1 : 0);
  if (least > original.size()) return {};
  const std::size_t extra = original.size() - least;
  std::string out(text(packed.first(4)));
  out += static_cast<char>(size_bytes / 2 << 6 | (single_segment ? 0x20U : 0U) | extra % 3);
  if (!single_segment) out += static_cast<char>(packed[5]);
  out.append(extra % 3, '\0');
  append_le(out, plain_size - (size_bytes == 2 ? 0x100 : 0), size_bytes);
  out.append(extra - extra % 3, '\0');
  return out.append(text(packed.subspan(header)));
}

/// Rewrites one raw Snappy block with literals in place of copies, and with wider length fields.
class SnappyPadder {
 public:
  SnappyPadder(Bytes& plain, std::size_t& extra) : plain_(plain), extra_(extra) {}

  std::string pad(Bytes block) {
    do out_ += static_cast<char>(block[0]);
    while (take_le(block, 1) >= 0x80);
    while (!block.empty()) {
      const Bytes element = block;
      const std::size_t tag = take_le(block, 1), kind = tag & 3, n = tag >> 2;
      if (kind == 0) {
        const std::size_t length = 1 + (n < 60 ? n : take_le(block, n - 59));
        block = block.subspan(length);
        extra_ += element.size() - block.size();
        literal(length);
      } else {
        const std::size_t offset = take_le(block, kind == 3 ? 4 : kind) | (kind == 1 ? tag >> 5 << 8 : 0);
        copy(element.first(element.size() - block.size()), offset, kind == 1 ? 4 + (n & 7) : 1 + n);
      }
    }
    return out_;
  }

 private:
  static std::size_t least_width(std::size_t length) {
    std::size_t width = 0;
    while (length > 60 && (length - 1) >> 8 * width != 0) ++width;
    return width;
  }

  /// Takes its whole size from extra_.
  void literal(std::size_t length, std::size_t reserved = 0) {
    const std::size_t room = extra_ - reserved - 1 - length;
    // A single byte would be hard to place later.
    const std::size_t width = std::max(least_width(length), room == 5 ? 3 : std::min<std::size_t>(room, 4));
    out_ += static_cast<char>((width == 0 ? length - 1 : 59 + width) << 2);
    append_le(out_, length - 1, width);
    out_ += text(take_front(plain_, length));
    extra_ -= 1 + width + length;
  }

  void copy(Bytes element, std::size_t offset, std::size_t length) {
    constexpr std::size_t copy_size = 3;
    const std::size_t room = extra_ + element.size();
    if (extra_ == 0 || offset > 0xffff) {
      out_ += text(element);
      plain_ = plain_.subspan(length);
      return;
    }
    extra_ = room;
    if (1 + least_width(length) + length <= room) return literal(length);
    if (room >= copy_size + 2) {
      const std::size_t front = std::min<std::size_t>(room - copy_size - 1, 60);
      literal(front, copy_size);
      length -= front;
    }
    out_ += static_cast<char>((length - 1) << 2 | 2);
    append_le(out_, offset, 2);
    plain_ = plain_.subspan(length);
    extra_ -= copy_size;
  }

  Bytes& plain_;
  std::size_t& extra_;
  std::string out_;
};

std::string pad_snappy(Bytes packed, Bytes plain, std::size_t extra) {
  if (!text(packed).starts_with("\x82SNAPPY")) return SnappyPadder(plain, extra).pad(packed);
  std::string out(text(take_front(packed, 16)));
  while (!packed.empty()) {
    const auto size = load_be<std::uint32_t>(take_front(packed, 4).data());
    const std::string block = SnappyPadder(plain, extra).pad(take_front(packed, size));
    for (int shift = 24; shift >= 0; shift -= 8) out += static_cast<char>(block.size() >> shift);
    out += block;
  }
  return out;
}

/// The last one of a block has no match.
struct Lz4Sequence {
  static constexpr std::size_t least_match = 4;
  std::size_t literals = 0, offset = 0, match = 0;

  [[nodiscard]] std::size_t size() const noexcept {
    const auto more = [](std::size_t n) { return n < 15 ? 0 : 1 + (n - 15) / 255; };
    return 1 + more(literals) + literals + (match == 0 ? 0 : 2 + more(match - least_match));
  }
};

Lz4Sequence take_lz4_sequence(Bytes& block) {
  const auto length = [&block](std::size_t n) {
    for (std::size_t more = n == 15 ? 255 : 0; more == 255; n += more) more = take_le(block, 1);
    return n;
  };
  const std::size_t token = take_le(block, 1);
  Lz4Sequence s{.literals = length(token >> 4)};
  block = block.subspan(s.literals);
  if (block.empty()) return s;
  s.offset = take_le(block, 2);
  s.match = Lz4Sequence::least_match + length(token & 15);
  return s;
}

void append_lz4_sequence(std::string& to, const Lz4Sequence& s, Bytes& plain) {
  const auto more = [&to](std::size_t n) {
    if (n >= 15) to.append((n - 15) / 255, '\xff').push_back(static_cast<char>((n - 15) % 255));
  };
  const std::size_t match = s.match == 0 ? 0 : s.match - Lz4Sequence::least_match;
  to += static_cast<char>(std::min<std::size_t>(s.literals, 15) << 4 | std::min<std::size_t>(match, 15));
  more(s.literals);
  to += text(take_front(plain, s.literals + s.match).first(s.literals));
  if (s.match == 0) return;
  append_le(to, s.offset, 2);
  more(match);
}

/// Turns the start of a match into literals. `left`: the block's plain bytes from the sequence on.
Lz4Sequence shorten_match(const Lz4Sequence& s, std::size_t left, std::size_t extra) {
  constexpr std::size_t end_margin = 12;  // No match may begin in the last bytes of a block.
  std::size_t moved = std::min({s.match - Lz4Sequence::least_match, left - s.literals - end_margin, extra + 1});
  for (;; --moved) {
    const Lz4Sequence longer{s.literals + moved, s.offset, s.match - moved};
    if (longer.size() <= s.size() + extra) return longer;
  }
}

std::string pad_lz4_block(Bytes block, Bytes plain, std::size_t& extra) {
  std::string out;
  Lz4Sequence s = take_lz4_sequence(block);
  while (s.match != 0) {
    const Lz4Sequence next = take_lz4_sequence(block);
    const Lz4Sequence joined{s.literals + s.match + next.literals, next.offset, next.match};
    const std::size_t both = s.size() + next.size();
    if (extra > 0 && joined.size() <= both + extra) {
      extra = both + extra - joined.size();
      s = joined;
      continue;
    }
    const Lz4Sequence longer = shorten_match(s, plain.size(), extra);
    extra = s.size() + extra - longer.size();
    append_lz4_sequence(out, longer, plain);
    s = next;
  }
  append_lz4_sequence(out, s, plain);
  return out;
}

/// With literals in place of matches, and with blocks that are stored uncompressed.
std::string pad_lz4(Bytes packed, Bytes plain, std::size_t extra) {
  constexpr std::size_t header = 7, block_size = 64U << 10, stored = std::size_t{1} << 31;
  std::string out(text(take_front(packed, header)));
  while (const std::size_t size = take_le(packed, 4)) {
    const Bytes block = take_front(packed, size & ~stored);
    Bytes content = take_front(plain, std::min(plain.size(), block_size));
    if ((size & stored) == 0 && content.size() > block.size() + extra) {
      const std::string padded = pad_lz4_block(block, content, extra);
      append_le(out, padded.size(), 4);
      out += padded;
      continue;
    }
    extra = block.size() + extra - content.size();
    // Each further block takes four bytes, as each checksum of the original did.
    for (; plain.empty() && extra >= 4 && content.size() > 1; extra -= 4) {
      append_le(out, stored | 1, 4);
      out += text(take_front(content, 1));
    }
    append_le(out, stored | content.size(), 4);
    out += text(content);
  }
  return out.append(4, '\0');
}

}  // namespace

std::optional<std::string> pad_compressed(Codec codec, Bytes packed, Bytes plain, Bytes original) {
  if (packed.size() > original.size()) return std::nullopt;
  const std::size_t extra = original.size() - packed.size();
  std::string out;
  if (codec == Codec::gzip) out = pad_gzip(packed, extra);
  if (codec == Codec::snappy) out = pad_snappy(packed, plain, extra);
  if (codec == Codec::lz4) out = pad_lz4(packed, plain, extra);
  if (codec == Codec::zstd) out = pad_zstd(packed, plain.size(), original);
  if (out.size() != original.size()) return std::nullopt;
  return out;
}

}  // namespace kparse::cli
