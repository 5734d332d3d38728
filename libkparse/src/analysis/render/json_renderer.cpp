// SPDX-License-Identifier: MIT
#include "analysis/render/json_renderer.h"

#include <array>
#include <cstdint>
#include <variant>

#include "analysis/render/human.h"
#include "kparse/analysis/render.h"
#include "kparse/version.h"

namespace kparse::analysis {
namespace {

bool is_list(Nesting nesting) noexcept { return nesting == Nesting::list || nesting == Nesting::stream; }

struct ValueWriter {
  JsonWriter& json;
  FieldType type;

  void operator()(std::monostate /*null*/) const { json.null(); }
  void operator()(bool value) const { json.boolean(value); }
  void operator()(std::uint64_t value) const { json.unsigned_integer(value); }
  void operator()(double value) const { json.float64(value); }
  void operator()(std::int64_t value) const {
    if (type != FieldType::time) return json.integer(value);
    std::array<char, rfc3339_size> text{};
    json.string(rfc3339(value, text));
  }
  void operator()(std::string_view value) const {
    if (type == FieldType::json) return json.raw(value);
    if (type == FieldType::binary)
      return json.base64({reinterpret_cast<const std::uint8_t*>(value.data()), value.size()});
    json.string(value);
  }
};

}  // namespace

// JSON (Common members): A document has `schemaVersion`, and the program's version in `kparse`. `kparse decode` omits
// both members, and `kparse headers` without a capture omits the second. Lines of ndjson have no schema version, but
// `kparse --version --format json` gives it. The same packets give the same JSON whether they are in one file or
// several, apart from file names, packet numbers and `.inputs`.
void JsonRenderer::begin_document() {
  begin({}, Nesting::object);
  field({"schemaVersion", FieldType::integer, std::int64_t{schema_version}});
  field({"kparse", FieldType::text, std::string_view(KPARSE_VERSION_STRING)});
}

void JsonRenderer::write_out() {
  if (!json_.ok()) throw_no_memory();
  out_.write(json_.view());
  json_.clear();
}

void JsonRenderer::begin_value(std::string_view name) {
  if (open_.empty() || open_.back() == Nesting::list) return;
  if (open_.back() == Nesting::object) return json_.key(name);
  if (open_.back() == Nesting::map) return json_.escaped_key(name);
  if (!json_.view().ends_with('[')) json_.append(",\n");
  write_out();
}

void JsonRenderer::field(const ResultField& field) {
  begin_value(field.name);
  std::visit(ValueWriter{json_, field.type}, field.value);
}

void JsonRenderer::begin(std::string_view name, Nesting nesting) {
  begin_value(name);
  open_.push_back(nesting);
  is_list(nesting) ? json_.begin_array() : json_.begin_object();
}

void JsonRenderer::end(Nesting nesting) {
  is_list(nesting) ? json_.end_array() : json_.end_object();
  open_.pop_back();
  if (!open_.empty()) return;
  json_.newline();
  write_out();
}

}  // namespace kparse::analysis
