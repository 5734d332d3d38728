// SPDX-License-Identifier: GPL-2.0-or-later
#include "decoded_values.h"

#include <algorithm>
#include <array>
#include <memory>
#include <string>

#include <wsutil/report_message.h>

#include "experts.h"
#include "fields.h"
#include "no_memory.h"
#include "payload_tree.h"
#ifdef KPARSE_HAS_SERDE
#include "kparse/serde.h"
#endif

namespace kparse::dissector {
namespace {

struct DecodedFields {
  int schema = -1, json = -1, field = -1;
};
std::array<DecodedFields, 2> decoded_fields;  ///< By RecordPart.

std::unique_ptr<ValueDecoder>& current_decoder() {
  static auto& decoder = *new std::unique_ptr<ValueDecoder>;  // Never destroyed, like all that packets are shown from.
  return decoder;
}

/// Returns what the user has to know, or "".
std::string open_schema_folder([[maybe_unused]] const std::string& folder) {
#ifdef KPARSE_HAS_SERDE
  auto decoder = std::make_unique<serde::SchemaDecoder>();
  std::string warnings;
  decoder->set_warning_handler(
      [&warnings](std::string_view message) { warnings.append(warnings.empty() ? "" : "\n").append(message); });
  if (const std::string wrong = decoder->add_folder(folder); !wrong.empty()) return folder + ": " + wrong;
  decoder->set_warning_handler({});  // Problems with records are expert items.
  current_decoder() = std::move(decoder);
  return warnings;
#else
  return "this build of the plugin cannot decode values, so the schema folder is not used";
#endif
}

}  // namespace

void register_decoded_fields(int proto) {
  const auto row = [](int& id, const char* name, const char* filter, const char* help) {
    return hf_register_info{&id, {name, filter, FT_STRING, BASE_NONE, nullptr, 0, help, HFILL}};
  };
  auto& [key, value] = decoded_fields;
  static std::array rows = {
      row(key.schema, "Schema", "kparse.record.key.schema", "Name of the key's Avro type or Protobuf message"),
      row(key.json, "Decoded Key", "kparse.record.key.json", "The decoded key as JSON"),
      row(key.field, "Field", "kparse.record.key.field", "\"path: value\" for each field of the decoded key"),
      row(value.schema, "Schema", "kparse.record.value.schema", "Name of the value's Avro type or Protobuf message"),
      row(value.json, "Decoded Value", "kparse.record.value.json", "The decoded value as JSON"),
      row(value.field, "Field", "kparse.record.value.field",
          "\"path: value\" for each field of a decoded or JSON value")};
  proto_register_field_array(proto, rows.data(), static_cast<int>(rows.size()));
}

void load_schemas(const char* folder) try {
  current_decoder().reset();
  if (folder == nullptr || *folder == '\0') return;
  // Preferences are applied often, and the same complaint should not come each time.
  static std::string& reported = *new std::string;
  const std::string problems = open_schema_folder(folder);
  if (!problems.empty() && problems != reported) report_failure("kparse: %s", problems.c_str());
  reported = problems;
} catch (const std::bad_alloc&) {
  note_no_memory();
}

ValueDecoder* value_decoder() noexcept { return current_decoder().get(); }

bool decoded_values_asked_for() {
  return value_decoder() != nullptr && (experts_wanted() || std::ranges::any_of(decoded_fields, [](const auto& f) {
                                          return asked_for(f.schema) || asked_for(f.json) || asked_for(f.field);
                                        }));
}

void add_decoded_items(const ItemWriter& out, proto_item* item, RecordPart part, const DecodedValue& value, int at,
                       int size) {
  if (!value.decoded() && !value.failed()) return;
  const DecodedFields& ids = decoded_fields[static_cast<std::size_t>(part)];
  const ItemWriter inside = out.below(item, subtrees.payload);
  if (!value.type.empty()) generated(inside.text(ids.schema, at, size, value.name.empty() ? value.type : value.name));
  if (value.problem != ValueProblem::none) {
    proto_tree_add_expert_format(
        inside.tree, out.pinfo,
        value.problem == ValueProblem::mismatch ? &experts.schema_mismatch : &experts.not_decoded, out.tvb, at, size,
        "The %s %s", name_of(part).data(), text_for_item(value.message, out.pinfo));
  }
  if (!value.decoded()) return;
  inside.twin_text(ids.json, at, size, value.json);
  add_json_fields(ids.field, out.tvb, at, size, value.json, out.pinfo, inside.tree);
}

void add_member_items(const ItemWriter& out, proto_item* item, Bytes json, int at) {
  add_json_fields(decoded_fields[static_cast<std::size_t>(RecordPart::value)].field, out.tvb, at,
                  static_cast<int>(json.size()), text(json), out.pinfo, out.below(item, subtrees.value).tree, true);
}

}  // namespace kparse::dissector
