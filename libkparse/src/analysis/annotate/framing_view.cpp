// SPDX-License-Identifier: MIT
#include "analysis/annotate/framing_view.h"

#include <new>
#include <string_view>

#include "base/support/format.h"
#include "kparse/framing.h"
#include "kparse/varint.h"

namespace kparse::analysis {
namespace {

using Part = FramingPart::Kind;

struct PartLabel {
  enum class Shows : std::uint8_t { name, number, bits };
  std::string_view name;
  Shows shows = Shows::name;
};

PartLabel label_of_part(Part kind) noexcept {
  using enum PartLabel::Shows;
  switch (kind) {
    case Part::data:
      return {"compressed data"};
    case Part::unreadable:
      return {"not decoded"};
    case Part::gzip_magic:
    case Part::xerial_magic:
    case Part::lz4_magic:
    case Part::zstd_magic:
      return {"magic number"};
    case Part::gzip_method:
      return {"method", number};
    case Part::gzip_flags:
    case Part::lz4_flags:
      return {"flags", bits};
    case Part::gzip_modified:
      return {"modificationTime", number};
    case Part::gzip_extra_flags:
      return {"extraFlags", bits};
    case Part::gzip_system:
      return {"operatingSystem", number};
    case Part::gzip_extra:
      return {"extra field"};
    case Part::gzip_name:
      return {"file name"};
    case Part::gzip_comment:
      return {"comment"};
    case Part::gzip_header_crc:
    case Part::lz4_header_checksum:
      return {"header checksum"};
    case Part::gzip_crc:
    case Part::lz4_content_checksum:
    case Part::zstd_checksum:
      return {"content checksum"};
    case Part::gzip_size:
    case Part::snappy_size:
    case Part::lz4_content_size:
    case Part::zstd_content_size:
      return {"uncompressedLength", number};
    case Part::xerial_version:
      return {"version", number};
    case Part::xerial_compatible:
      return {"compatibleVersion", number};
    case Part::xerial_block_length:
      return {"blockLength", number};
    case Part::lz4_block_descriptor:
      return {"blockDescriptor", bits};
    case Part::lz4_dictionary:
    case Part::zstd_dictionary:
      return {"dictionaryId", number};
    case Part::lz4_block_header:
    case Part::zstd_block_header:
      return {"blockHeader", bits};
    case Part::lz4_block_checksum:
      return {"block checksum"};
    case Part::lz4_end_mark:
      return {"end mark"};
    case Part::zstd_descriptor:
      return {"frameDescriptor", bits};
    case Part::zstd_window:
      return {"windowSize", number};
    case Part::zstd_skippable_magic:
      return {"magic number of a skippable frame"};
    case Part::zstd_skippable_size:
      return {"frameSize", number};
  }
  return {};
}

class PartRows final : public FramingVisitor {
 public:
  PartRows(HexRows& rows, Bytes payload, std::size_t depth, CompressedData data)
      : rows_(rows), payload_(payload), depth_(depth), data_(data) {}

  void part(const FramingPart& part) noexcept override {
    try {
      if (!ended_ && !no_memory_) write(part);
    } catch (const std::bad_alloc&) {
      no_memory_ = true;
    }
  }
  [[nodiscard]] bool no_memory() const noexcept { return no_memory_; }

 private:
  void write(const FramingPart& part) {
    const Bytes own = payload_.subspan(part.offset, part.size);
    const auto [name, shows] = label_of_part(part.kind);
    const bool is_content = part.kind == Part::data || part.kind == Part::unreadable;
    is_skipped_ = has_lz4_ended_ || part.kind == Part::unreadable || previous_ == Part::zstd_skippable_size;
    has_lz4_ended_ = has_lz4_ended_ || part.kind == Part::lz4_end_mark;
    previous_ = part.kind;
    if (is_content && data_ == CompressedData::secret_and_broken) {
      ended_ = true;
      return content(payload_.subspan(part.offset), depth_, name);
    }
    if (part.kind == Part::xerial_block_length) {
      rows_.group(depth_, format_text("block [{}]", blocks_++));
      return rows_.field(own, depth_ + 1, name, std::to_string(part.value));
    }
    if (part.kind == Part::data && blocks_ > 0) return xerial_block(own);
    if (is_content) return content(own, depth_, name);
    if (part.kind == Part::snappy_size) return rows_.encoded(own, depth_, name, std::to_string(part.value), "varint");
    if (shows == PartLabel::Shows::name) return rows_.row(own, depth_, name);
    rows_.field(own, depth_, name,
                shows == PartLabel::Shows::bits ? format_text("{:#x}", part.value) : std::to_string(part.value));
  }

  /// It is a raw snappy block, which begins with its uncompressed length.
  void xerial_block(Bytes block) {
    std::uint32_t length = 0;
    if (const std::uint8_t* const data = read_uvarint(block.data(), block.data() + block.size(), length)) {
      rows_.encoded(take_front(block, static_cast<std::size_t>(data - block.data())), depth_ + 1, "uncompressedLength",
                    std::to_string(length), format_text("varint; the block starts at +{:04x}", decompressed_));
      decompressed_ += length;
    }
    content(block, depth_ + 1, label_of_part(Part::data).name);
  }

  void content(Bytes bytes, std::size_t depth, std::string_view name) {
    if (data_ == CompressedData::omitted) return rows_.omit(bytes, depth, name);
    if (data_ == CompressedData::shown_and_broken) return rows_.unread(bytes, depth, name, false);
    constexpr std::size_t too_short_for_secret = 8;
    const bool is_safe =
        data_ == CompressedData::shown_if_read && (!is_skipped_ || bytes.size() <= too_short_for_secret);
    rows_.raw(bytes, depth, name, data_ != CompressedData::shown && !is_safe);
  }

  HexRows& rows_;
  Bytes payload_;
  std::size_t depth_;
  CompressedData data_;
  std::uint64_t blocks_ = 0, decompressed_ = 0;
  Part previous_ = Part::data;
  bool is_skipped_ = false;  ///< Decompression skips the current part.
  bool has_lz4_ended_ = false, ended_ = false, no_memory_ = false;
};

}  // namespace

void annotate_framing(HexRows& rows, Codec codec, Bytes payload, std::size_t depth, CompressedData data,
                      std::uint64_t max_output) {
  rows.group(depth, "compressed records",
             format_text("{}, framing {}", name_of(codec), name_of(framing_of(codec, payload))));
  PartRows parts(rows, payload, depth + 1, data);
  throw_if_no_memory(read_framing(codec, payload, parts, max_output));
  if (parts.no_memory()) throw_no_memory();
}

}  // namespace kparse::analysis
