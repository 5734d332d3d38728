// SPDX-License-Identifier: GPL-2.0-or-later
#include "body.h"

#include <array>
#include <cstring>
#include <utility>

#include "protocol/decode/misread.h"
#include "error_place.h"
#include "items.h"
#include "listeners.h"
#include "preferences.h"
#include "record_fate.h"
#include "request_secrets.h"
#include "topics.h"
#include "wanted.h"

namespace kparse::dissector {
namespace {

using What = TreeNode::What;

/// Never destroyed: Wireshark may still be dissecting while the process ends.
Tree& tree_at(int depth) {
  static std::array<Tree, max_depth + 1>& trees = *new std::array<Tree, max_depth + 1>;
  return trees[static_cast<std::size_t>(depth)];
}

ProgramSet& programs() {
  static ProgramSet& all = *new ProgramSet(Interest::everything());
  return all;
}

BodyContext context_of(const Pdu& p) noexcept {
  BodyContext c;
  c.protocol_type = p.words->protocol_type;
  c.protocol_name = p.words->protocol_name;
  c.mechanism = p.words->mechanism;
  if (p.exchange && p.kind == Pdu::Kind::response) {
    c.inner_api_key = p.exchange->inner_api_key;
    c.inner_version = p.exchange->inner_version;
  }
  c.topic_name = [](const void*, const std::uint8_t* id) noexcept { return cluster().topic_name(id); };
  return c;
}

/// Meets each topic of a body once, also where an entry has name and id, and each error and record set.
class Reading {
 public:
  explicit Reading(const Body& b) noexcept : body_(b), rows_(b.tree && !b.withheld ? b.tree->nodes() : std::span<const TreeNode>{}) {}

  struct Meaning {
    enum class Of : std::uint8_t { topic, error, records } of = Of::topic;
    std::string_view text{};
    const std::uint8_t* id = nullptr;  ///< topic without a name
    std::int64_t number = 0;
    const TreeNode* row = nullptr;  ///< of an error
  };

  bool next(Meaning& m) noexcept {
    using Of = Meaning::Of;
    for (; at_ < rows_.size(); ++at_) {
      const TreeNode& row = rows_[at_];
      if (!row.leaf() || row.node == no_node) continue;
      if (row.what == What::records) {
        m = {.of = Of::records};
        return ++at_, true;
      }
      const Mark mark = field(row.node).mark;
      if (mark == Mark::none) continue;
      if (row.what == What::integer && mark == Mark::error && row.integer != 0) {
        m = {.of = Of::error, .number = row.integer, .row = &row};
        return ++at_, true;
      }
      if ((row.what == What::string && mark == Mark::topic) || (row.what == What::uuid && mark == Mark::topic_id)) {
        if (!topic(row, m)) continue;
        return ++at_, true;
      }
    }
    return false;
  }

 private:
  [[nodiscard]] Bytes value(const TreeNode& row) const noexcept {
    return body_.bytes.subspan(row.value_offset, row.value_length);
  }

  bool topic(const TreeNode& row, Meaning& m) noexcept {
    const bool in_array = row.parent != TreeNode::none && rows_[row.parent].what == What::array;
    if (!in_array && row.parent == told_) return false;
    const Bytes v = value(row);
    m = {.of = Meaning::Of::topic, .text = {}};
    if (row.what == What::string) {
      m.text = text(v);
    } else {
      static constexpr std::uint8_t zero[16] = {};
      if (std::memcmp(v.data(), zero, sizeof zero) == 0) return false;  // by name
      m.text = cluster().topic_name(v.data());
      if (m.text.empty()) m.id = v.data();
    }
    if (m.text.empty() && !m.id) return false;
    if (!in_array) told_ = row.parent;
    return true;
  }

  const Body& body_;
  std::span<const TreeNode> rows_;
  std::size_t at_ = 0;
  std::uint32_t told_ = TreeNode::none;  ///< struct whose topic was met
};

const char* topic_of(const Reading::Meaning& m, packet_info* pinfo) {
  return m.id ? uuid_for_item(m.id, pinfo) : text_for_item(m.text, pinfo);
}

void count_error(BodySummary& s, const Body& body, const TreeNode& row, packet_info* pinfo) {
  const auto code = static_cast<std::int16_t>(row.integer);
  const std::optional<ErrorPlace> place = place_of_error(body, row);
  if (place) s.has_placed_error = true;
  for (BodySummary::ErrorCount& error : s.errors) {
    if (error.count > 0 && error.code != code) continue;
    error.code = code;
    ++error.count;
    // A partition of ShareFetch has two error codes, which may be equal.
    const bool is_new_place = place && std::exchange(error.last_struct, row.parent) != row.parent;
    if (is_new_place && ++error.place_count <= error.places.size())
      error.places[error.place_count - 1] = text_of_place(*place, pinfo);
    return;
  }
  ++s.other_errors;
}

}  // namespace

bool hides_undecoded(const Pdu& pdu, Bytes start) noexcept {
  const Api* const api = pdu.api();
  const Message* const message = !api ? nullptr : pdu.kind == Pdu::Kind::request ? api->request : pdu.matched ? api->response : nullptr;
  return !preferences.show_secrets && (!message || may_hold_secrets(*message, start));
}

Body decode_body(const Message& message, int version, Bytes bytes, const Pdu& pdu, int depth) {
  Body body;
  body.message = &message;
  body.version = version;
  body.bytes = bytes;
  body.pdu = &pdu;
  body.depth = depth;
  body.context = context_of(pdu);
  if (depth < 0 || depth >= max_depth) return body;
  const bool header = message.kind == Kind::header;
  Tree& tree = tree_at(header ? max_depth : depth);  // The body may have been decoded before its header.
  const Layout layout = layout_for(message, version, bytes);
  body.version = layout.version;
  body.error = tree.fill(programs(), layout, bytes);
  throw_if_no_memory(body.error);
  body.tree = &tree;
  if (depth == 0 && !header) {
    aborted_batches().begin_message(&message, version, bytes);
    begin_fates(pdu, version, bytes);
  }
  body.may_hide = header ? hides_undecoded(pdu, {}) : !preferences.show_secrets && may_hold_secrets(message, bytes);
  body.withheld = body.may_hide && !header &&
                  ((depth == 0 && !pdu.whole()) || is_malformed(programs(), message, version, bytes));
  return body;
}

BodySummary summarise(const Body& body, packet_info* pinfo) {
  using Of = Reading::Meaning::Of;
  BodySummary s;
  Reading reading(body);
  for (Reading::Meaning m; reading.next(m);) {
    if (m.of == Of::error && body.message->kind == Kind::response) count_error(s, body, *m.row, pinfo);
    if (m.of == Of::records) s.has_records = carries_record_sets(body.message->api_key);
  }
  visit_record_sets(body, &s.records, [](void* count, const RecordSet& set) {
    count_records(set, record_options(), *static_cast<RecordCount*>(count));
  });
  return s;
}

InfoSource info_source(const Body& body) noexcept {
  const Pdu& pdu = *body.pdu;
  InfoSource source{.rows = {}, .bytes = body.bytes, .topic_name = body.context.topic_name};
  if (body.tree && !body.withheld) source.rows = body.tree->nodes();
  const Pdu* const request = pdu.kind == Pdu::Kind::response && pdu.exchange ? pdu.exchange->request : nullptr;
  if (request && request->has_group) source.group = request->words->group;
  source.protocol_type = body.context.protocol_type;
  source.mechanism = body.context.mechanism;
  if (!preferences.show_secrets) source.secret_words = &secret_words_for(pdu);
  return source;
}

void visit(const Body& body, packet_info* pinfo, void* with, ErrorVisitor error, TopicVisitor topic) {
  using Of = Reading::Meaning::Of;
  Reading reading(body);
  for (Reading::Meaning m; reading.next(m);) {
    if (m.of == Of::topic && topic) topic(with, topic_of(m, pinfo));
    if (m.of == Of::error && error && body.message->kind == Kind::response)
      error(with, static_cast<std::int16_t>(m.number));
  }
}

bool wants_body(proto_tree* tree) { return visible(tree) || (tree && any_asked_for()) || experts_wanted(); }

bool wants_body(proto_tree* tree, const Message& message) {
  if (visible(tree) || experts_wanted()) return true;
  return tree && any_asked_for() && wanted_below(message);
}

}  // namespace kparse::dissector
