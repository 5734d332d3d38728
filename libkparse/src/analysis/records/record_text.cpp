// SPDX-License-Identifier: MIT
#include "analysis/records/record_text.h"

#include <algorithm>
#include <utility>

#include "base/support/format.h"
#include "kparse/convert.h"
#include "analysis/render/human.h"
#include "analysis/render/null_text.h"
#include "analysis/render/short_escapes.h"

namespace kparse::analysis {
namespace {

/// The most that a terminal shows of a key, a value and a decoded part. A header may fill a line.
constexpr std::size_t key_width = 32, value_width = 80, decoded_width = 2000;
/// The most that a file or a pipe gets of any part, and what stands for no limit.
constexpr std::size_t piped_width = 65536, full_width = SIZE_MAX / 8;

}  // namespace

RecordText::RecordText(Output& out, BytesAs bytes, Painter paint, bool show_secrets, RecordExtras extras, std::size_t width)
    : bytes_(bytes), extras_(extras), internal_(show_secrets), paint_(paint), line_(out, width, paint) {}

void RecordText::begin_field(const RecordsPlace& p) {
  columns_.set(p);
  stored_ = p.stored;
  topic_name_ = p.topic;
  internal_.set_topic(p.topic);
}

std::size_t RecordText::limit(std::size_t on_terminal) const noexcept {
  return extras_.full ? full_width : line_.room() == SIZE_MAX ? piped_width : on_terminal;
}

std::size_t RecordText::room(std::size_t most, std::size_t used) const noexcept {
  return limit(std::clamp<std::size_t>(line_.room() - std::min(line_.room(), used + 1), 8, most));
}

std::size_t RecordText::used() const noexcept { return line_.room() == SIZE_MAX ? 0 : width_of(item_); }

void RecordText::append_header_value(const RecordHeader& header, TypedHeaders& typed, std::size_t width) {
  const TypedHeader read = bytes_ == BytesAs::text ? typed.read(header) : TypedHeader{};
  if (!read.value) {
    append_shown(header.value, width);
    if (read.user_type) item_ += format_text(" (not {})", read.user_type->name);
    return;
  }
  const Bytes bytes = read.value->bytes();
  if (read.value->kind() != HeaderValue::Kind::bytes) return append_shown(bytes, width);
  item_ += cut_text("0x" + to_hex(bytes.first(std::min(bytes.size(), width))), width);
}

void RecordText::add_headers(const Batch& b, const Record& r) {
  if (r.header_count == 0) return;
  TypedHeaders typed(r, extras_.header_types);
  HeaderReader headers(r);
  for (RecordHeader h; headers.next(h);) {
    const std::string_view name = b.draft && extras_.draft ? extras_.draft->key_name(h.name) : std::string_view{};
    item_.clear();
    name.empty() ? append_printable(item_, h.name) : append_printable(item_, format_text("{}({})", h.name, name));
    paint_.apply(Style::dim, item_);
    if (bytes_ != BytesAs::nothing) {
      item_ += '=';
      append_header_value(h, typed, room(piped_width, used()));
    }
    line_.add(item_);
  }
}

std::string RecordText::encoded(Bytes head, std::size_t width) {
  scratch_.clear();
  write_bytes(scratch_, head, bytes_ == BytesAs::text ? BytesAs::lines : bytes_);
  if (!scratch_.ok()) throw_no_memory();
  if (bytes_ == BytesAs::text && scratch_.view().front() == '"') return with_short_escapes(text(head));
  if (bytes_ == BytesAs::base64 || bytes_ == BytesAs::hex) return std::string(scratch_.view().substr(1, scratch_.view().size() - 2));
  return "0x" + to_hex(head.first(std::min(head.size(), width / 2)));
}

void RecordText::append_shown(Bytes bytes, std::size_t width) {
  if (!bytes.data()) return (void)item_.append("null");
  std::size_t size = std::min(bytes.size(), width * 4);
  // Half a character would make text look binary.
  for (int i = 0; i < 3 && size < bytes.size() && (bytes[size] & 0xc0) == 0x80; ++i) --size;
  const Bytes head = bytes.first(size);
  std::string other;
  std::string_view s = text(head);
  if (bytes_ != BytesAs::text || printable_ascii_prefix(s) != size) s = other = encoded(head, width);
  if (needs_quotes(s)) s = other = format_text("\"{}\"", s);
  if (s.size() <= width && size == bytes.size()) return (void)item_.append(s);
  // Cut between characters: a continuation byte never begins what is left out.
  std::size_t n = std::min(s.size(), width);
  while (n > 0 && n < s.size() && (static_cast<unsigned char>(s[n]) & 0xc0) == 0x80) --n;
  item_.append(s.substr(0, n)).append("…");
}

void RecordText::record(const Batch& b, const Record& r, const RecordCopy& copy) {
  const bool secret = internal_.decode(b, r);
  columns_.begin_line(copy.fate, copy.offset ? std::to_string(*copy.offset) : "?", copy.unverified);
  if (b.control) {
    line_.add(paint_(Style::dim, control_type_name(r.control_type)));
    return line_.end();
  }
  const DecodedValue decoded_key = decode_part(extras_.values, topic_name_, b, r, RecordPart::key);
  const DecodedValue decoded_value = decode_part(extras_.values, topic_name_, b, r, RecordPart::value);
  const auto append_part = [&](RecordPart which, const DecodedValue& decoded, Bytes bytes, std::size_t width) {
    if (const std::string_view own = internal_.decoded(which); stored_ && !own.empty() && bytes_ == BytesAs::text) {
      item_ += cut_text(own, limit(decoded_width));
    } else if (secret && which == RecordPart::value) {
      item_ += "(redacted)";
    } else if (decoded.decoded() && bytes_ == BytesAs::text) {
      item_ += cut_text(decoded.readable_text(), limit(decoded_width));
    } else {
      append_shown(bytes, width);
    }
  };
  if (bytes_ == BytesAs::nothing) {
    line_.add(format_text("key {} B, value {} B", r.key.data() ? static_cast<std::int64_t>(r.key.size()) : -1,
                          r.value.data() ? static_cast<std::int64_t>(r.value.size()) : -1));
  } else {
    item_.clear();
    append_part(RecordPart::key, decoded_key, r.key, room(key_width, 12));
    paint_.apply(Style::cyan, item_);
    item_ += " = ";
    append_part(RecordPart::value, decoded_value, r.value, room(value_width, used()));
    line_.add(item_);
  }
  add_headers(b, r);
  if (extras_.recognise && !internal_.internal()) {
    if (const std::string found = carriers_text(r, limit(value_width), extras_); !found.empty())
      line_.add_words(item_.assign("[").append(found).append("]"), Style::plain);
  }
  for (const auto& [name, decoded] : {std::pair("key", &decoded_key), std::pair("value", &decoded_value)})
    if (decoded->problem != ValueProblem::none)
      line_.add_words(format_text("[{}: {}]", name, printable(decoded->message)), Style::yellow);
  line_.end();
}

}  // namespace kparse::analysis
