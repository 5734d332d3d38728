// SPDX-License-Identifier: MIT
#include "serde/protobuf/message_json.h"

#include <google/protobuf/io/coded_stream.h>
#include <google/protobuf/io/zero_copy_stream_impl_lite.h>
#include <google/protobuf/type.pb.h>
#include <google/protobuf/util/json_util.h>
#include <google/protobuf/util/type_resolver_util.h>
#include <google/protobuf/wrappers.pb.h>

#include "kparse/varint.h"

namespace kparse::serde {
namespace {

namespace pb = google::protobuf;

constexpr int most_message_depth = 60;  // libprotobuf's JSON writer stops at 64.
constexpr std::string_view type_url_host = "type.googleapis.com";

std::string type_name_in(const std::string& url) { return url.substr(url.rfind('/') + 1); }
std::string type_url_of(const std::string& name) { return std::string(type_url_host) + "/" + name; }

/// Accepts any host in a type URL, and takes an unknown type for a BytesValue.
class LenientResolver final : public pb::util::TypeResolver {
 public:
  explicit LenientResolver(const pb::DescriptorPool& pool)
      : strict_(pb::util::NewTypeResolverForDescriptorPool(std::string(type_url_host), &pool)) {}

  pb::util::Status ResolveMessageType(const std::string& url, pb::Type* type) override {
    if (strict_->ResolveMessageType(type_url_of(type_name_in(url)), type).ok()) return {};
    return strict_->ResolveMessageType(type_url_of("google.protobuf.BytesValue"), type);
  }
  pb::util::Status ResolveEnumType(const std::string& url, pb::Enum* type) override {
    return strict_->ResolveEnumType(url, type);
  }

 private:
  std::unique_ptr<pb::util::TypeResolver> strict_;
};

/// Keeps the first warning of the worst kind.
void warn(Outcome& outcome, ValueProblem problem, std::string detail) {
  if (outcome.problem == problem || outcome.problem == ValueProblem::mismatch) return;
  outcome.problem = problem;
  outcome.detail = std::move(detail);
}

struct WireField {
  enum Type : std::uint8_t { varint, fixed64, sized, group_start, group_end, fixed32 };
  std::uint64_t number = 0;
  unsigned type = 0;
  Bytes content;
};

/// Removes one field from `bytes`. Returns what is wrong with it, or null.
const char* take_wire_field(Bytes& bytes, WireField& field) noexcept {
  const std::uint8_t* const end = bytes.data() + bytes.size();
  std::uint64_t tag = 0, size = 0;
  const std::uint8_t* at = read_uvarlong(bytes.data(), end, tag);
  if (at == nullptr) return "the data ends";
  field = {tag >> 3, static_cast<unsigned>(tag & 7), {}};
  if (field.number == 0 || field.number > pb::FieldDescriptor::kMaxNumber || field.type > WireField::fixed32)
    return "a tag is invalid";
  if (field.type == WireField::varint || field.type == WireField::sized) at = read_uvarlong(at, end, size);
  if (field.type != WireField::sized)
    size = field.type == WireField::fixed64 ? 8 : field.type == WireField::fixed32 ? 4 : 0;
  if (at == nullptr || size > static_cast<std::uint64_t>(end - at)) return "the data ends";
  field.content = {at, size};
  bytes = {at + size, end};
  return nullptr;
}

}  // namespace

MessageJson::MessageJson(const pb::DescriptorPool& pool)
    : pool_(pool), factory_(&pool), resolver_(std::make_unique<LenientResolver>(pool)) {}

void MessageJson::measure(const pb::Descriptor& type, Bytes bytes, std::size_t offset, int depth) {
  if (depth > most_message_depth)
    fail(ValueProblem::limit, "it is nested more than " + std::to_string(most_message_depth) + " levels deep");
  // A dynamic message has room for every field of its type.
  elements_ += 1 + static_cast<std::size_t>(type.field_count());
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
    if (field == nullptr || wire.type != WireField::sized) continue;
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
  for (const pb::FieldDescriptor* field : {url_field, value_field})
    if (field == nullptr || field->is_repeated() || field->cpp_type() != pb::FieldDescriptor::CPPTYPE_STRING)
      fail(ValueProblem::bad_schema, "it has a google.protobuf.Any of its own");
  const std::string name = type_name_in(reflection.GetString(any, url_field));
  std::string value = reflection.GetString(any, value_field);
  if (value.empty()) return;
  elements_ += value.size() / 64;  // Each level of Any copies its content.
  if (const pb::Descriptor* const type = pool_.FindMessageTypeByName(name)) {
    const Bytes bytes(reinterpret_cast<const std::uint8_t*>(value.data()), value.size());
    return reflection.SetString(&any, value_field, normalized(*type, bytes, depth + 1, outcome));
  }
  warn(outcome, ValueProblem::incomplete, "an Any is in base64, because the schema lacks its type " + clipped(name));
  pb::BytesValue wrapped;
  wrapped.set_value(std::move(value));
  reflection.SetString(&any, value_field, wrapped.SerializeAsString());
}

void MessageJson::inspect(pb::Message& message, int depth, Outcome& outcome) {
  const pb::Descriptor& type = *message.GetDescriptor();
  const pb::Reflection& reflection = *message.GetReflection();
  const pb::UnknownFieldSet& unknown = reflection.GetUnknownFields(message);
  for (int i = 0; i < unknown.field_count(); ++i) {
    const pb::FieldDescriptor* const known = type.FindFieldByNumber(unknown.field(i).number());
    if (known == nullptr) {
      warn(outcome, ValueProblem::incomplete,
           "field " + std::to_string(unknown.field(i).number()) + " of " + clipped(type.full_name()) +
               " is left out, because it is unknown, an extension or a group");
    } else if (known->enum_type() != nullptr && unknown.field(i).type() == pb::UnknownField::TYPE_VARINT) {
      warn(outcome, ValueProblem::incomplete, clipped(known->full_name()) + " has a number that its enum lacks");
    } else {
      warn(outcome, ValueProblem::mismatch, clipped(known->full_name()) + " has another wire type");
    }
  }
  if (!unknown.empty()) reflection.MutableUnknownFields(&message)->Clear();
  if (type.full_name() == "google.protobuf.Any") return inspect_any(message, depth, outcome);
  std::vector<const pb::FieldDescriptor*> fields;
  reflection.ListFields(message, &fields);
  for (const pb::FieldDescriptor* field : fields) {
    if (field->message_type() == nullptr) continue;
    if (!field->is_repeated()) inspect(*reflection.MutableMessage(&message, field), depth + 1, outcome);
    for (int i = 0; field->is_repeated() && i < reflection.FieldSize(message, field); ++i)
      inspect(*reflection.MutableRepeatedMessage(&message, field, i), depth + 1, outcome);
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

void MessageJson::decode(const pb::Descriptor& type, Bytes bytes, JsonWriter& out, Outcome& outcome) {
  elements_ = 0;
  pb::util::JsonPrintOptions options;
  options.preserve_proto_field_names = true;
  std::string json;
  const pb::util::Status status = pb::util::BinaryToJsonString(resolver_.get(), type_url_of(type.full_name()),
                                                               normalized(type, bytes, 0, outcome), &json, options);
  if (!status.ok())
    fail(ValueProblem::incomplete, "it has no JSON form (" + clipped(status.message().ToString()) + ")");
  try {
    // The copy has the same escapes as the other formats, which filters rely on.
    (void)copy_json(json, out);
  } catch (const Failure& failure) {
    if (failure.problem == ValueProblem::limit) throw;
    fail(ValueProblem::incomplete, "it has no JSON form, as with a google.protobuf.Value that is not set");
  }
}

}  // namespace kparse::serde
