// SPDX-License-Identifier: GPL-2.0-or-later
#include "convention_items.h"

#include <algorithm>
#include <array>
#include <exception>
#include <string>
#include <vector>

#include "base/support/ascii.h"
#include "fields.h"
#include "hidden_credentials.h"
#include "kparse/carriers.h"
#include "kparse/convert.h"
#include "no_memory.h"
#include "protocol/schema/credentials.h"

namespace kparse::dissector {
namespace {

enum class Family : std::uint8_t { other, tracing, schema, cloudevents };

/// A filterable field for some of the names that describe() reports, in any letter case.
struct ConventionField {  // NOLINT(clang-analyzer-optin.performance.Padding): the rows begin with their key
  Family family;
  std::array<std::string_view, 4> sources;
  const char* name;
  const char* label;
  ftenum type = FT_STRING;
};

// clang-format off
constexpr ConventionField convention_fields[] = {
    {Family::tracing, {"traceId", "x-b3-traceid", "x-datadog-trace-id", "x-amzn-trace-id"}, "kparse.record.traceId", "Trace ID"},
    {Family::tracing, {"spanId", "x-b3-spanid", "x-datadog-parent-id"}, "kparse.record.spanId", "Span ID"},
    {Family::tracing, {"parentId", "x-b3-parentspanid"}, "kparse.record.parentSpanId", "Parent Span ID"},
    {Family::schema, {"schemaId", "valueSchemaId"}, "kparse.record.schemaId", "Schema ID", FT_INT64},
    {Family::schema, {"schemaGuid", "valueSchemaGuid"}, "kparse.record.schemaGuid", "Schema GUID"},
    {Family::schema, {"keySchemaId"}, "kparse.record.keySchemaId", "Key Schema ID", FT_INT64},
    {Family::schema, {"keySchemaGuid"}, "kparse.record.keySchemaGuid", "Key Schema GUID"},
    {Family::cloudevents, {"id"}, "kparse.cloudevents.id", "Event ID"},
    {Family::cloudevents, {"type"}, "kparse.cloudevents.type", "Event Type"},
    {Family::cloudevents, {"source"}, "kparse.cloudevents.source", "Event Source"},
    {Family::cloudevents, {"subject"}, "kparse.cloudevents.subject", "Event Subject"},
    {Family::cloudevents, {"time"}, "kparse.cloudevents.time", "Event Time"},
    {Family::cloudevents, {"specversion"}, "kparse.cloudevents.specversion", "Specification Version"},
    {Family::cloudevents, {"datacontenttype"}, "kparse.cloudevents.datacontenttype", "Data Content Type"},
};
// clang-format on

std::array<int, std::size(convention_fields)> convention_ids;
int convention_id = -1, attribute_id = -1;

/// Wrappers report the application's own header names, which must not be taken for ids.
Family family_of(Carrier carrier) noexcept {
  switch (carrier) {
    case Carrier::traceparent:
    case Carrier::b3:
    case Carrier::jaeger:
    case Carrier::skywalking:
    case Carrier::datadog:
    case Carrier::elastic:
    case Carrier::xray:
      return Family::tracing;
    case Carrier::schema_header:
    case Carrier::confluent:
    case Carrier::confluent_guid:
    case Carrier::glue:
    case Carrier::apicurio:
      return Family::schema;
    case Carrier::cloudevents:
    case Carrier::cloudevents_structured:
      return Family::cloudevents;
    default:
      return Family::other;
  }
}

struct Attribute {
  std::string name, value;
  bool is_number = false;
  std::int64_t number = 0;
};

/// Wireshark's errors skip destructors and must not cross the library, so the attributes are collected first.
class AttributeList final : public CarrierFields {
 public:
  std::vector<Attribute> all;

  void text(std::string_view name, std::string_view value) noexcept override {
    add(name, [&](Attribute& a) { a.value = value; });
  }
  void integer(std::string_view name, std::int64_t value) noexcept override {
    add(name, [&](Attribute& a) { a = {std::move(a.name), std::to_string(value), true, value}; });
  }
  void bytes(std::string_view name, Bytes value) noexcept override {
    add(name, [&](Attribute& a) {
      a.value.resize(2 * value.size());
      (void)write_hex(value, a.value.data());
    });
  }
  void no_memory() noexcept override { note_no_memory(); }

 private:
  template <class Fill>
  void add(std::string_view name, Fill fill) noexcept {
    try {
      Attribute attribute;
      attribute.name = name;
      fill(attribute);
      if (is_redacted(shown_header({name, bytes_of(attribute.value)})))
        attribute = {std::string(name), std::string(redacted_text)};
      all.push_back(std::move(attribute));
    } catch (const std::exception&) {
      note_no_memory();
    }
  }
};

bool describes(const ConventionField& field, Family family, const Attribute& attribute) {
  if (field.family != family || (field.type == FT_INT64 && !attribute.is_number)) return false;
  return std::any_of(field.sources.begin(), field.sources.end(), [&](std::string_view source) {
    return !source.empty() && source.size() == attribute.name.size() &&
           g_ascii_strncasecmp(source.data(), attribute.name.c_str(), source.size()) == 0;
  });
}

void add_attribute(const ItemWriter& out, Family family, const Attribute& attribute) {
  bool has_field = false;
  for (std::size_t i = 0; i < convention_ids.size() && !has_field; ++i) {
    has_field = describes(convention_fields[i], family, attribute);
    if (!has_field) continue;
    generated(convention_fields[i].type == FT_INT64 ? out.number(convention_ids[i], 0, 0, attribute.number)
                                                    : out.text(convention_ids[i], 0, 0, attribute.value));
  }
  if (has_field ? !out.wants_twin(attribute_id) : !out.wants(attribute_id)) return;
  const char* const name = text_for_item(attribute.name, out.pinfo);
  const char* const pair =
      wmem_strdup_printf(out.pinfo->pool, "%s: %s", name, text_to_copy(attribute.value, out.pinfo));
  proto_item* const item = generated(proto_tree_add_string(out.tree, attribute_id, out.tvb, 0, 0, pair));
  if (has_field) hidden(item);
}

}  // namespace

void register_convention_fields(int proto) {
  static std::array<hf_register_info, convention_ids.size() + 2> rows;
  rows[0] = {&convention_id,
             {"Convention", "kparse.record.convention", FT_STRING, BASE_NONE, nullptr, 0,
              "What the record's headers or value look like: traceparent, cloudevents, confluent, ...", HFILL}};
  rows[1] = {&attribute_id,
             {"Attribute", "kparse.record.convention.attribute", FT_STRING, BASE_NONE, nullptr, 0,
              "Anything that a convention says, as \"name: value\"", HFILL}};
  for (std::size_t i = 0; i < convention_ids.size(); ++i) {
    const ConventionField& f = convention_fields[i];
    convention_ids[i] = -1;
    rows[i + 2] = {&convention_ids[i],
                   {f.label, f.name, f.type, f.type == FT_INT64 ? BASE_DEC : BASE_NONE, nullptr, 0, nullptr, HFILL}};
  }
  proto_register_field_array(proto, rows.data(), static_cast<int>(rows.size()));
}

bool convention_fields_asked_for() {
  return asked_for(convention_id) || asked_for(attribute_id) ||
         std::any_of(convention_ids.begin(), convention_ids.end(), asked_for);
}

void add_convention_items(const ItemWriter& out, const Record& record) {
  static AttributeList& attributes = *new AttributeList;
  for (const CarrierSeen& seen : recognise(record)) {
    attributes.all.clear();
    describe(seen, record, attributes);
    const ItemWriter inside =
        out.below(generated(out.text(convention_id, 0, 0, name_of(seen.carrier))), subtrees.convention);
    for (const Attribute& attribute : attributes.all) {
      if (full(out.tree)) return;
      add_attribute(inside, family_of(seen.carrier), attribute);
    }
  }
}

}  // namespace kparse::dissector
