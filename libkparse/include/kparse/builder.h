// SPDX-License-Identifier: MIT
// Builds a request, a response or any other message from fields that are set by name.
//
//   kparse::MessageBuilder request("MetadataRequest", 12);
//   request.set("allowAutoTopicCreation", false);
//   request.add("topics").set("name", "orders");
//   kparse::Writer frame;
//   if (const kparse::BuildError error = request.write_frame(frame, 1, "my-client")) report(error.message);
//
// Names are those of Kafka's JSON, as `kparse schema` prints them. A field that is not set has its default value.
// Tagged fields that the schema lacks need the Encoder (encode.h).
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string_view>

#include "kparse/encode.h"
#include "kparse/value.h"
#include "kparse/writer.h"

namespace kparse {

struct BuildError {
  enum class Code : std::uint8_t {
    none,
    unknownMessage,  ///< no message has this name, or write_frame() was called for one that is not a request or
                     ///< response
    unknownVersion,
    unknownField,
    wrongType,
    badValue,  ///< the type is right, but the value is out of range, too long, null or not in this version
    noMemory,
  };
  Code code = Code::none;
  /// For example "topicData.name: needs text, not an integer". Valid until the builder is next used or destroyed.
  std::string_view message{};

  explicit operator bool() const noexcept { return code != Code::none; }
};

/// One struct of a message. It is a handle: cheap to copy, and valid as long as its MessageBuilder.
/// After a mistake these functions do nothing, and the MessageBuilder returns the first error when it is written.
class StructBuilder {
 public:
  /// Sets a field to a bool, a number, text, Bytes, null_bytes or nullptr. The value is copied. A bytes or records
  /// field takes text as its raw bytes. A UUID is 16 bytes or its base64url text.
  template <class T>
  StructBuilder set(std::string_view name, const T& value) noexcept {
    return set(name, Value::of(value));
  }
  StructBuilder set(std::string_view name, const Value& value) noexcept;

  /// Appends to an array of numbers, strings or UUIDs.
  template <class T>
  StructBuilder append(std::string_view name, const T& value) noexcept {
    return append(name, Value::of(value));
  }
  StructBuilder append(std::string_view name, const Value& value) noexcept;

  /// Appends an element to an array of structs, and returns that element.
  StructBuilder add(std::string_view name) noexcept;
  /// Makes an array empty. This matters where its default is null.
  StructBuilder clear(std::string_view name) noexcept;
  /// Returns a struct field. If it was null, it becomes a struct of default values.
  StructBuilder child(std::string_view name) noexcept;

 private:
  friend class MessageBuilder;
  struct Node;
  struct State;
  StructBuilder(State* state, Node* node) noexcept : state_(state), node_(node) {}

  State* state_;
  Node* node_;  ///< nullptr after a mistake
};

/// Owns the values of one message, and is the handle of its outermost struct. Not thread-safe.
class MessageBuilder : public StructBuilder {
 public:
  /// `name` is, for example, "ProduceRequest". Only this constructor may throw std::bad_alloc.
  MessageBuilder(std::string_view name, int version);
  MessageBuilder(MessageBuilder&&) noexcept;
  ~MessageBuilder();

  /// Appends the message without size or header. It may be changed and written again. After an error nothing has been
  /// appended. As in Kafka, a field that this version lacks is left out if it has its default or is marked ignorable.
  [[nodiscard]] BuildError write_body(Writer& out) noexcept;
  /// Appends a whole request or response: size, header and body. A response has no client id.
  [[nodiscard]] BuildError write_frame(Writer& out, std::int32_t correlation_id,
                                       std::optional<std::string_view> client_id = std::nullopt) noexcept;

 private:
  std::unique_ptr<State> owned_;
};

}  // namespace kparse
