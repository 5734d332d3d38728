// SPDX-License-Identifier: MIT
// Protobuf values: which message of the schema a value is.
// If Confluent's prefix has no message indexes, the schema's first message is tried.
#include <algorithm>
#include <span>

#include <google/protobuf/descriptor.pb.h>

#include "base/wire/proto_wire.h"
#include "kparse/varint.h"
#include "kparse/wrappers.h"
#include "serde/protobuf/descriptors.h"
#include "serde/protobuf/message_json.h"
#include "serde/protobuf/versions.h"

namespace kparse::serde {
namespace {

namespace pb = google::protobuf;

/// Old releases of confluent-kafka-python wrote the indexes without zigzag.
bool read_plain_indexes(Bytes bytes, MessageIndexes& indexes) noexcept {
  const std::uint8_t* const end = bytes.data() + bytes.size();
  std::uint32_t count = 0;
  const std::uint8_t* at = read_uvarint(bytes.data(), end, count);
  if (at == nullptr || count == 0 || count > MessageIndexes::most) return false;
  for (indexes.count = 0; indexes.count < count; ++indexes.count) {
    std::uint32_t index = 0;
    if ((at = read_uvarint(at, end, index)) == nullptr) return false;
    indexes.items[indexes.count] = static_cast<std::int32_t>(index);
  }
  indexes.message = {at, end};
  return true;
}

/// `counts_entries`: whether the hidden entry type of a map field has an index, as it has in a descriptor.
const pb::Descriptor* message_at(const pb::FileDescriptor& file, const MessageIndexes& indexes, bool counts_entries) {
  if (indexes.count == 0 || indexes.items[0] < 0 || indexes.items[0] >= file.message_type_count()) return nullptr;
  const pb::Descriptor* outer = file.message_type(indexes.items[0]);
  for (const std::int32_t index : std::span(indexes.items).first(indexes.count).subspan(1)) {
    const pb::Descriptor* inner = nullptr;
    for (int i = 0, counted = 0; i < outer->nested_type_count() && inner == nullptr; ++i)
      if ((counts_entries || !outer->nested_type(i)->options().map_entry()) && counted++ == index)
        inner = outer->nested_type(i);
    if (inner == nullptr || inner->options().map_entry()) return nullptr;
    outer = inner;
  }
  return outer;
}

class ProtobufSchema final : public CompiledSchema {
 public:
  ProtobufSchema(const SchemaText& schema, Imports& imports, const std::string& message)
      : file_(build_descriptors(schema, message, imports, pool_)), default_(find_message(message)) {}

  [[nodiscard]] std::string_view type() const noexcept override { return "PROTOBUF"; }

  void decode(const Payload& payload, JsonWriter& out, Outcome& outcome) override {
    const LogSilencer quiet;
    readable_ = payload.readable;
    if (!payload.has_id) return decode_as({&default_, payload.bytes}, out, outcome);
    if (const std::optional<Reading> named = named_reading(payload)) return decode_as(*named, out, outcome);
    const std::vector<Reading> readings = readings_of(payload);
    // Clients count in different ways, so the first reading that fits the bytes wins.
    for (std::size_t i = 0; i < readings.size() && readings.size() > 1; ++i)
      if (fits(readings[i], out, outcome)) return;
    // No field has the number 0, so this byte can only be an index.
    if (!payload.header_indexes && !payload.bytes.empty() && payload.bytes[0] != 0) {
      if (readings.size() == 1 && fits(readings.front(), out, outcome)) return;
      if (fits({&default_, payload.bytes}, out, outcome)) {
        outcome.problem = ValueProblem::unknown_framing;
        outcome.detail = "its message indexes are missing, which Confluent's deserializers reject";
        return;
      }
    }
    if (readings.empty()) fail(ValueProblem::mismatch, "its message indexes name no message");
    decode_as(readings.front(), out, outcome);
  }

 private:
  struct Reading {
    const pb::Descriptor* type;
    Bytes bytes;
  };

  bool fits(const Reading& reading, JsonWriter& out, Outcome& outcome) {
    try {
      decode_as(reading, out, outcome);
      if (outcome.problem == ValueProblem::none) return true;
    } catch (const Failure&) {  // NOLINT(bugprone-empty-catch): the caller reports the first reading's failure
    }
    out.truncate(0);
    outcome = {};
    return false;
  }

  /// By its full name, or by the last part of that or of a Java class's name. Null if there is none, or several.
  [[nodiscard]] const pb::Descriptor* message_called(std::string_view name) {
    if (const pb::Descriptor* const exact = pool_.FindMessageTypeByName(std::string(name))) return exact;
    list_messages();
    const auto found = by_short_name_.find(name.substr(name.find_last_of(".$") + 1));
    return found != by_short_name_.end() ? found->second : nullptr;
  }

  void list_messages() {
    if (!sorted_.empty()) return;
    for (int i = 0; i < file_.descriptor->message_type_count(); ++i)
      sorted_.push_back(file_.descriptor->message_type(i));
    for (std::size_t n = 0; n < sorted_.size(); ++n) {
      const pb::Descriptor* const type = sorted_[n];
      for (int i = 0; i < type->nested_type_count(); ++i) sorted_.push_back(type->nested_type(i));
      const auto [entry, added] = by_short_name_.try_emplace(std::string(type->name()), type);
      if (!added && entry->second != nullptr && entry->second->containing_type() != nullptr) entry->second = nullptr;
    }
    std::ranges::sort(sorted_, {}, &pb::Descriptor::full_name);
  }

  /// For the writers that have no message indexes of Confluent's.
  [[nodiscard]] std::optional<Reading> named_reading(const Payload& payload) {
    const std::uint8_t* const end = payload.bytes.data() + payload.bytes.size();
    std::uint32_t number = 0;
    const std::uint8_t* const after = read_uvarint(payload.bytes.data(), end, number);
    if (payload.writer == Payload::Writer::glue) {
      // Glue numbers all messages of the file in the order of their full names.
      list_messages();
      if (after == nullptr || number >= sorted_.size()) fail(ValueProblem::mismatch, "its index names no message");
      return Reading{sorted_[number], {after, end}};
    }
    // Apicurio writes a message with the type's name first, after its length.
    if (after != nullptr && number > 2 && number <= end - after) {
      Bytes reference(after, number);
      WireField name;
      if (take_wire_field(reference, name) == nullptr && reference.empty() && name.number == 1) {
        if (const pb::Descriptor* const type = message_called(text(name.content)))
          return Reading{type, {after + number, end}};
      }
    }
    if (payload.writer == Payload::Writer::confluent && !(payload.header_indexes && payload.header_indexes->empty()))
      return std::nullopt;
    const pb::Descriptor* const type = payload.message_name.empty() ? &default_ : message_called(payload.message_name);
    if (type == nullptr) fail(ValueProblem::unknown_framing, "it has no message " + clipped(payload.message_name));
    return Reading{type, payload.bytes};
  }

  [[nodiscard]] const pb::Descriptor& find_message(const std::string& name) const {
    const pb::FileDescriptor& file = *file_.descriptor;
    if (file.message_type_count() == 0) fail(ValueProblem::bad_schema, "it has no message");
    if (name.empty()) return *file.message_type(0);
    for (const std::string& full :
         {std::string(file.package()) + "." + name, name.substr(name.starts_with('.') ? 1 : 0)})
      if (const pb::Descriptor* const found = pool_.FindMessageTypeByName(full)) return *found;
    std::string names;
    for (int i = 0; i < file.message_type_count(); ++i)
      names.append(i > 0 ? ", " : "").append(file.message_type(i)->name());
    fail(ValueProblem::bad_schema, "it has no message " + clipped(name) + "; it has " + clipped(names));
  }

  [[nodiscard]] std::vector<Reading> readings_of(const Payload& payload) const {
    const Bytes encoded = payload.header_indexes.value_or(payload.bytes);
    MessageIndexes indexes;
    std::vector<Reading> readings;
    for (const auto read : {read_message_indexes, read_plain_indexes}) {
      if (!readings.empty() || !read(encoded, indexes)) continue;
      for (const bool counts_entries : {!file_.from_text, file_.from_text}) {
        const pb::Descriptor* const type = message_at(*file_.descriptor, indexes, counts_entries);
        if (type != nullptr && (readings.empty() || readings.front().type != type))
          readings.push_back({type, payload.header_indexes ? payload.bytes : indexes.message});
      }
    }
    return readings;
  }

  void decode_as(const Reading& reading, JsonWriter& out, Outcome& outcome) {
    outcome.name = reading.type->full_name();
    json_.decode(*reading.type, reading.bytes, readable_, out, outcome);
  }

  pb::DescriptorPool pool_;
  ProtoFile file_;
  const pb::Descriptor& default_;
  MessageJson json_;
  std::vector<const pb::Descriptor*> sorted_;  ///< All messages of the file, once they are needed.
  std::map<std::string, const pb::Descriptor*, std::less<>> by_short_name_;
  bool readable_ = false;
};

}  // namespace

std::unique_ptr<CompiledSchema> compile_protobuf(const SchemaText& schema, Imports& imports,
                                                 const std::string& message) {
  const LogSilencer quiet;
  return std::make_unique<ProtobufSchema>(schema, imports, message);
}

}  // namespace kparse::serde
