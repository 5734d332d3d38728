// SPDX-License-Identifier: GPL-2.0-or-later
#include "compression_items.h"

#include <algorithm>
#include <array>
#include <exception>
#include <vector>

#include "experts.h"
#include "fields.h"
#include "kparse/framing.h"
#include "no_memory.h"
#include "preferences.h"

namespace kparse::dissector {
namespace {

using PartKind = FramingPart::Kind;

/// A part's field, or with a mask one of its bit fields. These follow the part's own row.
struct PartField {  // NOLINT(clang-analyzer-optin.performance.Padding): the rows begin with their key
  PartKind kind;
  const char* name;
  const char* label;
  ftenum type;
  int display;
  std::uint32_t mask = 0;
  const value_string* names = nullptr;
};

constexpr value_string lz4_block_sizes[] = {{4, "64 KiB"}, {5, "256 KiB"}, {6, "1 MiB"}, {7, "4 MiB"}, {0, nullptr}};
constexpr value_string zstd_block_types[] = {{0, "Raw"}, {1, "RLE"}, {2, "Compressed"}, {3, "Reserved"}, {0, nullptr}};
constexpr value_string gzip_methods[] = {{8, "Deflate"}, {0, nullptr}};

// For a boolean, `display` is the width of its bit field.
// clang-format off
constexpr PartField part_fields[] = {
    {PartKind::data, "kparse.batch.data", "Data", FT_BYTES, BASE_NONE},
    {PartKind::xerial_magic, "kparse.xerial.magic", "Magic", FT_BYTES, BASE_NONE},
    {PartKind::xerial_version, "kparse.xerial.version", "Version", FT_UINT32, BASE_DEC},
    {PartKind::xerial_compatible, "kparse.xerial.compat", "Compatible Version", FT_UINT32, BASE_DEC},
    {PartKind::xerial_block_length, "kparse.xerial.block.length", "Block Length", FT_UINT32, BASE_DEC},
    {PartKind::snappy_size, "kparse.snappy.size", "Content Size", FT_UINT32, BASE_DEC},
    {PartKind::gzip_magic, "kparse.gzip.magic", "Magic", FT_BYTES, BASE_NONE},
    {PartKind::gzip_method, "kparse.gzip.method", "Method", FT_UINT8, BASE_DEC, 0, gzip_methods},
    {PartKind::gzip_flags, "kparse.gzip.flags", "Flags", FT_UINT8, BASE_HEX},
    {PartKind::gzip_flags, "kparse.gzip.flags.comment", "Comment", FT_BOOLEAN, 8, 0x10},
    {PartKind::gzip_flags, "kparse.gzip.flags.name", "Name", FT_BOOLEAN, 8, 0x08},
    {PartKind::gzip_flags, "kparse.gzip.flags.extra", "Extra Field", FT_BOOLEAN, 8, 0x04},
    {PartKind::gzip_flags, "kparse.gzip.flags.header_crc", "Header CRC", FT_BOOLEAN, 8, 0x02},
    {PartKind::gzip_flags, "kparse.gzip.flags.text", "Text", FT_BOOLEAN, 8, 0x01},
    {PartKind::gzip_modified, "kparse.gzip.mtime", "Modification Time", FT_UINT32, BASE_DEC},
    {PartKind::gzip_extra_flags, "kparse.gzip.extra_flags", "Extra Flags", FT_UINT8, BASE_HEX},
    {PartKind::gzip_system, "kparse.gzip.os", "Operating System", FT_UINT8, BASE_DEC},
    {PartKind::gzip_extra, "kparse.gzip.extra", "Extra Field", FT_BYTES, BASE_NONE},
    {PartKind::gzip_name, "kparse.gzip.name", "Name", FT_STRINGZ, BASE_NONE},
    {PartKind::gzip_comment, "kparse.gzip.comment", "Comment", FT_STRINGZ, BASE_NONE},
    {PartKind::gzip_header_crc, "kparse.gzip.header_crc", "Header CRC", FT_UINT16, BASE_HEX},
    {PartKind::gzip_crc, "kparse.gzip.crc", "Content CRC", FT_UINT32, BASE_HEX},
    {PartKind::gzip_size, "kparse.gzip.size", "Content Size", FT_UINT32, BASE_DEC},
    {PartKind::lz4_magic, "kparse.lz4.magic", "Magic", FT_UINT32, BASE_HEX},
    {PartKind::lz4_flags, "kparse.lz4.flags", "Flags", FT_UINT8, BASE_HEX},
    {PartKind::lz4_flags, "kparse.lz4.flags.version", "Version", FT_UINT8, BASE_DEC, 0xc0},
    {PartKind::lz4_flags, "kparse.lz4.flags.independent", "Independent Blocks", FT_BOOLEAN, 8, 0x20},
    {PartKind::lz4_flags, "kparse.lz4.flags.block_checksum", "Block Checksums", FT_BOOLEAN, 8, 0x10},
    {PartKind::lz4_flags, "kparse.lz4.flags.content_size", "Content Size", FT_BOOLEAN, 8, 0x08},
    {PartKind::lz4_flags, "kparse.lz4.flags.content_checksum", "Content Checksum", FT_BOOLEAN, 8, 0x04},
    {PartKind::lz4_flags, "kparse.lz4.flags.dictionary", "Dictionary ID", FT_BOOLEAN, 8, 0x01},
    {PartKind::lz4_block_descriptor, "kparse.lz4.block_descriptor", "Block Descriptor", FT_UINT8, BASE_HEX},
    {PartKind::lz4_block_descriptor, "kparse.lz4.block_max_size", "Largest Block", FT_UINT8, BASE_DEC, 0x70, lz4_block_sizes},
    {PartKind::lz4_content_size, "kparse.lz4.content_size", "Content Size", FT_UINT64, BASE_DEC},
    {PartKind::lz4_dictionary, "kparse.lz4.dictionary", "Dictionary ID", FT_UINT32, BASE_DEC},
    {PartKind::lz4_header_checksum, "kparse.lz4.header_checksum", "Header Checksum", FT_UINT8, BASE_HEX},
    {PartKind::lz4_block_header, "kparse.lz4.block", "Block Header", FT_UINT32, BASE_HEX},
    {PartKind::lz4_block_header, "kparse.lz4.block.uncompressed", "Uncompressed", FT_BOOLEAN, 32, 0x80000000},
    {PartKind::lz4_block_header, "kparse.lz4.block.length", "Block Length", FT_UINT32, BASE_DEC, 0x7fffffff},
    {PartKind::lz4_block_checksum, "kparse.lz4.block.checksum", "Block Checksum", FT_UINT32, BASE_HEX},
    {PartKind::lz4_end_mark, "kparse.lz4.end_mark", "End Mark", FT_UINT32, BASE_DEC},
    {PartKind::lz4_content_checksum, "kparse.lz4.content_checksum", "Content Checksum", FT_UINT32, BASE_HEX},
    {PartKind::zstd_magic, "kparse.zstd.magic", "Magic", FT_UINT32, BASE_HEX},
    {PartKind::zstd_descriptor, "kparse.zstd.descriptor", "Frame Header Descriptor", FT_UINT8, BASE_HEX},
    {PartKind::zstd_descriptor, "kparse.zstd.descriptor.content_size", "Content Size Flag", FT_UINT8, BASE_DEC, 0xc0},
    {PartKind::zstd_descriptor, "kparse.zstd.descriptor.single_segment", "Single Segment", FT_BOOLEAN, 8, 0x20},
    {PartKind::zstd_descriptor, "kparse.zstd.descriptor.checksum", "Content Checksum", FT_BOOLEAN, 8, 0x04},
    {PartKind::zstd_descriptor, "kparse.zstd.descriptor.dictionary", "Dictionary ID Flag", FT_UINT8, BASE_DEC, 0x03},
    {PartKind::zstd_window, "kparse.zstd.window_size", "Window Size", FT_UINT64, BASE_DEC},
    {PartKind::zstd_dictionary, "kparse.zstd.dictionary", "Dictionary ID", FT_UINT32, BASE_DEC},
    {PartKind::zstd_content_size, "kparse.zstd.content_size", "Content Size", FT_UINT64, BASE_DEC},
    {PartKind::zstd_block_header, "kparse.zstd.block", "Block Header", FT_UINT24, BASE_HEX},
    {PartKind::zstd_block_header, "kparse.zstd.block.length", "Block Length", FT_UINT24, BASE_DEC, 0xfffff8},
    {PartKind::zstd_block_header, "kparse.zstd.block.type", "Block Type", FT_UINT24, BASE_DEC, 0x000006, zstd_block_types},
    {PartKind::zstd_block_header, "kparse.zstd.block.last", "Last Block", FT_BOOLEAN, 24, 0x000001},
    {PartKind::zstd_checksum, "kparse.zstd.checksum", "Content Checksum", FT_UINT32, BASE_HEX},
    {PartKind::zstd_skippable_magic, "kparse.zstd.skippable.magic", "Skippable Frame Magic", FT_UINT32, BASE_HEX},
    {PartKind::zstd_skippable_size, "kparse.zstd.skippable.length", "Skippable Frame Length", FT_UINT32, BASE_DEC},
};
// clang-format on

std::array<int, std::size(part_fields)> part_ids;
int framing_id = -1;

/// Wireshark's errors skip destructors and must not cross the library, so the parts are collected first.
struct PartList final : FramingVisitor {
  static constexpr std::size_t limit = 100'000;
  std::vector<FramingPart> parts;
  bool complete = true;

  void part(const FramingPart& part) noexcept override {
    try {
      complete = complete && parts.size() < limit;
      if (complete) parts.push_back(part);
    } catch (const std::exception&) {
      complete = false;
      note_no_memory();
    }
  }
};

proto_item* add_part_field(const ItemWriter& out, std::size_t index, const FramingPart& part, int at) {
  const int id = part_ids[index], size = static_cast<int>(part.size);
  if (!out.wants(id)) return nullptr;
  if (out.hides && part.kind == PartKind::data) return out.redacted(id, at);  // Compression leaves short text as it is.
  switch (part_fields[index].type) {
    case FT_BYTES:
      return proto_tree_add_item(out.tree, id, out.tvb, at, size, ENC_NA);
    case FT_STRINGZ:
      return out.text(id, at, size,
                      reinterpret_cast<char*>(tvb_get_string_enc(out.pinfo->pool, out.tvb, at, size, ENC_ISO_8859_1)));
    case FT_BOOLEAN:
      return proto_tree_add_boolean(out.tree, id, out.tvb, at, size, static_cast<std::uint32_t>(part.value));
    case FT_UINT64:
      return proto_tree_add_uint64(out.tree, id, out.tvb, at, size, part.value);
    default:
      return proto_tree_add_uint(out.tree, id, out.tvb, at, size, static_cast<std::uint32_t>(part.value));
  }
}

void add_framing_part(const ItemWriter& out, const FramingPart& part, int at) {
  if (part.kind == PartKind::unreadable) return out.undecoded(at, static_cast<int>(part.size));
  proto_item* item = nullptr;
  for (std::size_t i = 0; i < part_ids.size(); ++i) {
    if (part_fields[i].kind != part.kind) continue;
    if (part_fields[i].mask == 0)
      item = add_part_field(out, i, part, at);
    else
      (void)add_part_field(out.below(item, subtrees.attributes), i, part, at);
  }
}

const char* explanation_of(Framing framing, Bytes payload) noexcept {
  if (framing == Framing::raw && text(payload).starts_with(std::string_view("\xff\x06\0\0sNaPpY", 10)))
    return " (but these bytes are in snappy's stream format, which Kafka cannot read)";
  switch (framing) {
    case Framing::xerial:
      return " (snappy blocks, as Java writes them)";
    case Framing::raw:
      return " (one snappy block, without xerial framing)";
    case Framing::unknown:
      return " (the codec's magic number is missing)";
    default:
      return "";
  }
}

}  // namespace

void register_compression_fields(int proto) {
  static std::array<hf_register_info, part_ids.size() + 1> rows;
  for (std::size_t i = 0; i < part_ids.size(); ++i) {
    const PartField& f = part_fields[i];
    part_ids[i] = -1;
    rows[i] = {&part_ids[i], {f.label, f.name, f.type, f.display, f.names, f.mask, nullptr, HFILL}};
  }
  rows.back() = {&framing_id,
                 {"Framing", "kparse.batch.framing", FT_STRING, BASE_NONE, nullptr, 0,
                  "Container of the compressed records: gzip, xerial, raw, lz4-frame, zstd-frame or unknown", HFILL}};
  proto_register_field_array(proto, rows.data(), static_cast<int>(rows.size()));
}

bool compression_fields_asked_for() {
  return asked_for(framing_id) || asked_for(fields.undecoded) ||
         std::any_of(part_ids.begin(), part_ids.end(), asked_for);
}

void add_compression(const ItemWriter& out, Codec codec, Bytes payload, int at) {
  const Framing framing = framing_of(codec, payload);
  static PartList& list = *new PartList;
  list.parts.clear();
  list.complete = true;
  if (read_framing(codec, payload, list, std::uint64_t{preferences.max_uncompressed} << 20)) note_no_memory();

  proto_item* const item = out.text(framing_id, at, out.hides ? 0 : static_cast<int>(payload.size()), name_of(framing));
  if (item && out.all) proto_item_append_text(item, "%s", explanation_of(framing, payload));
  const ItemWriter inside = out.below(item, subtrees.compression);
  std::size_t end = 0;
  for (const FramingPart& part : list.parts) {
    if (!budget.has_spare_room(out.tree, 1)) break;
    add_framing_part(inside, part, at + static_cast<int>(part.offset));
    end = part.offset + part.size;
  }
  if (end == payload.size()) return;
  inside.undecoded(at + static_cast<int>(end), static_cast<int>(payload.size() - end));
  expert_add_info_format(out.pinfo, inside.tree, &experts.limit,
                         "Too many blocks to show them all (see gui.max_tree_items)");
}

}  // namespace kparse::dissector
