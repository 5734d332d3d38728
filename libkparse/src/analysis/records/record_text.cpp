// SPDX-License-Identifier: MIT
#include "analysis/records/record_text.h"

#include <algorithm>

#include <fmt/format.h>

#include "kparse/convert.h"
#include "render/human.h"
#include "render/print.h"

namespace kparse::analysis {
namespace {

constexpr std::size_t key_width = 32, value_width = 80;

/// Written for topics whose name nobody told: the id, as Kafka prints it.
}  // namespace

RecordText::RecordText(Output& out, BytesAs bytes, Painter paint, bool show_secrets, RecordExtras extras)
    : out_(out), bytes_(bytes), extras_(extras), internal_(show_secrets), paint_(paint) {}

void RecordText::begin_field(const RecordsPlace& p) {
  place_ = fmt::format("{}  {:<10}", human_time(p.at.time_ns), name_of(p.via));
  topic_ = fmt::format("{}-{}", printable(p.topic.empty() && p.topic_id ? uuid_text(p.topic_id) : std::string(p.topic)), p.partition);
  internal_.set_topic(p.topic);
}

std::string RecordText::shown(Bytes bytes, std::size_t width) {
  if (!bytes.data()) return "null";
  const Bytes head = bytes.first(std::min(bytes.size(), width * 4));
  scratch_.clear();
  write_bytes(scratch_, head, bytes_);
  if (!scratch_.ok()) throw_no_memory();
  const bool is_text = bytes_ == BytesAs::text && scratch_.view().front() == '"';
  std::string s;
  if (is_text) {
    s = printable(text(head));
  } else if (bytes_ == BytesAs::base64 || bytes_ == BytesAs::hex) {
    s = std::string(scratch_.view().substr(1, scratch_.view().size() - 2));
  } else {
    for (const std::uint8_t b : head.first(std::min(head.size(), width / 2))) s += fmt::format("{:02x}", b);
    s = "0x" + s;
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
  print_to(out_, "{}  {:<28}  ", place_, at);
  if (b.control) {
    print_to(out_, "{}\n", paint_(Style::dim, control_type_name(r.control_type)));
    return;
  }
  if (bytes_ == BytesAs::nothing) {
    print_to(out_, "key {} B, value {} B", r.key.data() ? static_cast<std::int64_t>(r.key.size()) : -1,
               r.value.data() ? static_cast<std::int64_t>(r.value.size()) : -1);
  } else {
    print_to(out_, "{} = {}", paint_(Style::cyan, shown(r.key, key_width)), secret ? "(redacted)" : shown(r.value, value_width));
  }
  HeaderReader headers(r);
  for (RecordHeader h; headers.next(h);) {
    const std::string_view name = b.draft && extras_.draft ? extras_.draft->key_name(h.name) : std::string_view{};
    print_to(out_, "  {}", paint_(Style::dim, printable(name.empty() ? std::string(h.name) : fmt::format("{}({})", h.name, name))));
    if (bytes_ != BytesAs::nothing) print_to(out_, "={}", shown(h.value, key_width));
  }
  if (extras_.recognise && !internal_.internal()) {
    if (const std::string found = carriers_text(r); !found.empty()) print_to(out_, "  [{}]", printable(found));
  }
  out_.write('\n');
}

}  // namespace kparse::analysis
