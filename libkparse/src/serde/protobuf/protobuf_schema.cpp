// SPDX-License-Identifier: MIT
// Protobuf values: which message of the schema a value is.
#include <algorithm>
#include <span>

#include <google/protobuf/descriptor.pb.h>

#include "kparse/varint.h"
#include "kparse/wrappers.h"
#include "serde/protobuf/descriptors.h"
#include "serde/protobuf/message_json.h"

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
      : file_(build_descriptors(schema, imports, pool_)), default_(find_message(message)), json_(pool_) {}

  [[nodiscard]] std::string_view type() const noexcept override { return "PROTOBUF"; }

  void decode(const Payload& payload, JsonWriter& out, Outcome& outcome) override {
    const pb::LogSilencer quiet;
    if (!payload.has_id || (payload.header_indexes && payload.header_indexes->empty()))
      return decode_as({&default_, payload.bytes}, out, outcome);
    const std::vector<Reading> readings = readings_of(payload);
    if (readings.empty()) fail(ValueProblem::mismatch, "its message indexes name no message");
    // Clients count in different ways, so the first reading that fits the bytes wins.
    for (std::size_t i = 0; i < readings.size() && readings.size() > 1; ++i) {
      try {
        decode_as(readings[i], out, outcome);
        if (outcome.problem == ValueProblem::none) return;
      } catch (const Failure&) {  // NOLINT(bugprone-empty-catch): the first reading's failure is reported below
      }
      out.truncate(0);
      outcome = {};
    }
    decode_as(readings.front(), out, outcome);
  }

 private:
  struct Reading {
    const pb::Descriptor* type;
    Bytes bytes;
  };

  [[nodiscard]] const pb::Descriptor& find_message(const std::string& name) const {
    const pb::FileDescriptor& file = *file_.descriptor;
    if (file.message_type_count() == 0) fail(ValueProblem::bad_schema, "it has no message");
    if (name.empty()) return *file.message_type(0);
    for (const std::string& full : {file.package() + "." + name, name.substr(name.starts_with('.') ? 1 : 0)})
      if (const pb::Descriptor* const found = pool_.FindMessageTypeByName(full)) return *found;
    std::string names;
    for (int i = 0; i < file.message_type_count(); ++i) names += (i > 0 ? ", " : "") + file.message_type(i)->name();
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
    json_.decode(*reading.type, reading.bytes, out, outcome);
  }

  pb::DescriptorPool pool_;
  ProtoFile file_;
  const pb::Descriptor& default_;
  MessageJson json_;
};

}  // namespace

std::unique_ptr<CompiledSchema> compile_protobuf(const SchemaText& schema, Imports& imports,
                                                 const std::string& message) {
  const pb::LogSilencer quiet;
  return std::make_unique<ProtobufSchema>(schema, imports, message);
}

}  // namespace kparse::serde
