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
    std::vector<std::unique_ptr<CompiledSchema>> schemas;
    std::string label;  ///< "Avro schema 17"
    Failure failure = {ValueProblem::none, ""};
    std::string cause;  ///< Of the failure, for warn().
    std::uint64_t store_changes = 0;
    std::chrono::steady_clock::time_point at;
    bool likely = true;
    bool primitive = false;
  };
  struct TopicFormat {
    std::string topics;
    Resolved resolved;
    bool used = false;
  };
  /// What a DecodedValue points to, and the format of the last topic.
  struct Part {
    JsonWriter json;
    std::string message;
    std::vector<TopicFormat> formats;
    std::map<std::string, Resolved, std::less<>> named_files;  ///< Of TOPIC-value.avsc and the like.
    std::optional<std::string> topic;
    const Resolved* format = nullptr;
  };

  const Resolved& resolve(const Framed& framed);
  void look_up(const Framed& framed, Resolved& resolved);
  const Resolved* format_of(std::string_view topic, RecordPart part);
  DecodedValue decode_by_id(const Framed& framed, Part& part);
  DecodedValue decode_window_key(const Framed& framed, Part& part);
  DecodedValue decode_by_format(const Resolved& format, Bytes bytes, const std::optional<Framed>& framed, Part& part);
  DecodedValue decode_with(const Resolved& resolved, const Payload& payload, Part& part);
  static DecodedValue attempt(CompiledSchema& schema, const std::string& label, const Payload& payload, Part& part);

  std::array<Part, 2> parts_;
  std::map<std::tuple<SchemaId::Form, std::int32_t, std::array<std::uint8_t, 16>>, Resolved> by_id_;
  std::size_t unknown_ids_ = 0;  ///< In by_id_.
  Resolved uncached_;
  std::set<std::string> warned_;
  std::string cause_;  ///< Of the last problem, if it is not the topic's.
};

}  // namespace kparse::serde
