// SPDX-License-Identifier: MIT
#include "serde/protobuf/message_check.h"

#include "base/wire/utf8.h"
#include "serde/protobuf/field_values.h"

namespace kparse::serde {
namespace {

constexpr int most_message_depth = 60;
constexpr std::size_t most_group_depth = 100;  ///< As in Protobuf's own parsers.

/// Protobuf's parsers refuse a tag or a length of more than five bytes. `start` is where the field begins.
bool has_padded_head(const std::uint8_t* start, const WireField& field) noexcept {
  constexpr std::ptrdiff_t longest = 5;
  const std::uint8_t* tag_end = start;
  while (*tag_end++ >= 0x80) {
  }
  return tag_end - start > longest || (field.type == WireField::sized && field.content.data() - tag_end > longest);
}

}  // namespace

void MessageCheck::check(const MessageType& type, Bytes bytes, int depth) {
  walk(type, bytes, 0, depth);
  if (broken_) fail(ValueProblem::mismatch, "a string is not UTF-8, or a packed field or a group is broken");
}

void MessageCheck::check_content(const MessageField& field, Bytes content, std::size_t offset, int depth) {
  if (field.type == MessageField::Descriptor::TYPE_MESSAGE) return walk(types_.of(field), content, offset, depth + 1);
  if (field.must_be_utf8 && !is_utf8(text(content))) broken_ = true;
  if (!field.packable) return;
  elements_ += content.size() / (field.type == MessageField::Descriptor::TYPE_DOUBLE ? 8 : 4);
  if (!each_packed(field, content, [](std::uint64_t /*number*/) {})) broken_ = true;
}

void MessageCheck::walk(const MessageType& type, Bytes bytes, std::size_t offset, int depth) {
  if (depth > most_message_depth)
    fail(ValueProblem::limit, "it is nested more than " + std::to_string(most_message_depth) + " levels deep");
  // Required fields, enums and oneofs take time even if they are absent.
  elements_ += 1 + type.fields.size();
  if (type.map_entry) name_bytes_ += type.fields.back().longest_symbol;
  std::vector<std::uint64_t> groups;  // Those that are open.
  int level = 0;                      // Negative after the end of a group that never began.
  for (Bytes rest = bytes; !rest.empty() && elements_ <= limits::elements; ++elements_) {
    const std::size_t at = offset + bytes.size() - rest.size();
    const std::uint8_t* const start = rest.data();
    WireField wire;
    const char* const wrong = take_wire_field(rest, wire);
    const MessageField* const field = level == 0 ? type.find(wire.number) : nullptr;
    if (wrong != nullptr)
      fail(ValueProblem::mismatch,
           std::string(wrong) + " in " +
               clipped(field != nullptr ? field->descriptor->full_name() : type.descriptor->full_name()) + " at byte " +
               std::to_string(at));
    level += (wire.type == WireField::group_start ? 1 : 0) - (wire.type == WireField::group_end ? 1 : 0);
    if (wire.type == WireField::group_start) groups.push_back(wire.number);
    broken_ = broken_ || groups.size() > most_group_depth || has_padded_head(start, wire);
    if (wire.type == WireField::group_end) {
      broken_ = broken_ || groups.empty() || groups.back() != wire.number;
      if (!groups.empty()) groups.pop_back();
    }
    if (field == nullptr) continue;
    add_names(field->name.size() + field->longest_symbol * std::max<std::size_t>(wire.content.size(), 1));
    if (wire.type == WireField::sized)
      check_content(*field, wire.content, offset + static_cast<std::size_t>(wire.content.data() - bytes.data()), depth);
  }
  broken_ = broken_ || !groups.empty();
  if (elements_ > limits::elements)
    fail(ValueProblem::limit, "it has more than " + std::to_string(limits::elements) + " elements");
}

}  // namespace kparse::serde
