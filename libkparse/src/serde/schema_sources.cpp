// SPDX-License-Identifier: MIT
#include "serde/schema_sources.h"

namespace kparse::serde {

bool has_protobuf() noexcept {
#ifdef KPARSE_HAS_PROTOBUF
  return true;
#else
  return false;
#endif
}

#ifndef KPARSE_HAS_PROTOBUF
std::unique_ptr<CompiledSchema> compile_protobuf(const SchemaText& /*schema*/, Imports& /*imports*/,
                                                 const std::string& /*message*/) {
  fail(ValueProblem::bad_schema, "this build of kparse has no Protobuf");
}
#endif

std::string SchemaSources::ask(const std::string& path, const RegisteredSchema& known) {
  const auto now = std::chrono::steady_clock::now();
  if (const auto earlier = failed_.find(path); earlier != failed_.end()) {
    if (earlier->second.why.empty() || now - earlier->second.at < retry_after) return earlier->second.why;
    failed_.erase(earlier);
  }
  if (failed_.size() >= limits::registry_misses) {
    std::erase_if(failed_, [&](const auto& entry) { return now - entry.second.at >= retry_after; });
    if (failed_.size() >= limits::registry_misses)
      return "it is not asked for more than " + std::to_string(limits::registry_misses) + " unknown schemas a minute";
  }
  Registry::Response response = registry->get(path);
  if (response.kind == Registry::Response::Kind::found) {
    try {
      RegisteredSchema registered = known;
      registered.schema = std::move(parse_responses(response.text).front().schema);
      registered.schema.origin = {Source::registry};
      (void)store.add(std::move(registered), SchemaStore::Rank::by_id);
      return "";
    } catch (const Failure& failure) {
      response.text = "its response cannot be used: " + failure.detail;
    }
  }
  if (response.kind == Registry::Response::Kind::not_found) response.text.clear();
  return (failed_[path] = {std::move(response.text), std::chrono::steady_clock::now()}).why;
}

std::vector<const SchemaText*> SchemaSources::find(const SchemaId& id, bool likely) {
  std::vector<const SchemaText*> found = store.find(id, Source::folder);
  if (found.empty()) found = store.find(id, Source::registry);
  if (!found.empty()) return found;
  // Binary data gives ever new ids that are none, which must not flood the registry.
  constexpr std::size_t most_unlikely_requests = 16;
  const bool is_number = id.form == SchemaId::Form::number;
  std::string why;
  if (registry && (likely || (is_number && id.number > 0 && unlikely_requests_++ < most_unlikely_requests))) {
    why = ask((is_number ? "/schemas/ids/" : "/schemas/guids/") + id.text(), {.id = id});
    found = store.find(id, Source::registry);
    if (!likely && !found.empty()) --unlikely_requests_;
  }
  if (found.empty()) found = store.find(id, Source::traffic);
  if (found.empty() && !why.empty()) fail(ValueProblem::unavailable, why);
  return found;
}

const SchemaText* SchemaSources::find_reference(const SchemaText& from, const Reference& reference) {
  const SchemaText* found = store.find(reference, from.origin);
  if (found == nullptr && from.origin.source != Source::registry) found = store.find(reference, Source::folder);
  if (found == nullptr) found = store.find(reference, Source::registry);
  std::string why;
  if (found == nullptr && registry && !reference.subject.empty() && reference.version >= 0) {
    why = ask("/subjects/" + percent_encoded(reference.subject) + "/versions/" + std::to_string(reference.version),
              {.subject = reference.subject, .version = reference.version});
    found = store.find(reference, Source::registry);
  }
  for (const Source source : {Source::folder, Source::traffic})
    if (found == nullptr) found = store.find(reference, source);
  if (found == nullptr && !why.empty()) fail(ValueProblem::unavailable, why);
  return charged(found);
}

const SchemaText* SchemaSources::find_file(const SchemaText& from, const std::string& name) {
  return charged(files.find_import(from, name));
}

const SchemaText* SchemaSources::charged(const SchemaText* schema) {
  if (schema != nullptr && (compiling_bytes_ += schema->text.size()) > limits::compiled_bytes - compiled_bytes_)
    fail(ValueProblem::bad_schema, "the schemas in use have more than " + std::to_string(limits::compiled_bytes >> 20) +
                                       " MiB, each with its references");
  return schema;
}

std::unique_ptr<CompiledSchema> SchemaSources::compile(const SchemaText& schema, const std::string& message) {
  compiling_bytes_ = 0;
  (void)charged(&schema);
  std::unique_ptr<CompiledSchema> compiled;
  if (schema.type == "AVRO") compiled = compile_avro(schema, *this);
  if (schema.type == "PROTOBUF") compiled = compile_protobuf(schema, *this, message);
  if (schema.type == "JSON") compiled = compile_json_schema(schema);
  if (!compiled) fail(ValueProblem::bad_schema, "its type " + clipped(schema.type) + " is unknown");
  compiled_bytes_ += compiling_bytes_;
  return compiled;
}

std::string SchemaSources::not_found() const {
  std::vector<std::string> places;
  if (has_folders) places.emplace_back("the schema folder");
  if (registry) places.emplace_back("the registry");
  if (has_traffic) places.emplace_back("the captured HTTP traffic");
  if (places.empty()) return "which is unknown";
  std::string text = "which is not in " + places.front();
  for (std::size_t i = 1; i < places.size(); ++i) text += (i + 1 < places.size() ? ", " : " or ") + places[i];
  return text;
}

}  // namespace kparse::serde
