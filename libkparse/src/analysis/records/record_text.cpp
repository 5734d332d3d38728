// SPDX-License-Identifier: MIT
#include "analysis/records/record_text.h"

#include <algorithm>
#include <utility>

#include <fmt/format.h>

#include "kparse/convert.h"
#include "render/human.h"
#include "render/short_escapes.h"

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
  time_ns_ = p.at.time_ns;
  via_ = p.via_name();
  topic_ = fmt::format("{}-{}", printable(p.topic.empty() && p.topic_id ? uuid_text(p.topic_id) : std::string(p.topic)), p.partition);
  if (p.stored && p.partition < 0) topic_ = "?";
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

std::string RecordText::header_value(const RecordHeader& header, TypedHeaders& typed, std::size_t width) {
  const TypedHeader read = bytes_ == BytesAs::text ? typed.read(header) : TypedHeader{};
  if (!read.value) return shown(header.value, width) + (read.user_type ? fmt::format(" (not {})", read.user_type->name) : "");
  if (read.value->kind() != HeaderValue::Kind::bytes) return shown(read.value->bytes(), width);
  const Bytes bytes = read.value->bytes();
  return cut_text("0x" + to_hex(bytes.first(std::min(bytes.size(), width))), width);
}

void RecordText::add_headers(const Batch& b, const Record& r) {
  TypedHeaders typed(r, extras_.header_types);
  HeaderReader headers(r);
  for (RecordHeader h; headers.next(h);) {
    const std::string_view name = b.draft && extras_.draft ? extras_.draft->key_name(h.name) : std::string_view{};
    std::string item = paint_(Style::dim, printable(name.empty() ? std::string(h.name) : fmt::format("{}({})", h.name, name)));
    if (bytes_ != BytesAs::nothing) item += '=' + header_value(h, typed, room(piped_width, width_of(item) + 1));
    line_.add(item);
  }
}

std::string RecordText::shown(Bytes bytes, std::size_t width) {
  if (!bytes.data()) return "null";
  std::size_t size = std::min(bytes.size(), width * 4);
  // Half a character would make text look binary.
  for (int i = 0; i < 3 && size < bytes.size() && (bytes[size] & 0xc0) == 0x80; ++i) --size;
  const Bytes head = bytes.first(size);
  scratch_.clear();
  write_bytes(scratch_, head, bytes_ == BytesAs::text ? BytesAs::lines : bytes_);
  if (!scratch_.ok()) throw_no_memory();
  const bool is_text = bytes_ == BytesAs::text && scratch_.view().front() == '"';
  std::string s;
  if (is_text) {
    s = with_short_escapes(text(head));
  } else if (bytes_ == BytesAs::base64 || bytes_ == BytesAs::hex) {
    s = std::string(scratch_.view().substr(1, scratch_.view().size() - 2));
  } else {
    s = "0x" + to_hex(head.first(std::min(head.size(), width / 2)));
  }
  // Cut between characters: a continuation byte never begins what is left out.
  if (s.size() > width || head.size() < bytes.size()) {
    std::size_t n = std::min(s.size(), width);
    while (n > 0 && n < s.size() && (static_cast<unsigned char>(s[n]) & 0xc0) == 0x80) --n;
    s = s.substr(0, n) + "…";
  }
  return s;
}

void RecordText::record(const Batch& b, const Record& r, std::optional<std::int64_t> offset) {
  const bool secret = internal_.decode(b, r);
  const std::string at = offset ? fmt::format("{}@{}", topic_, *offset) : topic_ + "@?";
  const auto columns = [this](std::string_view via, std::string_view place, Style style) {
    line_.add(paint_(style, fmt::format("{:<{}}", via, line_.narrow() ? 7 : 10)));
    line_.add(paint_(style, fmt::format("{:<{}}", place, line_.narrow() ? 22 : 28)));
  };
  if (!std::exchange(has_heads_, true)) {
    line_.begin(paint_(Style::bold, fmt::format("{:<{}}", "time (UTC)", line_.time_width())));
    columns("via", "topic-partition@offset", Style::bold);
    line_.add(paint_(Style::bold, "key = value  header=value"));
    line_.end();
  }
  stored_ && time_ns_ < 0 ? line_.begin(fmt::format("{:<{}}", "?", line_.time_width())) : line_.begin(time_ns_);
  columns(via_, at, Style::plain);
  if (unverified_) line_.add(paint_(Style::yellow, "[unverified]"));
  if (b.control) {
    line_.add(paint_(Style::dim, control_type_name(r.control_type)));
    return line_.end();
  }
  if (aborted_) line_.add(paint_(Style::yellow, "[aborted]"));
  const DecodedValue decoded_key = decode_part(extras_.values, topic_name_, b, r, RecordPart::key);
  const DecodedValue decoded_value = decode_part(extras_.values, topic_name_, b, r, RecordPart::value);
  const auto part = [&](RecordPart which, const DecodedValue& decoded, Bytes bytes, std::size_t width) {
    if (const std::string_view own = internal_.decoded(which); stored_ && !own.empty() && bytes_ == BytesAs::text)
      return cut_text(own, limit(decoded_width));
    if (secret && which == RecordPart::value) return std::string("(redacted)");
    return decoded.decoded() && bytes_ == BytesAs::text ? cut_text(decoded.readable_text(), limit(decoded_width)) : shown(bytes, width);
  };
  if (bytes_ == BytesAs::nothing) {
    line_.add(fmt::format("key {} B, value {} B", r.key.data() ? static_cast<std::int64_t>(r.key.size()) : -1,
                          r.value.data() ? static_cast<std::int64_t>(r.value.size()) : -1));
  } else {
    const std::string key = paint_(Style::cyan, part(RecordPart::key, decoded_key, r.key, room(key_width, 12))) + " = ";
    line_.add(key + part(RecordPart::value, decoded_value, r.value, room(value_width, width_of(key))));
  }
  add_headers(b, r);
  if (extras_.recognise && !internal_.internal()) {
    if (const std::string found = carriers_text(r, limit(value_width)); !found.empty())
      line_.add_words(fmt::format("[{}]", found), Style::plain);
  }
  for (const auto& [name, decoded] : {std::pair("key", &decoded_key), std::pair("value", &decoded_value)})
    if (decoded->problem != ValueProblem::none)
      line_.add_words(fmt::format("[{}: {}]", name, printable(decoded->message)), Style::yellow);
  line_.end();
}

}  // namespace kparse::analysis
