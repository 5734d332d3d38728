// SPDX-License-Identifier: MIT
#include "serde/protobuf/message_json.h"

#include <google/protobuf/field_mask.pb.h>
#include <google/protobuf/util/json_util.h>

#include <algorithm>
#include <span>
#include <tuple>
#include <utility>

#include "base/wire/text.h"
#include "serde/avro_logical.h"
#include "serde/protobuf/field_values.h"
#include "serde/protobuf/message_check.h"

namespace kparse::serde {
namespace {

namespace pb = google::protobuf;

/// Whether a path of a FieldMask survives its conversion to camel case.
bool is_snake_case(const std::string& path) noexcept {
  for (std::size_t i = 0; i < path.size(); ++i)
    if ((path[i] >= 'A' && path[i] <= 'Z') || (path[i] == '_' && (path[i + 1] < 'a' || path[i + 1] > 'z')))
      return false;
  return true;
}

bool is_proto_time(const MessageType& type) noexcept {
  return type.well_known == pb::Descriptor::WELLKNOWNTYPE_TIMESTAMP ||
         type.well_known == pb::Descriptor::WELLKNOWNTYPE_DURATION;
}

/// Writes one value. It reads only bytes that have passed the MessageCheck.
class ProtoJsonWriter {
 public:
  using Occurrence = MessageJson::Occurrence;

  ProtoJsonWriter(MessageTypes& types, std::vector<Occurrence>& stack, std::size_t value_bytes, bool readable,
                  JsonWriter& out, Outcome& outcome)
      : types_(types), stack_(stack), check_(types, value_bytes), readable_(readable), out_(out), outcome_(outcome) {}

  /// A whole value, or the content of an Any, whose object is then open.
  void root(const MessageType& type, Bytes bytes) {
    const int depth = place_ == nullptr ? 0 : place_->depth + 1;
    check_.check(type, bytes, depth);
    const bool had_mismatch = outcome_.problem == ValueProblem::mismatch;
    std::string outer_missing = std::exchange(missing_, {});
    const Place here{.depth = depth};
    const Place* const outer = std::exchange(place_, &here);
    stack_.push_back({.content = bytes});
    const Run own = gather(type, {stack_.size() - 1, stack_.size()});
    if (outer == nullptr) {
      message(type, own);
      if (lacks_type_url_)
        fail(ValueProblem::incomplete, "it has no JSON form (Invalid Any, the type_url is missing.)");
    } else if (type.well_known == pb::Descriptor::WELLKNOWNTYPE_UNSPECIFIED) {
      members(type, own);
    } else if (!own.empty() || !type.fields[0].repeated) {
      out_.key("value");
      message(type, own);
    }
    stack_.resize(own.begin - 1);
    place_ = outer;
    // This explains more than the warnings about single fields do.
    if (!missing_.empty() && !had_mismatch) {
      outcome_.problem = ValueProblem::mismatch;
      outcome_.detail = "it lacks the required " + clipped(missing_);
    }
    missing_ = std::move(outer_missing);
  }

 private:
  /// Positions in the stack, which moves when it grows.
  struct Run {
    std::size_t begin = 0, end = 0;
    [[nodiscard]] bool empty() const noexcept { return begin == end; }
  };

  /// Where a message is in its root.
  struct Place {
    const Place* outer = nullptr;
    const MessageField* field = nullptr;
    std::size_t index = 0;
    int depth = 0;

    [[nodiscard]] std::string path() const {
      if (outer == nullptr) return "";
      return outer->path().append(field->name) + (field->repeated ? "[" + std::to_string(index) + "]." : ".");
    }
  };

  /// Keeps the first warning of the worst kind.
  void warn(ValueProblem problem, const auto& make_detail) {
    if (outcome_.problem == problem || outcome_.problem == ValueProblem::mismatch) return;
    outcome_.detail = make_detail();
    outcome_.problem = problem;
  }
  void warn_of(const MessageField& field, ValueProblem problem, std::string_view what) {
    warn(problem, [&] { return clipped(field.descriptor->full_name()).append(what); });
  }

  void count_value() {
    if (++values_ > limits::elements)
      fail(ValueProblem::limit, "it has more than " + std::to_string(limits::elements) + " elements");
  }
  void open(std::string_view bracket) {
    if (++nesting_ > limits::depth)
      fail(ValueProblem::limit, "it is nested more than " + std::to_string(limits::depth) + " levels deep");
    count_value();
    out_.raw(bracket);
  }
  void close(std::string_view bracket) {
    --nesting_;
    out_.append(bracket);
  }

  static bool is_known(const MessageField& field, std::uint64_t value) {
    return !field.closed_enum || symbol_of(field, value) != nullptr;
  }

  /// Pushes a field that the schema has, unless it holds no value of its type.
  void push(const MessageField& field, const WireField& wire) {
    bool has_value = false;
    const auto check = [&](std::uint64_t number) {
      if (is_known(field, number))
        has_value = true;
      else
        warn_of(field, ValueProblem::incomplete, " has a number that its enum lacks");
    };
    if (wire.type == field.wire_type)
      check(wire.value);
    else if (wire.type == WireField::sized && field.packable)
      each_packed(field, wire.content, check);
    else
      warn_of(field, ValueProblem::mismatch, " has another wire type");
    if (has_value)
      stack_.push_back({&field, value_of(field, wire.value), wire.type == WireField::sized ? wire.content : Bytes()});
  }

  void push_fields(const MessageType& type, Bytes bytes) {
    int groups = 0;
    for (WireField wire; !bytes.empty() && take_wire_field(bytes, wire) == nullptr;) {
      const bool in_group = groups > 0;
      groups += (wire.type == WireField::group_start ? 1 : 0) - (wire.type == WireField::group_end ? 1 : 0);
      if (in_group) continue;
      const MessageField* const field = type.find(wire.number);
      if (field != nullptr && wire.type != WireField::group_start) {
        push(*field, wire);
        continue;
      }
      warn(ValueProblem::incomplete, [&] {
        return "field " + std::to_string(wire.number) + " of " + clipped(type.descriptor->full_name()) +
               " is left out, because it is " + (field == nullptr ? "unknown or an extension" : "a group");
      });
    }
  }

  /// A member of a oneof replaces the others that came before it.
  void drop_replaced(const MessageType& type, std::size_t begin) {
    oneofs_.assign(static_cast<std::size_t>(type.oneofs), {});
    std::size_t kept = stack_.size();
    for (std::size_t i = stack_.size(); i-- > begin;) {
      const MessageField* const field = stack_[i].field;
      if (field->oneof >= 0) {
        auto& [last, replaced] = oneofs_[static_cast<std::size_t>(field->oneof)];
        if (last == nullptr) last = field;
        replaced = replaced || last != field;
        if (replaced) continue;
      }
      stack_[--kept] = stack_[i];
    }
    stack_.erase(stack_.begin() + static_cast<std::ptrdiff_t>(begin),
                 stack_.begin() + static_cast<std::ptrdiff_t>(kept));
  }

  /// Pushes the fields of the message that is merged from `parts`, by their numbers.
  Run gather(const MessageType& type, Run parts) {
    const std::size_t begin = stack_.size();
    for (std::size_t i = parts.begin; i < parts.end; ++i) push_fields(type, stack_[i].content);
    if (type.oneofs > 0) drop_replaced(type, begin);
    const auto fields = std::span(stack_).subspan(begin);
    if (!std::ranges::is_sorted(fields, {}, &Occurrence::field))
      std::ranges::stable_sort(fields, {}, &Occurrence::field);
    const Run own{begin, stack_.size()};
    constexpr std::size_t enough = 200;  // The message is clipped.
    for (const MessageField* const field : type.required)
      if (!parts.empty() && missing_.size() < enough && run_of(*field, own).empty())
        missing_.append(missing_.empty() ? "" : ", ").append(place_->path()).append(field->name);
    return own;
  }

  [[nodiscard]] Run run_of(const MessageField& field, Run own) const {
    const auto* const all = stack_.data();
    const auto* const first = std::ranges::lower_bound(all + own.begin, all + own.end, &field, {}, &Occurrence::field);
    const auto* const last = std::ranges::upper_bound(first, all + own.end, &field, {}, &Occurrence::field);
    return {static_cast<std::size_t>(first - all), static_cast<std::size_t>(last - all)};
  }
  /// The value of a singular field, or its default.
  [[nodiscard]] Occurrence last_of(Run run) const { return run.empty() ? Occurrence() : stack_[run.end - 1]; }
  [[nodiscard]] Occurrence last_of(const MessageField& field, Run own) const { return last_of(run_of(field, own)); }

  [[nodiscard]] ProtoTime time_of(const MessageType& type, Run own) const {
    return {type.well_known == pb::Descriptor::WELLKNOWNTYPE_DURATION,
            static_cast<std::int64_t>(last_of(type.fields[0], own).value),
            static_cast<std::int64_t>(last_of(type.fields[1], own).value)};
  }

  /// Writes a string. proto2 accepts any bytes in one: if they are not UTF-8, returns what was written in their place.
  std::string string(const MessageField& field, Bytes bytes) {
    const std::size_t before = out_.size();
    if (out_.string(text(bytes))) return "";
    warn_of(field, ValueProblem::incomplete, " is not UTF-8");
    std::string clean(clean_utf8_size(bytes.size()), '\0');
    clean.resize(clean_utf8(text(bytes), clean.data()));
    out_.truncate(before);
    (void)out_.string(clean);
    return clean;
  }

  void scalar(const MessageField& field, const Occurrence& found) {
    count_value();
    if (field.type == pb::FieldDescriptor::TYPE_STRING) return (void)string(field, found.content);
    if (field.type == pb::FieldDescriptor::TYPE_BYTES) return out_.base64(found.content);
    write_proto_number(out_, field, found.value);
  }

  /// Calls `write` with the fields of a message inside the current one.
  void inside(const MessageField& field, Run parts, std::size_t index, const auto& write) {
    const Place here{place_, &field, index, place_->depth + 1};
    place_ = &here;
    const Run own = gather(types_.of(field), parts);
    write(types_.of(field), own);
    stack_.resize(own.begin);
    place_ = here.outer;
  }

  void inner_message(const MessageField& field, Run parts, std::size_t index) {
    inside(field, parts, index, [&](const MessageType& type, Run own) {
      const std::size_t before = out_.size();
      message(type, own);
      outcome_.has_readable = outcome_.has_readable || field.decimal;
      if (!field.decimal || !readable_) return;
      out_.truncate(before);
      const auto scale = static_cast<std::int64_t>(last_of(type.fields[2], own).value);
      if (!write_scaled_decimal(out_, last_of(type.fields[0], own).content, scale))
        fail(ValueProblem::limit, "a decimal is too large");
    });
  }

  struct MapEntry {
    std::uint64_t number = 0;  ///< Orders the keys that are not strings.
    std::string key = {};
    std::size_t begin = 0, end = 0;  ///< In the map's JSON.
  };

  MapEntry map_key(const MessageField& field, const Occurrence& key) {
    if (field.type == pb::FieldDescriptor::TYPE_STRING) {
      std::string clean = string(field, key.content);
      return {.key = clean.empty() ? std::string(text(key.content)) : std::move(clean)};
    }
    const bool has_sign = is_signed(field);
    if (field.type == pb::FieldDescriptor::TYPE_BOOL)
      (void)out_.string(key.value != 0 ? "true" : "false");
    else
      (void)out_.string(has_sign ? std::to_string(static_cast<std::int64_t>(key.value)) : std::to_string(key.value));
    return {.number = key.value ^ (has_sign ? std::uint64_t{1} << 63 : 0)};
  }

  /// The entries are sorted by their keys. A repeated key keeps all its entries.
  void map(const MessageField& field, Run run) {
    open("{");
    const std::size_t start = out_.size();
    std::vector<MapEntry> entries;
    entries.reserve(run.end - run.begin);
    for (std::size_t i = run.begin; i < run.end; ++i) {
      inside(field, {i, i + 1}, i - run.begin, [&](const MessageType& type, Run own) {
        const std::size_t begin = out_.size() - start + (entries.empty() ? 0 : 1);  // After the comma.
        MapEntry& entry = entries.emplace_back(map_key(type.fields[0], last_of(type.fields[0], own)));
        out_.append(":");
        field_value(type.fields[1], run_of(type.fields[1], own));
        entry.begin = begin;
        entry.end = out_.size() - start;
      });
    }
    const auto key_of = [](const MapEntry& entry) { return std::tie(entry.number, entry.key); };
    if (out_.ok() && !std::ranges::is_sorted(entries, {}, key_of)) {
      std::ranges::stable_sort(entries, {}, key_of);
      const std::string json(out_.view().substr(start));
      out_.truncate(start);
      for (const MapEntry& entry : entries) out_.raw({&json[entry.begin], entry.end - entry.begin});
    }
    close("}");
  }

  void field_value(const MessageField& field, Run run) {
    const bool is_message = field.type == pb::FieldDescriptor::TYPE_MESSAGE;
    if (!field.repeated) return is_message ? inner_message(field, run, 0) : scalar(field, last_of(run));
    if (is_message && types_.of(field).map_entry) return map(field, run);
    open("[");
    for (std::size_t i = run.begin; i < run.end; ++i) {
      if (is_message) {
        inner_message(field, {i, i + 1}, i - run.begin);
      } else if (field.packable && !stack_[i].content.empty()) {
        each_packed(field, stack_[i].content, [&](std::uint64_t number) {
          if (is_known(field, number)) scalar(field, {.value = value_of(field, number)});
        });
      } else {
        scalar(field, stack_[i]);
      }
    }
    close("]");
  }

  /// Whether the field is a time out of range. Only a singular field can be left out.
  bool leaves_out_time(const MessageField& field, Run run) {
    if (field.type != pb::FieldDescriptor::TYPE_MESSAGE || field.repeated || !is_proto_time(types_.of(field)))
      return false;
    // Its own warnings come when it is written.
    const ValueProblem problem = std::exchange(outcome_.problem, ValueProblem::mismatch);
    std::string wrong;
    inside(field, run, 0, [&](const MessageType& type, Run own) { wrong = time_of(type, own).why_invalid(); });
    outcome_.problem = problem;
    if (!wrong.empty()) warn_of(field, ValueProblem::incomplete, " is left out, because " + wrong);
    return !wrong.empty();
  }

  /// proto3 does not send an enum that has its first value. The readable form has it all the same.
  void default_enums(const MessageType& type, Run own) {
    for (const MessageField* const field : type.implicit_enums) {
      if (last_of(*field, own).value != 0) continue;
      outcome_.has_readable = true;
      if (!readable_) return;
      check_.add_names(field->name.size() + field->descriptor->enum_type()->value(0)->name().size());
      out_.key(field->name);
      scalar(*field, {});
    }
  }

  void members(const MessageType& type, Run own) {
    for (Run run{own.begin, own.begin}; run.end < own.end; run.begin = run.end) {
      const MessageField& field = *stack_[run.begin].field;
      while (run.end < own.end && stack_[run.end].field == &field) ++run.end;
      const bool is_default = field.implicit && last_of(run).value == 0 && last_of(run).content.empty();
      if (is_default || leaves_out_time(field, run)) continue;
      out_.key(field.name);
      field_value(field, run);
    }
    default_enums(type, own);
  }

  void any(const MessageType& type, Run own) {
    const std::string_view url = text(last_of(type.fields[0], own).content);
    const Bytes value = last_of(type.fields[1], own).content;
    const std::string name(url.substr(url.rfind('/') + 1));
    lacks_type_url_ = lacks_type_url_ || (url.empty() && !value.empty());
    open("{");
    if (!url.empty()) {
      out_.key("@type");
      (void)out_.string(url);
    }
    if (const pb::Descriptor* const content = type.descriptor->file()->pool()->FindMessageTypeByName(name)) {
      root(types_.of(*content), value);
    } else if (!value.empty()) {
      warn(ValueProblem::incomplete,
           [&] { return "an Any is in base64, because the schema lacks its type " + clipped(name); });
      out_.key("value");
      out_.base64(value);
    }
    close("}");
  }

  void field_mask(Run own) {
    pb::FieldMask mask;
    for (std::size_t i = own.begin; i < own.end; ++i) {
      mask.add_paths(std::string(text(stack_[i].content)));
      if (!is_snake_case(*mask.paths().rbegin()))
        warn(ValueProblem::incomplete, [] { return "a path of a FieldMask has no exact form in camel case"; });
    }
    std::string json;
    if (!pb::util::MessageToJsonString(mask, &json).ok()) fail(ValueProblem::incomplete, "it has no JSON form");
    // The copy has the same escapes as the other formats, which filters rely on.
    (void)copy_json(json, out_);
  }

  void message(const MessageType& type, Run own) {
    if (type.well_known == pb::Descriptor::WELLKNOWNTYPE_UNSPECIFIED) {
      open("{");
      members(type, own);
      close("}");
    } else if (is_proto_time(type)) {
      const ProtoTime time = time_of(type, own);
      if (std::string wrong = time.why_invalid(); !wrong.empty()) fail(ValueProblem::incomplete, std::move(wrong));
      time.write(out_);
    } else if (type.well_known == pb::Descriptor::WELLKNOWNTYPE_ANY) {
      any(type, own);
    } else if (type.well_known == pb::Descriptor::WELLKNOWNTYPE_FIELDMASK) {
      field_mask(own);
    } else {
      // A wrapper, a Struct, a ListValue and a Value are written as their one field. A Value's first field is null.
      const MessageField& field = own.empty() ? type.fields[0] : *stack_[own.begin].field;
      field_value(field, run_of(field, own));
    }
  }

  MessageTypes& types_;
  std::vector<Occurrence>& stack_;  ///< The fields of the current message, after those of the messages around it.
  MessageCheck check_;
  const bool readable_;
  JsonWriter& out_;
  Outcome& outcome_;
  const Place* place_ = nullptr;
  std::string missing_;  ///< The required fields that the current root lacks.
  std::vector<std::pair<const MessageField*, bool>> oneofs_;
  std::size_t values_ = 0;
  int nesting_ = 0;
  bool lacks_type_url_ = false;  ///< It is reported last, because broken bytes may explain it.
};

}  // namespace

void MessageJson::decode(const pb::Descriptor& type, Bytes bytes, bool readable, JsonWriter& out, Outcome& outcome) {
  // Each schema has a stack, so one that grew for a large value must not stay.
  constexpr std::size_t kept_fields = 1024;
  std::vector<Occurrence> stack = std::exchange(stack_, {});
  ProtoJsonWriter(types_, stack, bytes.size(), readable, out, outcome).root(types_.of(type), bytes);
  if (stack.capacity() <= kept_fields) stack_ = std::move(stack);
}

}  // namespace kparse::serde
