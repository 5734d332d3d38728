// SPDX-License-Identifier: GPL-2.0-or-later
#include "frame_tree.h"

#include <algorithm>
#include <optional>
#include <utility>

#include "body.h"
#include "decoded_values.h"
#include "decompressed_bytes.h"
#include "experts.h"
#include "facts.h"
#include "fields.h"
#include "hidden_credentials.h"
#include "item_writer.h"
#include "items.h"
#include "kept_bytes.h"
#include "kparse/decode.h"
#include "kparse/schema.h"
#include "legacy.h"
#include "lint_items.h"
#include "mistake_items.h"
#include "message_text.h"
#include "open_capture.h"
#include "payload_tree.h"
#include "preferences.h"
#include "protocol.h"
#include "record_list.h"
#include "record_tree.h"
#include "request_secrets.h"
#include "shorter_tree.h"
#include "subdissectors.h"
#include "taps.h"
#include "tree_plan.h"
#include "unmatched_records.h"
#include "wanted.h"

namespace kparse::dissector {

namespace {

int builtin_protocol = -1;

struct OldNames {
  int len = legacy_field("kafka.len"), api_key = legacy_field("kafka.api_key"),
      request_key = legacy_field("kafka.request_key"), response_key = legacy_field("kafka.response_key"),
      api_version = legacy_field("kafka.api_version"), request_version = legacy_field("kafka.request.version"),
      response_version = legacy_field("kafka.response.version"), correlation_id = legacy_field("kafka.correlation_id"),
      client_id = legacy_field("kafka.client_id"), request_frame = legacy_field("kafka.request_frame"),
      response_frame = legacy_field("kafka.response_frame");
};
const OldNames& old_names() {
  static const OldNames names;
  return names;
}

Bytes bytes_at(tvbuff_t* tvb, std::uint32_t at) {
  const int left = static_cast<int>(tvb_captured_length(tvb)) - static_cast<int>(at);
  if (left <= 0) return {};
  return {tvb_get_ptr(tvb, static_cast<int>(at), left), static_cast<std::size_t>(left)};
}

void depend_on_packets_of(const Pdu& p, packet_info* pinfo) {
  if (p.packet < pinfo->num) depend_on(pinfo, p.packet);
  for (std::uint32_t i = 0; p.is_kept && i < p.kept->piece_count; ++i)
    if (p.kept->pieces[i].packet < pinfo->num) depend_on(pinfo, p.kept->pieces[i].packet);
}

/// A saved response cannot be decoded without its request.
void mark_dependencies(const Pdu& p, packet_info* pinfo) {
  depend_on_packets_of(p, pinfo);
  if (p.kind == Pdu::Kind::response && p.exchange) depend_on_packets_of(*p.exchange->request, pinfo);
}

/// Without the messages that named its topic ids, a saved message would show only the ids.
void mark_topic_sources(const Pdu& p, packet_info* pinfo) {
  if (!p.exchange || !p.exchange->topic_sources) return;
  for (const Pdu* source : *p.exchange->topic_sources) {
    // Since 4.2, Wireshark stores each packet's dependencies and follows them itself.
    if (!KPARSE_WIRESHARK_AT_LEAST(4, 2) || source->known_in != source->packet) mark_dependencies(*source, pinfo);
    else if (source->packet < pinfo->num) depend_on(pinfo, source->packet);
  }
}

void add_pieces(const Pdu& p, tvbuff_t* tvb, packet_info* pinfo, proto_tree* tree) {
  if (!p.is_kept || p.kept->piece_count == 0) return;
  const Kept& kept = *p.kept;
  proto_tree* const pieces = generated(add_branch(
      tree, fields.segments, subtrees.pieces, tvb, 0, 0,
      wmem_strdup_printf(pinfo->pool, "Reassembled from %u packet%s", kept.piece_count, kept.piece_count == 1 ? "" : "s")));
  for (std::uint32_t i = 0; i < kept.piece_count; ++i)
    generated(proto_tree_add_uint_format(pieces, fields.piece, tvb, 0, 0, kept.pieces[i].packet, "Packet %u: %u bytes",
                                         kept.pieces[i].packet, kept.pieces[i].bytes));
}

void add_links(const Pdu& p, tvbuff_t* tvb, packet_info* pinfo, proto_tree* tree) {
  const OldNames& old = old_names();
  const Exchange* const e = p.exchange;
  if (p.kind == Pdu::Kind::request && e) {
    if (e->response) {
      generated(proto_tree_add_uint(tree, fields.response_in, tvb, 0, 0, shown_in(*e->response, pinfo)));
      hidden(proto_tree_add_uint(tree, old.response_frame, tvb, 0, 0, shown_in(*e->response, pinfo)));
    } else if (!e->answer_expected) {
      generated(proto_tree_add_string(tree, fields.no_response, tvb, 0, 0, "none expected (acks=0)"));
    } else if (capture()->finished) {
      proto_item* const item =
          generated(proto_tree_add_string(tree, fields.no_response, tvb, 0, 0, "none in this capture"));
      expert_add_info(pinfo, item, &experts.no_response);
    }
  }
  if (p.kind != Pdu::Kind::response) return;
  if (e) {
    generated(proto_tree_add_uint(tree, fields.request_in, tvb, 0, 0, shown_in(*e->request, pinfo)));
    hidden(proto_tree_add_uint(tree, old.request_frame, tvb, 0, 0, shown_in(*e->request, pinfo)));
    const nstime_t latency = time_of_ns(p.latency_ns);
    if (p.latency_ns >= 0) generated(proto_tree_add_time(tree, fields.response_time, tvb, 0, 0, &latency));
    if (!p.expected) generated(proto_tree_add_string(tree, fields.no_response, tvb, 0, 0, "answered although acks=0"));
  }
}

/// "" when it is null.
const char* client_id_of(const Pdu& p, tvbuff_t* tvb, packet_info* pinfo) {
  if (p.client_id_null) return "";
  const int size = static_cast<int>(p.words->client_id.size());
  return text_for_item(text({tvb_get_ptr(tvb, 14, size), static_cast<std::size_t>(size)}), pinfo);
}

void add_header(const Pdu& p, tvbuff_t* tvb, packet_info* pinfo, proto_tree* tree) {
  const OldNames& old = old_names();
  const int here = static_cast<int>(p.bytes);
  if (p.kind == Pdu::Kind::request && p.header_whole) {
    proto_tree_add_int(tree, fields.api_key, tvb, 4, 2, p.api_key);
    hidden(proto_tree_add_int(tree, old.api_key, tvb, 4, 2, p.api_key));
    hidden(proto_tree_add_int(tree, old.request_key, tvb, 4, 2, p.api_key));
    proto_tree_add_int(tree, fields.version, tvb, 6, 2, p.request_version);
    hidden(proto_tree_add_int(tree, old.api_version, tvb, 6, 2, p.request_version));
    hidden(proto_tree_add_int(tree, old.request_version, tvb, 6, 2, p.request_version));
    proto_tree_add_int(tree, fields.correlation_id, tvb, 8, 4, p.correlation_id);
    hidden(proto_tree_add_int(tree, old.correlation_id, tvb, 8, 4, p.correlation_id));
    if (p.header_version >= 1 && here >= 14) {
      const char* const text = client_id_of(p, tvb, pinfo);
      const int length = p.client_id_null ? 2 : 2 + static_cast<int>(p.words->client_id.size());
      if (p.client_id_null)
        proto_tree_add_string_format_value(tree, fields.client_id, tvb, 12, length, text, "null");
      else
        proto_tree_add_string(tree, fields.client_id, tvb, 12, length, text);
      hidden(proto_tree_add_string(tree, old.client_id, tvb, 12, length, p.client_id_null ? nullptr : text));
    }
  }
  if (p.kind == Pdu::Kind::response && p.header_whole && here >= 8) {
    proto_tree_add_int(tree, fields.correlation_id, tvb, 4, 4, p.correlation_id);
    hidden(proto_tree_add_int(tree, old.correlation_id, tvb, 4, 4, p.correlation_id));
  }
}

/// What a message does not say itself: for a response, what its request said.
void add_context(const Pdu& p, tvbuff_t* tvb, packet_info* pinfo, proto_tree* tree) {
  const OldNames& old = old_names();
  const bool response = p.kind == Pdu::Kind::response;
  if (response && !p.matched) return;
  if (response) {
    generated(proto_tree_add_int(tree, fields.api_key, tvb, 0, 0, p.api_key));
    hidden(proto_tree_add_int(tree, old.api_key, tvb, 0, 0, p.api_key));
    hidden(proto_tree_add_int(tree, old.response_key, tvb, 0, 0, p.api_key));
    generated(proto_tree_add_int(tree, fields.version, tvb, 0, 0, p.request_version));
    hidden(proto_tree_add_int(tree, old.response_version, tvb, 0, 0, p.request_version));
  }
  if (p.api()) hidden(proto_tree_add_string(tree, fields.api, tvb, 0, 0, api_name(p, pinfo)));
  const Pdu* const request = p.exchange ? p.exchange->request : nullptr;
  if (!request) return;
  if (response && !request->client_id_null)
    generated(proto_tree_add_string(tree, fields.client_id, tvb, 0, 0, text_to_copy(request->words->client_id, pinfo)));
  if (request->has_group && !(p.message() && names_group(*p.message(), p.version)))
    generated(proto_tree_add_string(tree, fields.group, tvb, 0, 0, text_to_copy(request->words->group, pinfo)));
}

void add_what_is_wrong(const Pdu& p, packet_info* pinfo, proto_item* top) {
  if (!p.whole())
    expert_add_info_format(pinfo, top, &experts.lost, "%s: %u of %u bytes are there",
                           p.error == Code::cut ? "Truncated" : "Bytes are missing", p.bytes - 4, p.size);
  if (p.kind == Pdu::Kind::response && !p.matched) {
    expert_add_info(pinfo, top, &experts.no_request);
    return;
  }
  if (p.malformed_header() && !hide_if_explained(Trouble::field, &experts.malformed, top))
    expert_add_info_format(pinfo, top, &experts.malformed, "The message's header is malformed");
  if (!p.header_whole || p.kind == Pdu::Kind::sasl) return;
  if (!p.api())
    expert_add_info_format(pinfo, top, &experts.unknown_api, "API key %d is newer than this plugin", p.api_key);
  else if (!p.known)
    expert_add_info_format(pinfo, top, &experts.unknown_version, "%s version %d is newer than this plugin",
                           api_name(p, pinfo), p.version);
}

void add_undecoded(const Pdu& p, tvbuff_t* tvb, std::uint32_t at, packet_info* pinfo, proto_tree* tree) {
  if (!tree) return;
  const bool hides = hides_undecoded(p, bytes_at(tvb, 0)) || may_repeat_secrets(p) || may_hold_credential(bytes_at(tvb, at));
  ItemWriter{tree, tvb, pinfo, visible(tree), hides}.undecoded(static_cast<int>(at), static_cast<int>(bytes_at(tvb, at).size()));
}

void add_missing(const Pdu& p, tvbuff_t* tvb, packet_info* pinfo, proto_tree* tree) {
  const bool gap = p.kind == Pdu::Kind::gap;
  proto_item* const top = proto_tree_add_protocol_format(tree, proto_kparse, tvb, 0, 0, "Kafka (kparse), %s, from the %s",
                                                         title_of(p, pinfo), p.from == Side::client ? "client" : "server");
  proto_tree* const sub = proto_item_add_subtree(top, subtrees.frame);
  generated(proto_tree_add_uint64(sub, gap ? fields.lost : fields.skipped, tvb, 0, 0, p.missing));
  expert_add_info_format(pinfo, top, gap ? &experts.lost : &experts.skipped, "%s", title_of(p, pinfo));
}

/// A message matches both "kparse" and "kafka". Scripts find both at the top of a printed tree. Protocol Hierarchy would
/// count both there, and its tree is never displayed.
void add_other_protocol_name(int protocol, tvbuff_t* tvb, int at, int length, proto_tree* top_level, proto_tree* message) {
  if (protocol >= 0) hidden(proto_tree_add_item(displayed(top_level) ? top_level : message, protocol, tvb, at, length, ENC_NA));
}

/// Of the fields that don't come from the schema.
bool frame_fields_asked() {
  const Fields& f = fields;
  const OldNames& o = old_names();
  if (experts_wanted() || asked_for(experts.no_response.hf)) return true;
  for (int field : {f.length, f.api_key, f.api, f.version, f.correlation_id, f.client_id, f.offset, f.request, f.response,
                    f.request_in, f.response_in, f.response_time, f.no_response, f.piece, f.segments, f.group, o.len, o.api_key, o.request_key,
                    o.response_key, o.api_version, o.request_version, o.response_version, o.correlation_id, o.client_id,
                    o.request_frame, o.response_frame})
    if (asked_for(field)) return true;
  return false;
}

void add_frame(const Pdu& p, const Message* message, std::uint32_t body_at, const std::optional<Body>& decoded,
               tvbuff_t* tvb, packet_info* pinfo, proto_tree* tree) {
  const bool all = visible(tree);
  const int bytes = static_cast<int>(p.bytes);
  const bool as_builtin = all && builtin_protocol >= 0 && named_fields.prints_builtin;
  proto_item* const top =
      all ? proto_tree_add_protocol_format(tree, as_builtin ? builtin_protocol : proto_kparse, tvb, 0, bytes, "Kafka (kparse), %s, %u bytes",
                                           title_of(p, pinfo), p.size)
          : proto_tree_add_item(tree, proto_kparse, tvb, 0, bytes, ENC_NA);
  proto_tree* const sub = proto_item_add_subtree(top, subtrees.frame);
  add_other_protocol_name(as_builtin ? proto_kparse : builtin_protocol, tvb, 0, bytes, tree, sub);
  const bool own_fields = all || frame_fields_asked();
  if (own_fields) {
    add_pieces(p, tvb, pinfo, sub);
    proto_tree_add_int(sub, fields.length, tvb, 0, 4, static_cast<std::int32_t>(p.size));
    hidden(proto_tree_add_int(sub, old_names().len, tvb, 0, 4, static_cast<std::int32_t>(p.size)));
    hidden(proto_tree_add_uint64(sub, fields.offset, tvb, 0, 0, p.offset));
  }
  if (p.kind == Pdu::Kind::sasl) {
    add_what_is_wrong(p, pinfo, top);
    add_lint(p, tvb, pinfo, sub);
    add_sasl_token(tvb, 4, bytes_at(tvb, 4), p.words->mechanism, p.from == Side::client, pinfo, sub);
    return;
  }
  const bool request = p.kind == Pdu::Kind::request;
  if (own_fields) add_header(p, tvb, pinfo, sub);
  begin_mistakes(p, tvb, pinfo, sub);
  if (p.header_whole && p.body_at > 4 && p.bytes >= p.body_at)
    add_header_tags({request, p.header_version, bytes_at(tvb, 4).first(p.body_at - 4)}, p, 0, tvb, 4, pinfo, sub);
  if (own_fields) {
    hidden(proto_tree_add_boolean(sub, request ? fields.request : fields.response, tvb, 0, 0, 1));
    add_context(p, tvb, pinfo, sub);
    add_links(p, tvb, pinfo, sub);
  }
  const bool shows_body = message && wants_body(tree, *message);
  const Body body = !shows_body ? Body() : decoded ? *decoded : decode_body(*message, p.version, bytes_at(tvb, body_at), p, 0);
  if (body.tree && (body.error || !body.tree->notes().empty())) add_mistakes();
  add_what_is_wrong(p, pinfo, top);
  add_lint(p, tvb, pinfo, sub);
  if (!message) add_undecoded(p, tvb, p.header_whole ? body_at : 4, pinfo, sub);
  if (p.has_unmatched_batches) add_unmatched_records(p, tvb, bytes_at(tvb, 0), pinfo, sub);
  if (shows_body) {
    begin_record_list(sub, tvb);
    add_body(body, tvb, static_cast<int>(body_at), pinfo, sub, top);
    end_record_list(!body.error);
  }
  end_mistakes();
  if (all && !preferences.show_lengths) hide_lengths(sub);
  if (all) keep_labels_on_one_line(sub, pinfo);
  budget.report(pinfo, top);
}

/// `first`: of what this packet shows.
void append_info(packet_info* pinfo, bool first, const char* text) {
  if (!first) col_append_str(pinfo->cinfo, COL_INFO, " | ");
  col_append_str(pinfo->cinfo, COL_INFO, text);
}

/// From what was kept of it and `packet`: in packet scope.
const std::uint8_t* whole_frame(const Kept& kept, std::uint32_t bytes, tvbuff_t* packet, packet_info* pinfo) {
  auto* const whole = static_cast<std::uint8_t*>(wmem_alloc(pinfo->pool, bytes));
  put_kept(kept, whole);
  if (kept.here > 0) tvb_memcpy(packet, whole + (bytes - kept.here), 0, kept.here);
  return whole;
}

tvbuff_t* tvb_of(const Pdu& p, tvbuff_t* packet, packet_info* pinfo) {
  if (!p.is_kept) return tvb_new_subset_length(packet, static_cast<int>(p.at), static_cast<int>(p.bytes));
  return tvb_new_child_real_data(packet, whole_frame(*p.kept, p.bytes, packet, pinfo), p.bytes, static_cast<int>(p.bytes));
}

template <class Visit>
void each_frame(const PacketContent& content, const packet_info* pinfo, Visit visit) {
  for (const Pdu* p = content.shown.first; p; p = p->next)
    if (shown_in(*p, pinfo) == pinfo->num) visit(*p);
  for (const Pdu* p : content.late) visit(*p);
}

void plan_tree(const PacketContent& content, tvbuff_t* packet, packet_info* pinfo, proto_tree* tree) {
  budget.begin_packet();
  forget_wanted();
  TreePlan plan;
  if (visible(tree) || (tree && (subdissectors_wanted() || decoded_values_asked_for()))) {
    each_frame(content, pinfo, [&](const Pdu& p) {
      if (const Message* const message = p.message())
        add_to_plan(decode_body(*message, p.version, bytes_at(tvb_of(p, packet, pinfo), p.body_at), p, 0), plan);
      else if (p.has_unmatched_batches)
        for (const RecordSet& set : unmatched_sets(p, bytes_at(tvb_of(p, packet, pinfo), 0), pinfo)) add_to_plan(set, plan);
    });
    visible(tree) ? budget.plan(tree, plan) : budget.reserve_for_records(plan.records.label);
  }
  begin_decompressed_bytes(visible(tree) ? plan.decompressed_bytes : 0);
}

void show_frame(const Pdu& p, Side sender, tvbuff_t* packet, packet_info* pinfo, proto_tree* tree, bool info, bool first) {
  if (info) append_info(pinfo, first, title_with_id(p, pinfo));
  // Wireshark's list of expert items asks for no tree.
  const bool fill = tree || experts_wanted();
  if (p.kind == Pdu::Kind::gap || p.kind == Pdu::Kind::skipped) {
    if (fill) add_missing(p, packet, pinfo, tree);
    tap_frame(p, sender, nullptr, pinfo, nullptr);
    return;
  }
  mark_dependencies(p, pinfo);
  if (tree) mark_topic_sources(p, pinfo);
  if (is_mistake_sample(p, pinfo)) learn_mistakes(p, tvb_of(p, packet, pinfo), pinfo);
  if (!fill && !info && !anybody_listens()) return;
  tvbuff_t* const tvb = tvb_of(p, packet, pinfo);
  if (tree && p.is_kept) add_new_data_source(pinfo, tvb, "Reassembled Kafka message");
  const Message* const message = p.message();
  const std::uint32_t body_at = p.body_at < p.bytes ? p.body_at : p.bytes;

  std::optional<Body> body;
  if (info && message) {
    body = decode_body(*message, p.version, bytes_at(tvb, body_at), p, 0);
    col_append_str(pinfo->cinfo, COL_INFO, summary_of(*body, pinfo));
  } else if (info && p.kind == Pdu::Kind::sasl) {
    col_append_str(pinfo->cinfo, COL_INFO, summary_of_token(p, bytes_at(tvb, std::min(p.bytes, 4U)), pinfo));
  } else if (info && p.has_unmatched_batches) {
    col_append_str(pinfo->cinfo, COL_INFO, summary_of(unmatched_sets(p, bytes_at(tvb, 0), pinfo), pinfo));
  }
  if (fill) add_frame(p, message, body_at, body, tvb, pinfo, tree);
  const bool tells_client = p.kind == Pdu::Kind::request && !p.client_id_null && have_tap_listener(frame_tap);
  tap_frame(p, sender, tvb, pinfo, tells_client ? client_id_of(p, tvb, pinfo) : nullptr);
}

/// What the bytes of this packet are that belong to no frame in it; nullptr: nothing to say.
const char* rest_of(const PacketContent& content, packet_info* pinfo) {
  const Shown& s = content.shown;
  if (s.tells || (s.rest == Shown::Rest::waiting && content.not_kafka && !s.first))
    return wmem_strdup_printf(pinfo->pool, "[not Kafka: %s]", content.foreign);
  if (s.completed_in == pinfo->num) return nullptr;  // shown among what came late
  const char* const where = s.completed_in > 0 ? wmem_strdup_printf(pinfo->pool, " in packet %u", s.completed_in) : "";
  switch (s.rest) {
    case Shown::Rest::none:
    case Shown::Rest::old:
      return nullptr;
    case Shown::Rest::early:
      if (s.completed_in == 0) return wmem_strdup_printf(pinfo->pool, "[%u bytes that wait for an earlier segment]", s.rest_bytes);
      return wmem_strdup_printf(pinfo->pool, "[Out-of-order segment: %u bytes of a message%s]", s.rest_bytes, where);
    case Shown::Rest::skipped:
      return wmem_strdup_printf(pinfo->pool, "[%u bytes of a message whose start is not in the capture]", s.rest_bytes);
    case Shown::Rest::greeting:
      return wmem_strdup_printf(pinfo->pool, "[%u bytes of a proxy's greeting]", s.rest_bytes);
    case Shown::Rest::waiting:
      return wmem_strdup_printf(pinfo->pool, "[%u bytes of a message%s]", s.rest_bytes, where);
  }
  return nullptr;
}

/// `alone`: the packet shows no frame.
void show_rest(const PacketContent& content, bool alone, tvbuff_t* tvb, packet_info* pinfo, proto_tree* tree, bool info) {
  const Shown& s = content.shown;
  const char* const what = info || tree ? rest_of(content, pinfo) : nullptr;
  if (!what) return;
  if (info && (alone || s.tells)) append_info(pinfo, alone, what);
  if (!tree) return;
  const int length = static_cast<int>(tvb_captured_length(tvb));
  const bool part = !s.tells && !content.not_kafka;
  const int size = part ? std::min(static_cast<int>(s.rest_bytes), length) : length;
  proto_item* const item = proto_tree_add_protocol_format(tree, proto_kparse, tvb, length - size, size, "Kafka (kparse), %s", what);
  const bool is_unexplained = s.completed_in == 0 && !s.malformed && s.rest != Shown::Rest::greeting;
  if (alone && content.sender == Side::client && is_unexplained) add_mistake_in_size(s.begins_stream, tvb, pinfo, item);
  if (!part) return;
  proto_tree* const sub = proto_item_add_subtree(item, subtrees.frame);
  // tshark marks dependencies on its first pass only, which did not see this frame.
  if (s.at_end) add_other_protocol_name(builtin_protocol, tvb, length - size, size, tree, sub);
  if (!s.without_secrets && !preferences.show_secrets)
    (void)ItemWriter{sub, tvb, pinfo, visible(sub)}.redacted(fields.segment_data, length - size);
  else
    proto_tree_add_item(sub, fields.segment_data, tvb, length - size, size, ENC_NA);
  if (s.completed_in > 0) generated(proto_tree_add_uint(sub, fields.reassembled_in, tvb, 0, 0, s.completed_in));
}

}  // namespace

void set_builtin_protocol(int proto) { builtin_protocol = proto; }

void show_frames(const PacketContent& content, tvbuff_t* tvb, packet_info* pinfo, proto_tree* tree) {
  const bool info = pinfo->cinfo && col_get_writable(pinfo->cinfo, COL_INFO);
  col_set_str(pinfo->cinfo, COL_PROTOCOL, "Kafka");
  col_clear(pinfo->cinfo, COL_INFO);
  allow_as_dependency(pinfo);
  plan_tree(content, tvb, pinfo, tree);
  bool first = true;
  each_frame(content, pinfo, [&](const Pdu& p) { show_frame(p, content.sender, tvb, pinfo, tree, info, std::exchange(first, false)); });
  show_rest(content, first, tvb, pinfo, tree, info);
  if (content.shown.malformed) {
    col_append_str(pinfo->cinfo, COL_INFO, " [Malformed]");
    proto_item* const item = proto_tree_add_protocol_format(tree, proto_kparse, tvb, 0, 0, "Kafka (kparse), [malformed message]");
    if (content.sender == Side::client && content.shown.begins_message && add_mistakes_of_packet(tvb, pinfo, item))
      add_hidden_expert(&experts.malformed, tvb, item);
    else
      expert_add_info_format(pinfo, item, &experts.malformed, "A message should begin in this packet, but its size or header is invalid");
  }
  col_set_fence(pinfo->cinfo, COL_INFO);
}

}  // namespace kparse::dissector
