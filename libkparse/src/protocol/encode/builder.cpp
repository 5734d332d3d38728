// SPDX-License-Identifier: MIT
#include "kparse/builder.h"

#include <array>
#include <deque>
#include <new>
#include <string>
#include <vector>

#include "protocol/encode/fields.h"
#include "protocol/encode/scalar.h"
#include "protocol/encode/text.h"

namespace kparse {
namespace {

using BuildCode = BuildError::Code;

enum class FieldShape : std::uint8_t { value, structure, value_array, struct_array };

FieldShape shape_of(const Field& f) noexcept {
  if (f.type == Type::structure) return f.array ? FieldShape::struct_array : FieldShape::structure;
  return f.array ? FieldShape::value_array : FieldShape::value;
}

std::string_view how_to_fill(FieldShape shape) noexcept {
  constexpr std::array<std::string_view, 4> advice{"is a single value: use set()", "is a struct: use child()",
                                                   "is an array of values: use append()",
                                                   "is an array of structs: use add()"};
  return advice[static_cast<std::size_t>(shape)];
}

std::string_view kind_in_words(Value::Kind kind) noexcept {
  constexpr std::array<std::string_view, 8> words{"null", "a bool", "an integer", "a real number",
                                                  "text", "bytes",  "an array",   "a struct"};
  return words[static_cast<std::size_t>(kind)];
}

/// The usual kind of a field's values.
Value::Kind kind_for(Type type) noexcept {
  if (type == Type::boolean) return Value::Kind::boolean;
  if (type == Type::float64) return Value::Kind::real;
  if (type == Type::string) return Value::Kind::string;
  if (type == Type::structure) return Value::Kind::object;
  return is_integer(type) ? Value::Kind::integer : Value::Kind::bytes;
}

/// Stricter than the encoder, which takes numbers as text because JSON needs that.
bool takes_kind(Type type, Value::Kind given) noexcept {
  const Value::Kind usual = kind_for(type);
  return given == usual || (usual == Value::Kind::real && given == Value::Kind::integer) ||
         (usual == Value::Kind::bytes && given == Value::Kind::string);
}

}  // namespace

/// A field or an array element. A struct has one child for each of its fields in any version, in the schema's order.
struct StructBuilder::Node {
  NodeId id = no_node;
  Value value{};
  std::string bytes{};  ///< what `value.data` points to
  std::vector<Node*> children{};

  [[nodiscard]] Value view() const noexcept {
    Value v = value;
    v.handle = this;
    v.size = children.size();
    return v;
  }
};

struct StructBuilder::State final : ValueSource {
  const Message* message = nullptr;
  int version = 0;
  std::deque<Node> nodes;  ///< never shrinks, so that handles stay valid
  Encoder encoder{*this};
  BuildError error;
  std::array<char, 512> error_text{};

  Value element(const Value& array, std::size_t n) const noexcept override { return child_of(array, n).view(); }
  ValueMember member(const Value& object, std::size_t n) const noexcept override {
    const Node& child = child_of(object, n);
    return {field(child.id).name, child.view()};
  }
  static const Node& child_of(const Value& v, std::size_t n) noexcept {
    return *static_cast<const Node*>(v.handle)->children[n];
  }

  template <class... Parts>
  BuildError describe(BuildCode code, const Parts&... parts) noexcept {
    Text text(error_text);
    (text << ... << parts);
    return {code, text.view()};
  }

  template <class... Parts>
  Node* fail(BuildCode code, NodeId where, const Parts&... parts) noexcept {
    std::array<char, 256> path{};
    FieldPlace place{.node = where};
    place.index.fill(FieldPlace::no_index);
    error = describe(code, where == message->root ? message->name : path_of(place, path), ": ", parts...);
    return nullptr;
  }

  void fill_struct(Node& node) {
    node.value = {.kind = Value::Kind::object};
    node.children.clear();
    const FieldList list(node.id);
    for (std::size_t i = 0; i < list.count; ++i) {
      Node& child = nodes.emplace_back(Node{.id = list.node[i]});
      set_default(child);
      node.children.push_back(&child);
    }
  }

  void set_default(Node& node) {
    node.value = default_value_of(field(node.id), version);
    if (node.value.kind == Value::Kind::object) fill_struct(node);
  }

  void assign(Node& node, const Value& value) {
    const Type type = field(node.id).type;
    if (value.kind != Value::Kind::null && !takes_kind(type, value.kind)) {
      fail(BuildCode::wrongType, node.id, "needs ", kind_in_words(kind_for(type)), ", not ", kind_in_words(value.kind));
      return;
    }
    node.bytes = text(value.data);
    node.children.clear();
    node.value = value;
    node.value.data = Value::of(node.bytes).data;
    // The encoder would read text in these fields as base64.
    if (value.kind == Value::Kind::string && (type == Type::bytes || type == Type::records))
      node.value.kind = Value::Kind::bytes;
  }

  Node& add_element(Node& array) {
    array.value = {.kind = Value::Kind::array};
    return *array.children.emplace_back(&nodes.emplace_back(Node{.id = array.id}));
  }

  /// Calls change(field), which returns the struct to go on with, if the field exists and has the shape `needed`.
  template <class F>
  Node* change_field(Node* parent, std::string_view name, std::optional<FieldShape> needed, F change) noexcept try {
    if (error) return nullptr;
    if (parent->value.kind != Value::Kind::object) return fail(BuildCode::badValue, parent->id, "was set to null");
    for (Node* child : parent->children) {
      const Field& f = field(child->id);
      if (f.name != name) continue;
      if (needed && shape_of(f) != needed) return fail(BuildCode::wrongType, child->id, how_to_fill(shape_of(f)));
      return change(*child);
    }
    std::string known;
    for (const Node* child : parent->children)
      if (const Field& f = field(child->id); f.versions.has(version)) (known += known.empty() ? "" : ", ") += f.name;
    return fail(BuildCode::unknownField, parent->id, "no field \"", name, "\"; it has ",
                known.empty() ? std::string_view("none") : std::string_view(known));
  } catch (const std::bad_alloc&) {
    error = describe(BuildCode::noMemory, "out of memory");
    return nullptr;
  }
};

StructBuilder StructBuilder::set(std::string_view name, const Value& value) noexcept {
  const auto needed = value.kind == Value::Kind::null ? std::nullopt : std::optional(FieldShape::value);
  return {state_, state_->change_field(node_, name, needed, [&](Node& node) {
            state_->assign(node, value);
            return node_;
          })};
}

StructBuilder StructBuilder::append(std::string_view name, const Value& value) noexcept {
  return {state_, state_->change_field(node_, name, FieldShape::value_array, [&](Node& array) {
            state_->assign(state_->add_element(array), value);
            return node_;
          })};
}

StructBuilder StructBuilder::add(std::string_view name) noexcept {
  return {state_, state_->change_field(node_, name, FieldShape::struct_array, [&](Node& array) {
            Node& element = state_->add_element(array);
            state_->fill_struct(element);
            return &element;
          })};
}

StructBuilder StructBuilder::clear(std::string_view name) noexcept {
  return {state_, state_->change_field(node_, name, std::nullopt, [&](Node& node) {
            const Field& f = field(node.id);
            if (!f.array) return state_->fail(BuildCode::wrongType, node.id, how_to_fill(shape_of(f)));
            node.value = {.kind = Value::Kind::array};
            node.children.clear();
            return node_;
          })};
}

StructBuilder StructBuilder::child(std::string_view name) noexcept {
  return {state_, state_->change_field(node_, name, FieldShape::structure, [&](Node& node) {
            if (node.value.kind == Value::Kind::null) state_->fill_struct(node);
            return &node;
          })};
}

MessageBuilder::MessageBuilder(std::string_view name, int version)
    : StructBuilder(nullptr, nullptr), owned_(std::make_unique<State>()) {
  State& s = *(state_ = owned_.get());
  s.message = find_message(name);
  s.version = version;
  if (!s.message) {
    s.error = s.describe(BuildCode::unknownMessage, "there is no message \"", name, "\"");
  } else if (const Versions known = s.message->versions; !known.has(version)) {
    s.fail(BuildCode::unknownVersion, s.message->root, "there is no version ", version, ", only ", known.lo, " to ",
           known.hi);
  } else {
    node_ = &s.nodes.emplace_back(Node{.id = s.message->root});
    s.fill_struct(*node_);
  }
}

MessageBuilder::MessageBuilder(MessageBuilder&&) noexcept = default;
MessageBuilder::~MessageBuilder() = default;

BuildError MessageBuilder::write_body(Writer& out) noexcept {
  State& s = *state_;
  if (s.error) return s.error;
  const EncodeError e = s.encoder.message(*s.message, s.version, node_->view(), out);
  if (!e) return {};
  if (e.code == EncodeError::Code::noMemory) return s.describe(BuildCode::noMemory, "out of memory");
  std::array<char, 256> path{}, reason{};
  return s.describe(BuildCode::badValue, path_of(e.place, path), ": ", message_of(e, reason));
}

BuildError MessageBuilder::write_frame(Writer& out, std::int32_t correlation_id,
                                       std::optional<std::string_view> client_id) noexcept {
  State& s = *state_;
  if (s.error) return s.error;
  const Message& m = *s.message;
  if (m.kind != Kind::request && m.kind != Kind::response)
    return s.describe(BuildCode::unknownMessage, m.name, ": is not a request or response: use write_body()");
  const std::size_t start = begin_frame(out);
  if (m.kind == Kind::request) {
    write_request_header(*find_api(m.api_key), s.version, correlation_id, client_id, out);
  } else {
    write_response_header(*find_api(m.api_key), s.version, correlation_id, out);
  }
  BuildError error = write_body(out);
  if (!error && !end_frame(out, start)) error = s.describe(BuildCode::badValue, m.name, ": is larger than 2 GiB");
  if (error) out.truncate(start);
  return error;
}

}  // namespace kparse
