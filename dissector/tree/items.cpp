// SPDX-License-Identifier: GPL-2.0-or-later
#include "items.h"

#include <algorithm>
#include <array>
#include <ctime>
#include <vector>

#include "experts.h"
#include "fields.h"
#include "base/wire/text.h"
#include "base/wire/utf8.h"
#include "protocol.h"
#include "subdissectors.h"
#include "text_line.h"

namespace kparse::dissector {
namespace {

/// A set of fields, some of which may be asked for.
struct Watched {
  std::vector<const header_field_info*> fields;
  bool named = false;  ///< on the command line

  void add(const header_field_info* f) {
    if (!f) return;
    fields.push_back(f);
    named = named || is_named(f->id);
  }
  [[nodiscard]] bool filtered() const noexcept {
    for (const header_field_info* f : fields)
      if (f->ref_type != HF_REF_TYPE_NONE) return true;
    return false;
  }
};

const Watched& old_names() {
  static const Watched& all = *[] {
    auto* found = new Watched;
    void* cookie = nullptr;
    for (const header_field_info* f = proto_get_first_protocol_field(proto_kparse, &cookie); f;
         f = proto_get_next_protocol_field(proto_kparse, &cookie))
      if (std::string_view(f->abbrev).starts_with("kafka.")) found->add(f);
    return found;
  }();
  return all;
}

const Watched& own_experts() {
  static const Watched& all = *[] {
    auto* found = new Watched;
    for (const expert_field* e :
         {&experts.malformed, &experts.note, &experts.remark, &experts.bad_crc, &experts.records,
          &experts.unknown_magic, &experts.partial_batch, &experts.error_code, &experts.error_serious,
          &experts.error_transient, &experts.error_normal, &experts.draft, &experts.limit, &experts.schema_mismatch,
          &experts.error_notice, &experts.not_decoded, &experts.filtered})
      if (e->hf > 0) found->add(proto_registrar_get_nth(static_cast<unsigned>(e->hf)));
    return found;
  }();
  return all;
}

/// Wireshark's fields of all expert items.
const Watched& all_experts() {
  static const Watched& all = *[] {
    auto* found = new Watched;
    for (const char* name : {"_ws.expert", "_ws.expert.message", "_ws.expert.group", "_ws.expert.severity"})
      found->add(proto_registrar_get_byname(name));
    return found;
  }();
  return all;
}

}  // namespace

bool filters_look() {
  // A field that a filter has marks its protocol too.
  static const header_field_info* const protocol = proto_registrar_get_nth(static_cast<unsigned>(proto_kparse));
  return protocol->ref_type != HF_REF_TYPE_NONE || subdissectors_filtered();
}

bool any_asked_for() { return prints_named_fields_only() || filters_look(); }

bool old_name_asked_for() { return old_names().named || (filters_look() && old_names().filtered()); }

bool experts_wanted() {
  static const int tap = find_tap_id("expert");
  if (tap > 0 && have_tap_listener(tap)) return true;
  if (all_experts().named || own_experts().named) return true;
  return all_experts().filtered() || (filters_look() && own_experts().filtered());
}

proto_tree* add_branch(proto_tree* tree, int field, int subtree, tvbuff_t* tvb, int at, int length, const char* label) {
  return proto_item_add_subtree(proto_tree_add_none_format(tree, field, tvb, at, length, "%s", label), subtree);
}

const char* label_of(proto_item* item, std::array<char, ITEM_LABEL_LENGTH>& buffer) {
  if (PITEM_FINFO(item)->rep) return PITEM_FINFO(item)->rep->representation;
#if KPARSE_WIRESHARK_AT_LEAST(4, 6)
  proto_item_fill_label(PITEM_FINFO(item), buffer.data(), nullptr);
#else
  proto_item_fill_label(PITEM_FINFO(item), buffer.data());
#endif
  return buffer.data();
}

const char* text_for_item(std::string_view text, packet_info* pinfo) {
  if (text.empty()) return "";
  if (printable_lines(text)) return wmem_strndup(pinfo->pool, text.data(), text.size());
  auto* const copy = static_cast<char*>(wmem_alloc(pinfo->pool, clean_utf8_size(text.size()) + 1));
  char* end = copy;
  for (std::size_t at = 0; at < text.size();) {
    const Utf8Piece piece = utf8_piece(text, at);
    const std::string_view character = text.substr(at, piece.size);
    const char picture[] = {'\xe2', '\x90', static_cast<char>(0x80 + (piece.code == 0x7f ? 0x21 : piece.code))};
    const std::string_view shown = printable_lines(character)          ? character
                                   : piece.valid && piece.code < 0x80 ? std::string_view(picture, sizeof picture)
                                                                      : "\ufffd";
    end = std::ranges::copy(shown, end).out;
    at += piece.size;
  }
  *end = 0;
  return copy;
}

const char* one_line(std::string_view text, packet_info* pinfo) {
  const std::string_view safe = text_for_item(text, pinfo);
  if (safe.find_first_of("\t\n\r") == std::string_view::npos) return safe.data();
  auto* const line = static_cast<char*>(wmem_alloc(pinfo->pool, 2 * safe.size() + 1));
  char* end = line;
  for (const char c : safe) {
    const char letter = c == '\n' ? 'n' : c == '\r' ? 'r' : c == '\t' ? 't' : c;
    if (letter != c) *end++ = '\\';
    *end++ = letter;
  }
  *end = 0;
  return line;
}

const char* text_to_copy(std::string_view text, packet_info* pinfo) {
  static std::array<char, 4096> copy;
  if (text.size() >= copy.size() || !printable_utf8(text)) return text_for_item(text, pinfo);
  std::copy(text.begin(), text.end(), copy.begin());
  copy[text.size()] = 0;
  return copy.data();
}

const char* uuid_for_item(const std::uint8_t* id, packet_info* pinfo) {
  char text[uuid_text_size];
  uuid_text(id, text);
  return wmem_strndup(pinfo->pool, text, sizeof text);
}

namespace {

/// " (2023-11-14 22:13:20.123 UTC)"; nothing for times that have no date.
void put_time(TextLine& line, std::int64_t ms) noexcept {
  constexpr std::int64_t year_10000 = 253'402'300'800;
  static std::time_t last = -1;  // records that follow each other are of the same second, mostly
  static char date[24];
  const std::time_t seconds = ms / 1000;
  if (seconds >= year_10000) return;
  if (seconds != last) {
    std::tm parts;
    if (!gmtime_r(&seconds, &parts)) return;
    std::strftime(date, sizeof date, "%Y-%m-%d %H:%M:%S", &parts);
    last = seconds;
  }
  const auto rest = static_cast<int>(ms % 1000);
  const char fraction[] = {'.', static_cast<char>('0' + rest / 100), static_cast<char>('0' + rest / 10 % 10),
                           static_cast<char>('0' + rest % 10)};
  line.put(" (");
  line.put(date);
  line.put({fraction, sizeof fraction});
  line.put(" UTC)");
}

}  // namespace

nstime_t time_of_ms(std::int64_t ms) noexcept {
  nstime_t t;
  std::int64_t seconds = ms / 1000, rest = ms % 1000;
  if (rest < 0) {
    rest += 1000;
    --seconds;
  }
  t.secs = static_cast<time_t>(seconds);
  t.nsecs = static_cast<int>(rest) * 1'000'000;
  return t;
}

void add_time(proto_tree* tree, proto_item* item, tvbuff_t* tvb, int at, int length, std::int64_t ms) {
  if (ms < 0) return;
  const nstime_t time = time_of_ms(ms);
  if (!visible(tree)) {
    if (asked_for(fields.time)) proto_tree_add_time(tree, fields.time, tvb, at, length, &time);
    return;
  }
  const header_field_info* const info = PITEM_FINFO(item)->hfinfo;
  TextLine line;
  line.put(info->name);
  line.put(": ");
  line.put(ms);
  put_time(line, ms);
  proto_item_set_text(item, "%s", line.text());
  hidden(proto_tree_add_time(tree, fields.time, tvb, at, length, &time));
}

}  // namespace kparse::dissector
