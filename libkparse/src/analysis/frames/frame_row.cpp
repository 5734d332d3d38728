// SPDX-License-Identifier: MIT
#include "analysis/frames/frame_row.h"

#include <string>

#include "analysis/frames/frame_line.h"
#include "kparse/enums.h"

namespace kparse::analysis {

void describe(Fields& f, const FrameRow& row) {
  const auto integer = [&f](std::string_view name, const auto& value) {
    f.integer(name, value.value_or(0), value.has_value());
  };
  f.text("kind", row.kind);
  f.capture("capture", row.first);
  f.count("packet", row.first.packet);
  f.count("lastPacket", row.last.packet);
  f.time("time", row.completed.time_ns);
  f.count("conversation", row.connection.number);
  f.text("client", row.connection.client);
  f.text("server", row.connection.server);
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
}

}  // namespace kparse::analysis
