// SPDX-License-Identifier: GPL-2.0-or-later
#include "draft_items.h"

#include <utility>

#include <wsutil/report_message.h>

#include "experts.h"
#include "fields.h"
#include "header_fields.h"
#include "hidden_credentials.h"
#include "kparse/header_register.h"
#include "kparse/wrappers.h"
#include "preferences.h"
#include "record_items.h"
#include "typed_header_items.h"
#include "value_kind.h"

namespace kparse::dissector {
namespace {

HeaderRegister& names() {
  static HeaderRegister& kept = *new HeaderRegister;
  return kept;
}

/// Where the integer of a key or length ends that begins at `at`; it has been read before.
const std::uint8_t* after_int(const std::uint8_t* at, const std::uint8_t* end, DraftForm form) noexcept {
  std::int32_t unused = 0;
  const std::uint8_t* const next = form == DraftForm::int32         ? at + 4
                                   : form == DraftForm::messagepack ? read_messagepack_int(at, end, unused)
                                                                    : read_tfile_int(at, end, unused);
  return next ? next : end;
}

/// The int32 drafts began with the older ranges, which alone have negative keys.
KeyScheme scheme_of(std::int32_t key, DraftForm form) noexcept {
  for (const RegisteredKey& sample : sample_keys())
    if (sample.key == key && sample.in_signs != sample.in_classes) return sample.in_signs ? KeyScheme::signs : KeyScheme::classes;
  return form == DraftForm::int32 && key >= 0 ? KeyScheme::classes : KeyScheme::signs;
}

bool add_int_header(const ItemWriter& out, const IntHeader& h, DraftForm form, int key_at, int length_at, int value_at) {
  const Fields::Record& f = fields.record;
  const std::string_view name = names().name_of(h.key);
  const char* const shown = name.empty() ? wmem_strdup_printf(out.pinfo->pool, "%d", h.key)
                                         : wmem_strdup_printf(out.pinfo->pool, "%d (%.*s)", h.key,
                                                              static_cast<int>(name.size()), name.data());
  const RecordHeader header{wmem_strdup_printf(out.pinfo->pool, "%d", h.key), shown_header({name, h.value}).value};
  const int value_size = is_redacted(header) ? 0 : static_cast<int>(h.value.size());
  const int size = value_at + value_size - key_at, key_size = length_at - key_at;
  const TypedHeader typed = type_of_lone_header(header);
  const Bytes readable = readable_value(header, typed);
  const ItemWriter one = open_header(out, header, shown, readable, key_at, size);
  (void)one.number(f.header_key, key_at, key_size, h.key);
  if (!name.empty()) generated(one.text(f.header_registered, key_at, key_size, name));
  generated(one.text(f.header_range, key_at, key_size, range_of(h.key, scheme_of(h.key, form))));
  (void)one.number(f.header_value_length, length_at, value_at - length_at,
                   h.value.data() ? static_cast<std::int64_t>(h.value.size()) : -1);
  show_header_value_as_text(one, add_header_value(one, header, value_at));
  add_header_field(one, name, header.value, value_at, value_size);
  return is_redacted(header);
}

bool add_int_headers(const ItemWriter& out, const DraftMessage& m, Bytes message, int at) {
  const auto place = [&](const std::uint8_t* p) { return at + static_cast<int>(p - message.data()); };
  const std::uint8_t* next = m.headers.data();
  const std::uint8_t* const end = next + m.headers.size();
  IntHeaderReader reader(m);
  bool has_secret = false;
  for (IntHeader h; reader.next(h) && !full(out.tree);) {
    const std::uint8_t* const after_key = after_int(next, end, m.form);
    const std::uint8_t* const value = after_int(after_key, end, m.form);
    has_secret |= add_int_header(out, h, m.form, place(next), place(after_key), place(value));
    next = value + h.value.size();
  }
  return has_secret;
}

/// The profiles with a map take any bytes for one, and so fit a message with integer keys too.
bool has_unreadable_map(const DraftMessage& m) noexcept {
  return m.count_field.empty() && !m.headers.empty() && StringMap(m.headers).form() == MapForm::none;
}

/// The map of the first weeks: names and values as they stand there, without what the form escapes.
void add_map(const ItemWriter& out, Bytes map, Bytes message, int at) {
  const Fields::Record& f = fields.record;
  const auto place = [&](std::string_view s) {
    return at + static_cast<int>(reinterpret_cast<const std::uint8_t*>(s.data()) - message.data());
  };
  StringMap entries(map);
  static Writer &name = *new Writer, &value = *new Writer;  // Wireshark's errors skip destructors.
  for (StringMapEntry e; entries.next(e) && !full(out.tree);) {
    name.clear();
    value.clear();
    unescape(e.name, entries.form(), name);
    unescape(e.value, entries.form(), value);
    const RecordHeader header = shown_header({text(name.view()), e.null ? Bytes{} : value.view()});
    const Bytes shown = header.value;
    const int begin = place(e.name), end = e.null || is_redacted(header) ? begin + static_cast<int>(e.name.size())
                                                                         : place(e.value) + static_cast<int>(e.value.size());
    const TypedHeader typed = type_of_lone_header(header);
    const Bytes readable = readable_value(header, typed);
    const ItemWriter one = open_header(out, header, header.name, readable, begin, end - begin);
    (void)one.text(f.header_name, begin, static_cast<int>(e.name.size()), text(name.view()));
    const Bytes escaped{reinterpret_cast<const std::uint8_t*>(e.value.data()), e.value.size()};
    proto_item* const bytes = e.null                ? nullptr
                              : is_redacted(header) ? one.redacted(f.header_value, end)
                                                    : one.bytes(f.header_value, place(e.value), escaped);
    if (e.null) generated(one.text(f.header_null, end, 0, text(name.view())));
    else if (is_text(shown)) one.twin_text(f.header_value_text, begin, end - begin, text(shown));
    show_header_value_as_text(one, bytes);
    add_header_field(one, text(name.view()), shown, begin, end - begin);
  }
}

}  // namespace

DraftReader* draft_reader() {
  static DraftReader* kept = nullptr;
  if (preferences.draft_headers < 0) return nullptr;
  const auto profile = static_cast<DraftProfile>(preferences.draft_headers);
  if (!kept || kept->profile() != profile) {
    delete std::exchange(kept, nullptr);
    kept = new DraftReader(profile, &names());
  }
  return kept;
}

void load_header_register(const char* path) {
  static const char* last = "";
  if (!path || g_strcmp0(path, last) == 0) return;
  last = g_strdup(path);
  char* content = nullptr;
  gsize size = 0;
  if (*path && !g_file_get_contents(path, &content, &size, nullptr))
    report_failure("kparse: %s: the header register could not be read", path);
  if (const HeaderRegister::Problem p = names().parse({content ? content : "", size}))
    report_failure("kparse: %s, line %u: %.*s '%.*s'", path, static_cast<unsigned>(p.line),
                   static_cast<int>(p.what.size()), p.what.data(), static_cast<int>(p.where.size()), p.where.data());
  g_free(content);
}

bool add_draft_headers(const ItemWriter& out, const DraftMessage& m, Bytes message, int at) {
  const auto place = [&](Bytes part) { return at + static_cast<int>(part.data() - message.data()); };
  const auto size = [](Bytes part) { return static_cast<int>(part.size()); };
  if (m.headers_length_field.empty()) return false;
  (void)out.number(fields.record.headers_length, place(m.headers_length_field), size(m.headers_length_field),
                   size(m.count_field) + size(m.headers));
  if (!m.count_field.empty()) {
    (void)out.number(fields.record.header_count, place(m.count_field), size(m.count_field), m.header_count);
    return add_int_headers(out, m, message, at);
  }
  if (!m.headers.empty()) {
    proto_item* const map = may_hold_credential(m.headers) ? out.redacted(fields.record.header_map, place(m.headers))
                                                           : out.bytes(fields.record.header_map, place(m.headers), m.headers);
    add_map(out.below(map, subtrees.record_headers), m.headers, message, at);
    if (has_unreadable_map(m))
      suggest_draft_profile(message, out.pinfo, map ? map : out.tree, "The headers are no map of strings. To read them");
  }
  return false;
}

bool fits_profile(Bytes message) {
  DraftMessage unused;
  return draft_reader() && !read_draft_message(message, draft_reader()->profile(), unused);
}

void suggest_draft_profile(Bytes message, packet_info* pinfo, proto_item* item, const char* purpose) {
  wmem_strbuf_t* const fitting = wmem_strbuf_new(pinfo->pool, "");
  for (const DraftProfileInfo& p : draft_profiles()) {
    DraftMessage m;
    if (p.profile == DraftProfile::kip82_any || read_draft_message(message, p.profile, m) || has_unreadable_map(m)) continue;
    wmem_strbuf_append_printf(fitting, "%s%.*s", wmem_strbuf_get_len(fitting) == 0 ? " to " : " or ",
                              static_cast<int>(p.name.size()), p.name.data());
  }
  expert_add_info_format(pinfo, item, &experts.draft, "%s, set the preference kparse.draft_headers%s", purpose,
                         wmem_strbuf_get_str(fitting));
}

}  // namespace kparse::dissector
