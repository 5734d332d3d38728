// SPDX-License-Identifier: MIT
// What decoding asks of a descriptor for each field of each value, looked up once.
#pragma once

#include <algorithm>
#include <cstdint>
#include <map>
#include <string_view>
#include <vector>

#include <google/protobuf/descriptor.h>

namespace kparse::serde {

struct MessageType;

struct MessageField {
  using Descriptor = google::protobuf::FieldDescriptor;

  const Descriptor* descriptor = nullptr;
  std::string_view name = {};
  std::uint64_t number = 0;
  Descriptor::Type type = Descriptor::TYPE_BYTES;
  unsigned wire_type = 0;  ///< Of one value.
  int oneof = -1;          ///< Its index.
  bool repeated = false, packable = false;
  bool implicit = false;  ///< It counts as absent if it has its default value.
  bool must_be_utf8 = false;
  bool closed_enum = false;  ///< A number that the enum lacks is an unknown field.
  bool null_enum = false;    ///< It is a google.protobuf.NullValue.
  bool decimal = false;      ///< It is Confluent's Decimal.
  std::size_t longest_symbol = 0;
  mutable const MessageType* message = nullptr;  ///< Set by MessageTypes::of().
};

struct MessageType {
  const google::protobuf::Descriptor* descriptor = nullptr;
  google::protobuf::Descriptor::WellKnownType well_known = {};
  bool map_entry = false;
  int oneofs = 0;
  std::vector<MessageField> fields;                           ///< By number.
  std::vector<const MessageField*> required, implicit_enums;  ///< In the order of the schema.

  /// Null if there is no such field.
  [[nodiscard]] const MessageField* find(std::uint64_t number) const noexcept {
    if (number - 1 < fields.size() && fields[number - 1].number == number) return &fields[number - 1];
    const auto found = std::ranges::lower_bound(fields, number, {}, &MessageField::number);
    return found != fields.end() && found->number == number ? &*found : nullptr;
  }
};

/// The results live as long as this object. The descriptors must outlive it.
class MessageTypes {
 public:
  const MessageType& of(const google::protobuf::Descriptor& descriptor);
  /// `field` must be a message.
  const MessageType& of(const MessageField& field) {
    if (field.message == nullptr) field.message = &of(*field.descriptor->message_type());
    return *field.message;
  }

 private:
  MessageField field_of(const MessageField::Descriptor& descriptor);
  std::size_t longest_symbol(const google::protobuf::EnumDescriptor& type);

  std::map<const google::protobuf::Descriptor*, MessageType> types_;
  std::map<const google::protobuf::EnumDescriptor*, std::size_t> longest_symbols_;
};

}  // namespace kparse::serde
