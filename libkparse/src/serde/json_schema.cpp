// SPDX-License-Identifier: MIT
// Values of a JSON Schema. Only keywords that mean the same in every draft are checked, and a value passes wherever the
// check cannot tell, so a mismatch is certain.
// The keywords are type, enum, const, minimum, maximum, required, properties, additionalProperties, items, allOf,
// anyOf, oneOf (checked like anyOf), and a $ref within the schema.
#include <algorithm>
#include <cmath>

#include "serde/json_document.h"
#include "serde/schema.h"

namespace kparse::serde {
namespace {

std::string_view json_type_of(const Json& value) noexcept {
  if (value.IsNull()) return "null";
  if (value.IsBool()) return "boolean";
  if (value.IsString()) return "string";
  if (value.IsNumber()) return std::trunc(value.GetDouble()) == value.GetDouble() ? "integer" : "number";
  return value.IsArray() ? "array" : "object";
}

bool is_json_type(const Json& name, const Json& value) noexcept {
  const std::string_view wanted = string_of(&name), actual = json_type_of(value);
  return wanted == actual || (wanted == "number" && actual == "integer") || wanted == "any" || !name.IsString();
}

/// Arrays and objects count as equal.
bool may_be_equal(const Json& a, const Json& b) noexcept {
  if (a.IsNumber() && b.IsNumber()) return a.GetDouble() == b.GetDouble();
  return a.GetType() == b.GetType() && string_of(&a) == string_of(&b);
}

class JsonCheck {
 public:
  JsonCheck(const Json& root, std::size_t values) : root_(root), steps_left_(100'000 + 200 * std::int64_t(values)) {}

  /// What is wrong, or "".
  std::string problem(const Json& schema, const Json& value, const std::string& path, int depth) {
    if (!schema.IsObject() || depth > 4 * limits::depth || !spend(schema.MemberCount())) return "";
    // An id that is more than a fragment changes what the references inside it mean.
    const std::string_view id = string_member(schema, member_of(schema, "$id") != nullptr ? "$id" : "id");
    if (&schema != &root_ && !id.empty() && !id.starts_with('#') && !rebased_) {
      rebased_ = true;
      std::string wrong = problem(schema, value, path, depth);
      rebased_ = false;
      return wrong;
    }
    if (const Json* const reference = member_of(schema, "$ref")) {
      if (rebased_) return "";
      const Json* const target = resolve(string_of(reference));
      return target != nullptr ? problem(*target, value, path, depth + 1) : "";
    }
    if (value.IsNull() && member_of(schema, "nullable") != nullptr) return "";
    if (std::string wrong = own_problem(schema, value); !wrong.empty())
      return (path.empty() ? "the document" : clipped(path)) + " " + wrong;
    if (std::string wrong = inner_problem(schema, value, path, depth); !wrong.empty()) return wrong;
    return combined_problem(schema, value, path, depth);
  }

 private:
  bool spend(std::size_t steps) noexcept { return (steps_left_ -= 1 + static_cast<std::int64_t>(steps)) > 0; }

  /// Follows "#/definitions/Name". Other references are not followed.
  const Json* resolve(std::string_view pointer) {
    if (!pointer.starts_with('#') || pointer.find_first_of("~%") != std::string_view::npos) return nullptr;
    const Json* at = &root_;
    for (pointer.remove_prefix(1); at != nullptr && pointer.starts_with('/');) {
      const std::string_view name = pointer.substr(1, pointer.find('/', 1) - 1);
      at = at->IsObject() && spend(at->MemberCount()) ? member_of(*at, name) : nullptr;
      pointer.remove_prefix(name.size() + 1);
    }
    return pointer.empty() ? at : nullptr;
  }

  template <class Test>
  bool any_in(const Json& list, const Test& test) {
    return !list.IsArray() || !spend(list.Size()) || std::any_of(list.Begin(), list.End(), test);
  }

  std::string own_problem(const Json& schema, const Json& value) {
    if (const Json* const type = member_of(schema, "type")) {
      const auto fits = [&](const Json& name) { return is_json_type(name, value); };
      if (!(type->IsArray() ? any_in(*type, fits) : fits(*type)))
        return "has the type " + std::string(json_type_of(value)) +
               (type->IsString() ? ", not " + clipped(string_of(type)) : ", which is not allowed");
    }
    const auto equals = [&](const Json& other) { return may_be_equal(other, value); };
    const Json *const allowed = member_of(schema, "enum"), *const constant = member_of(schema, "const");
    if ((allowed != nullptr && !any_in(*allowed, equals)) || (constant != nullptr && !equals(*constant)))
      return "has none of the allowed values";
    if (value.IsNumber()) {
      const Json *const least = member_of(schema, "minimum"), *const most = member_of(schema, "maximum");
      if (least != nullptr && least->IsNumber() && value.GetDouble() < least->GetDouble())
        return "is below its minimum";
      if (most != nullptr && most->IsNumber() && value.GetDouble() > most->GetDouble()) return "is above its maximum";
    }
    const Json* const required = member_of(schema, "required");
    if (!value.IsObject() || required == nullptr || !required->IsArray()) return "";
    for (const Json& name : required->GetArray())
      if (name.IsString() && spend(value.MemberCount()) && member_of(value, string_of(&name)) == nullptr)
        return "lacks the required property " + clipped(string_of(&name));
    return "";
  }

  std::string inner_problem(const Json& schema, const Json& value, const std::string& path, int depth) {
    const Json* const items = member_of(schema, "items");
    if (value.IsArray() && items != nullptr && member_of(schema, "prefixItems") == nullptr) {
      for (const Json& item : value.GetArray())
        if (std::string wrong = problem(*items, item, path + "[]", depth + 1); !wrong.empty()) return wrong;
    }
    if (!value.IsObject()) return "";
    const Json* const properties = member_of(schema, "properties");
    const Json* const others =
        member_of(schema, "patternProperties") == nullptr ? member_of(schema, "additionalProperties") : nullptr;
    for (rapidjson::SizeType i = 0; i < value.MemberCount(); ++i) {
      if (!spend(properties != nullptr && properties->IsObject() ? properties->MemberCount() : 0)) break;
      const Json::Member& member = value.MemberBegin()[i];
      const Json* inner = properties != nullptr ? member_of(*properties, string_of(&member.name)) : nullptr;
      if (inner == nullptr) inner = others;
      if (inner == nullptr) continue;
      const std::string inner_path = clipped(path) + (path.empty() ? "" : ".") + clipped(string_of(&member.name));
      if (inner->IsFalse()) return "the property " + inner_path + " is not allowed";
      if (std::string wrong = problem(*inner, member.value, inner_path, depth + 1); !wrong.empty()) return wrong;
    }
    return "";
  }

  std::string combined_problem(const Json& schema, const Json& value, const std::string& path, int depth) {
    std::string wrong;
    const auto fits = [&](const Json& option) { return (wrong = problem(option, value, path, depth + 1)).empty(); };
    const Json* const all = member_of(schema, "allOf");
    if (all != nullptr && all->IsArray() && spend(all->Size()) && !std::all_of(all->Begin(), all->End(), fits))
      return wrong;
    for (const char* const keyword : {"anyOf", "oneOf"})
      if (const Json* const options = member_of(schema, keyword); options != nullptr && !any_in(*options, fits))
        return wrong;
    return "";
  }

  const Json& root_;
  std::int64_t steps_left_;
  bool rebased_ = false;
};

class JsonSchema final : public CompiledSchema {
 public:
  explicit JsonSchema(const std::string& text) {
    if (std::string wrong = parse_json(text, schema_); !wrong.empty()) fail(ValueProblem::bad_schema, std::move(wrong));
    if (!schema_.IsObject() && !schema_.IsBool()) fail(ValueProblem::bad_schema, "it is not a JSON object");
  }

  [[nodiscard]] std::string_view type() const noexcept override { return "JSON"; }

  void decode(const Payload& payload, JsonWriter& out, Outcome& outcome) override {
    outcome.name = string_member(schema_, "title");
    const std::size_t values = copy_json(text(payload.bytes), out);
    JsonDocument value;
    if (!parse_json(text(payload.bytes), value).empty()) return;
    outcome.detail = JsonCheck(schema_, values).problem(schema_, value, "", 0);
    if (!outcome.detail.empty()) outcome.problem = ValueProblem::mismatch;
  }

 private:
  JsonDocument schema_;
};

}  // namespace

std::unique_ptr<CompiledSchema> compile_json_schema(const SchemaText& schema) {
  return std::make_unique<JsonSchema>(schema.text);
}

}  // namespace kparse::serde
