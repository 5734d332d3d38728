// SPDX-License-Identifier: GPL-2.0-or-later
#include "broken_items.h"

#include <array>

#include "body_records.h"
#include "draft_items.h"
#include "fields.h"
#include "record_items.h"
#include "record_list.h"
#include "record_names.h"
#include "typed_header_items.h"

namespace kparse::dissector {
namespace {

struct BrokenItems {
  using Kind = BrokenRecord::Kind;
  using Field = BrokenRecord::Field;

  Bytes bytes;
  int base;

  [[nodiscard]] int at(const Field& f) const noexcept { return base + static_cast<int>(f.at); }
  [[nodiscard]] Bytes content(const Field& f) const noexcept {
    return f.number < 0 ? Bytes{} : bytes.subspan(f.at, f.size);
  }

  void add_field(const ItemWriter& out, const Field& f) const {
    const Fields::Record& r = fields.record;
    const OldRecordNames& old = old_record_names();
    // clang-format off
    const std::array by_kind{r.size, r.attributes, r.timestamp_delta, r.offset_delta, r.key_length, r.key, r.value_length,
        r.value, r.header_count, r.header_key_length, r.header_name, r.header_value_length, r.header_value,
        r.header_key, r.crc, r.magic, r.timestamp, r.headers_length, r.header_map};
    // clang-format on
    const int id = by_kind[static_cast<std::size_t>(f.kind)], size = static_cast<int>(f.size);
    switch (f.kind) {
      case Kind::key:
      case Kind::value:
        add_content(out, {f.kind == Kind::key ? RecordPart::key : RecordPart::value, content(f), at(f)});
        break;
      case Kind::header_map:
        (void)out.bytes(id, at(f), content(f));
        break;
      case Kind::header_name:
        (void)out.text(id, at(f), size, text(content(f)));
        out.twin_text(old.header_key, at(f), size, text(content(f)));
        break;
      default:
        (void)out.number(id, at(f), size, f.number);
    }
  }

  /// A whole header: its key, the value's length, and the value.
  void add_header(const ItemWriter& out, std::span<const Field> parts) const {
    const Field& value = parts.back();
    const RecordHeader header{parts[0].kind == Kind::header_key
                                  ? wmem_strdup_printf(out.pinfo->pool, "%d", static_cast<int>(parts[0].number))
                                  : text(content(parts[1])),
                              content(value)};
    const int begin = at(parts[0]), size = at(value) + static_cast<int>(value.size) - begin;
    const TypedHeader typed = type_of_lone_header(header);
    const Bytes readable = readable_value(header, typed);
    const ItemWriter inside = open_header(out, header, header.name, readable, begin, size);
    inside.twin_text(old_record_names().header, begin, size, header_pair(header, out.pinfo));
    for (const Field& part : parts.first(parts.size() - 1)) add_field(inside, part);
    show_header_value_as_text(inside, add_header_value(inside, header, at(value)));
    inside.twin_bytes(old_record_names().header_value, at(value), static_cast<int>(value.size), header.value);
  }

  /// Adds the first of `rest`, or the header that it begins. Returns how many fields that was.
  [[nodiscard]] std::size_t add_next(const ItemWriter& out, std::span<const Field> rest) const {
    const std::size_t parts = rest[0].kind == Kind::header_key_length ? 4 : rest[0].kind == Kind::header_key ? 3 : 0;
    if (parts == 0 || parts > rest.size()) {
      add_field(out, rest[0]);
      return 1;
    }
    add_header(out, rest.first(parts));
    return parts;
  }
};

}  // namespace

const BrokenRecord* find_broken_record(const OpenedBatch& opened, Bytes entry) {
  static auto& kept = *new std::optional<BrokenRecord>;  // Wireshark's errors skip destructors.
  kept = read_broken_record(opened, entry, draft_reader() ? draft_reader()->profile() : DraftProfile::kip82_any);
  return kept ? &*kept : nullptr;
}

void add_broken_record(ItemWriter out, const BrokenRecord& record, Bytes bytes, const RecordPlace& place) {
  if (record.begin == record.end) return;
  const int base = place.at, at = base + static_cast<int>(record.begin);
  const int size = out.hides ? 0 : static_cast<int>(record.end - record.begin);
  list_broken_record();
  const RecordSet& set = place.set;
  const char* const label = set.unmatched()
                                ? record.description.c_str()
                                : wmem_strdup_printf(out.pinfo->pool, "%s (%s-%d)", record.description.c_str(),
                                                     topic_label(set, out.pinfo), set.partition);
  out.tree = add_record_row(out, at, size, label);
  const BrokenItems items{bytes, base};
  std::size_t next = 0, end = record.begin;
  // After a wrong length, any field may hold a secret.
  while (next < record.fields.size() && !out.hides && !full(out.tree)) {
    next += items.add_next(out, std::span(record.fields).subspan(next));
    end = record.fields[next - 1].at + record.fields[next - 1].size;
  }
  out.undecoded(base + static_cast<int>(end), static_cast<int>(record.end - end));
}

}  // namespace kparse::dissector
