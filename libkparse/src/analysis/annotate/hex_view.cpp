// SPDX-License-Identifier: MIT
#include "analysis/annotate/hex_view.h"

#include <algorithm>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "analysis/annotate/cut_body.h"
#include "analysis/render/human.h"
#include "base/support/ascii.h"
#include "base/support/format.h"
#include "checks/diagnose/secret_bytes.h"
#include "kparse/convert.h"
#include "kparse/reader.h"
#include "kparse/tree.h"
#include "kparse/writer.h"
#include "protocol/decode/cut_records.h"
#include "protocol/decode/error_text.h"
#include "protocol/decode/misread.h"
#include "protocol/dump/payload.h"
#include "protocol/records/unread_bytes.h"
#include "protocol/schema/enums.h"
#include "protocol/schema/value_credentials.h"

namespace kparse::analysis {
namespace {

using What = TreeNode::What;
using ViewedHeader = ViewedMessage::Header;

std::string integer_with_name(const TreeNode& row) {
  const Mark mark = field(row.node).mark;
  const Api* api = mark == Mark::api_key ? find_api(static_cast<int>(row.integer)) : nullptr;
  const std::string_view name = api != nullptr        ? api->name
                                : mark == Mark::error ? error_name(static_cast<int>(row.integer))
                                                      : "";
  return name.empty() ? std::to_string(row.integer) : format_text("{} ({})", row.integer, name);
}

/// The length in a null field of a message. A compact one is a varint of 0, which may be padded.
std::int64_t length_of_null(Bytes field) noexcept {
  if ((field.size() != 2 && field.size() != 4) || field[0] < 0x80) return -1;
  const auto is_padding = [](std::uint8_t byte) { return byte == 0x80; };
  if (field.back() == 0 && std::ranges::all_of(field.first(field.size() - 1), is_padding)) return -1;
  return field.size() == 2 ? load_be<std::int16_t>(field.data()) : load_be<std::int32_t>(field.data());
}

/// A size field that is too large takes in the next frame, which may be a login.
bool may_hold_next_frame(Bytes unread, bool follows_body) noexcept {
  constexpr std::size_t size_and_header = 8;
  const auto starts_with_size = [](Bytes b) {
    return b.size() > size_and_header && load_be<std::uint16_t>(b.data()) == 0 &&
           load_be<std::uint16_t>(b.data() + 2) > 0;
  };
  if (follows_body && starts_with_size(unread)) return true;
  for (std::size_t at = 0; at < std::min(unread.size(), HexRows::most_unread_bytes); ++at) {
    if (!starts_with_size(unread.subspan(at))) continue;
    const RequestHeader header = decode_request_header(unread.subspan(at + 4));
    if (header.known && !header.error && may_hold_secrets(*header.api->request)) return true;
  }
  return false;
}

/// For each row, whether it is a struct with a secret config, or inside one, as the config's synonyms are.
std::vector<bool> secret_configs(std::span<const TreeNode> rows, Bytes bytes) {
  std::vector<bool> secret(rows.size());
  std::string_view name;
  for (const TreeNode& row : rows) {
    if (row.node == no_node || row.parent == TreeNode::none || row.what == What::framing) continue;
    const Mark mark = field(row.node).mark;
    const std::string_view value =
        row.what == What::string ? text(bytes.subspan(row.value_offset, row.value_length)) : "";
    if (mark == Mark::config_name) name = value;
    const bool is_marked = mark == Mark::config_sensitive && row.integer != 0;
    if (is_marked || (mark == Mark::config_value && is_secret_config(name, value))) secret[row.parent] = true;
  }
  for (std::size_t i = 0; i < rows.size(); ++i)
    if (rows[i].parent != TreeNode::none && secret[rows[i].parent]) secret[i] = true;
  return secret;
}

}  // namespace

class HexView::Fields {
 public:
  /// `part` is a body, or a header as if it were one. With `hides_tags`, all unknown tagged fields are redacted.
  Fields(HexView& view, const ViewedMessage& part, Place place, bool hides_tags)
      : view_(view),
        rows_(view.rows_),
        part_(part),
        bytes_(part.bytes),
        place_(place),
        redacts_(!view.json_.options().show_secrets),
        hides_tags_(hides_tags),
        layout_(layout_for(*part.message, part.version, part.bytes)),
        body_(view.programs_, layout_, part.bytes, tree_, part.cut),
        guide_(*part.message, part.context) {}

  /// `missing` is how many bytes the message lacks, at most.
  void write(std::uint64_t missing) {
    const std::span<const TreeNode> nodes = tree_.nodes();
    if (redacts_) secret_configs_ = secret_configs(nodes, bytes_);
    if (redacts_ && (body_.error() || !tree_.notes().empty()))
      misplaced_ = diagnose::secret_bytes(bytes_, 0, bytes_.size());
    cut_records_ = cut_records(bytes_, body_.error(), missing);
    std::vector<std::size_t> depths(nodes.size());
    std::vector<bool> has_tag_count(nodes.size());
    for (std::size_t i = 0; i < nodes.size() && rows_.wanted(); ++i) {
      const TreeNode& node = nodes[i];
      if (node.parent == TreeNode::none) {
        rows_.group(depths[i] = place_.depth, format_text("{} v{}", part_.message->name, layout_.version));
        continue;
      }
      const TreeNode& parent = nodes[node.parent];
      const std::size_t depth = depths[i] = depths[node.parent] + 1;
      if (node.what == What::rest) {
        // The rest hangs on the message, but a cut field belongs beside the last one that was read.
        rest(node, depth, nodes[i - 1].leaf() ? depths[i - 1] : depths[i - 1] + 1);
      } else if (node.what != What::framing) {
        const bool in_array = parent.what == What::array;
        const std::string name = in_array ? format_text("[{}]", node.index) : std::string(field(node.node).name);
        node.leaf() ? leaf(i, depth, name) : rows_.group(depth, name);
      } else if (parent.what == What::array) {
        count(node, parent, depth);
      } else if (node.node == parent.node) {
        tag_framing(own(node), depth, !has_tag_count[node.parent]);
        has_tag_count[node.parent] = true;
      } else if (i + 1 < nodes.size() && nodes[i + 1].what == What::structure && nodes[i + 1].node == node.node) {
        rows_.field(own(node), depth, field(node.node).name, "not null");
      } else {
        unread(node, depth, "rest of the tagged field");
      }
    }
    if (nodes.empty()) rows_.raw(bytes_, place_.depth, "not decoded", redacts_);
    show_failure();
  }

 private:
  [[nodiscard]] Bytes own(const TreeNode& node) const noexcept { return bytes_.subspan(node.offset, node.length); }

  /// Whether a wrong length may have put a record's credential here.
  [[nodiscard]] bool is_misplaced_secret(const TreeNode& node) const {
    if (misplaced_.empty()) return false;
    const auto from = misplaced_.begin() + node.offset;
    return std::find(from, from + node.length, true) != from + node.length;
  }

  void show_failure() {
    const bool follows_from_cut = !part_.why_cut.empty() && body_.runs_out();
    if (body_.error() && !follows_from_cut && !std::exchange(failure_shown_, true))
      rows_.failure("decoding failed here: " + explain_error(body_.error()));
  }

  void count(const TreeNode& node, const TreeNode& array, std::size_t depth) {
    const std::string value = std::to_string(body_.count_at(node.offset, array.integer));
    const bool flexible =
        layout_.alt != nullptr ? layout_.alt->flexible : layout_.message->flexible.has(layout_.version);
    if (flexible) return rows_.encoded(own(node), depth, "count", value, "varint of count + 1");
    rows_.field(own(node), depth, "count", value);
  }

  void tag_framing(Bytes bytes, std::size_t depth, bool is_count) {
    Reader in(bytes);
    const std::uint32_t number = in.uvarint();
    if (is_count && number == 0) return rows_.row(bytes, depth, "no tagged fields");
    const Bytes first = take_front(bytes, bytes.size() - static_cast<std::size_t>(in.left()));
    rows_.encoded(first, depth, is_count ? "tagged fields" : "tag", std::to_string(number), "varint");
    if (!bytes.empty()) rows_.encoded(bytes, depth, "tag size", std::to_string(in.uvarint()), "varint");
  }

  void rest(const TreeNode& node, std::size_t depth, std::size_t field_depth) {
    const bool is_last = node.offset + node.length == bytes_.size();
    if (is_last && cut_records_ && node.length > cut_records_.bytes.size()) {
      rows_.field(own(node).first(node.length - cut_records_.bytes.size()), field_depth, field(body_.error().node).name,
                  plural(cut_records_.size, "byte"));
      return batches(cut_records_.bytes, field_depth + 1, cut_records_.size - cut_records_.bytes.size());
    }
    if (is_last) show_failure();
    unread(node, depth, body_.error() || tree_.left_out() > 0 ? "not decoded" : "surplus bytes");
  }

  void unread(const TreeNode& node, std::size_t depth, std::string_view label) {
    const Bytes bytes = own(node);
    if (view_.json_.options().bytes == BytesAs::nothing) return rows_.omit(bytes, depth, label);
    const bool may_be_secret = redacts_ && (may_hold_secrets(*part_.message) || is_internal_topic(guide_.topic()) ||
                                            is_misplaced_secret(node) || unread_bytes_may_be_secret(bytes) ||
                                            may_hold_next_frame(bytes, !body_.error()));
    rows_.unread(bytes, depth, label, may_be_secret);
  }

  void batches(Bytes set, std::size_t depth, std::uint64_t missing) {
    // A broker may cut the last batch of a response anywhere.
    if (part_.message->kind == Kind::response) missing = UINT64_MAX;
    if (guide_.whole_records()) return view_.records_.record_set(set, depth, guide_.topic(), missing);
    if (view_.json_.options().bytes == BytesAs::nothing) return rows_.omit(set, depth, "a part of the snapshot");
    rows_.raw(set, depth, "a part of the snapshot", redacts_);
  }

  void leaf(std::size_t index, std::size_t depth, std::string_view name) {
    const TreeNode& node = tree_.nodes()[index];
    const Field& f = field(node.node);
    const Bytes all = own(node);
    const Bytes value = bytes_.subspan(node.value_offset, node.value_length);
    const Bytes length = all.first(all.size() - value.size());
    const auto show = [&](std::string_view shown) { rows_.field(all, depth, name, shown); };
    if (node.what == What::integer) guide_.integer(f, node.integer);
    if (node.what == What::string) guide_.string(f, text(value));
    if (node.what == What::uuid) guide_.uuid(f, value.data());
    if (node.what == What::unknown_tag) return unknown_tag(node, depth);
    if (node.what == What::records) {
      rows_.field(length, depth, name, plural(value.size(), "byte"));
      return batches(value, depth + 1, 0);
    }
    if (redacts_ && is_misplaced_secret(node)) return rows_.field(all, depth, name, redacted_text, 0);
    const bool is_secret = redacts_ && (f.secret || (f.mark == Mark::config_value && secret_configs_[index]));
    if (is_secret && !value.empty()) return rows_.field(all, depth, name, redacted_text, length.size());
    switch (node.what) {
      case What::null:
        return show(null_or_invalid(length_of_null(all)));
      case What::boolean:
        return show(node.integer != 0 ? "true" : "false");
      case What::integer:
        return show(integer_with_name(node));
      case What::float64:
        return show(decimal_text(node.real));
      case What::uuid:
        return show(uuid_text(value.data()));
      case What::string:
        if (redacts_ && !value.empty() && is_free_text(f)) {
          const std::string safe = without_secrets(text(value), part_.request_secrets);
          if (safe != text(value)) return rows_.field(all, depth, name, quoted_start(bytes_of(safe)), length.size());
        }
        return show(quoted_start(value));
      default:
        return payload(f, all, value, depth, name);
    }
  }

  void unknown_tag(const TreeNode& node, std::size_t depth) {
    const std::string_view value = text(own(node));
    const bool is_secret = redacts_ && (hides_tags_ || without_secrets(value, part_.request_secrets) != value);
    rows_.raw(own(node), depth, format_text("unknown tag {}", node.integer), is_secret);
  }

  /// A bytes field, with the fields of the message in it if their layout is known.
  void payload(const Field& f, Bytes all, Bytes value, std::size_t depth, std::string_view name) {
    const Bytes length = all.first(all.size() - value.size());
    const std::string size = plural(value.size(), "byte");
    if (value.empty()) return rows_.field(all, depth, name, size);
    if (redacts_ && member_data_holds_credential(f, value))
      return rows_.field(all, depth, name, redacted_text, length.size());
    std::optional<ViewedMessage> inner = message_in(guide_.kind_of(f), value);
    if (!inner) {
      JsonWriter unseen;
      const bool is_secret = redacts_ && decode_payload(view_.json_, unseen, guide_, f, value).secret;
      return rows_.field(all, depth, name, is_secret ? redacted_text : size, is_secret ? length.size() : SIZE_MAX);
    }
    rows_.field(length, depth, name, size);
    if (inner->header == ViewedHeader::none)
      rows_.field(value.first(2), depth + 1, "version", std::to_string(load_be<std::int16_t>(value.data())));
    inner->request_secrets = part_.request_secrets;
    view_.header_and_body(*inner, {depth + 1, place_.nesting + 1});
  }

  [[nodiscard]] std::optional<ViewedMessage> message_in(PayloadKind kind, Bytes value) const {
    constexpr int deepest = 2;  // An assignment in a request in an Envelope.
    if (place_.nesting >= deepest) return std::nullopt;
    if (kind == PayloadKind::inner_request) {
      const RequestHeader h = decode_request_header(value);
      if (h.error || !h.known) return std::nullopt;
      return ViewedMessage{{}, value, ViewedHeader::request, h.header_version, h.api->request, h.version};
    }
    if (kind == PayloadKind::inner_response) {
      const Api* const api = guide_.inner_api_key() < 0 ? nullptr : find_api(guide_.inner_api_key());
      const int version = guide_.inner_version();
      if (api == nullptr || api->response == nullptr || !api->response->versions.has(version)) return std::nullopt;
      return ViewedMessage{{},     value, ViewedHeader::response, response_header_version(*api, version), api->response,
                           version};
    }
    const bool is_assignment = kind == PayloadKind::consumer_assignment;
    if ((!is_assignment && kind != PayloadKind::consumer_subscription) || value.size() < 2) return std::nullopt;
    const Message* const m =
        find_message(is_assignment ? "ConsumerProtocolAssignment" : "ConsumerProtocolSubscription");
    // Later versions only add fields at the end, so Kafka reads them as the newest that it knows.
    const int version = std::min<int>(load_be<std::int16_t>(value.data()), m->versions.hi);
    if (version < 0 || (guide_.guessed() && is_malformed(view_.programs_, *m, version, value.subspan(2))))
      return std::nullopt;
    return ViewedMessage{.bytes = value.subspan(2), .message = m, .version = version};
  }

  HexView& view_;
  HexRows& rows_;
  const ViewedMessage& part_;
  Bytes bytes_;
  Place place_;
  bool redacts_, hides_tags_;
  Layout layout_;
  Tree tree_;
  CutBody body_;
  PayloadGuide guide_;
  CutRecords cut_records_;
  std::vector<bool> secret_configs_;  ///< By row.
  std::vector<bool> misplaced_;       ///< By byte. Empty if the message is well formed.
  bool failure_shown_ = false;
};

HexView::HexView(Output& out, Painter paint, std::size_t width, const JsonOptions& options)
    : rows_(out, paint, width), json_(options), records_(rows_, json_) {}

void HexView::message(const ViewedMessage& message) {
  rows_.position = {};
  if (message.size) {
    Writer size;
    size.be(*message.size);
    if (!size.ok()) throw_no_memory();
    rows_.field(size.view(), 0, "size", std::to_string(*message.size));
  }
  header_and_body(message, {});
  if (!message.why_cut.empty()) rows_.failure(message.why_cut);
}

void HexView::record_batches(Bytes bytes, std::string_view topic) {
  rows_.position = {};
  records_.record_set(bytes, 0, topic, UINT64_MAX);
}

void HexView::header_set(Bytes bytes) {
  rows_.position = {};
  records_.header_set(bytes);
}

/// Whether a wrong length may have put a secret in any field.
bool HexView::is_withheld(const ViewedMessage& m, Bytes body) {
  if (json_.options().show_secrets) return false;
  if (m.message == nullptr) return true;
  const bool may_repeat_secret = !m.request_secrets || !m.request_secrets->empty();
  if (!may_repeat_secret && !may_hold_secrets(*m.message, body) && !may_hold_secrets(*m.message, m.bytes)) return false;
  return m.cut || m.damaged || is_malformed(programs_, *m.message, m.version, body);
}

void HexView::header_and_body(const ViewedMessage& m, Place place) {
  const bool request = m.header == ViewedHeader::request;
  Error header_error;
  std::size_t header_size = 0;
  bool overlong = false;  // The header has more than its usual fields, and may have taken in the body.
  bool has_zero_in_client_id = false;
  if (request) {
    const RequestHeader h = decode_request_header(m.bytes);
    header_error = h.error;
    header_size = h.size;
    overlong = h.size > 11 + h.client_id.size();
    // With a wrong length, a client id takes in the body, which starts with a zero byte.
    has_zero_in_client_id =
        !h.error && !h.client_id_null &&
        text(m.bytes).substr(10, load_be<std::uint16_t>(&m.bytes[8])).find('\0') != std::string::npos;
  } else if (m.header == ViewedHeader::response) {
    const ResponseHeader h = decode_response_header(m.bytes, m.header_version);
    header_error = h.error;
    header_size = h.size;
    overlong = h.size > 5;
  }
  ViewedMessage body = m;
  const Bytes header = take_front(body.bytes, header_error ? m.bytes.size() : header_size);
  if (m.message != nullptr && json_.options().record_limits.draft != nullptr)
    body.version = draft_body_version(*m.message, m.version, body.bytes);
  const bool withheld = is_withheld(body, body.bytes) || (header_error && is_withheld(m, m.bytes));
  const bool may_hold_secret = m.message == nullptr || may_hold_secrets(*m.message, m.bytes);
  const bool hides_tags = may_hold_secret || is_malformed(programs_, *m.message, body.version, body.bytes);

  if (m.header != ViewedHeader::none) {
    ViewedMessage part = m;
    part.message = find_message(request ? "RequestHeader" : "ResponseHeader");
    part.version = m.header_version;
    part.bytes = header;
    const bool may_have_body = (may_hold_secret && has_zero_in_client_id) || (withheld && (header_error || overlong));
    if (may_have_body && !json_.options().show_secrets) return rows_.raw(m.bytes, place.depth, "header and body", true);
    Fields(*this, part, place, hides_tags).write(0);
    if (header_error) return;
  }
  if (m.message == nullptr && json_.options().bytes == BytesAs::nothing)
    return rows_.omit(body.bytes, place.depth, m.unknown_body);
  if (m.message == nullptr) return rows_.unread(body.bytes, place.depth, m.unknown_body, withheld);
  if (withheld) return rows_.raw(body.bytes, place.depth, m.message->name, true);
  const std::uint64_t lacks = m.size && *m.size > m.bytes.size() ? *m.size - m.bytes.size() : 0;
  Fields(*this, body, place, hides_tags).write(m.size || place.nesting > 0 ? lacks : UINT64_MAX);
}

}  // namespace kparse::analysis
