// SPDX-License-Identifier: MIT
#include "protocol/dump/json_sink.h"

#include "protocol/dump/records_json.h"
#include "protocol/dump/unknown_tags.h"
#include "kparse/api_key.h"
#include "protocol/schema/defaults.h"
#include "protocol/schema/secrets.h"

namespace kparse {

JsonSink::JsonSink(const PayloadOut& to, const Setup& setup) noexcept
    : shared_(to.shared), out_(to.json), to_(to), setup_(setup), guide_(setup.message, setup.context) {}

JsonSink::Scope& JsonSink::push(Open open) noexcept {
  const bool sensitive = top().sensitive;
  if (depth_ + 1 < max_depth) ++depth_;
  top() = Scope{.open = open, .sensitive = sensitive, .begin = out_.size(), .tags = shared_.tags.size()};
  return top();
}

void JsonSink::pop() noexcept {
  const bool differs = top().differs;
  if (depth_ > 0) --depth_;
  top().differs = top().differs || differs;
}

void JsonSink::name(NodeId n) noexcept {
  if (depth_ > 0 && top().open != Open::array) out_.key(field(n).name);
}

void JsonSink::leaf(NodeId n, bool at_default) noexcept {
  ++leaves_;
  top().differs = top().differs || !at_default;
  name(n);
}

void JsonSink::begin_struct(NodeId n, const std::uint8_t*) noexcept {
  name(n);
  out_.begin_object();
  push(Open::structure).differs = tag_depth_ > 0 && field(n).default_value == "null";
}

[[gnu::cold, gnu::noinline]] void JsonSink::write_cut_records() {
  if (!cut_) return;  // An empty body may have no address either.
  leaf(cut_node_, false);
  write_cut_records_field(shared_, out_, cut_, guide_.topic(), guide_.whole_records());
  cut_ = {};
}

void JsonSink::end_struct(NodeId n, const std::uint8_t* at) {
  if (at == cut_.bytes.data()) [[unlikely]]
    write_cut_records();
  Scope& s = top();
  if (s.value_to > 0 && !s.sensitive_told && expects_sensitive(n)) redact_config();
  write_tags(s);
  out_.end_object();
  pop();
}

void JsonSink::begin_array(NodeId n, std::int32_t count, const std::uint8_t*) noexcept {
  leaf(n, count == 0 && field(n).default_value != "null");
  out_.begin_array();
  push(Open::array);
}

void JsonSink::end_array(NodeId, const std::uint8_t*) noexcept {
  out_.end_array();
  pop();
}

void JsonSink::null(NodeId n, Bytes) noexcept {
  leaf(n, field(n).default_value == "null");
  out_.null();
  // Its synonyms may have values.
  if (field(n).mark == Mark::config_value && is_secret_config(top().config_name, {})) top().sensitive = true;
}

void JsonSink::boolean(NodeId n, bool v, Bytes) noexcept {
  const Field& f = field(n);
  leaf(n, v == default_boolean(f));
  out_.boolean(v);
  if (f.mark != Mark::config_sensitive) return;
  top().sensitive_told = true;
  if (!v) return;
  top().sensitive = true;
  redact_config();
}

void JsonSink::integer(NodeId n, std::int64_t v, Bytes) noexcept {
  leaf(n, tag_depth_ == 0 || v == default_integer(field(n)));
  out_.integer(v);
  guide_.integer(field(n), v);
}

void JsonSink::float64(NodeId n, double v, Bytes) noexcept {
  leaf(n, v == default_float(field(n)));
  out_.float64(v);
}

void JsonSink::uuid(NodeId n, Bytes id) noexcept {
  leaf(n, tag_depth_ == 0 || is_zero(id));
  out_.uuid(id.data());
  guide_.uuid(field(n), id.data());
}

void JsonSink::string(NodeId n, std::string_view v, Bytes span) {
  const Field& f = field(n);
  leaf(n, f.default_value == "null" ? false : v == f.default_value);
  Scope& s = top();
  guide_.string(f, v);
  if (f.mark == Mark::config_value && is_secret_config(s.config_name, v)) s.sensitive = true;
  const bool secret = f.secret || (f.mark == Mark::config_value && s.sensitive);
  if (secret && !shared_.options.show_secrets && !v.empty()) {
    secret_ = true;
    (void)out_.string(redacted_text);
    return;
  }
  if (!v.empty() && !shared_.options.show_secrets && is_free_text(f) && secret_text(v)) return;
  const std::size_t from = out_.size();
  if (!out_.string(v))
    note({.rule = Note::Rule::badUtf8,
          .node = n,
          .offset = static_cast<std::uint64_t>(span.data() - setup_.body.data())});
  if (f.mark == Mark::config_value && !v.empty()) {
    s.value_from = from;
    s.value_to = out_.size();
  } else if (f.mark == Mark::config_name) {
    s.config_name = v;
  }
}

void JsonSink::bytes(NodeId n, Bytes v, Bytes) {
  const Field& f = field(n);
  leaf(n, v.empty() && f.default_value != "null");
  if (secret_bytes(f, v)) return;
  const std::size_t from = out_.size();
  out_.base64(v);
  if (!v.empty()) sibling(f, v, from, out_.size());
}

void JsonSink::records(NodeId n, Bytes v, Bytes) {
  leaf(n, false);
  if (shared_.options.records == RecordsAs::base64) {
    if (shared_.options.show_secrets || !records_hold_secret(shared_, v, guide_.topic())) return out_.base64(v);
    secret_ = true;
    return (void)out_.string(redacted_text);
  }
  write_records_field(shared_, out_, v, guide_.topic(), guide_.whole_records());
}

void JsonSink::begin_tag(NodeId, Bytes) noexcept {
  push(Open::tag);
  ++tag_depth_;
}

void JsonSink::end_tag(NodeId) noexcept {
  --tag_depth_;
  // Kafka's converter leaves out what is at its default.
  if (!top().differs) out_.truncate(top().begin);
  pop();
}

void JsonSink::unknown_tag(NodeId, std::uint32_t tag, Bytes value) {
  top().differs = true;
  if (!shared_.options.unknown_tags) return;
  if (!hides_tags_)
    hides_tags_ = shared_.hides_header_tags || hides_unknown_tags(shared_, setup_.message, setup_.version, setup_.body);
  if (write_unknown_tag(shared_, shared_.tags, tag, value, *hides_tags_)) secret_ = true;
}

void JsonSink::write_tags(Scope& s) noexcept {
  JsonWriter& tags = shared_.tags;
  if (tags.size() <= s.tags) return;
  std::string_view written = tags.view().substr(s.tags);
  if (written.starts_with(',')) written.remove_prefix(1);
  out_.key("$tags");
  out_.begin_array();
  out_.raw(written);
  out_.end_array();
  tags.truncate(s.tags);
}

void JsonSink::note(const Note& n) noexcept {
  if (n.rule == Note::Rule::surplusBytes) surplus_ = n.have;
  if (setup_.top) shared_.add(n);
}

void JsonSink::finish() noexcept {
  if (!setup_.top) return;
  const bool offers =
      setup_.message.kind == Kind::request && setup_.message.api_key == api_key::join_group;  // it names several
  const bool envelope = guide_.is_envelope_request();
  shared_.facts = {.protocol_type = guide_.protocol_type(),
                   .protocol_name = offers ? std::string_view{} : guide_.protocol_name(),
                   .mechanism = guide_.mechanism(),
                   .inner_api_key = envelope ? guide_.inner_api_key() : -1,
                   .inner_version = envelope ? guide_.inner_version() : -1};
}

}  // namespace kparse
