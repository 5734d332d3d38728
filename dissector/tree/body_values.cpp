// SPDX-License-Identifier: GPL-2.0-or-later
#include "body_values.h"

#include <algorithm>
#include <bit>
#include <cstring>
#include <utility>

#include "error_place.h"
#include "experts.h"
#include "fields.h"
#include "hidden_credentials.h"
#include "items.h"
#include "item_writer.h"
#include "kparse/lint.h"
#include "kparse/node.h"
#include "base/wire/text.h"
#include "kparse/varint.h"
#include "legacy.h"
#include "mistake_items.h"
#include "payload_tree.h"
#include "preferences.h"
#include "record_tree.h"
#include "protocol/schema/secrets.h"
#include "protocol/schema/value_credentials.h"
#include "request_secrets.h"
#include "schema_fields.h"
#include "short_names.h"
#include "shorter_tree.h"
#include "topics.h"

namespace kparse::dissector {
namespace {

using What = TreeNode::What;

constexpr char redacted[] = "(redacted)";

struct Place {
  int at, length;
};
Place place_of(const BodyItems& b, const TreeNode& t) noexcept {
  return {b.at + static_cast<int>(t.offset), static_cast<int>(t.length)};
}

bool wants_old(const BodyItems& b, NodeId n) noexcept { return b.old_names && b.wants(n, Want::old_name); }

/// A general item beside a field: worth it?
bool wants_twin(int field, const proto_tree* tree) { return asked_for(field) || visible(tree); }

proto_item* add_number(const BodyItems& b, const TreeNode& t, proto_tree* tree) {
  const Place p = place_of(b, t);
  const int hf = schema_field(t.node);
  switch (field(t.node).type) {
    case Type::int64:
      return proto_tree_add_int64(tree, hf, b.tvb, p.at, p.length, t.integer);
    case Type::uint16:
    case Type::uint32:
      return proto_tree_add_uint(tree, hf, b.tvb, p.at, p.length, static_cast<guint32>(t.integer));
    default:
      return proto_tree_add_int(tree, hf, b.tvb, p.at, p.length, static_cast<gint32>(t.integer));
  }
}

bool is_retriable_code(int code) noexcept {
  return std::ranges::any_of(errors(), [code](const ErrorName& error) { return error.code == code && error.retriable; });
}

expert_field* expert_of(int code, std::string_view api) noexcept {
  switch (severity_of_error(code, api)) {
    case Severity::error:
      return &experts.error_serious;
    case Severity::notice:
      return is_retriable_code(code) ? &experts.error_transient : &experts.error_notice;
    case Severity::info:
      return &experts.error_normal;
    case Severity::warning:
      break;
  }
  return &experts.error_code;
}

/// Null or empty bytes. The item covers their length.
proto_item* add_no_bytes(const BodyItems& b, const TreeNode& t, proto_tree* tree, const char* text) {
  static const std::uint8_t none = 0;
  const Place p = place_of(b, t);
  proto_item* const item = proto_tree_add_bytes_with_length(tree, schema_field(t.node), b.tvb, p.at, p.length, &none, 0);
  if (b.all) proto_item_set_text(item, "%s: %s", schema_label(t.node), text);
  return item;
}

/// The length before a value that has items of its own.
void add_length(const BodyItems& b, const TreeNode& t, proto_tree* tree) {
  if (b.all || asked_for(fields.field_length))
    proto_tree_add_uint(tree, fields.field_length, b.tvb, place_of(b, t).at, static_cast<int>(t.value_offset - t.offset),
                        t.value_length);
}

void add_partition_error(const BodyItems& b, const TreeNode& t, proto_tree* tree) {
  if (!wants_twin(fields.partition_error, tree)) return;
  const std::optional<ErrorPlace> place = place_of_error(b.body, t);
  if (!place) return;
  const char* const value = wmem_strdup_printf(b.pinfo->pool, "%s: %s", text_of_place(*place, b.pinfo),
                                               text_of_error_code(static_cast<int>(t.integer), b.pinfo));
  const Place p = place_of(b, t);
  generated(proto_tree_add_string(tree, fields.partition_error, b.tvb, p.at, p.length, value));
}

void add_error_code(const BodyItems& b, const TreeNode& t, proto_tree* tree, proto_item* item) {
  if (t.integer == 0 || b.body.message->kind != Kind::response) return;
  const Place p = place_of(b, t);
  const std::string_view name = error_name(static_cast<int>(t.integer));
  if (wants_twin(fields.error_code, tree))
    hidden(proto_tree_add_int(tree, fields.error_code, b.tvb, p.at, p.length, static_cast<gint32>(t.integer)));
  if (!name.empty() && wants_twin(fields.error_name, tree))
    hidden(proto_tree_add_string(tree, fields.error_name, b.tvb, p.at, p.length, text_for_item(name, b.pinfo)));
  add_partition_error(b, t, tree);
  if (is_misread(p.at + p.length)) return;
  const Api* const api = find_api(b.body.message->api_key);
  expert_field* const expert = expert_of(static_cast<int>(t.integer), api ? api->name : "");
  if (name.empty())
    expert_add_info_format(b.pinfo, item, expert, "Error code %d", static_cast<int>(t.integer));
  else
    expert_add_info_format(b.pinfo, item, expert, "%.*s", static_cast<int>(name.size()), name.data());
  if (expert != &experts.error_code && wants_twin(experts.error_code.hf, tree))
    hidden(proto_tree_add_item(tree, experts.error_code.hf, b.tvb, p.at, p.length, ENC_NA));
}

/// Calls `add` with each short name of the row that is wanted.
template <class Add>
void add_short_names(const TreeNode& t, proto_tree* tree, const Add& add) {
  for (std::uint32_t bits = short_names_of(t.node); bits != 0; bits &= bits - 1) {
    const int hf = short_name_field(static_cast<std::size_t>(std::countr_zero(bits)));
    if (wants_twin(hf, tree)) hidden(add(hf));
  }
}

void add_integer(BodyItems& b, const TreeNode& t, proto_tree* tree) {
  const Field& f = field(t.node);
  const Place p = place_of(b, t);
  b.guide.integer(f, t.integer);
  proto_item* item = nullptr;
  if (b.wants(t.node, Want::item) || (b.outline && f.mark == Mark::error && t.integer != 0)) {
    item = t.what == What::boolean
               ? proto_tree_add_boolean(tree, schema_field(t.node), b.tvb, p.at, p.length, t.integer != 0)
               : add_number(b, t, tree);
  }
  if (wants_old(b, t.node)) add_legacy_integer(tree, t.node, b.tvb, p.at, p.length, t.integer, b.body.version);
  if (!b.wants(t.node, Want::meaning)) return;
  add_short_names(t, tree, [&](int hf) {
    if (f.type == Type::boolean) return proto_tree_add_boolean(tree, hf, b.tvb, p.at, p.length, t.integer != 0);
    if (f.type == Type::int64) return proto_tree_add_int64(tree, hf, b.tvb, p.at, p.length, t.integer);
    return proto_tree_add_int(tree, hf, b.tvb, p.at, p.length, static_cast<gint32>(t.integer));
  });
  // Where nobody asked for the field itself, the expert item still needs a place in the tree.
  if (f.mark == Mark::error) add_error_code(b, t, tree, item ? item : tree);
  if (f.mark == Mark::partition && wants_twin(fields.partition, tree))
    hidden(proto_tree_add_int(tree, fields.partition, b.tvb, p.at, p.length, static_cast<gint32>(t.integer)));
  if (is_time(f)) add_time(tree, item, b.tvb, p.at, p.length, t.integer);
  if (!b.all) return;
  // kparse.error_code is only there for a code other than 0.
  static const int any_code = legacy_field("kafka.error");
  if (f.mark == Mark::error && !show_twin_instead(item, fields.error_code)) show_twin_instead(item, any_code);
  if (f.mark == Mark::partition) show_twin_instead(item, fields.partition);
}

/// Whether the struct that holds this topic id has the topic's name too.
bool has_name_beside(const BodyItems& b, const TreeNode& id) noexcept {
  for (std::uint32_t i = id.parent + 1; i < b.rows[id.parent].end; i = b.rows[i].end) {
    const TreeNode& row = b.rows[i];
    if (row.what == What::string && row.value_length > 0 && field(row.node).mark == Mark::topic) return true;
    if (b.rows[id.parent].what == What::array) break;
  }
  return false;
}

void add_uuid(BodyItems& b, const TreeNode& t, proto_tree* tree) {
  const Field& f = field(t.node);
  const Place p = place_of(b, t);
  const std::uint8_t* const id = b.body.bytes.data() + t.offset;
  b.guide.uuid(f, id);
  proto_item* item = nullptr;
  if (b.wants(t.node, Want::item))
    item = proto_tree_add_string(tree, schema_field(t.node), b.tvb, p.at, p.length, uuid_for_item(id, b.pinfo));
  if (wants_old(b, t.node)) add_legacy_uuid(tree, t.node, b.tvb, p.at, id, b.body.version);
  if (f.mark != Mark::topic_id || !b.wants(t.node, Want::meaning)) return;
  const std::string_view name = cluster().topic_name(id);
  const ItemWriter out{tree, b.tvb, b.pinfo, b.all};
  if (out.wants(fields.topic_id)) out.twin_text(fields.topic_id, p.at, p.length, uuid_for_item(id, b.pinfo));
  if (b.all && !name.empty()) proto_item_append_text(item, " (%s)", text_for_item(name, b.pinfo));
  if (b.all) show_twin_instead(item, fields.topic_id);
  if (name.empty()) return;
  generated(out.text(fields.topic, p.at, p.length, name));
  if (out.wants(old_topic_name_field()) && !has_name_beside(b, t)) out.twin_text(old_topic_name_field(), p.at, p.length, name);
}

void add_redacted(const BodyItems& b, const TreeNode& t, proto_tree* tree) {
  if (!b.wants(t.node, Want::item)) return;
  const int hf = schema_field(t.node), at = place_of(b, t).at;
  if (t.what == What::string)
    proto_tree_add_string(tree, hf, b.tvb, at, 0, redacted);
  else
    proto_tree_add_bytes_format_value(tree, hf, b.tvb, at, 0, nullptr, redacted);
}

/// The request's first byte is the type of its keys. A single group is in the context of the message instead.
bool is_one_of_several_groups(const BodyItems& b, const TreeNode& t) noexcept {
  return t.node == node::find_coordinator_request::coordinator_keys && b.body.bytes[0] == 0 && b.rows[t.parent].integer > 1;
}

bool is_transaction_key(const BodyItems& b, const TreeNode& t) noexcept {
  namespace request = node::find_coordinator_request;
  if (t.node != request::key && t.node != request::coordinator_keys) return false;
  // The type follows a single key, and precedes an array of keys.
  const std::size_t type_at = t.node == request::key ? t.offset + t.length : 0;
  return b.body.version > 0 && type_at < b.body.bytes.size() && b.body.bytes[type_at] == 1;
}

void add_text(BodyItems& b, const TreeNode& t, proto_tree* tree, bool sensitive) {
  const Field& f = field(t.node);
  Place p = place_of(b, t);
  const std::string_view value = text(b.value(t));
  if (b.body.message->kind == Kind::header && b.may_hide && client_id_without_secrets(b.body.pdu->api(), value) != value) return;
  b.guide.string(f, value);
  if ((f.secret || (f.mark == Mark::config_value && sensitive)) && !preferences.show_secrets && !value.empty()) {
    add_redacted(b, t, tree);
    return;
  }
  const bool is_group = f.mark == Mark::group || is_one_of_several_groups(b, t);
  const int general = f.mark == Mark::topic ? fields.topic : is_group ? fields.group : -1;
  const bool twin = general >= 0 && wants_twin(general, tree);
  const bool old = has_legacy(t.node) && wants_old(b, t.node);
  if (!b.wants(t.node, Want::item) && !twin && !old && !b.wants(t.node, Want::meaning)) return;
  const std::string_view safe = shown_text(*b.body.pdu, f, value);
  if (safe != value) p.length = 0;
  const char* const shown = text_to_copy(safe, b.pinfo);
  proto_item* item = nullptr;
  if (b.wants(t.node, Want::item)) {
    item = proto_tree_add_string(tree, schema_field(t.node), b.tvb, p.at, p.length, shown);
    if (!plain_utf8(value) && value.find('\0') == value.npos)
      add_note({.rule = Note::Rule::badUtf8, .node = t.node, .offset = t.offset}, b.pinfo, item, b.tvb, p.at);
  }
  if (old) add_legacy_text(tree, t.node, b.tvb, p.at, p.length, b.pinfo, shown, b.body.version);
  if (twin) hidden(proto_tree_add_string(tree, general, b.tvb, p.at, p.length, shown));
  if (twin && b.all) show_twin_instead(item, general);
  const auto add = [&](int hf) { return proto_tree_add_string(tree, hf, b.tvb, p.at, p.length, shown); };
  add_short_names(t, tree, add);
  if (is_transaction_key(b, t) && wants_twin(fields.any_transactional_id, tree)) hidden(add(fields.any_transactional_id));
}

proto_item* add_plain_bytes(const BodyItems& b, const TreeNode& t, proto_tree* tree) {
  const Place p = place_of(b, t);
  const Bytes value = b.value(t);
  proto_item* item = nullptr;
  if (b.wants(t.node, Want::item) && value.empty())
    item = add_no_bytes(b, t, tree, "(empty)");
  else if (b.wants(t.node, Want::item))
    item = proto_tree_add_bytes_with_length(tree, schema_field(t.node), b.tvb, p.at, p.length, value.data(),
                                            static_cast<int>(value.size()));
  if (wants_old(b, t.node)) add_legacy_bytes(tree, t.node, b.tvb, p.at, p.length, value, b.body.version);
  return item;
}

void add_bytes(BodyItems& b, const TreeNode& t, proto_tree* tree) {
  const Field& f = field(t.node);
  const Bytes value = b.value(t);
  const int value_at = b.at + static_cast<int>(t.value_offset);
  const auto inside = [&](proto_item* item) {
    return b.all && item ? proto_item_add_subtree(item, subtrees.payload) : tree;
  };
  if (f.secret && !value.empty()) {
    proto_item* item = nullptr;
    if (preferences.show_secrets) {
      item = add_plain_bytes(b, t, tree);
    } else if (b.wants(t.node, Want::item)) {
      item = proto_tree_add_bytes_format_value(tree, schema_field(t.node), b.tvb, value_at, 0, nullptr, redacted);
    }
    if (f.mark == Mark::auth_bytes && !b.guide.mechanism().empty() && (b.all || asked_for(fields.payload_value))) {
      add_length(b, t, inside(item));
      add_token_parts(b.guide.mechanism(), value, b.body.message->kind == Kind::request, b.tvb, value_at, b.pinfo,
                      inside(item));
    }
    return;
  }
  if (value.empty() || (b.guide.kind_of(f) == PayloadKind::none && !member_data_holds_credential(f, value))) {
    (void)add_plain_bytes(b, t, tree);
    return;
  }
  const Payload payload = look(*b.body.pdu, b.guide, f, value);
  proto_item* item = nullptr;
  if (payload.decoded.secret && !preferences.show_secrets) {
    if (b.wants(t.node, Want::item))
      item = proto_tree_add_bytes_format_value(tree, schema_field(t.node), b.tvb, value_at, 0, nullptr, redacted);
  } else {
    item = add_plain_bytes(b, t, tree);
  }
  if (!payload.decoded.done || !b.wants(t.node, Want::content)) return;
  add_length(b, t, inside(item));
  add_payload(b.body, payload, b.guide, value, b.tvb, value_at, b.pinfo, inside(item));
}

void add_null(const BodyItems& b, const TreeNode& t, proto_tree* tree) {
  const Field& f = field(t.node);
  const Place p = place_of(b, t);
  const int hf = schema_field(t.node);
  if (wants_old(b, t.node)) {
    if (f.type == Type::string) add_legacy_text(tree, t.node, b.tvb, p.at, p.length, b.pinfo, nullptr, b.body.version);
    if (f.type == Type::bytes) add_legacy_bytes(tree, t.node, b.tvb, p.at, p.length, {}, b.body.version);
  }
  if (!b.wants(t.node, Want::item)) return;
  if (f.array && f.type != Type::structure) {
    // An item of the elements' field would be an element.
    if (b.all)
      proto_tree_add_subtree_format(tree, b.tvb, p.at, p.length, subtrees.array, nullptr, "%s: null", schema_label(t.node));
    return;
  }
  if (f.array) {
    proto_tree_add_int_format_value(tree, hf, b.tvb, p.at, p.length, -1, "null");
    return;
  }
  switch (f.type) {
    case Type::string:
      proto_tree_add_string_format_value(tree, hf, b.tvb, p.at, p.length, "", "null");
      break;
    case Type::bytes:
      (void)add_no_bytes(b, t, tree, "null");
      break;
    case Type::records:
      proto_tree_add_uint_format_value(tree, hf, b.tvb, p.at, p.length, 0, "null");
      break;
    default:
      proto_tree_add_none_format(tree, hf, b.tvb, p.at, p.length, "%s: null", schema_label(t.node));
      break;
  }
}

void add_record_set(const BodyItems& b, const TreeNode& t, const RecordSet* set, proto_tree* tree) {
  const Place p = place_of(b, t);
  proto_item* item = nullptr;
  if (b.wants(t.node, Want::item))
    item = proto_tree_add_uint(tree, schema_field(t.node), b.tvb, p.at, b.hides ? 0 : p.length, t.value_length);
  if (item && b.all) proto_item_append_text(item, " byte%s", t.value_length == 1 ? "" : "s");
  if (!b.wants(t.node, Want::content) || !set) return;
  proto_tree* const inside = b.all || b.outline ? proto_item_add_subtree(item, subtrees.array) : tree;
  add_length(b, t, inside);
  add_records(b.tvb, b.at + static_cast<int>(t.value_offset), *set, b.pinfo, inside);
}

void add_unknown_tag(const BodyItems& b, const TreeNode& t, proto_tree* tree) {
  const Place p = place_of(b, t);
  const auto number = static_cast<guint32>(t.integer);
  proto_tree* inside = tree;
  if (b.all || asked_for(fields.tag)) {
    proto_item* const item = proto_tree_add_uint(tree, fields.tag, b.tvb, p.at, b.hides ? 0 : p.length, number);
    if (b.all) inside = proto_item_add_subtree(item, subtrees.tag);
  }
  if (b.hides) (void)ItemWriter{inside, b.tvb, b.pinfo, b.all}.redacted(fields.tag_data, p.at);
  else if (b.all || asked_for(fields.tag_data)) proto_tree_add_item(inside, fields.tag_data, b.tvb, p.at, p.length, ENC_NA);
}

/// Where decoding stopped because the capture stops there: the batches of a record set of which that is the beginning.
void add_cut_records(const BodyItems& b, const RecordSet* set, proto_tree* tree) {
  if (!set || !b.wants(b.body.error.node, Want::content)) return;
  proto_tree* const inside = b.all && b.rest ? proto_item_add_subtree(b.rest, subtrees.array) : tree;
  add_records(b.tvb, b.at + static_cast<int>(set->bytes.data() - b.body.bytes.data()), *set, b.pinfo, inside);
}

bool rest_may_hold_credential(const BodyItems& b, const TreeNode& t, const RecordSet* set) noexcept {
  if (!has_free_content(*b.body.message)) return false;
  if (set) return batches_may_hold_credential(set->bytes);
  return may_repeat_secrets(*b.body.pdu) || may_hold_credential(b.body.bytes.subspan(t.offset, t.length));
}

void add_rest(BodyItems& b, const TreeNode& t, const RecordSet* set, proto_tree* tree) {
  const Place p = place_of(b, t);
  const bool wanted = b.all || asked_for(fields.undecoded);
  if (b.hides || ((wanted || b.outline) && rest_may_hold_credential(b, t, set))) {
    b.rest = ItemWriter{tree, b.tvb, b.pinfo, b.all}.redacted(fields.undecoded, p.at);
    uncover(tree);
  } else if (wanted) {
    b.rest = proto_tree_add_item(tree, fields.undecoded, b.tvb, p.at, p.length, ENC_NA);
  }
  add_cut_records(b, set, tree);
}

}  // namespace

bool ends_with_capture(const Body& body) noexcept {
  const Code code = body.error.code;
  return body.pdu && body.depth == 0 && !body.pdu->whole() && (code == Code::truncated || code == Code::badCount);
}

void add_framing(const BodyItems& b, std::uint32_t row, bool& in_tags, proto_tree* tree) {
  const TreeNode& t = b.rows[row];
  const TreeNode& parent = b.rows[t.parent];
  const ItemWriter out{tree, b.tvb, b.pinfo, b.all};
  const Place p = place_of(b, t);
  if (parent.what == What::array) {
    (void)out.number(fields.count, p.at, p.length, parent.integer);
  } else if (t.node == parent.node) {
    const std::uint8_t* const begin = b.body.bytes.data() + t.offset;
    std::uint32_t first = 0, size = 0;
    const std::uint8_t* const next = read_uvarint(begin, begin + t.length, first);
    const int width = next ? static_cast<int>(next - begin) : p.length;
    (void)out.number(std::exchange(in_tags, true) ? fields.tag_number : fields.tag_count, p.at, width, first);
    if (width < p.length && read_uvarint(next, begin + t.length, size))
      (void)out.number(fields.tag_size, p.at + width, p.length - width, size);
  } else if (row + 1 < parent.end && b.rows[row + 1].what == What::structure && b.rows[row + 1].node == t.node) {
    (void)out.number(fields.present, p.at, p.length, 1);
  } else if (!b.hides) {
    out.undecoded(p.at, p.length);  // What a tagged field's value leaves unused.
  }
}

void add_old_tag(BodyItems& b, const TreeNode& t, proto_tree* tree) {
  static const int number = legacy_field("kafka.tagged_field_tag"), data = legacy_field("kafka.tagged_field_data");
  const bool unknown = t.what == What::unknown_tag;
  if (b.hides && (unknown || field(t.node).secret)) return;
  const Place p = place_of(b, t);
  const auto tag = static_cast<guint64>(unknown ? t.integer : field(t.node).tag);
  if (wants_twin(number, tree)) hidden(proto_tree_add_uint64(tree, number, b.tvb, p.at, p.length, tag));
  if (wants_twin(data, tree)) hidden(proto_tree_add_item(tree, data, b.tvb, p.at, p.length, ENC_NA));
}

void add_value(BodyItems& b, const TreeNode& t, proto_tree* tree, bool sensitive) {
  if (t.tagged || t.what == What::unknown_tag) add_old_tag(b, t, tree);
  const RecordSet* const set = b.record_sets.next(b.body, t);
  switch (t.what) {
    case What::null:
      add_null(b, t, tree);
      break;
    case What::boolean:
    case What::integer:
      add_integer(b, t, tree);
      break;
    case What::float64:
      if (b.wants(t.node, Want::item))
        proto_tree_add_double(tree, schema_field(t.node), b.tvb, place_of(b, t).at, place_of(b, t).length, t.real);
      break;
    case What::uuid:
      add_uuid(b, t, tree);
      break;
    case What::string:
      add_text(b, t, tree, sensitive);
      break;
    case What::bytes:
      add_bytes(b, t, tree);
      break;
    case What::records:
      add_record_set(b, t, set, tree);
      break;
    case What::unknown_tag:
      add_unknown_tag(b, t, tree);
      break;
    case What::rest:
      add_rest(b, t, set, tree);
      break;
    case What::framing:
    case What::structure:
    case What::array:
      break;
  }
}

}  // namespace kparse::dissector
