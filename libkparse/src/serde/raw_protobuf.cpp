// SPDX-License-Identifier: MIT
// Protobuf without a schema: an object whose names are the field numbers.
#include <algorithm>
#include <vector>

#include "base/wire/proto_wire.h"
#include "kparse/convert.h"
#include "kparse/wrappers.h"
#include "serde/schema.h"

namespace kparse::serde {
namespace {

class RawWriter {
 public:
  explicit RawWriter(JsonWriter& out) : out_(out) {}

  /// Writes nothing, and returns what is wrong, if the bytes are no message.
  const char* message(Bytes bytes, int depth) {
    std::vector<WireField> fields;
    if (const char* const wrong = read_fields(bytes, fields)) return wrong;
    if (depth == limits::depth)
      fail(ValueProblem::limit, "it is nested more than " + std::to_string(limits::depth) + " levels deep");
    std::ranges::stable_sort(fields, {}, &WireField::number);
    out_.begin_object();
    for (auto first = fields.begin(); first != fields.end();) {
      const auto end = std::ranges::upper_bound(first, fields.end(), first->number, {}, &WireField::number);
      const bool repeated = end - first > 1;
      out_.key(std::to_string(first->number));
      if (repeated) out_.begin_array();
      for (; first != end; ++first) value(*first, depth);
      if (repeated) out_.end_array();
    }
    out_.end_object();
    return nullptr;
  }

 private:
  /// A group becomes one field, with the fields inside it as its content.
  const char* read_fields(Bytes bytes, std::vector<WireField>& fields) {
    for (int groups = 0; !bytes.empty() || groups > 0;) {
      if (++elements_ > limits::elements)
        fail(ValueProblem::limit, "it has more than " + std::to_string(limits::elements) + " elements");
      const std::uint8_t* const start = bytes.data();
      WireField field;
      if (const char* const wrong = take_wire_field(bytes, field)) return wrong;
      if (field.type == WireField::group_end) {
        if (groups == 0 || (groups == 1 && fields.back().number != field.number)) return "a group is broken";
        if (--groups == 0) fields.back().content = {fields.back().content.data(), start};
        continue;
      }
      if (groups == 0) fields.push_back(field);
      groups += field.type == WireField::group_start ? 1 : 0;
    }
    return nullptr;
  }

  /// Short text is often a valid message too, but a message nearly always has a control character.
  bool write_text(Bytes bytes) {
    const auto is_control = [](std::uint8_t byte) {
      return byte < ' ' && byte != '\t' && byte != '\n' && byte != '\r';
    };
    if (std::ranges::any_of(bytes, is_control)) return false;
    const std::size_t before = out_.size();
    if (out_.string(text(bytes))) return true;
    out_.truncate(before);
    return false;
  }

  void value(const WireField& field, int depth) {
    if (field.type == WireField::varint) return out_.unsigned_integer(field.value);
    if (field.type == WireField::fixed32 || field.type == WireField::fixed64) {
      const std::vector<std::uint8_t> big_endian(field.content.rbegin(), field.content.rend());
      return (void)out_.string("0x" + to_hex(big_endian));
    }
    // A line feed is also the tag of a string or message in field 1.
    const bool message_first = field.type != WireField::sized || text(field.content).starts_with('\n');
    if (message_first && message(field.content, depth + 1) == nullptr) return;
    if (write_text(field.content) || (!message_first && message(field.content, depth + 1) == nullptr)) return;
    out_.begin_object();
    out_.key("base64");
    out_.base64(field.content);
    out_.end_object();
  }

  JsonWriter& out_;
  std::size_t elements_ = 0;
};

class RawProtobuf final : public CompiledSchema {
 public:
  [[nodiscard]] std::string_view type() const noexcept override { return "PROTOBUF"; }

  void decode(const Payload& payload, JsonWriter& out, Outcome& /*outcome*/) override {
    if (payload.has_id && !payload.header_indexes && RawWriter(out).message(after_index(payload), 0) == nullptr) return;
    if (const char* const wrong = RawWriter(out).message(payload.bytes, 0)) fail(ValueProblem::mismatch, wrong);
  }

 private:
  /// What follows the number or the name of the message. Without a schema, only small numbers are credible.
  static Bytes after_index(const Payload& payload) noexcept {
    const Bytes bytes = payload.bytes;
    if (payload.writer == Payload::Writer::glue) return bytes.subspan(std::min<std::size_t>(bytes.size(), 1));
    if (bytes.size() > 3 && bytes[1] == '\n' && bytes[2] + 2 == bytes[0] && bytes[0] < bytes.size())
      return bytes.subspan(1 + bytes[0]);
    MessageIndexes indexes;
    // The tag of field 1 would be a count of four.
    return read_message_indexes(bytes, indexes) && indexes.count < 4 ? indexes.message : bytes;
  }
};

}  // namespace

std::unique_ptr<CompiledSchema> make_raw_protobuf() { return std::make_unique<RawProtobuf>(); }

}  // namespace kparse::serde
