// SPDX-License-Identifier: MIT
#include "serde/protobuf/value_types.h"

#include <google/protobuf/descriptor.pb.h>
#include <google/protobuf/util/type_resolver_util.h>
#include <google/protobuf/wrappers.pb.h>

namespace kparse::serde {

namespace pb = google::protobuf;

ValueTypes::ValueTypes(const pb::DescriptorPool& pool)
    : pool_(pool),
      whole_(pb::util::NewTypeResolverForDescriptorPool("type.googleapis.com", &pool)),
      built_in_(pb::util::NewTypeResolverForDescriptorPool("type.googleapis.com",
                                                           pb::StringValue::descriptor()->file()->pool())) {}

void ValueTypes::reset(bool decimals_as_text) noexcept {
  decimals_as_text_ = decimals_as_text;
  fields_.clear();
  numbers_.clear();
}

void ValueTypes::use(const pb::FieldDescriptor& field) { fields_[field.containing_type()].insert(field.index()); }
void ValueTypes::use(const pb::EnumDescriptor& type, int number) { numbers_[&type].insert(number); }

bool ValueTypes::is_decimal(const pb::FieldDescriptor& field) noexcept {
  const pb::Descriptor* const type = field.message_type();
  if (type == nullptr || type->full_name() != "confluent.type.Decimal" || type->field_count() != 3) return false;
  const auto has = [type](int index, pb::FieldDescriptor::Type wanted) {
    const pb::FieldDescriptor& part = *type->field(index);
    return part.number() == index + 1 && part.type() == wanted && !part.is_repeated();
  };
  return has(0, pb::FieldDescriptor::TYPE_BYTES) && has(2, pb::FieldDescriptor::TYPE_INT32);
}

ProtobufStatus ValueTypes::ResolveMessageType(const std::string& url, pb::Type* type) {
  const std::string name = name_in(url);
  const pb::Descriptor* const descriptor = pool_.FindMessageTypeByName(name);
  if (descriptor == nullptr) {
    const bool text = decimals_as_text_ && name == "google.protobuf.StringValue";
    return built_in_->ResolveMessageType(url_of(text ? name : "google.protobuf.BytesValue"), type);
  }
  const auto [entry, added] = types_.try_emplace(descriptor);
  const pb::Type& whole = entry->second;
  if (added) (void)whole_->ResolveMessageType(url_of(name), &entry->second);
  // The writer knows the fields of these, and supplies their defaults.
  if (descriptor->well_known_type() != pb::Descriptor::WELLKNOWNTYPE_UNSPECIFIED || descriptor->options().map_entry())
    for (int i = 0; i < descriptor->field_count(); ++i) use(*descriptor->field(i));
  type->set_name(whole.name());
  *type->mutable_options() = whole.options();
  for (const int index : fields_[descriptor]) {
    pb::Field& field = *type->add_fields() = whole.fields(index);
    field.clear_oneof_index();
    if (decimals_as_text_ && is_decimal(*descriptor->field(index)))
      field.set_type_url(url_of("google.protobuf.StringValue"));
  }
  return {};
}

ProtobufStatus ValueTypes::ResolveEnumType(const std::string& url, pb::Enum* type) {
  const pb::EnumDescriptor* const descriptor = pool_.FindEnumTypeByName(name_in(url));
  if (descriptor == nullptr) return whole_->ResolveEnumType(url, type);
  type->set_name(descriptor->full_name());
  use(*descriptor, descriptor->value(0)->number());
  for (const int number : numbers_[descriptor]) {
    const pb::EnumValueDescriptor* const symbol = descriptor->FindValueByNumber(number);
    if (symbol == nullptr) continue;
    pb::EnumValue& value = *type->add_enumvalue();
    value.set_name(symbol->name());
    value.set_number(number);
  }
  return {};
}

}  // namespace kparse::serde
