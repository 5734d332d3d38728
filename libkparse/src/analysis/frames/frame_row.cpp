// SPDX-License-Identifier: MIT
#include "analysis/frames/frame_row.h"

#include <string>

#include "analysis/frames/frame_line.h"
#include "protocol/schema/enums.h"

namespace kparse::analysis {

namespace {

template <class T>
void describe_integer(Fields& f, std::string_view name, const std::optional<T>& value) {
  f.integer(name, value.value_or(0), value.has_value());
}

/// `write(writer)` is called only if the value is `present`.
template <class Write>
void describe_json(Fields& f, std::string_view name, bool present, const Write& write) {
  JsonWriter json;
  if (present) write(json);
  if (!json.ok()) throw_no_memory();
  f.add(name, FieldType::json, json.view(), present);
}

void describe_head(Fields& f, const FrameRow& row) {
  f.text("kind", row.kind);
  f.capture("capture", row.first);
  f.count("packet", row.first.packet);
  f.count("lastPacket", row.last.packet);
  f.time("time", row.completed.time_ns);
  f.count("conversation", row.connection.number);
  f.text("client", row.connection.client);
  f.text("server", row.connection.server);
}

void describe_content(Fields& f, const FrameSummary* content) {
  if (content == nullptr) {
    for (const std::string_view name : {"topics", "partitions", "records", "errorCodes", "acks"})
      f.text_or_null(name, {});
    return;
  }
  f.nest("topics", Nesting::list, [&] {
    for (std::size_t i = 0; i < content->topic_count(); ++i) f.text({}, content->topic(i));
  });
  f.count("partitions", content->partitions());
  f.count("records", content->records());
  f.each("errorCodes", Nesting::list, content->errors(), [&](std::int16_t code) { f.integer({}, code); });
  describe_integer(f, "acks", content->acks());
}

/// The members of the kinds sasl, gap and other.
void describe_remark(Fields& f, const FrameRow& row) {
  const bool gap = row.kind == "gap", other = row.kind == "other", encrypted = other && row.api == "TLS";
  const TlsInfo* const tls = encrypted ? row.connection.tls : nullptr;
  f.text_or_null("mechanism", row.mechanism);
  f.add("token", FieldType::binary, row.token ? text(*row.token) : "(redacted)", row.kind == "sasl");
  f.add("bytes", FieldType::bytes, row.size.value_or(0), gap);
  f.add("cut", FieldType::boolean, row.cut, gap);
  f.text("what", row.api, other);
  f.add("decrypted", FieldType::boolean, tls != nullptr && tls->opened(), encrypted);
  describe_json(f, "tls", tls != nullptr, [&](JsonWriter& json) { write_tls(json, *tls); });
}

void describe_details(Fields& f, const FrameRow& row) {
  static const FrameDetails none{};
  const FrameDetails& details = row.content != nullptr ? row.content->details() : none;
  f.text_or_null("requestClientId", details.request_client_id);
  describe_integer(f, "fetchOffset", details.fetch_offset());
  describe_integer(f, "highWatermark", details.high_watermark());
  const ConnectionEnd* const end = row.end;
  f.text_or_null("how", end != nullptr ? name_of(end->how) : "");
  f.count("unanswered", end != nullptr ? end->unanswered : 0, end != nullptr);
  f.add("certain", FieldType::boolean, end != nullptr && end->certain, end != nullptr);
  const bool inferred = row.content != nullptr && row.content->name_inferred();
  f.add("nameInferred", FieldType::boolean, inferred, inferred);
}

}  // namespace

// Columns (kparse.frames): `error` and `tls` are JSON text. `role_guessed` and `offset_exact` are true or false, never
// null.
void describe_typed(Fields& f, const FrameRow& row) {
  describe_head(f, row);
  f.text("from", name_of(row.from), row.content == nullptr);
  f.count("offset", row.offset.value_or(0));
  f.bytes("size", row.kind == "gap" ? 0 : row.size.value_or(0));
  describe_integer(f, "apiKey", row.api_key);
  f.text("api", row.api, row.content != nullptr && !row.api.empty());
  describe_integer(f, "version", row.version);
  describe_integer(f, "correlationId", row.correlation_id);
  f.text("clientId", row.client_id, row.has_client_id);
  describe_integer(f, "headerVersion", row.header_version);
  f.count("requestPacket", row.request_packet.value_or(0), row.request_packet.has_value());
  describe_integer(f, "latencyNs", row.latency_ns);
  describe_content(f, row.content);
  describe_json(f, "error", static_cast<bool>(row.error), [&](JsonWriter& json) { write_error(json, row.error); });
  const Api* const guess = row.guess >= 0 ? find_api(row.guess) : nullptr;
  f.text("guess", guess != nullptr ? std::string(guess->name) : std::to_string(row.guess), row.guess >= 0);
  f.capture("lastCapture", row.last, row.last.file != row.first.file);
  f.capture("requestCapture", {.file = row.request_file}, row.request_packet && row.request_file != row.first.file);
  f.text_or_null("translatedClient", row.connection.translated_client);
  f.text_or_null("translatedServer", row.connection.translated_server);
  f.text_or_null("proxied", row.connection.proxied);
  f.flag("roleGuessed", row.connection.role_guessed);
  f.flag("offsetExact", row.offset_exact);
  describe_remark(f, row);
  describe_details(f, row);
}

void describe_typed_columns(Fields& f) {
  FrameSummary content;
  content.partition({{.name = "topic"}, 0});
  content.error({.code = 1, .node = no_node, .topic = {}, .group = {}});
  f.object({}, [&] { describe_typed(f, {.content = &content}); });
}

void describe(Fields& f, const FrameRow& row) {
  const auto integer = [&f](std::string_view name, const auto& value) { describe_integer(f, name, value); };
  describe_head(f, row);
  f.text("from", name_of(row.from));
  f.count("offset", row.offset.value_or(0), row.offset.has_value());
  f.add("size", FieldType::bytes, row.size.value_or(0), row.size.has_value());
  integer("apiKey", row.api_key);
  f.text_or_null("api", row.api);
  integer("version", row.version);
  integer("correlationId", row.correlation_id);
  f.text_or_null("clientId", row.client_id);
  f.count("requestPacket", row.request_packet.value_or(0), row.request_packet.has_value());
  integer("latencyNs", row.latency_ns);

  static const FrameSummary nothing;
  const bool message = row.content != nullptr;
  const FrameSummary& content = message ? *row.content : nothing;
  std::string topics;
  for (std::size_t i = 0; i < content.topic_count(); ++i) topics += (i > 0 ? " " : "") + content.topic(i);
  std::string codes;
  for (const std::int16_t code : content.errors()) codes += (codes.empty() ? "" : " ") + error_text(code);
  f.text("topics", topics, message);
  f.count("partitions", content.partitions(), message);
  f.count("records", content.records(), message);
  f.text("errorCodes", codes, message);
  integer("acks", content.acks());
  f.text("error", name_of(row.error.code), static_cast<bool>(row.error));
  describe_details(f, row);
}

}  // namespace kparse::analysis
