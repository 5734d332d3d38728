// SPDX-License-Identifier: MIT
// Whether bytes are a Protobuf message of a type, and whether its JSON stays within the limits.
#pragma once

#include "serde/protobuf/message_types.h"
#include "serde/schema.h"

namespace kparse::serde {

/// For one value, whose limits also cover each Any in it. All functions throw a Failure.
class MessageCheck {
 public:
  MessageCheck(MessageTypes& types, std::size_t value_bytes) noexcept
      : types_(types), most_name_bytes_(most_json_bytes(value_bytes)) {}

  /// `depth` is the number of messages around it. The content of an Any is not checked.
  void check(const MessageType& type, Bytes bytes, int depth);
  /// Counts field names and enum symbols of the JSON.
  void add_names(std::size_t bytes) {
    if ((name_bytes_ += bytes) > most_name_bytes_) fail(ValueProblem::limit, "its JSON is too large");
  }

 private:
  void walk(const MessageType& type, Bytes bytes, std::size_t offset, int depth);
  void check_content(const MessageField& field, Bytes content, std::size_t offset, int depth);

  MessageTypes& types_;
  std::size_t elements_ = 0, name_bytes_ = 0, most_name_bytes_;
  bool broken_ = false;
};

}  // namespace kparse::serde
