// SPDX-License-Identifier: MIT
// Protobuf messages to ProtoJSON. An Any of an unknown type is written in base64.
//
// libprotobuf provides the descriptors, and writes a FieldMask. Its dynamic messages and its JSON writer are ten times
// as slow, have no limit on memory, and say neither where data is broken nor what the JSON leaves out.
#pragma once

#include "serde/protobuf/message_types.h"
#include "serde/schema.h"

namespace kparse::serde {

class MessageJson {
 public:
  /// A field as it occurs once on the wire. A singular message is merged from all its occurrences.
  struct Occurrence {
    const MessageField* field = nullptr;
    std::uint64_t value = 0;
    Bytes content = {};  ///< A string, a message, or packed numbers.
  };

  /// As CompiledSchema::decode().
  void decode(const google::protobuf::Descriptor& type, Bytes bytes, bool readable, JsonWriter& out, Outcome& outcome);

 private:
  MessageTypes types_;
  std::vector<Occurrence> stack_;  ///< Keeps its memory for the next value.
};

}  // namespace kparse::serde
