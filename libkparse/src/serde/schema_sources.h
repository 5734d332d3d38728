// SPDX-License-Identifier: MIT
// Finds a schema in folders, a registry and captured traffic, and compiles it.
#pragma once

#include <chrono>
#include <map>
#include <memory>
#include <string>
#include <vector>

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
  bool has_folders = false, has_traffic = false;

  /// Empty if no source has it. Throws a Failure if the registry could not be asked.
  [[nodiscard]] std::vector<const SchemaText*> find(const SchemaId& id, bool likely);
  /// Throws a Failure.
  [[nodiscard]] std::unique_ptr<CompiledSchema> compile(const SchemaText& schema, const std::string& message = "");
  /// "which is not in ...", for an id that find() did not find.
  [[nodiscard]] std::string not_found() const;

 private:
  struct FailedRequest {
    std::string why;  ///< Empty if the registry has no such schema.
    std::chrono::steady_clock::time_point at;
  };

  const SchemaText* find_reference(const SchemaText& from, const Reference& reference) override;
  const SchemaText* find_file(const SchemaText& from, const std::string& name) override;
  /// Adds the response to the store, with what `known` says of it. Returns why the request failed, or "".
  std::string ask(const std::string& path, const RegisteredSchema& known);
  /// Counts its text against limits::compiled_bytes, and returns it. It may be null.
  const SchemaText* charged(const SchemaText* schema);

  std::map<std::string, FailedRequest> failed_;  ///< By path.
  std::size_t unlikely_requests_ = 0;
  std::size_t compiled_bytes_ = 0, compiling_bytes_ = 0;
};

}  // namespace kparse::serde
