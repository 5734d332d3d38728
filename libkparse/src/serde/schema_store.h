// SPDX-License-Identifier: MIT
// The texts of the schemas from all sources, by id and by subject.
#pragma once

#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "serde/registry_response.h"

namespace kparse::serde {

/// Schemas are never removed, so pointers to them stay valid.
class SchemaStore {
 public:
  /// Readers get a schema by its id, and a registry may have rewritten it since it was registered.
  enum class Rank : std::uint8_t { by_subject, by_id };

  /// These two throw a Failure past a limit.
  const SchemaText& keep(SchemaText schema);
  const SchemaText& add(RegisteredSchema registered, Rank rank);

  /// More than one if folders, registries or contexts disagree, and `subject` does not decide between them.
  [[nodiscard]] std::vector<const SchemaText*> find(const SchemaId& id, Source source,
                                                    const std::string& subject) const;
  [[nodiscard]] const std::set<SchemaText>& all() const noexcept { return schemas_; }
  /// From this origin, or from any in this source.
  [[nodiscard]] const SchemaText* find(const Reference& reference, const Origin& origin) const;
  [[nodiscard]] const SchemaText* find(const Reference& reference, Source source) const;
  /// Grows when something can be found that could not before.
  [[nodiscard]] std::uint64_t changes() const noexcept { return changes_; }

 private:
  struct Entry {
    const SchemaText* schema;
    Rank rank;
  };
  void index(const SchemaId& id, const Entry& entry);
  void count(std::size_t bytes);

  std::set<SchemaText> schemas_;
  std::map<std::string, std::vector<Entry>> by_id_;
  std::map<std::pair<std::string, std::int64_t>, std::vector<const SchemaText*>> by_subject_;
  /// By id and by the subject without its context.
  std::map<std::pair<std::string, std::string>, std::set<const SchemaText*>> in_subject_;
  std::size_t bytes_ = 0;
  std::uint64_t changes_ = 0;
};

}  // namespace kparse::serde
