// SPDX-License-Identifier: MIT
#include "serde/schema_sources.h"

#include "serde/json_document.h"

namespace kparse::serde {

#ifndef KPARSE_HAS_PROTOBUF
std::unique_ptr<CompiledSchema> compile_protobuf(const SchemaText& /*schema*/, Imports& /*imports*/,
                                                 const std::string& /*message*/) {
  fail(ValueProblem::bad_schema, "this build of kparse has no Protobuf; the Debian package and the wheel have it");
}
#endif

std::string SchemaSources::add_apicurio_references(const std::string& path, SchemaText& schema) {
  if (schema.type == "JSON") return "";  // Its values are decoded without them.
  Registry::Response response = registry->get(path + "/references");
  if (response.kind == Registry::Response::Kind::failed) return std::move(response.text);
  // A registry that predates references does not have this path.
  if (response.kind == Registry::Response::Kind::found) schema.references = parse_apicurio_references(response.text);
  return "";
}

const SchemaText* SchemaSources::ask(const std::string& path, std::string_view context, bool apicurio,
                                     std::string& why) {
  if (const auto earlier = fetched_.find(path); earlier != fetched_.end()) return earlier->second;
  const auto now = std::chrono::steady_clock::now();
  if (const auto earlier = failed_.find(path); earlier != failed_.end()) {
    why = earlier->second.why;
    if (why.empty() || now - earlier->second.at < retry_after) return nullptr;
    failed_.erase(earlier);
  }
  if (failed_.size() >= limits::registry_misses) {
    std::erase_if(failed_, [&](const auto& entry) { return now - entry.second.at >= retry_after; });
    why = "it is not asked for more than " + std::to_string(limits::registry_misses) + " unknown schemas a minute";
    if (failed_.size() >= limits::registry_misses) return nullptr;
  }
  why = "it is not asked for more than " + std::to_string(limits::schemas) + " schemas";
  if (fetched_.size() >= limits::schemas) return nullptr;
  Registry::Response response = registry->get(path);
  why.clear();
  if (response.kind == Registry::Response::Kind::found) {
    try {
      RegisteredSchema registered = apicurio ? RegisteredSchema{{guess_schema_type(response.text), response.text}}
                                             : std::move(parse_responses(response.text).front());
      registered.schema.origin = {Source::registry, "",
                                  std::string(registered.subject.empty() ? context : context_in(registered.subject))};
      response.text = apicurio ? add_apicurio_references(path, registered.schema) : "";
      if (response.text.empty()) return fetched_[path] = &store.keep(std::move(registered.schema));
    } catch (const Failure& failure) {
      response.text = "its response cannot be used: " + failure.detail;
    }
  }
  if (response.kind != Registry::Response::Kind::not_found) why = std::move(response.text);
  failed_[path] = {why, std::chrono::steady_clock::now()};
  return nullptr;
}

bool SchemaSources::has_contexts() {
  if (!has_contexts_) {
    const Registry::Response response = registry->get("/contexts");
    JsonDocument names;
    has_contexts_ = response.kind == Registry::Response::Kind::found && parse_json(response.text, names).empty() &&
                    names.IsArray() && names.Size() > 1;
  }
  return *has_contexts_;
}

const SchemaText* SchemaSources::ask_for_id(const Framed& framed, const std::string& subject, std::string& why) {
  const std::string id = framed.id.text();
  if (framed.lookup == Framed::Lookup::global_id) return ask("/apis/registry/v2/ids/globalIds/" + id, "", true, why);
  if (framed.id.form == SchemaId::Form::guid) return ask("/schemas/guids/" + id, "", false, why);
  // Each context has its own ids, and the registry picks the context by the subject.
  if (!subject.empty()) return ask("/schemas/ids/" + id + "?subject=" + percent_encoded(subject), "", false, why);
  if (!has_contexts()) return ask("/schemas/ids/" + id, "", false, why);
  why = "it has several contexts, and the topic's name, which selects one, is not known (see --topic-ids)";
  return nullptr;
}

std::vector<const SchemaText*> SchemaSources::with_fingerprint(std::uint64_t fingerprint) {
  // Compiling may add the files that a schema imports, which does not disturb a set.
  for (auto schema = store.all().begin(); fingerprinted_.size() < store.all().size() && schema != store.all().end();
       ++schema) {
    if (!fingerprinted_.insert(&*schema).second || schema->type != "AVRO") continue;
    try {
      if (const std::optional<std::uint64_t> own = compile(*schema).fingerprint())
        by_fingerprint_.emplace(*own, &*schema);
    } catch (const Failure&) {  // NOLINT(bugprone-empty-catch): nothing says that this is the schema that is needed
    }
  }
  const auto found = by_fingerprint_.find(fingerprint);
  return found != by_fingerprint_.end() ? std::vector{found->second} : std::vector<const SchemaText*>();
}

std::vector<const SchemaText*> SchemaSources::find(const Framed& framed, const std::string& subject) {
  if (framed.lookup == Framed::Lookup::fingerprint) return with_fingerprint(framed.fingerprint);
  std::vector<const SchemaText*> found = store.find(framed.id, Source::folder, subject);
  if (!found.empty() || framed.lookup == Framed::Lookup::file_id) return found;
  // Binary data gives ever new ids that are none, which must not flood the registry.
  // The limit is for each topic's keys or values. Unlikely ids include those above 10,000,000 and 8-byte prefixes.
  constexpr std::size_t most_unlikely_requests = 16;
  std::string why;
  const auto may_try = [&] {
    if (unlikely_requests_.size() >= limits::schemas && !unlikely_requests_.contains(subject)) return false;
    return framed.id.number > 0 && unlikely_requests_[subject]++ < most_unlikely_requests;
  };
  if (registry && (framed.likely || may_try())) {
    if (const SchemaText* const schema = ask_for_id(framed, subject, why)) {
      if (!framed.likely) --unlikely_requests_[subject];
      return {schema};
    }
  }
  if (framed.lookup == Framed::Lookup::registry_id) found = store.find(framed.id, Source::traffic, subject);
  if (found.empty() && !why.empty()) fail(ValueProblem::unavailable, why);
  return found;
}

const SchemaText* SchemaSources::find_artifact(const Reference& reference) {
  std::string why;
  const SchemaText* const found =
      ask("/apis/registry/v2/groups/" + percent_encoded(reference.group) + "/artifacts/" +
              percent_encoded(reference.subject) + "/versions/" + percent_encoded(reference.version_name),
          "", true, why);
  if (found == nullptr && !why.empty()) fail(ValueProblem::unavailable, why);
  return found;
}

const SchemaText* SchemaSources::find_reference(const SchemaText& from, const Reference& written) {
  // Subjects have no groups, so a subject with an artifact's name may be another schema.
  if (!written.group.empty()) return registry ? charged(find_artifact(written)) : nullptr;
  // A reference is in the context of its schema, unless it names another.
  const Reference reference{written.name, in_context(written.subject, from.origin.context), written.version};
  const SchemaText* found = store.find(reference, from.origin);
  if (found == nullptr && from.origin.source != Source::registry) found = store.find(reference, Source::folder);
  std::string why;
  if (found == nullptr && registry && !written.subject.empty()) {
    // Old records still need the schemas that have been soft-deleted since.
    const std::string version = reference.version >= 0 ? std::to_string(reference.version) : "latest";
    found = ask("/subjects/" + percent_encoded(reference.subject) + "/versions/" + version + "?deleted=true",
                context_in(reference.subject), false, why);
  }
  for (const Source source : {Source::folder, Source::traffic})
    if (found == nullptr) found = store.find(reference, source);
  // A file that is named by hand has no subject that could tell its context.
  if (const SchemaText* const file = found == nullptr ? store.find(written, Source::folder) : nullptr)
    if (!file->file.empty()) found = file;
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

CompiledSchema& SchemaSources::compile(const SchemaText& schema, const std::string& message) {
  if (const auto earlier = compiled_.find({&schema, message}); earlier != compiled_.end()) return *earlier->second;
  compiling_bytes_ = 0;
  (void)charged(&schema);
  std::unique_ptr<CompiledSchema> compiled;
  if (schema.type == "AVRO") compiled = compile_avro(schema, *this);
  if (schema.type == "PROTOBUF") compiled = compile_protobuf(schema, *this, message);
  if (schema.type == "JSON") compiled = compile_json_schema(schema);
  if (!compiled) fail(ValueProblem::bad_schema, "its type " + clipped(schema.type) + " is unknown");
  compiled_bytes_ += compiling_bytes_;
  return *(compiled_[{&schema, message}] = std::move(compiled));
}

std::string SchemaSources::not_found(Framed::Lookup lookup) const {
  std::vector<std::string> places;
  if (has_folders) places.emplace_back("the schema folder");
  if (lookup == Framed::Lookup::file_id || lookup == Framed::Lookup::fingerprint)
    return "which no file of --schemas or --value-schema has";
  if (registry) places.emplace_back("the registry");
  const Traffic searched = lookup == Framed::Lookup::registry_id ? traffic : Traffic::unwanted;
  if (searched == Traffic::read) places.emplace_back("the captured HTTP traffic");
  std::string text = places.empty() ? "which is unknown" : "which is not in " + places.front();
  for (std::size_t i = 1; i < places.size(); ++i) text += (i + 1 < places.size() ? ", " : " or ") + places[i];
  if (searched == Traffic::unreadable)
    text += "; this build of kparse has no HTTP parser, so it cannot read schemas from captured HTTP traffic";
  if (files.may_lack_pages())
    text += "; a saved list ends at 1,000 schemas, so also save /schemas?offset=1000 and so on";
  return text;
}

}  // namespace kparse::serde
