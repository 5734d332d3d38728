// SPDX-License-Identifier: MIT
#include "serde/protobuf/message_types.h"

#include <google/protobuf/descriptor.pb.h>

#include "base/wire/proto_wire.h"
#include "serde/protobuf/versions.h"

namespace kparse::serde {
namespace {

namespace pb = google::protobuf;

unsigned wire_type_of(pb::FieldDescriptor::Type type) noexcept {
  using enum pb::FieldDescriptor::Type;
  if (type == TYPE_DOUBLE || type == TYPE_FIXED64 || type == TYPE_SFIXED64) return WireField::fixed64;
  if (type == TYPE_FLOAT || type == TYPE_FIXED32 || type == TYPE_SFIXED32) return WireField::fixed32;
  return type == TYPE_STRING || type == TYPE_BYTES || type == TYPE_MESSAGE ? WireField::sized : WireField::varint;
}

bool is_confluent_decimal(const pb::Descriptor* type) noexcept {
  if (type == nullptr || type->full_name() != "confluent.type.Decimal" || type->field_count() != 3) return false;
  const auto has = [type](int index, pb::FieldDescriptor::Type wanted) {
    const pb::FieldDescriptor& part = *type->field(index);
    return part.number() == index + 1 && part.type() == wanted && !part.is_repeated();
  };
  return has(0, pb::FieldDescriptor::TYPE_BYTES) && has(2, pb::FieldDescriptor::TYPE_INT32);
}

}  // namespace

std::size_t MessageTypes::longest_symbol(const pb::EnumDescriptor& type) {
  const auto [entry, added] = longest_symbols_.try_emplace(&type, 0);
  for (int i = 0; added && i < type.value_count(); ++i)
    entry->second = std::max(entry->second, type.value(i)->name().size());
  return entry->second;
}

MessageField MessageTypes::field_of(const pb::FieldDescriptor& descriptor) {
  const pb::EnumDescriptor* const symbols = descriptor.enum_type();
  const pb::OneofDescriptor* const oneof = descriptor.real_containing_oneof();
  return {.descriptor = &descriptor,
          .name = {descriptor.name().data(), descriptor.name().size()},
          .number = static_cast<std::uint64_t>(descriptor.number()),
          .type = descriptor.type(),
          .wire_type = wire_type_of(descriptor.type()),
          .oneof = oneof != nullptr ? oneof->index() : -1,
          .repeated = descriptor.is_repeated(),
          .packable = descriptor.is_packable(),
          .implicit = !descriptor.is_repeated() && !descriptor.has_presence(),
          .must_be_utf8 = descriptor.type() == pb::FieldDescriptor::TYPE_STRING && requires_utf8(descriptor),
          .closed_enum = symbols != nullptr && has_closed_enum(descriptor),
          .null_enum = symbols != nullptr && symbols->full_name() == "google.protobuf.NullValue",
          .decimal = is_confluent_decimal(descriptor.message_type()),
          .longest_symbol = symbols != nullptr ? longest_symbol(*symbols) : 0};
}

const MessageType& MessageTypes::of(const pb::Descriptor& descriptor) {
  if (const auto known = types_.find(&descriptor); known != types_.end()) return known->second;
  MessageType type;
  type.descriptor = &descriptor;
  type.well_known = descriptor.well_known_type();
  type.map_entry = descriptor.options().map_entry() && descriptor.field_count() == 2;
  type.oneofs = descriptor.real_oneof_decl_count();
  for (int i = 0; i < descriptor.field_count(); ++i) type.fields.push_back(field_of(*descriptor.field(i)));
  std::ranges::sort(type.fields, {}, &MessageField::number);
  for (int i = 0; i < descriptor.field_count() && !type.map_entry; ++i) {
    const MessageField* const field = type.find(static_cast<std::uint64_t>(descriptor.field(i)->number()));
    if (descriptor.field(i)->is_required()) type.required.push_back(field);
    if (field->implicit && field->type == pb::FieldDescriptor::TYPE_ENUM) type.implicit_enums.push_back(field);
  }
  return types_[&descriptor] = std::move(type);
}

}  // namespace kparse::serde
