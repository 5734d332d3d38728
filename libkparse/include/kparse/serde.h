// SPDX-License-Identifier: MIT
// Decodes record keys and values that were written with Avro, Protobuf or JSON Schema, to JSON.
// CMake: find_package(kparse COMPONENTS serde) and the target kparse::serde. pkg-config: kparse-serde.
//
//   serde::SchemaDecoder decoder;
//   if (std::string wrong = decoder.add_folder("schemas"); !wrong.empty()) ...
//   const DecodedValue value = decoder.decode("orders", record, RecordPart::value);
//
// Every function may throw std::bad_alloc, and nothing else. docs/record-values.md has the formats.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "kparse/stream_listener.h"
#include "kparse/value_decoder.h"

namespace kparse::serde {

/// What is past a limit gives an error that names it.
/// Protobuf values may be nested 60 levels deep, and their schemas 32. Avro schemas may have 200 levels. The JSON of a
/// value is also limited to 1 MB plus 10 KB for each byte of the value. Compiled schemas take about ten times the
/// memory of their text.
namespace limits {
inline constexpr int depth = 100;                        ///< Nesting of a value.
inline constexpr std::size_t value_bytes = 64 << 20;     ///< Of a value, and of its JSON.
inline constexpr std::size_t elements = 4'000'000;       ///< Fields, items and entries of a value.
inline constexpr std::size_t schema_bytes = 4 << 20;     ///< Of one schema's text.
inline constexpr std::size_t references = 256;           ///< Schemas that one refers to, directly or not.
inline constexpr std::size_t schemas = 100'000;          ///< In all sources together.
inline constexpr std::size_t stored_bytes = 256 << 20;   ///< Their texts together.
inline constexpr std::size_t compiled_bytes = 32 << 20;  ///< The texts in use, each with all that it refers to.
inline constexpr std::size_t registry_misses = 1000;     ///< Unknown ids that a registry is asked for in a minute.
}  // namespace limits

/// A schema registry with Confluent's REST interface.
class Registry {
 public:
  struct Response {
    enum class Kind : std::uint8_t { found, not_found, failed };
    Kind kind = Kind::failed;
    std::string text;  ///< The JSON that was found, or why the request failed. Never credentials.
  };

  virtual ~Registry() = default;
  /// `path` is percent-encoded, and may have a query, such as "/schemas/ids/17?subject=orders-value".
  [[nodiscard]] virtual Response get(const std::string& path) = 0;
};

struct RegistryOptions {
  std::string url = {};    ///< http or https. It may contain USER:PASSWORD@.
  std::string user = {};   ///< "USER:PASSWORD", for basic authentication.
  std::string token = {};  ///< For bearer authentication.
  /// PEM files: the authorities to trust in place of the system's, and a client certificate with its key.
  std::string ca_file = {}, certificate_file = {}, key_file = {};
  std::int64_t timeout_ms = 10'000;       ///< For one request, and for all waits between its retries together.
  std::vector<std::string> headers = {};  ///< "Name: value", for each request. They are treated as secrets.
};

/// A registry that is asked through libcurl, which is loaded now. It verifies TLS and follows no redirect. After a
/// failure that concerns the whole registry, it sends nothing for a minute. Returns null and sets `error` if the
/// options are wrong or libcurl is missing.
[[nodiscard]] std::unique_ptr<Registry> open_registry(const RegistryOptions& options, std::string& error);

/// A schema is looked for in folders, then in the registry, then in the traffic, and is kept once it is found.
/// Functions that return a string return what is wrong, or "".
class SchemaDecoder final : public ValueDecoder {
 public:
  SchemaDecoder();
  ~SchemaDecoder() override;

  /// Reads the saved registry responses and the .avsc and .proto files below `path`. A file that cannot be used gives
  /// a warning.
  [[nodiscard]] std::string add_folder(const std::string& path);
  /// Adds one response of a registry, such as that to GET /schemas/ids/ID.
  [[nodiscard]] std::string add_response(const SchemaId& id, std::string_view json);
  void set_registry(std::unique_ptr<Registry> registry);
  /// Chooses the format for topics whose records name no schema. `topics` is a name, or a pattern with * and ?; the
  /// first that matches counts. `format` is "int32", "int64", "double", "uuid", "string" or another primitive,
  /// "protobuf" for fields by number, or a file: FILE.avsc, FILE.json, FILE.proto[:MESSAGE] or FILE.desc[:MESSAGE].
  /// Add folders and the registry first.
  [[nodiscard]] std::string set_format(std::string topics, RecordPart part, const std::string& format);
  /// The `topics` of set_format() that no key or value has matched so far.
  [[nodiscard]] std::vector<std::string> unused_formats() const;
  /// Called once for each cause of a problem, with a sentence that may contain control characters.
  void set_warning_handler(std::function<void(std::string_view)> handler);

  [[nodiscard]] DecodedValue decode(std::string_view topic, const Record& record, RecordPart part) override;

 private:
  friend std::unique_ptr<StreamListener> watch_registry_traffic(SchemaDecoder& decoder);
  class Impl;
  std::unique_ptr<Impl> impl_;
};

/// A listener for PipelineOptions::streams that gives `decoder` the schemas in HTTP/1 exchanges with registries.
/// It contacts nobody. The decoder must outlive it. In a build without llhttp and http-parser it finds no schemas,
/// and the error for a missing schema says so.
[[nodiscard]] std::unique_ptr<StreamListener> watch_registry_traffic(SchemaDecoder& decoder);

}  // namespace kparse::serde
