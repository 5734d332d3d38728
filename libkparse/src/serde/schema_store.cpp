// SPDX-License-Identifier: MIT
#include "serde/schema_store.h"

#include <algorithm>
#include <functional>

#include "serde/schema_ids.h"

namespace kparse::serde {
namespace {

constexpr std::size_t most_origins = 16;  // For one id or subject.
constexpr std::size_t index_entry_bytes = 128;

}  // namespace

void SchemaStore::count(std::size_t bytes) {
  if (schemas_.size() >= limits::schemas || bytes > limits::stored_bytes - bytes_)
    fail(ValueProblem::bad_schema, "there are more than " + std::to_string(limits::schemas) + " schemas, or " +
                                       std::to_string(limits::stored_bytes >> 20) + " MiB of them");
  bytes_ += bytes;
}

const SchemaText& SchemaStore::keep(SchemaText schema) {
  if (schema.text.empty()) fail(ValueProblem::bad_schema, "it has no schema");
  if (schema.text.size() > limits::schema_bytes)
    fail(ValueProblem::bad_schema, "it is larger than " + std::to_string(limits::schema_bytes >> 20) + " MiB");
  if (const auto found = schemas_.find(schema); found != schemas_.end()) return *found;
  std::size_t bytes = schema.type.size() + schema.text.size();
  for (const Reference& reference : schema.references)
    bytes += sizeof(reference) + reference.name.size() + reference.subject.size() + reference.group.size() +
             reference.version_name.size();
  count(bytes);
  return *schemas_.insert(std::move(schema)).first;
}

void SchemaStore::index(const SchemaId& id, const Entry& entry) {
  if (id.form == SchemaId::Form::none) return;
  if (!by_id_.contains(id.text())) count(index_entry_bytes);
  std::vector<Entry>& entries = by_id_[id.text()];
  const Origin& origin = entry.schema->origin;
  const auto same_origin = [&](const Entry& other) { return other.schema->origin == origin; };
  // A registry gives a Protobuf schema as text or in base64. Other differences may be real.
  const auto is_base64 = [](const SchemaText& schema) {
    return schema.type == "PROTOBUF" && schema.text.find(';') == std::string::npos;
  };
  const auto makes_needless = [&](const Entry& other) {
    if (!same_origin(other) || other.rank < entry.rank) return false;
    return other.rank > entry.rank || other.schema == entry.schema ||
           is_base64(*other.schema) != is_base64(*entry.schema);
  };
  if (entries.size() >= most_origins || std::ranges::any_of(entries, makes_needless)) return;
  std::erase_if(entries, [&](const Entry& other) { return same_origin(other) && other.rank < entry.rank; });
  entries.push_back(entry);
  ++changes_;
}

const SchemaText& SchemaStore::add(RegisteredSchema registered, Rank rank) {
  const SchemaText& schema = keep(std::move(registered.schema));
  index(registered.id, {&schema, rank});
  index(registered.guid, {&schema, rank});
  if (registered.subject.empty()) return schema;
  if (registered.id.form != SchemaId::Form::none) {
    const std::pair key(registered.id.text(), std::string(without_context(registered.subject)));
    if (!in_subject_.contains(key)) count(index_entry_bytes + key.second.size());
    if (in_subject_[key].insert(&schema).second) ++changes_;
  }
  if (registered.version < 0) return schema;
  registered.subject = in_context(registered.subject, schema.origin.context);
  if (find({"", registered.subject, registered.version}, schema.origin) != nullptr) return schema;
  count(index_entry_bytes + registered.subject.size());
  std::vector<const SchemaText*>& known = by_subject_[{registered.subject, registered.version}];
  if (known.size() < most_origins) known.push_back(&schema);
  ++changes_;
  return schema;
}

std::vector<const SchemaText*> SchemaStore::find(const SchemaId& id, Source source, const std::string& subject) const {
  std::vector<const SchemaText*> found;
  const auto entries = by_id_.find(id.text());
  if (entries == by_id_.end()) return found;
  std::vector<Entry> candidates = entries->second;
  std::erase_if(candidates, [source](const Entry& entry) { return entry.schema->origin.source != source; });
  if (const auto known = in_subject_.find({id.text(), subject}); known != in_subject_.end()) {
    const auto narrow = [&candidates](const auto& wanted) {
      if (std::ranges::any_of(candidates, wanted)) std::erase_if(candidates, std::not_fn(wanted));
    };
    narrow([&](const Entry& entry) {
      return std::ranges::count(known->second, entry.schema->origin, &SchemaText::origin) > 0;
    });
    narrow([&](const Entry& entry) { return known->second.contains(entry.schema); });
  }
  for (const Entry& entry : candidates) {
    const auto same = [&](const SchemaText* other) {
      return other->text == entry.schema->text && other->references == entry.schema->references &&
             other->encrypts == entry.schema->encrypts &&
             (other->references.empty() || other->origin.context == entry.schema->origin.context);
    };
    if (std::ranges::none_of(found, same)) found.push_back(entry.schema);
  }
  return found;
}

const SchemaText* SchemaStore::find(const Reference& reference, const Origin& origin) const {
  if (const auto found = by_subject_.find({reference.subject, reference.version}); found != by_subject_.end())
    for (const SchemaText* schema : found->second)
      if (schema->origin == origin) return schema;
  return nullptr;
}

const SchemaText* SchemaStore::find(const Reference& reference, Source source) const {
  if (const auto found = by_subject_.find({reference.subject, reference.version}); found != by_subject_.end())
    for (const SchemaText* schema : found->second)
      if (schema->origin.source == source) return schema;
  return nullptr;
}

}  // namespace kparse::serde
