// SPDX-License-Identifier: MIT
// The tables: carriers with their rules, and header names.
#include "kparse/carriers.h"

#include <algorithm>
#include <bit>

#include "protocol/headers/marks.h"
#include "base/support/ascii.h"

namespace kparse {

namespace {

using C = Carrier;
using enum Confidence;

constexpr CarrierInfo table[] = {
    {C::traceparent, "traceparent", "W3C trace context", false, certain, false,
     "the header traceparent, with a valid value"},
    {C::b3, "b3", "Zipkin B3", false, certain, false,
     "the header b3 with a valid value, or x-b3-traceid with 16 or 32 hex digits"},
    {C::jaeger, "jaeger", "Jaeger", false, certain, false, "the header uber-trace-id, with four hex numbers"},
    {C::skywalking, "skywalking", "SkyWalking", false, certain, false, "the header sw8, with eight parts"},
    {C::datadog, "datadog", "Datadog", false, certain, false, "header x-datadog-trace-id, a decimal number"},
    {C::elastic, "elastic", "Elastic APM", false, certain, false,
     "header elasticapmtraceparent of 29 bytes with field ids 0, 1, 2, or elastic-apm-traceparent in the W3C format"},
    {C::xray, "xray", "AWS X-Ray", false, certain, false,
     "header x-amzn-trace-id that begins with Root=, Self= or Parent="},
    {C::cloudevents, "cloudevents", "CloudEvents", false, certain, false,
     "headers ce_specversion, ce_id, ce_source and ce_type"},
    {C::spring, "spring", "Spring", false, certain, false,
     "a header name that only Spring uses: __TypeId__, spring_..., kafka_correlationId, kafka_replyTopic, scst_..."},
    {C::dead_letter, "dead-letter", "dead letter", false, certain, false,
     "a header kafka_dlt-..., kafka_original-..., kafka_exception-..., dead-letter-..., __streams.errors...., "
     "__dlq.errors.... or x-original-topic"},
    {C::retry, "retry", "retry topic", false, certain, false, "a header retry_topic-..."},
    {C::connect, "connect", "Kafka Connect", false, certain, false, "a header __connect.errors...."},
    {C::debezium, "debezium", "Debezium", false, certain, false, "a header __debezium...."},
    {C::schema_header, "schema-registry", "schema registry", false, certain, false,
     "header __value_schema_id or __key_schema_id with an id (00 and 4 bytes, 01 and 16) and any Protobuf message "
     "indexes, or apicurio...."},
    {C::large_message, "large-message", "large message", false, certain, false,
     "header _lm of LinkedIn's client: 25 or 29 bytes with consistent numbers"},
    {C::content_type, "content-type", "", false, weak, false, "the header content-type, which is listed by name and not as a convention"},
    {C::confluent, "confluent", "Confluent schema prefix", true, likely, true,
     "00 and an id from 1 to 10,000,000, unless the bytes may be a 64-bit number, a length, the record's timestamp or "
     "a coordinator's key"},
    {C::confluent_guid, "confluent-guid", "Confluent schema GUID", true, weak, true,
     "01, 16 bytes and then JSON; without JSON, only if nearly all records of the topic share a few ids"},
    {C::glue, "glue", "AWS Glue schema prefix", true, likely, true, "03, 00 or 05 (and then zlib), and a random UUID"},
    {C::apicurio, "apicurio", "Apicurio schema prefix", true, weak, true,
     "00, an 8-byte id from 1 to 10,000,000 and then JSON; without JSON, only if nearly all records of the topic "
     "share a few ids"},
    {C::cloudevents_structured, "cloudevents-structured", "CloudEvents, structured", true, certain, false,
     "a JSON object with the strings specversion, id, source and type"},
    {C::connect_json, "connect-json", "Connect's JSON with schema", true, certain, false,
     "a JSON object with only the members schema and payload"},
    {C::spring_embedded, "spring-embedded", "Spring's embedded headers", true, certain, false,
     "ff, a count, and that many names, each with a JSON value"},
    {C::linkedin, "linkedin", "LinkedIn's headers in the value", true, certain, false,
     "LinkedIn's 8-byte prefix, and headers that fill their stated length"},
    {C::linkedin_segment, "linkedin-segment", "LinkedIn's large message segment", true, certain, false,
     "a valid checksum and consistent segment numbers"},
    {C::string_map, "string-map", "Map<String, String>", true, likely, false,
     "an Avro map or a=1&b=2 with at least two names; a JSON object with strings in \"headers\" and one more member; "
     "or, in a header, a flat JSON object of strings"},
};

constexpr HeaderConvention header_names[] = {
    {"traceparent", C::traceparent, mark::traceparent},
    {"tracestate", C::traceparent, 0},
    {"baggage", C::traceparent, 0},
    {"ce_specversion", C::cloudevents, mark::ce_specversion},
    {"ce_id", C::cloudevents, mark::ce_id},
    {"ce_source", C::cloudevents, mark::ce_source},
    {"ce_type", C::cloudevents, mark::ce_type},
    {"ce_*", C::cloudevents, 0},
    {"b3", C::b3, mark::b3},
    {"x-b3-traceid", C::b3, mark::b3},
    {"x-b3-*", C::b3, 0},
    {"uber-trace-id", C::jaeger, mark::jaeger},
    {"uberctx-*", C::jaeger, 0},
    {"sw8", C::skywalking, mark::skywalking},
    {"sw8-*", C::skywalking, 0},
    {"x-datadog-trace-id", C::datadog, mark::datadog},
    {"x-datadog-*", C::datadog, 0},
    {"dd-pathway-ctx*", C::datadog, 0},
    {"elasticapmtraceparent", C::elastic, mark::elastic},
    {"elastic-apm-traceparent", C::elastic, mark::elastic},
    {"elastic-apm-*", C::elastic, 0},
    {"x-amzn-trace-id", C::xray, mark::xray},
    {"kafka_dlt-*", C::dead_letter, mark::dead_letter},
    {"kafka_original-*", C::dead_letter, mark::dead_letter},
    {"kafka_exception-*", C::dead_letter, mark::dead_letter},
    {"dead-letter-*", C::dead_letter, mark::dead_letter},
    {"__streams.errors.*", C::dead_letter, mark::dead_letter},
    {"__dlq.errors.*", C::dead_letter, mark::dead_letter},
    {"x-original-topic", C::dead_letter, mark::dead_letter},
    {"x-original-*", C::dead_letter, 0},
    {"x-exception-*", C::dead_letter, 0},
    {"retry_topic-*", C::retry, mark::retry},
    {"__typeid__", C::spring, mark::spring},
    {"__keytypeid__", C::spring, mark::spring},
    {"__contenttypeid__", C::spring, mark::spring},
    {"__contentkeytypeid__", C::spring, mark::spring},
    {"__key_typeid__", C::spring, mark::spring},
    {"__key_contenttypeid__", C::spring, mark::spring},
    {"__key_keytypeid__", C::spring, mark::spring},
    {"spring_*", C::spring, mark::spring},
    {"springdeserializerexception*", C::spring, mark::spring},
    {"kafka_correlationid", C::spring, mark::spring},
    {"kafka_replytopic", C::spring, mark::spring},
    {"kafka_replypartition", C::spring, mark::spring},
    {"kafka_*", C::spring, 0},
    {"scst_*", C::spring, mark::spring},
    {"__connect.errors.*", C::connect, mark::connect},
    {"__connect.*", C::connect, 0},
    {"__debezium.*", C::debezium, mark::debezium},
    {"__value_schema_id", C::schema_header, mark::schema_header},
    {"__key_schema_id", C::schema_header, mark::schema_header},
    {"apicurio.*", C::schema_header, mark::schema_header},
    {"_lm", C::large_message, mark::large_message},
    {"_t", C::large_message, 0},
    {"_so", C::large_message, 0},
    {"content-type", C::content_type, 0},
    {"contenttype", C::content_type, 0},
    {"content-encoding", C::content_type, 0},
};
static_assert(std::size(header_names) <= 64, "their positions are used as bits");

}  // namespace

bool fits_pattern(std::string_view name, std::string_view pattern) noexcept {
  const bool open = pattern.ends_with('*');
  if (open) pattern.remove_suffix(1);
  if (open ? name.size() < pattern.size() : name.size() != pattern.size()) return false;
  for (std::size_t i = 0; i < pattern.size(); ++i) {
    if (to_lower(name[i]) != to_lower(pattern[i])) return false;
  }
  return true;
}

std::uint64_t conventions_by_first_letter(std::string_view name) noexcept {
  static constexpr auto by_letter = [] {
    std::array<std::uint64_t, 32> patterns{};
    for (std::size_t i = 0; i < std::size(header_names); ++i)
      patterns[header_names[i].pattern[0] & 31] |= std::uint64_t{1} << i;
    return patterns;
  }();
  return name.empty() ? 0 : by_letter[name[0] & 31];
}

std::string_view name_of(Confidence c) noexcept {
  static constexpr std::array<std::string_view, 3> all{"certain", "likely", "weak"};
  return all[static_cast<std::size_t>(c)];
}

std::span<const CarrierInfo> carriers() noexcept { return table; }

const CarrierInfo& info_of(Carrier c) noexcept {
  static_assert(std::size(table) + 1 == carrier_count);
  static constexpr CarrierInfo nothing{C::none, "", "", false, weak, false, ""};
  return c == C::none ? nothing : table[static_cast<std::size_t>(c) - 1];
}

std::string_view name_of(Carrier c) noexcept { return info_of(c).name; }

std::span<const HeaderConvention> header_conventions() noexcept { return header_names; }

const HeaderConvention* find_header_convention(std::string_view name) noexcept {
  for (std::uint64_t left = conventions_by_first_letter(name); left != 0; left &= left - 1)
    if (const HeaderConvention& c = header_names[std::countr_zero(left)]; fits_pattern(name, c.pattern)) return &c;
  return nullptr;
}

std::uint64_t carriers_marked(std::uint64_t marks) noexcept {
  constexpr std::uint64_t events = mark::ce_specversion | mark::ce_id | mark::ce_source | mark::ce_type;
  // Single marks are the bits of their carriers.
  std::uint64_t found = marks & ~events;
  if ((marks & events) == events) found |= bit_of(C::cloudevents);
  return found;
}

}  // namespace kparse
