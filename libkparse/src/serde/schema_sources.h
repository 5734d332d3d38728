// SPDX-License-Identifier: MIT
// Finds a schema in folders, a registry and captured traffic, and compiles it.
#pragma once

#include <chrono>
#include <map>
#include <memory>
#include <string>
#include <vector>

#include "serde/framings.h"
#include "serde/schema_files.h"
#include "serde/schema_ids.h"

namespace kparse::serde {

class SchemaSources final : Imports {
 public:
  /// A failed request is not repeated for this long.
  static constexpr std::chrono::seconds retry_after{60};

  SchemaStore store;
  SchemaFiles files{store};
  std::unique_ptr<Registry> registry;
  bool has_folders = false;
  /// Whether captured HTTP traffic is searched. It is unreadable for a build without an HTTP parser.
  enum class Traffic { unwanted, read, unreadable } traffic = Traffic::unwanted;

  /// Empty if no source has it. `subject` is empty if the topic's name is not known. Throws a Failure if the registry
  /// could not be asked.
  [[nodiscard]] std::vector<const SchemaText*> find(const Framed& framed, const std::string& subject);
  /// A schema is compiled only once, and lives as long as this object. Throws a Failure.
  [[nodiscard]] CompiledSchema& compile(const SchemaText& schema, const std::string& message = "");
  /// "which is not in ...", for an id that find() did not find.
  [[nodiscard]] std::string not_found(Framed::Lookup lookup) const;

 private:
  struct FailedRequest {
    std::string why;  ///< Empty if the registry has no such schema.
    std::chrono::steady_clock::time_point at;
  };

  const SchemaText* find_reference(const SchemaText& from, const Reference& reference) override;
  const SchemaText* find_file(const SchemaText& from, const std::string& name) override;
  /// Null if the registry has no such schema, or if the request failed, which `why` then explains.
  /// `apicurio`: the path is in Apicurio's own interface, which sends the bare schema.
  const SchemaText* ask(const std::string& path, std::string_view context, bool apicurio, std::string& why);
  /// Asks for the references of a schema that Apicurio has at `path`. Returns why the request failed, or "".
  [[nodiscard]] std::string add_apicurio_references(const std::string& path, SchemaText& schema);
  const SchemaText* find_artifact(const Reference& reference);
  const SchemaText* ask_for_id(const Framed& framed, const std::string& subject, std::string& why);
  [[nodiscard]] std::vector<const SchemaText*> with_fingerprint(std::uint64_t fingerprint);
  [[nodiscard]] bool has_contexts();
  /// Counts its text against limits::compiled_bytes, and returns it. It may be null.
  const SchemaText* charged(const SchemaText* schema);

  std::map<std::string, FailedRequest> failed_;       ///< By path.
  std::map<std::string, const SchemaText*> fetched_;  ///< Likewise.
  std::map<std::pair<const SchemaText*, std::string>, std::unique_ptr<CompiledSchema>> compiled_;
  std::map<std::uint64_t, const SchemaText*> by_fingerprint_;
  std::set<const SchemaText*> fingerprinted_;
  std::optional<bool> has_contexts_;
  std::map<std::string, std::size_t> unlikely_requests_;  ///< By subject.
  std::size_t compiled_bytes_ = 0, compiling_bytes_ = 0;
};

}  // namespace kparse::serde
