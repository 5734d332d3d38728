// SPDX-License-Identifier: MIT
#include "serde/registry_response.h"

#include "serde/json_document.h"
#include "serde/schema_ids.h"

namespace kparse::serde {
namespace {

bool is_response(const Json& json) {
  return member_of(json, "schema") != nullptr || member_of(json, "SchemaDefinition") != nullptr ||
         (integer_member(json, "id", -1) >= 0 && member_of(json, "type") == nullptr);
}

bool encrypts_payload(const Json& response) {
  const Json* const set = member_of(response, "ruleSet");
  const Json* const rules = set != nullptr ? member_of(*set, "encodingRules") : nullptr;
  return rules != nullptr && rules->IsArray() && std::ranges::any_of(rules->GetArray(), [](const Json& rule) {
           const Json* const disabled = member_of(rule, "disabled");
           return string_member(rule, "type") == "ENCRYPT_PAYLOAD" && (disabled == nullptr || !disabled->IsTrue());
         });
}

void check_reference_count(const Json& references) {
  if (references.Size() > limits::references)
    fail(ValueProblem::bad_schema, "it has more than " + std::to_string(limits::references) + " references");
}

RegisteredSchema read_response(const Json& json) {
  // What `aws glue get-schema-version` prints.
  if (member_of(json, "SchemaDefinition") != nullptr)
    return {.schema = {.type = std::string(string_member(json, "DataFormat")),
                       .text = std::string(string_member(json, "SchemaDefinition"))},
            .guid = parse_guid(string_member(json, "SchemaVersionId"))};
  RegisteredSchema result{.schema = {.type = std::string(string_member(json, "schemaType")),
                                     .text = std::string(string_member(json, "schema"))},
                          .id = parse_number(std::to_string(integer_member(json, "id", -1))),
                          .guid = parse_guid(string_member(json, "guid")),
                          .subject = std::string(string_member(json, "subject")),
                          .version = integer_member(json, "version", -1)};
  result.schema.encrypts = encrypts_payload(json);
  result.schema.origin.context = context_in(result.subject);
  if (result.schema.type.empty() && !result.schema.text.empty())
    result.schema.type = guess_schema_type(result.schema.text);
  if (const Json* const references = member_of(json, "references"); references != nullptr && references->IsArray()) {
    check_reference_count(*references);
    for (const Json& reference : references->GetArray())
      result.schema.references.push_back({std::string(string_member(reference, "name")),
                                          std::string(string_member(reference, "subject")),
                                          integer_member(reference, "version", -1)});
  }
  return result;
}

}  // namespace

std::vector<Reference> parse_apicurio_references(std::string_view json) {
  JsonDocument list;
  if (!parse_json(json, list).empty() || !list.IsArray())
    fail(ValueProblem::bad_schema, "its references are not a list");
  check_reference_count(list);
  std::vector<Reference> references;
  for (const Json& item : list.GetArray()) {
    const std::string_view artifact = string_member(item, "artifactId"), group = string_member(item, "groupId"),
                           version = string_member(item, "version");
    if (artifact.empty()) fail(ValueProblem::bad_schema, "a reference has no member \"artifactId\"");
    references.push_back({.name = std::string(string_member(item, "name")),
                          .subject = std::string(artifact),
                          .group = std::string(group.empty() ? "default" : group),
                          .version_name = std::string(version.empty() ? "latest" : version)});
  }
  return references;
}

std::string guess_schema_type(std::string_view text) {
  JsonDocument json;
  if (!parse_json(text, json).empty()) {
    const std::size_t first = text.find_first_not_of(" \t\r\n");
    const bool broken_json = first == std::string_view::npos || text.find_first_of("{[\"") == first ||
                             text.find("\"fields\"") != std::string_view::npos;
    return broken_json ? "AVRO" : "PROTOBUF";
  }
  if (!json.IsObject() || member_of(json, "fields") != nullptr) return "AVRO";
  const bool json_schema = member_of(json, "$schema") != nullptr || member_of(json, "properties") != nullptr ||
                           string_member(json, "type") == "object";
  return json_schema ? "JSON" : "AVRO";
}

std::vector<RegisteredSchema> parse_responses(std::string_view json, bool may_be_bare) {
  JsonDocument document;
  if (std::string wrong = parse_json(json, document); !wrong.empty()) fail(ValueProblem::bad_schema, std::move(wrong));
  if (const std::int64_t code = integer_member(document, "error_code", -1); code >= 0)
    fail(ValueProblem::bad_schema, "it is a registry's error " + std::to_string(code) + ", not a schema");
  std::vector<RegisteredSchema> responses;
  if (is_response(document)) responses.push_back(read_response(document));
  if (document.IsArray())
    for (const Json& item : document.GetArray())
      if (is_response(item)) responses.push_back(read_response(item));
  if (!responses.empty()) return responses;
  if (!may_be_bare) fail(ValueProblem::bad_schema, "it has no member \"schema\"");
  // A schema that is still in the quotes of its response, as `jq .schema` saves it.
  const std::string_view quoted = string_of(&document);
  const std::string_view text = quoted.find('{') != std::string_view::npos ? quoted : json;
  responses.push_back({.schema = {.type = guess_schema_type(text), .text = std::string(text)}, .bare = true});
  return responses;
}

}  // namespace kparse::serde
