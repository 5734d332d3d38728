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
  /// Set if Apicurio's own interface listed it. `subject` is then an artifact of this group, and its version is
  /// `version_name`, which need not be a number.
  std::string group = {}, version_name = {};
  auto operator<=>(const Reference&) const = default;

  /// "version 2 of the subject money"
  [[nodiscard]] std::string target() const {
    if (group.empty()) return "version " + std::to_string(version) + " of the subject " + clipped(subject);
    return "version " + clipped(version_name) + " of the artifact " + clipped(group) + "/" + clipped(subject);
  }
};

enum class Source : std::uint8_t { folder, registry, traffic };

/// Ids and subjects are a registry's own, so it matters where a schema is from.
struct Origin {
  Source source = Source::folder;
  std::string place = {};    ///< The folder, or the address of a captured registry.
  std::string context = {};  ///< Of Confluent's registry, in which each has its own ids. Empty for the default one.
  auto operator<=>(const Origin&) const = default;
};

struct SchemaText {
  std::string type = {};  ///< "AVRO", "PROTOBUF" or "JSON".
  std::string text = {};
  std::vector<Reference> references = {};
  Origin origin = {};
  std::string file = {};        ///< Of an .avsc or .proto file, whose neighbours it may use.
  bool descriptor_set = false;  ///< `text` is a serialized FileDescriptorSet.
  bool encrypts = false;        ///< A rule of the registry encrypts the whole payload.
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
  /// With `has_id`: whose way of naming a Protobuf message to expect. Apicurio also has Confluent's prefix.
  enum class Writer : std::uint8_t { confluent, glue, apicurio };
  Writer writer = Writer::confluent;
  std::string_view message_name = {};         ///< From a header. It may be that of a Java class.
  std::optional<std::uint64_t> records = {};  ///< So many Avro values follow each other, and make a list.
  bool readable = false;                      ///< Write DecodedValue::readable.
};

struct Outcome {
  std::string_view name = {};  ///< Lives as long as the schema.
  ValueProblem problem = ValueProblem::none;
  std::string detail = {};
  bool has_readable = false;  ///< Payload::readable would give other JSON.
};

class CompiledSchema {
 public:
  virtual ~CompiledSchema() = default;
  /// Lives as long as the program.
  [[nodiscard]] virtual std::string_view type() const noexcept = 0;
  /// Writes one JSON value, or throws a Failure. A problem in `outcome` is a warning about what was written.
  virtual void decode(const Payload& payload, JsonWriter& out, Outcome& outcome) = 0;
  /// Avro's 64-bit fingerprint of its canonical form. None for other schemas.
  [[nodiscard]] virtual std::optional<std::uint64_t> fingerprint() { return std::nullopt; }
};

// These throw a Failure if the schema is invalid.
[[nodiscard]] std::unique_ptr<CompiledSchema> compile_avro(const SchemaText& schema, Imports& imports);
/// `message` is for values without message indexes; "" is the file's first.
[[nodiscard]] std::unique_ptr<CompiledSchema> compile_protobuf(const SchemaText& schema, Imports& imports,
                                                               const std::string& message);
[[nodiscard]] std::unique_ptr<CompiledSchema> compile_json_schema(const SchemaText& schema);
/// Protobuf by field numbers.
[[nodiscard]] std::unique_ptr<CompiledSchema> make_raw_protobuf();
/// The JSON of Kafka Connect's JsonConverter, which has its schema in it.
[[nodiscard]] std::unique_ptr<CompiledSchema> make_connect_json();
/// Null if there is no such primitive format.
[[nodiscard]] std::unique_ptr<CompiledSchema> make_primitive(std::string_view name);
inline constexpr std::string_view primitive_names =
    "int16, int32, int64, float, double, uuid, string, json or protobuf";

/// Writes a JSON document without its blanks. Returns its number of values. Throws a Failure if it is not JSON.
std::size_t copy_json(std::string_view text, JsonWriter& out);

}  // namespace kparse::serde
