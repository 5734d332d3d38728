// SPDX-License-Identifier: MIT
// A schema as text, and compiled for decoding.
#pragma once

#include <algorithm>
#include <compare>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "kparse/json.h"
#include "kparse/serde.h"

namespace kparse::serde {

/// Thrown inside this library only.
struct Failure {
  ValueProblem problem = ValueProblem::bad_schema;
  std::string detail;
};

[[noreturn]] inline void fail(ValueProblem problem, std::string detail) { throw Failure{problem, std::move(detail)}; }

/// The start of a name from a schema or a value, for a message.
[[nodiscard]] inline std::string clipped(std::string_view text, std::size_t most = 120) {
  return text.size() <= most ? std::string(text) : std::string(text.substr(0, most)) + "...";
}

/// Long names in a schema must not blow up a short value.
[[nodiscard]] constexpr std::size_t most_json_bytes(std::size_t value_bytes) noexcept {
  return std::min(limits::value_bytes, 1'000'000 + 10'000 * value_bytes);
}

struct Reference {
  std::string name;  ///< The Avro type or the imported file.
  std::string subject;
  std::int64_t version = -1;
  auto operator<=>(const Reference&) const = default;
};

enum class Source : std::uint8_t { folder, registry, traffic };

/// Ids and subjects are a registry's own, so it matters where a schema is from.
struct Origin {
  Source source = Source::folder;
  std::string place = {};  ///< The folder, or the address of a captured registry.
  auto operator<=>(const Origin&) const = default;
};

struct SchemaText {
  std::string type = {};  ///< "AVRO", "PROTOBUF" or "JSON".
  std::string text = {};
  std::vector<Reference> references = {};
  Origin origin = {};
  std::string file = {};  ///< Of an .avsc or .proto file, whose neighbours it may use.
  auto operator<=>(const SchemaText&) const = default;
};

/// Finds what a schema refers to. The results live as long as the decoder. Both may throw a Failure.
class Imports {
 public:
  virtual ~Imports() = default;
  /// Null if it is missing.
  virtual const SchemaText* find_reference(const SchemaText& from, const Reference& reference) = 0;
  /// The file that defines this Avro type, or that has this .proto path. Null if there is none.
  virtual const SchemaText* find_file(const SchemaText& from, const std::string& name) = 0;
};

struct Payload {
  Bytes bytes;
  bool has_id = false;                       ///< A registry's serializer wrote it.
  std::optional<Bytes> header_indexes = {};  ///< What follows the id, if that is in a header.
};

struct Outcome {
  std::string_view name = {};  ///< Lives as long as the schema.
  ValueProblem problem = ValueProblem::none;
  std::string detail = {};
};

class CompiledSchema {
 public:
  virtual ~CompiledSchema() = default;
  /// Lives as long as the program.
  [[nodiscard]] virtual std::string_view type() const noexcept = 0;
  /// Writes one JSON value, or throws a Failure. A problem in `outcome` is a warning about what was written.
  virtual void decode(const Payload& payload, JsonWriter& out, Outcome& outcome) = 0;
};

// These throw a Failure if the schema is invalid.
[[nodiscard]] std::unique_ptr<CompiledSchema> compile_avro(const SchemaText& schema, Imports& imports);
/// `message` is for values without message indexes; "" is the file's first.
[[nodiscard]] std::unique_ptr<CompiledSchema> compile_protobuf(const SchemaText& schema, Imports& imports,
                                                               const std::string& message);
[[nodiscard]] std::unique_ptr<CompiledSchema> compile_json_schema(const SchemaText& schema);
/// Null if there is no such primitive format.
[[nodiscard]] std::unique_ptr<CompiledSchema> make_primitive(std::string_view name);
inline constexpr std::string_view primitive_names = "int16, int32, int64, float, double, uuid, string or json";

/// Writes a JSON document without its blanks. Returns its number of values. Throws a Failure if it is not JSON.
std::size_t copy_json(std::string_view text, JsonWriter& out);

}  // namespace kparse::serde
