// SPDX-License-Identifier: GPL-2.0-or-later
#include "header_fields.h"

#include <algorithm>
#include <map>
#include <string>

#include "header_field_names.h"
#include "listed_header_fields.h"
#include "no_memory.h"
#include "protocol.h"
#include "record_text.h"
#include "text_table.h"

namespace kparse::dissector {
namespace {

TextTable header_table;

/// One allocation, which Wireshark frees once no tree refers to the field. It frees the field's strings too.
struct HeaderField {
  hf_register_info info;
  int id;
};

using HeaderFields = std::map<std::string, HeaderField*, std::less<>>;
HeaderFields& header_fields() {
  static auto& by_header = *new HeaderFields;
  return by_header;
}

void register_header_field(const TextTable::Row& row, bool may_rename) {
  if (!row.first || !*row.first || header_fields().contains(row.first)) return;
  const std::string prefix(chosen_header_prefix);
  std::string name = prefix + field_suffix(row.first);
  while (proto_registrar_get_byname(name.c_str())) name += '_';
  if (!may_rename && name != prefix + row.first) return;
  HeaderField*& field = header_fields()[row.first];
  field = g_new0(HeaderField, 1);
  field->id = -1;
  field->info = {&field->id,
                 {g_utf8_make_valid(row.first, -1), g_strdup(name.c_str()), FT_STRING, BASE_NONE, nullptr, 0,
                  g_strdup(row.second && *row.second ? row.second : "A record header"), HFILL}};
  proto_register_field_array(proto_kparse, &field->info, 1);
}

void update_header_fields() {
  for (const auto& [header, field] : header_fields()) {
    proto_deregister_field(proto_kparse, field->id);
    proto_add_deregistered_data(field);
  }
  header_fields().clear();
  // A header whose name is valid keeps it, whatever the order of the rows.
  for (const bool may_rename : {false, true})
    for (const TextTable::Row& row : header_table.rows()) register_header_field(row, may_rename);
  for (const std::string_view header : listed_headers_in(saved_filters(), chosen_header_prefix)) {
    std::string name(header);
    register_header_field({name.data(), nullptr}, false);
  }
}

TableFlag check_header_row(void* row, char** error) noexcept {
  char* const name = static_cast<TextTable::Row*>(row)->first;
  *error = name && *g_strstrip(name) ? nullptr : g_strdup("the header's name is empty");
  return *error == nullptr;
}

}  // namespace

void register_header_fields(module_t* module) {
  header_table.register_in(
      module, {.preference = "header_fields",
               .file = "kparse_header_fields",
               .table = {"Record header fields", "Each row makes a field kparse.header.NAME for columns and filters."},
               .first = {"Header Name", "As in the records; letter case matters"},
               .second = {"Description", "May be empty"},
               .flags = UAT_AFFECTS_DISSECTION | UAT_AFFECTS_FIELDS,
               .check = check_header_row,
               .changed = guarded<update_header_fields>});
  guarded<update_header_fields, void>();
}

bool header_fields_asked_for() {
  return std::any_of(header_fields().begin(), header_fields().end(),
                     [](const auto& entry) { return asked_for(entry.second->id); });
}

void add_header_field(const ItemWriter& out, std::string_view name, Bytes value, int at, int size) {
  const auto found = header_fields().find(name);
  if (found == header_fields().end() || !out.wants(found->second->id)) return;
  const int id = found->second->id;
  proto_item* const item = value.data()
                               ? out.text(id, at, size, text_or_hex(value, out.pinfo))
                               : proto_tree_add_string_format_value(out.tree, id, out.tvb, at, 0, "", "(null)");
  // Other headers can be made a column by their own row.
  fits_field_name(name) ? hidden(item) : generated(item);
}

}  // namespace kparse::dissector
