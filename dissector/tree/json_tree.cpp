// SPDX-License-Identifier: GPL-2.0-or-later
// A reader of well-formed JSON. Bounded in depth and number all the same.
#include <algorithm>
#include <cstring>
#include <string_view>

#include "experts.h"
#include "fields.h"
#include "items.h"
#include "payload_tree.h"
#include "base/wire/json_scan.h"

namespace kparse::dissector {
namespace {

constexpr int deepest = 64;
constexpr unsigned most_items =
    20'000;  // all of them stand for the same bytes, of which Wireshark bears no more than 50,000

struct JsonItems {
  tvbuff_t* tvb;
  int at, length;
  packet_info* pinfo;
  const char* next;
  const char* end;
  bool all;
  int field;
  bool paths;  ///< values are filtered by their whole path, and not only by their name
  const char* origin;  ///< The JSON's start if it is the bytes at `at`. Otherwise all items cover all bytes.
  unsigned items = 0;
  bool stopped = false;

  [[nodiscard]] char peek() noexcept {
    while (next < end && g_ascii_isspace(*next)) ++next;
    return next < end ? *next : '\0';
  }
  [[nodiscard]] int start_of(const char* value) const noexcept { return origin ? at + static_cast<int>(value - origin) : at; }
  [[nodiscard]] int size_from(const char* value) const noexcept { return origin ? static_cast<int>(next - value) : length; }
  bool take(char c) noexcept {
    if (peek() != c) return false;
    ++next;
    return true;
  }
};

/// The string that begins here, in packet scope. See text_for_item().
const char* unescaped(JsonItems& j) {
  const bool is_string = j.peek() == '"';
  const auto* const from = reinterpret_cast<const std::uint8_t*>(j.next);
  const auto* const stop = is_string ? skip_json(from, from + (j.end - j.next)) : nullptr;
  if (stop == nullptr) return "";
  j.next += stop - from;
  Writer plain;
  unescape_json(text({from + 1, stop - 1}), plain);
  return text_for_item(text(plain.view()), j.pinfo);
}

/// A number, true, false or null.
const char* read_word(JsonItems& j) {
  const char* const from = j.next;
  while (j.next < j.end && !g_ascii_isspace(*j.next) && *j.next != ',' && *j.next != '}' && *j.next != ']') ++j.next;
  return wmem_strndup(j.pinfo->pool, from, static_cast<gsize>(j.next - from));
}

void add_any(JsonItems& j, const char* name, const char* path, proto_tree* tree, int depth);

/// "customer.name". The length is bounded because each item has a copy.
const char* path_below(const JsonItems& j, const char* path, const char* name) {
  if (!j.paths || *path == '\0') return name;
  return wmem_strdup_printf(j.pinfo->pool, "%s.%s", strnlen(path, 512) < 512 ? path : "…", name);
}

void add_members(JsonItems& j, const char* path, proto_tree* tree, int depth) {
  while (!j.stopped && j.peek() != '}' && j.next < j.end) {
    const char* const name = unescaped(j);
    if (!j.take(':')) break;
    add_any(j, name, path_below(j, path, name), tree, depth);
    if (!j.take(',')) break;
  }
  (void)j.take('}');
}

void add_elements(JsonItems& j, const char* path, proto_tree* tree, int depth) {
  for (unsigned n = 0; !j.stopped && j.peek() != ']' && j.next < j.end; ++n) {
    add_any(j, j.all ? wmem_strdup_printf(j.pinfo->pool, "[%u]", n) : "", path, tree, depth);
    if (!j.take(',')) break;
  }
  (void)j.take(']');
}

void add_any(JsonItems& j, const char* name, const char* path, proto_tree* tree, int depth) {
  if (++j.items > most_items || !budget.has_spare_room(tree, 1) || depth > deepest) {
    if (!budget.has_spare_room(tree, 1)) budget.omitted.fields = true;
    j.stopped = true;
    return;
  }
  const char c = j.peek();
  const char* const from = j.next;
  if (c == '{' || c == '[') {
    ++j.next;
    proto_tree* const inside =
        j.all ? proto_tree_add_subtree(tree, j.tvb, j.start_of(from), j.size_from(from), subtrees.payload, nullptr, name) : tree;
    if (c == '{')
      add_members(j, path, inside, depth + 1);
    else
      add_elements(j, path, inside, depth + 1);
    if (j.all) proto_item_set_len(inside, j.size_from(from));
    return;
  }
  const char* const value = c == '"' ? unescaped(j) : read_word(j);
  const char* const filtered = !j.paths ? name : *path == '\0' ? "value" : path;
  proto_tree_add_string_format(tree, j.field, j.tvb, j.start_of(from), j.size_from(from),
                               wmem_strdup_printf(j.pinfo->pool, "%s: %s", filtered, value), "%s: %s", name, value);
}

void add_json_as(int field, bool paths, tvbuff_t* tvb, int at, int length, std::string_view json, packet_info* pinfo,
                 proto_tree* tree, bool in_place = false) {
  const bool all = visible(tree);
  if (!all && !asked_for(field)) return;
  JsonItems j{.tvb = tvb,
              .at = at,
              .length = length,
              .pinfo = pinfo,
              .next = json.data(),
              .end = json.data() + json.size(),
              .all = all,
              .field = field,
              .paths = paths,
              .origin = in_place ? json.data() : nullptr};
  if (j.take('{')) {
    add_members(j, "", tree, 0);
  } else if (j.take('[')) {
    add_elements(j, "", tree, 0);
  } else {
    add_any(j, "value", "", tree, 0);
  }
  if (j.stopped && budget.has_spare_room(tree, 1))
    expert_add_info_format(pinfo, tree, &experts.limit, "Not all of the payload is shown: it has too many parts");
}

}  // namespace

void add_json(tvbuff_t* tvb, int at, int length, std::string_view json, packet_info* pinfo, proto_tree* tree) {
  add_json_as(fields.payload_value, false, tvb, at, length, json, pinfo, tree);
}

void add_json_fields(int field, tvbuff_t* tvb, int at, int length, std::string_view json, packet_info* pinfo,
                     proto_tree* tree, bool in_place) {
  add_json_as(field, true, tvb, at, length, json, pinfo, tree, in_place);
}

}  // namespace kparse::dissector
