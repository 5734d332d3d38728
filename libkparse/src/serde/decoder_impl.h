// SPDX-License-Identifier: MIT
// The state of a SchemaDecoder.
#pragma once

#include <array>
#include <chrono>
#include <map>
#include <set>
#include <string>
#include <tuple>
#include <vector>

#include "serde/schema_sources.h"
#include "serde/streams_layouts.h"

namespace kparse::serde {

class SchemaDecoder::Impl {
 public:
  SchemaSources sources;
  std::function<void(std::string_view)> on_warning;

  /// Throws a Failure.
  void set_format(std::string topics, RecordPart part, const std::string& format);
  DecodedValue decode(std::string_view topic, const Record& record, RecordPart part);
  /// Passes a message on, unless this cause has had one.
  void warn(const std::string& cause, const std::string& message);
  [[nodiscard]] std::vector<std::string> unused_formats() const;
  /// After a source was added.
  void forget_lookups() noexcept;

 private:
  /// What an id or a topic stands for: at least one schema, or a failure.
  struct Resolved {
    std::vector<CompiledSchema*> schemas;
    std::string label;  ///< "Avro schema 17"
    Failure failure = {ValueProblem::none, ""};
    std::string cause;  ///< Of the failure, for warn().
    std::uint64_t store_changes = 0;
    std::chrono::steady_clock::time_point at;
    bool likely = true;
    bool primitive = false;
    bool encrypts = false;
  };
  struct TopicFormat {
    std::string topics;
    Resolved resolved;
    bool used = false;
  };
  using IdKey = std::tuple<std::int32_t, SchemaId::Form, Framed::Lookup, std::uint64_t, std::array<std::uint8_t, 16>>;
  /// What a DecodedValue points to, and what is known of the last topic.
  struct Part {
    RecordPart which = RecordPart::key;
    JsonWriter json, readable;
    std::string message;
    FramingBuffer buffer;
    std::vector<TopicFormat> formats;
    std::map<std::string, Resolved, std::less<>> named_files;  ///< Of TOPIC-value.avsc and the like.
    /// By topic, because an id means something else in each context of a registry.
    std::map<std::string, std::map<IdKey, Resolved>, std::less<>> by_id;
    std::optional<std::string> topic;
    const Resolved* format = nullptr;
    std::map<IdKey, Resolved>* ids = nullptr;  ///< Null until the topic has had an id.
    StreamsTopic streams = StreamsTopic::no;
  };

  const Resolved& resolve(const Framed& framed, Part& part);
  const Resolved& resolve_embedded(std::string_view avro_schema);
  void look_up(const Framed& framed, const Part& part, Resolved& resolved);
  void enter_topic(std::string_view topic, Part& part);
  const Resolved* format_of(const std::string& topic, Part& part);
  DecodedValue decode_in_topic(const Record& record, Bytes bytes, Part& part);
  DecodedValue decode_bytes(const Record& record, Bytes bytes, Part& part);
  DecodedValue decode_by_id(const Framed& framed, Part& part);
  DecodedValue decode_framed(const Resolved& resolved, const Framed& framed, Part& part);
  DecodedValue decode_framed_by_format(const Resolved& format, Bytes bytes, const Framed& framed, Part& part);
  DecodedValue decode_with(const Resolved& resolved, const Payload& payload, Part& part);
  static DecodedValue attempt(CompiledSchema& schema, const std::string& label, const Payload& payload, Part& part);

  std::array<Part, 2> parts_;
  std::vector<std::unique_ptr<CompiledSchema>> primitives_;
  std::unique_ptr<CompiledSchema> connect_json_ = make_connect_json(), plain_json_ = make_primitive("json");
  std::map<std::string, Resolved, std::less<>> embedded_;  ///< By the text of the schema.
  std::size_t cached_ids_ = 0, unknown_ids_ = 0;           ///< In Part::by_id.
  Resolved uncached_;
  std::set<std::string> warned_;
  std::string cause_;  ///< Of the last problem, if it is not the topic's.
};

}  // namespace kparse::serde
