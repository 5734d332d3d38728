// SPDX-License-Identifier: MIT
#include "serde/avro_schema.h"

#include <array>
#include <map>
#include <set>
#include <utility>

#include "serde/avro_logical.h"
#include "serde/json_document.h"

namespace kparse::serde {
namespace {

using AvroKind = AvroType::Kind;

/// In the order of AvroType::Kind.
constexpr std::array<std::string_view, 8> avro_primitives = {"null",  "boolean", "int",   "long",
                                                             "float", "double",  "bytes", "string"};
constexpr std::size_t longest_avro_name = 1024;

[[noreturn]] void invalid_avro(std::string detail) { fail(ValueProblem::bad_schema, std::move(detail)); }

std::string qualified(std::string_view name, std::string_view space) {
  if (name.starts_with('.')) return std::string(name.substr(1));
  if (space.empty() || name.find('.') != std::string_view::npos) return std::string(name);
  return std::string(space) + '.' + std::string(name);
}

std::string full_name_of(const Json& definition, std::string_view enclosing) {
  const Json* const space = member_of(definition, "namespace");
  return qualified(string_member(definition, "name"),
                   space != nullptr && space->IsString() ? string_of(space) : enclosing);
}

std::string json_string(std::string_view text) {
  JsonWriter out;
  (void)out.string(text);
  if (!out.ok()) throw_no_memory();
  return std::string(out.view());
}

class AvroParser {
 public:
  AvroParser(Imports& imports, std::deque<AvroType>& types) : imports_(imports), types_(types) {}

  const AvroType& parse(const SchemaText& schema) {
    parsed_.insert(&schema);
    if (parsed_.size() > limits::references)
      invalid_avro("it refers to more than " + std::to_string(limits::references) + " schemas");
    const SchemaText* const outer = std::exchange(text_, &schema);
    for (const Reference& reference : schema.references) {
      if (const SchemaText* const found = imports_.find_reference(schema, reference)) {
        include(*found);
      } else {
        missing_.emplace(reference.name, &reference);
      }
    }
    JsonDocument document;
    if (std::string wrong = parse_json(schema.text, document); !wrong.empty()) invalid_avro(std::move(wrong));
    const AvroType& root = type(document, "");
    text_ = outer;
    return root;
  }

 private:
  void include(const SchemaText& schema) {
    if (!parsed_.contains(&schema)) (void)parse(schema);
  }

  const AvroType& type(const Json& json, const std::string& space) {
    // A union inside each level of a value doubles the depth.
    if (++depth_ > 2 * limits::depth) invalid_avro("it is nested too deeply");
    const AvroType& result = json.IsString()  ? named(string_of(&json), space)
                             : json.IsArray() ? choice(json, space)
                                              : object(json, space);
    --depth_;
    return result;
  }

  AvroType* primitive(std::string_view name) {
    for (std::size_t i = 0; i < avro_primitives.size(); ++i)
      if (name == avro_primitives[i]) return &types_.emplace_back(AvroType{static_cast<AvroKind>(i)});
    return nullptr;
  }

  const AvroType& named(std::string_view name, const std::string& space) {
    if (const auto shared = primitives_.find(name); shared != primitives_.end()) return *shared->second;
    if (const AvroType* const simple = primitive(name)) return *primitives_.emplace(name, simple).first->second;
    const std::array<std::string, 2> names = {qualified(name, space), std::string(name)};
    for (const std::string& full : names)
      if (const auto found = named_.find(full); found != named_.end()) return *found->second;
    for (const std::string& full : names) {
      if (const SchemaText* const file = imports_.find_file(*text_, full)) include(*file);
      if (const auto found = named_.find(full); found != named_.end()) return *found->second;
    }
    if (missing_.empty()) invalid_avro("the type " + clipped(names[0]) + " is not defined");
    const Reference& reference = *(missing_.contains(names[0]) ? missing_.find(names[0]) : missing_.begin())->second;
    invalid_avro("the type " + clipped(names[0]) + " needs " + reference.target() + ", which is missing");
  }

  const AvroType& choice(const Json& json, const std::string& space) {
    AvroType& result = types_.emplace_back(AvroType{AvroKind::choice});
    for (const Json& branch : json.GetArray()) {
      result.children.push_back(&type(branch, space));
      if (result.children.back()->kind == AvroKind::choice) invalid_avro("a union contains a union");
    }
    const auto is_value = [](const AvroType* branch) { return branch->kind != AvroKind::null; };
    if (std::ranges::count_if(result.children, is_value) > 1) result.readable = AvroType::Logical::named_branches;
    return result;
  }

  static const Json& required(const Json& json, const char* name, std::string_view owner) {
    const Json* const value = member_of(json, name);
    if (value == nullptr) invalid_avro(clipped(owner) + " has no \"" + name + "\"");
    return *value;
  }

  static Json::ConstArray required_list(const Json& json, const char* name, std::string_view owner) {
    const Json& value = required(json, name, owner);
    if (!value.IsArray()) invalid_avro("\"" + std::string(name) + "\" of " + clipped(owner) + " is not a list");
    return value.GetArray();
  }

  AvroType& define(AvroKind kind, const Json& json, const std::string& space) {
    AvroType& result = types_.emplace_back(AvroType{.kind = kind, .name = full_name_of(json, space)});
    if (string_member(json, "name").empty()) invalid_avro("a record, enum or fixed has no name");
    if (result.name.size() > longest_avro_name) invalid_avro("the name " + clipped(result.name) + " is too long");
    // Schemas that refer to each other may each contain the same type.
    named_[result.name] = &result;
    return result;
  }

  const AvroType& record(const Json& json, const std::string& space) {
    AvroType& result = define(AvroKind::record, json, space);
    const std::size_t dot = result.name.rfind('.');
    const std::string inner_space = dot == std::string::npos ? "" : result.name.substr(0, dot);
    std::set<std::string_view> names;
    for (const Json& field : required_list(json, "fields", result.name)) {
      const std::string_view name = string_member(field, "name");
      if (name.empty()) invalid_avro("a field of " + clipped(result.name) + " has no name");
      if (!names.insert(name).second) invalid_avro(clipped(result.name) + " has two fields named " + clipped(name));
      result.labels.push_back(json_string(name));
      result.children.push_back(&type(required(field, "type", "the field " + clipped(name)), inner_space));
    }
    if (result.name == debezium_decimal && result.children.size() == 2 && result.children[0]->kind == AvroKind::int32 &&
        result.children[1]->kind == AvroKind::bytes)
      result.readable = AvroType::Logical::variable_decimal;
    return result;
  }

  const AvroType& object(const Json& json, const std::string& space) {
    const Json& kind = required(json, "type", "a type");
    if (!kind.IsString()) return type(kind, space);
    const std::string_view name = string_of(&kind);
    if (name == "record" || name == "error") return record(json, space);
    if (name == "array" || name == "map") {
      const bool array = name == "array";
      AvroType& result = types_.emplace_back(AvroType{array ? AvroKind::array : AvroKind::map});
      result.children.push_back(&type(required(json, array ? "items" : "values", array ? "an array" : "a map"), space));
      return result;
    }
    if (name == "enum") {
      AvroType& result = define(AvroKind::enumeration, json, space);
      for (const Json& symbol : required_list(json, "symbols", result.name)) {
        if (!symbol.IsString()) invalid_avro("a symbol of " + clipped(result.name) + " is not a string");
        result.labels.push_back(json_string(string_of(&symbol)));
      }
      return result;
    }
    AvroType* const result = name == "fixed" ? &define(AvroKind::fixed, json, space) : primitive(name);
    if (result == nullptr) return named(name, space);
    if (result->kind == AvroKind::fixed) {
      const std::int64_t size = integer_member(json, "size", -1);
      if (size < 0) invalid_avro(clipped(result->name) + " has no valid \"size\"");
      result->size = static_cast<std::size_t>(size);
    }
    set_logical_type(*result, string_member(json, "logicalType"), integer_member(json, "precision", 0),
                     integer_member(json, "scale", 0));
    const bool integer = result->kind == AvroKind::int32 || result->kind == AvroKind::int64;
    if (integer && result->logical == AvroType::Logical::none && result->readable == AvroType::Logical::none)
      result->readable = connect_time(string_member(json, "connect.name"));
    return *result;
  }

  Imports& imports_;
  std::deque<AvroType>& types_;
  std::map<std::string, const AvroType*, std::less<>> named_, primitives_;
  std::map<std::string, const Reference*> missing_;
  std::set<const SchemaText*> parsed_;
  const SchemaText* text_ = nullptr;
  int depth_ = 0;
};

/// False if it is too large or too deep. Named types are written once, but may be chained to any depth.
bool write_canonical(const AvroType& type, std::set<std::string_view>& written, int depth, std::string& out) {
  if (depth > 10 * limits::depth || out.size() > 4 * limits::schema_bytes) return false;
  const bool named = !type.name.empty();
  if (type.kind <= AvroKind::string || (named && !written.insert(type.name).second)) {
    out += json_string(avro_branch_name(type));
    return true;
  }
  if (named) out += R"({"name":)" + json_string(type.name);
  if (type.kind == AvroKind::fixed) out += R"(,"type":"fixed","size":)" + std::to_string(type.size);
  if (type.kind == AvroKind::enumeration) out += R"(,"type":"enum","symbols":[)";
  if (type.kind == AvroKind::record) out += R"(,"type":"record","fields":[)";
  if (type.kind == AvroKind::array) out += R"({"type":"array","items":)";
  if (type.kind == AvroKind::map) out += R"({"type":"map","values":)";
  if (type.kind == AvroKind::choice) out += '[';
  for (std::size_t i = 0; i < std::max(type.labels.size(), type.children.size()); ++i) {
    if (i > 0) out += ',';
    if (type.kind == AvroKind::enumeration) out += type.labels[i];
    if (type.kind == AvroKind::record) out += R"({"name":)" + type.labels[i] + R"(,"type":)";
    if (i < type.children.size() && !write_canonical(*type.children[i], written, depth + 1, out)) return false;
    if (type.kind == AvroKind::record) out += '}';
  }
  const bool has_list = type.kind == AvroKind::enumeration || type.kind == AvroKind::record;
  out += type.kind == AvroKind::choice ? "]" : has_list ? "]}" : "}";
  return true;
}

}  // namespace

std::string_view avro_branch_name(const AvroType& type) noexcept {
  if (type.kind <= AvroKind::string) return avro_primitives[static_cast<std::size_t>(type.kind)];
  return type.kind == AvroKind::array ? "array" : type.kind == AvroKind::map ? "map" : std::string_view(type.name);
}

std::optional<std::uint64_t> avro_fingerprint(const AvroType& root) {
  constexpr std::uint64_t polynomial = 0xc15d213aa4d7a795;
  std::string canonical;
  std::set<std::string_view> written;
  if (!write_canonical(root, written, 0, canonical)) return std::nullopt;
  std::uint64_t sum = polynomial;
  for (const char byte : canonical) {
    sum ^= static_cast<std::uint8_t>(byte);
    for (int bit = 0; bit < 8; ++bit) sum = sum >> 1 ^ ((sum & 1) != 0 ? polynomial : 0);
  }
  return sum;
}

const AvroType& parse_avro_schema(const SchemaText& schema, Imports& imports, std::deque<AvroType>& types) {
  return AvroParser(imports, types).parse(schema);
}

std::vector<std::string> avro_type_names(std::string_view text) {
  JsonDocument document;
  std::vector<std::string> names;
  if (!parse_json(text, document).empty()) return names;
  const auto add = [&names](const Json& json) {
    if (!string_member(json, "name").empty()) names.push_back(full_name_of(json, ""));
  };
  add(document);
  if (document.IsArray())
    for (const Json& json : document.GetArray()) add(json);
  return names;
}

}  // namespace kparse::serde
