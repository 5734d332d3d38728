// SPDX-License-Identifier: GPL-2.0-or-later
#include "wanted.h"

#include <algorithm>
#include <array>
#include <optional>
#include <unordered_set>
#include <utility>
#include <vector>

#include "decoded_values.h"
#include "experts.h"
#include "fields.h"
#include "header_fields.h"
#include "items.h"
#include "kparse/node.h"
#include "legacy.h"
#include "listed_header_fields.h"
#include "record_tree.h"
#include "schema_fields.h"
#include "short_names.h"
#include "subdissectors.h"

namespace kparse::dissector {
namespace {

/// What is asked for besides the fields of the schema.
struct Asked {
  bool old_names, topic, topic_id, partition, group, error, time, payload, records, any_row, tagged, transaction;
  std::uint32_t short_names;

  static Asked now() {
    static const int tag = legacy_field("kafka.tagged_field_tag"), data = legacy_field("kafka.tagged_field_data");
    const bool experts = experts_wanted();
    Asked a;
    a.old_names = old_name_asked_for();
    a.topic = asked_for(fields.topic);
    a.topic_id = a.topic || asked_for(fields.topic_id) || asked_for(old_topic_name_field());
    a.group = asked_for(fields.group);
    a.partition = asked_for(fields.partition);
    a.error = experts || asked_for(fields.error_code) || asked_for(fields.error_name) || asked_for(fields.partition_error);
    a.short_names = short_names_asked_for();
    a.transaction = asked_for(fields.any_transactional_id);
    a.time = asked_for(fields.time);
    a.payload = asked_for(fields.field_length) || asked_for(fields.payload) || asked_for(fields.payload_value);
    a.records = experts || asked_for(fields.field_length) || records_asked_for();
    a.tagged = a.old_names && (asked_for(tag) || asked_for(data));
    a.any_row =
        experts || a.tagged || asked_for(fields.tag) || asked_for(fields.tag_data) || framing_asked_for();
    return a;
  }
};

std::optional<Asked> asked_now;
std::uint64_t wanted_serial = 1;

/// The fields on which the stored answers depend, each with the way in which filters referred to it.
auto& watched_fields = *new std::vector<std::pair<const header_field_info*, hf_ref_type>>;

void watch_field(int id) {
  const header_field_info* const f = id < 0 ? nullptr : proto_registrar_get_nth(static_cast<unsigned>(id));
  if (f) watched_fields.emplace_back(f, f->ref_type);
}

bool watched_fields_changed() noexcept {
  if (std::ranges::all_of(watched_fields, [](const auto& w) { return w.first->ref_type == w.second; })) return false;
  for (auto& [f, reference] : watched_fields) reference = f->ref_type;
  return true;
}

bool payload_wanted(const Field& f, const Message* inner) {
  return inner && (f.mark == Mark::metadata || f.mark == Mark::assignment) && wanted_below(*inner);
}

/// Of an Envelope: another message's fields may be in them.
bool holds_message(const Field& f) noexcept {
  return f.name == "requestData" || f.name == "responseData" || f.name == "requestPrincipal";
}

std::uint8_t want(NodeId n, const Field& f, const Asked& asked) {
  static const Message* const subscription = find_message("ConsumerProtocolSubscription");
  static const Message* const assignment = find_message("ConsumerProtocolAssignment");
  std::uint8_t w = asked_for(schema_field(n)) ? Want::item : 0;
  if ((asked.old_names && legacy_asked_for(n)) || (asked.tagged && f.tag >= 0)) w |= Want::old_name;
  switch (f.mark) {
    case Mark::topic:
      if (asked.topic) w |= Want::meaning;
      break;
    case Mark::topic_id:
      if (asked.topic_id) w |= Want::meaning;
      break;
    case Mark::group:
      if (asked.group) w |= Want::meaning;
      break;
    case Mark::partition:
      if (asked.partition) w |= Want::meaning;
      break;
    case Mark::error:
      if (asked.error) w |= Want::meaning;
      break;
    default:
      break;
  }
  if (asked.group && n == node::find_coordinator_request::coordinator_keys) w |= Want::meaning;
  const bool is_key = n == node::find_coordinator_request::key || n == node::find_coordinator_request::coordinator_keys;
  if ((asked.transaction && is_key) || (asked.short_names & short_names_of(n)) != 0) w |= Want::meaning;
  if (asked.time && is_time(f)) w |= Want::meaning;
  if (f.type == Type::records && asked.records) w |= Want::content;
  if (f.type == Type::bytes &&
      (asked.payload || holds_message(f) || payload_wanted(f, f.mark == Mark::assignment ? assignment : subscription)))
    w |= Want::content;
  if ((f.type == Type::structure || f.array) && asked.any_row) w |= Want::below;
  return w;
}

std::vector<std::uint8_t>& table() {
  static std::vector<std::uint8_t>& all = *new std::vector<std::uint8_t>(kparse::fields().size());
  return all;
}

void fill(NodeId root) {
  std::vector<std::uint8_t>& wants = table();
  if (!asked_now) asked_now = Asked::now();
  const Asked asked = *asked_now;
  const int last = root + field(root).below;
  for (int n = root; n <= last; ++n) wants[static_cast<std::size_t>(n)] = 0;
  for (int n = last; n >= root; --n) {
    const Field& f = field(static_cast<NodeId>(n));
    std::uint8_t& w = wants[static_cast<std::size_t>(n)];
    w |= want(static_cast<NodeId>(n), f, asked);
    // Errors and notes tell of the whole body.
    if (n == root && ((asked.old_names && old_error_names_asked_for()) || asked_for(fields.rule))) w |= Want::below;
    if (w != 0 && f.parent != no_node) wants[f.parent] |= Want::below;
  }
}

}  // namespace

const std::uint8_t* wanted_fields(NodeId root, bool all) {
  if (all) {
    static const std::vector<std::uint8_t>& everything = *new std::vector<std::uint8_t>(kparse::fields().size(), 0xff);
    return everything.data();
  }
  static auto& filled_for = *new std::vector<std::uint64_t>(kparse::fields().size());
  if (filled_for[root] == 0)
    for (int n = root; n <= root + field(root).below; ++n) watch_field(schema_field(static_cast<NodeId>(n)));
  if (std::exchange(filled_for[root], wanted_serial) != wanted_serial) fill(root);
  return table().data();
}

void watch_common_fields(int proto) {
  std::unordered_set<int> of_schema;
  for (std::size_t n = 0; n < kparse::fields().size(); ++n) of_schema.insert(schema_field(static_cast<NodeId>(n)));
  void* cookie = nullptr;
  for (const auto* f = proto_get_first_protocol_field(proto, &cookie); f; f = proto_get_next_protocol_field(proto, &cookie))
    if (!of_schema.contains(f->id)) watch_field(f->id);
}

void forget_wanted() {
  // The fields of single headers come and go, so they are counted and not watched.
  static std::array<int, 6> before{};
  const bool filtered = filters_look();
  const std::array<int, 6> now{filtered, experts_wanted(), subdissectors_wanted(), header_fields_asked_for(), value_decoder() != nullptr,
                               filtered ? listed_header_fields_asked_for() : 0};
  const bool same = std::exchange(before, now) == now;
  if (!(filtered && watched_fields_changed()) && same) return;
  ++wanted_serial;
  asked_now.reset();
  forget_record_wants();
}

std::uint8_t outline_wants(NodeId n) noexcept {
  const Field& f = field(n);
  if (f.type == Type::records) return Want::item | Want::content;
  if (f.mark == Mark::error) return Want::meaning;
  return f.type == Type::structure || f.mark == Mark::topic || f.mark == Mark::topic_id || f.mark == Mark::partition ? Want::item : 0;
}

bool wanted_below(const Message& m) { return wanted_fields(m.root, false)[m.root] != 0; }

bool framing_asked_for() {
  for (const int n : {fields.element, fields.array, fields.count, fields.present, fields.tag_count, fields.tag_number, fields.tag_size, fields.undecoded})
    if (asked_for(n)) return true;
  return false;
}

bool is_time(const Field& f) noexcept {
  return f.type == Type::int64 && (f.name.ends_with("imestamp") || f.name.ends_with("TimestampMs") ||
                                   f.name == "transactionStartTimeMs" || f.name == "logAppendTimeMs");
}

}  // namespace kparse::dissector
