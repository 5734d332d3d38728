// SPDX-License-Identifier: MIT
#include "serde/protobuf/message_json.h"

#include <google/protobuf/io/coded_stream.h>
#include <google/protobuf/io/zero_copy_stream_impl_lite.h>
#include <google/protobuf/util/json_util.h>
#include <google/protobuf/wrappers.pb.h>

#include <algorithm>

#include "base/wire/proto_wire.h"
#include "base/wire/text.h"
#include "serde/avro_logical.h"

namespace kparse::serde {
namespace {

namespace pb = google::protobuf;

constexpr int most_message_depth = 60;  // libprotobuf's JSON writer stops at 64.

/// Keeps the first warning of the worst kind.
void warn(Outcome& outcome, ValueProblem problem, std::string detail) {
  if (outcome.problem == problem || outcome.problem == ValueProblem::mismatch) return;
  outcome.problem = problem;
  outcome.detail = std::move(detail);
}

/// "" unless it is a Timestamp or Duration outside its range, for which libprotobuf fails or invents a number.
std::string invalid_time(const pb::Message& message) {
  const pb::Descriptor& type = *message.GetDescriptor();
  const bool duration = type.well_known_type() == pb::Descriptor::WELLKNOWNTYPE_DURATION;
  if (!duration && type.well_known_type() != pb::Descriptor::WELLKNOWNTYPE_TIMESTAMP) return "";
  constexpr std::int64_t year_1 = -62'135'596'800, year_10000 = 253'402'300'800, longest = 315'576'000'000;
  constexpr std::int32_t second = 1'000'000'000;
  const std::int64_t seconds = message.GetReflection()->GetInt64(message, type.field(0));
  const std::int32_t nanos = message.GetReflection()->GetInt32(message, type.field(1));
  const bool in_range =
      duration ? seconds >= -longest && seconds <= longest : seconds >= year_1 && seconds < year_10000;
  const bool right_sign = duration ? (seconds <= 0 || nanos >= 0) && (seconds >= 0 || nanos <= 0) : nanos >= 0;
  if (in_range && right_sign && nanos > -second && nanos < second) return "";
  return std::to_string(seconds) + " seconds and " + std::to_string(nanos) + " nanos are no " +
         std::string(type.name());
}

/// Whether a path of a FieldMask survives its conversion to camel case.
bool is_snake_case(const std::string& path) noexcept {
  for (std::size_t i = 0; i < path.size(); ++i)
    if ((path[i] >= 'A' && path[i] <= 'Z') || (path[i] == '_' && (path[i + 1] < 'a' || path[i + 1] > 'z')))
      return false;
  return true;
}

/// proto2 accepts any bytes in a string, and libprotobuf's JSON would drop some of them.
void inspect_strings(pb::Message& message, const pb::FieldDescriptor& field, Outcome& outcome) {
  const pb::Reflection& reflection = *message.GetReflection();
  const bool mask = message.GetDescriptor()->well_known_type() == pb::Descriptor::WELLKNOWNTYPE_FIELDMASK;
  if (!mask && parser_checks_utf8(field)) return;
  JsonWriter probe;
  for (int i = 0; i < (field.is_repeated() ? reflection.FieldSize(message, &field) : 1); ++i) {
    const std::string text =
        field.is_repeated() ? reflection.GetRepeatedString(message, &field, i) : reflection.GetString(message, &field);
    if (mask && !is_snake_case(text))
      warn(outcome, ValueProblem::incomplete, "a path of a FieldMask has no exact form in camel case");
    probe.clear();
    if (probe.string(text)) continue;
    warn(outcome, ValueProblem::incomplete, clipped(field.full_name()) + " is not UTF-8");
    std::string clean(clean_utf8_size(text.size()), '\0');
    clean.resize(clean_utf8(text, clean.data()));
    field.is_repeated() ? reflection.SetRepeatedString(&message, &field, i, clean)
                        : reflection.SetString(&message, &field, clean);
  }
}

void report_unknown_fields(const pb::Descriptor& type, const pb::UnknownFieldSet& unknown, Outcome& outcome) {
  for (int i = 0; i < unknown.field_count(); ++i) {
    const pb::FieldDescriptor* const known = type.FindFieldByNumber(unknown.field(i).number());
    if (known == nullptr || unknown.field(i).type() == pb::UnknownField::TYPE_GROUP) {
      warn(outcome, ValueProblem::incomplete,
           "field " + std::to_string(unknown.field(i).number()) + " of " + clipped(type.full_name()) +
               " is left out, because it is " + (known == nullptr ? "unknown or an extension" : "a group"));
    } else if (known->enum_type() != nullptr && unknown.field(i).type() == pb::UnknownField::TYPE_VARINT) {
      warn(outcome, ValueProblem::incomplete, clipped(known->full_name()) + " has a number that its enum lacks");
    } else {
      warn(outcome, ValueProblem::mismatch, clipped(known->full_name()) + " has another wire type");
    }
  }
}

/// For an Any without bytes, libprotobuf leaves out the "value" that a well-known type has.
std::string explicit_default(const pb::Descriptor& type) {
  if (type.well_known_type() == pb::Descriptor::WELLKNOWNTYPE_UNSPECIFIED) return "";
  const pb::FieldDescriptor& field = *type.field(0);
  if (field.is_repeated()) return "";
  const auto first_field = [](unsigned wire_type, std::size_t zeros) {
    return static_cast<char>(8 | wire_type) + std::string(zeros, '\0');
  };
  if (field.type() == pb::FieldDescriptor::TYPE_DOUBLE) return first_field(WireField::fixed64, 8);
  if (field.type() == pb::FieldDescriptor::TYPE_FLOAT) return first_field(WireField::fixed32, 4);
  return first_field(field.cpp_type() != pb::FieldDescriptor::CPPTYPE_STRING ? WireField::varint : WireField::sized, 1);
}

}  // namespace

MessageJson::MessageJson(const pb::DescriptorPool& pool) : pool_(pool), factory_(&pool), types_(pool) {}

std::size_t MessageJson::longest_symbol(const pb::FieldDescriptor& field) {
  const pb::EnumDescriptor* const type = field.enum_type();
  if (type == nullptr) return 0;
  const auto [entry, added] = longest_symbols_.try_emplace(type, 0);
  for (int i = 0; added && i < type->value_count(); ++i)
    entry->second = std::max(entry->second, type->value(i)->name().size());
  return entry->second;
}

void MessageJson::measure(const pb::Descriptor& type, Bytes bytes, std::size_t offset, int depth) {
  if (depth > most_message_depth)
    fail(ValueProblem::limit, "it is nested more than " + std::to_string(most_message_depth) + " levels deep");
  // A dynamic message has room for every field of its type.
  elements_ += 1 + static_cast<std::size_t>(type.field_count());
  if (type.map_value() != nullptr) name_bytes_ += longest_symbol(*type.map_value());
  int groups = 0;
  for (Bytes rest = bytes; !rest.empty() && elements_ <= limits::elements; ++elements_) {
    const std::size_t at = offset + bytes.size() - rest.size();
    WireField wire;
    const char* const wrong = take_wire_field(rest, wire);
    const pb::FieldDescriptor* const field = groups == 0 && wire.number <= pb::FieldDescriptor::kMaxNumber
                                                 ? type.FindFieldByNumber(static_cast<int>(wire.number))
                                                 : nullptr;
    if (wrong != nullptr)
      fail(ValueProblem::mismatch, std::string(wrong) + " in " +
                                       clipped(field != nullptr ? field->full_name() : type.full_name()) + " at byte " +
                                       std::to_string(at));
    groups += (wire.type == WireField::group_start ? 1 : 0) - (wire.type == WireField::group_end ? 1 : 0);
    if (field == nullptr) continue;
    name_bytes_ += field->name().size() + longest_symbol(*field) * std::max<std::size_t>(wire.content.size(), 1);
    if (name_bytes_ > most_name_bytes_) fail(ValueProblem::limit, "its JSON is too large");
    if (wire.type != WireField::sized) continue;
    if (field->message_type() != nullptr) {
      measure(*field->message_type(), wire.content, offset + (wire.content.data() - bytes.data()), depth + 1);
    } else if (field->is_packable()) {
      elements_ += wire.content.size() / (field->cpp_type() == pb::FieldDescriptor::CPPTYPE_DOUBLE ? 8 : 4);
    }
  }
  if (elements_ > limits::elements)
    fail(ValueProblem::limit, "it has more than " + std::to_string(limits::elements) + " elements");
}

void MessageJson::inspect_any(pb::Message& any, int depth, Outcome& outcome) {
  const pb::Reflection& reflection = *any.GetReflection();
  const pb::FieldDescriptor* const url_field = any.GetDescriptor()->FindFieldByNumber(1);
  const pb::FieldDescriptor* const value_field = any.GetDescriptor()->FindFieldByNumber(2);
  const std::string name = ValueTypes::name_in(reflection.GetString(any, url_field));
  std::string value = reflection.GetString(any, value_field);
  elements_ += value.size() / 64;  // Each level of Any copies its content.
  if (const pb::Descriptor* const type = pool_.FindMessageTypeByName(name)) {
    const Bytes bytes(reinterpret_cast<const std::uint8_t*>(value.data()), value.size());
    const std::string content = normalized(*type, bytes, depth + 1, outcome);
    return reflection.SetString(&any, value_field, content.empty() ? explicit_default(*type) : content);
  }
  if (value.empty()) return;
  warn(outcome, ValueProblem::incomplete, "an Any is in base64, because the schema lacks its type " + clipped(name));
  pb::BytesValue wrapped;
  wrapped.set_value(std::move(value));
  reflection.SetString(&any, value_field, wrapped.SerializeAsString());
}

/// proto3 does not send an enum that has its first value. As an unknown field, it is serialized all the same.
void MessageJson::add_default_enums(pb::Message& message, Outcome& outcome) {
  const pb::Descriptor& type = *message.GetDescriptor();
  const auto [entry, added] = implicit_enums_.try_emplace(&type);
  for (int i = 0; added && i < type.field_count() && type.map_value() == nullptr; ++i) {
    const pb::FieldDescriptor& field = *type.field(i);
    if (field.enum_type() != nullptr && !field.is_repeated() && !field.has_presence()) entry->second.push_back(&field);
  }
  const pb::Reflection& reflection = *message.GetReflection();
  for (const pb::FieldDescriptor* const field : entry->second) {
    if (reflection.HasField(message, field)) continue;
    outcome.has_readable = true;
    if (!readable_) return;
    name_bytes_ += field->name().size() + field->enum_type()->value(0)->name().size();
    if (name_bytes_ > most_name_bytes_) fail(ValueProblem::limit, "its JSON is too large");
    types_.use(*field);
    reflection.MutableUnknownFields(&message)->AddVarint(field->number(), 0);
  }
}

/// Its first field then holds the text, as that of a StringValue does.
void MessageJson::make_readable_decimal(pb::Message& decimal, Outcome& outcome) const {
  outcome.has_readable = true;
  if (!readable_) return;
  const pb::Descriptor& type = *decimal.GetDescriptor();
  const pb::Reflection& reflection = *decimal.GetReflection();
  const std::string unscaled = reflection.GetString(decimal, type.field(0));
  JsonWriter quoted;
  if (!write_scaled_decimal(quoted, {reinterpret_cast<const std::uint8_t*>(unscaled.data()), unscaled.size()},
                            reflection.GetInt32(decimal, type.field(2))))
    fail(ValueProblem::limit, "a decimal is too large");
  if (!quoted.ok()) throw_no_memory();
  decimal.Clear();
  reflection.SetString(&decimal, type.field(0), std::string(quoted.view().substr(1, quoted.size() - 2)));
}

void MessageJson::inspect(pb::Message& message, int depth, Outcome& outcome) {
  const pb::Descriptor& type = *message.GetDescriptor();
  const pb::Reflection& reflection = *message.GetReflection();
  const pb::UnknownFieldSet& unknown = reflection.GetUnknownFields(message);
  report_unknown_fields(type, unknown, outcome);
  if (!unknown.empty()) reflection.MutableUnknownFields(&message)->Clear();
  if (type.well_known_type() == pb::Descriptor::WELLKNOWNTYPE_ANY) return inspect_any(message, depth, outcome);
  if (std::string wrong = invalid_time(message); !wrong.empty()) fail(ValueProblem::incomplete, std::move(wrong));
  // An entry without its value has the default, which needs the same care.
  if (type.map_value() != nullptr && type.map_value()->message_type() != nullptr)
    (void)reflection.MutableMessage(&message, type.map_value());
  std::vector<const pb::FieldDescriptor*> fields;
  reflection.ListFields(message, &fields);
  if (fields.empty() && type.well_known_type() == pb::Descriptor::WELLKNOWNTYPE_VALUE)
    reflection.SetEnumValue(&message, type.field(0), 0);
  add_default_enums(message, outcome);
  const auto inspect_field = [&](const pb::FieldDescriptor& field, pb::Message& inner) {
    inspect(inner, depth + 1, outcome);
    if (ValueTypes::is_decimal(field)) make_readable_decimal(inner, outcome);
  };
  for (const pb::FieldDescriptor* field : fields) {
    types_.use(*field);
    if (field->type() == pb::FieldDescriptor::TYPE_STRING) inspect_strings(message, *field, outcome);
    if (const pb::EnumDescriptor* const symbols = field->enum_type()) {
      for (int i = 0; field->is_repeated() && i < reflection.FieldSize(message, field); ++i)
        types_.use(*symbols, reflection.GetRepeatedEnumValue(message, field, i));
      if (!field->is_repeated()) types_.use(*symbols, reflection.GetEnumValue(message, field));
    }
    if (field->message_type() == nullptr) continue;
    if (field->is_repeated()) {
      for (int i = 0; i < reflection.FieldSize(message, field); ++i)
        inspect_field(*field, *reflection.MutableRepeatedMessage(&message, field, i));
    } else if (const std::string wrong = invalid_time(reflection.GetMessage(message, field));
               !wrong.empty() && type.map_value() == nullptr) {
      warn(outcome, ValueProblem::incomplete, clipped(field->full_name()) + " is left out, because " + wrong);
      reflection.ClearField(&message, field);
    } else {
      inspect_field(*field, *reflection.MutableMessage(&message, field));
    }
  }
}

/// The JSON writer needs each field once and in order, which is how a message is serialized again.
std::string MessageJson::normalized(const pb::Descriptor& type, Bytes bytes, int depth, Outcome& outcome) {
  measure(type, bytes, 0, depth);
  const std::unique_ptr<pb::Message> message(factory_.GetPrototype(&type)->New());
  if (!message->ParsePartialFromArray(bytes.data(), static_cast<int>(bytes.size())))
    fail(ValueProblem::mismatch, "a string is not UTF-8, or a packed field or a group is broken");
  if (!message->IsInitialized())
    warn(outcome, ValueProblem::mismatch, "it lacks the required " + clipped(message->InitializationErrorString()));
  inspect(*message, depth, outcome);
  std::string result;
  {
    pb::io::StringOutputStream stream(&result);
    pb::io::CodedOutputStream coded(&stream);
    coded.SetSerializationDeterministic(true);
    (void)message->SerializePartialToCodedStream(&coded);
  }
  return result;
}

void MessageJson::decode(const pb::Descriptor& type, Bytes bytes, bool readable, JsonWriter& out, Outcome& outcome) {
  elements_ = name_bytes_ = 0;
  readable_ = readable;
  types_.reset(readable);
  most_name_bytes_ = most_json_bytes(bytes.size());
  pb::util::JsonPrintOptions options;
  options.preserve_proto_field_names = true;
  std::string json;
  const ProtobufStatus status = pb::util::BinaryToJsonString(&types_, ValueTypes::url_of(type.full_name()),
                                                             normalized(type, bytes, 0, outcome), &json, options);
  if (!status.ok())
    fail(ValueProblem::incomplete, "it has no JSON form (" + clipped(std::string(status.message())) + ")");
  try {
    // The copy has the same escapes as the other formats, which filters rely on.
    (void)copy_json(json, out);
  } catch (const Failure& failure) {
    if (failure.problem == ValueProblem::limit) throw;
    fail(ValueProblem::incomplete, "it has no JSON form");
  }
}

}  // namespace kparse::serde
