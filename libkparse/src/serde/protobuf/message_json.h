// SPDX-License-Identifier: MIT
// Protobuf messages to ProtoJSON, through libprotobuf's dynamic messages.
// An Any of an unknown type is written in base64. In the readable form, the position of an enum field that has its
// default value depends on libprotobuf's version.
#pragma once

#include <map>
#include <string>
#include <vector>

#include <google/protobuf/dynamic_message.h>

#include "serde/protobuf/value_types.h"
#include "serde/schema.h"

namespace kparse::serde {

/// libprotobuf has no limit on memory, and says neither where data is broken nor what its JSON leaves out. This class
/// adds all three.
class MessageJson {
 public:
  /// The pool must outlive this object.
  explicit MessageJson(const google::protobuf::DescriptorPool& pool);

  /// As CompiledSchema::decode().
  void decode(const google::protobuf::Descriptor& type, Bytes bytes, bool readable, JsonWriter& out, Outcome& outcome);

 private:
  void measure(const google::protobuf::Descriptor& type, Bytes bytes, std::size_t offset, int depth);
  std::size_t longest_symbol(const google::protobuf::FieldDescriptor& field);
  std::string normalized(const google::protobuf::Descriptor& type, Bytes bytes, int depth, Outcome& outcome);
  void inspect(google::protobuf::Message& message, int depth, Outcome& outcome);
  void add_default_enums(google::protobuf::Message& message, Outcome& outcome);
  void make_readable_decimal(google::protobuf::Message& decimal, Outcome& outcome) const;
  void inspect_any(google::protobuf::Message& any, int depth, Outcome& outcome);

  const google::protobuf::DescriptorPool& pool_;
  google::protobuf::DynamicMessageFactory factory_;
  ValueTypes types_;
  std::map<const google::protobuf::Descriptor*, std::vector<const google::protobuf::FieldDescriptor*>> implicit_enums_;
  bool readable_ = false;
  std::map<const google::protobuf::EnumDescriptor*, std::size_t> longest_symbols_;
  std::size_t elements_ = 0;
  std::size_t name_bytes_ = 0, most_name_bytes_ = 0;  ///< Of the field names and enum symbols in the JSON.
};

}  // namespace kparse::serde
