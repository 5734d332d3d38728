// SPDX-License-Identifier: GPL-2.0-or-later
#include "typed_header_items.h"

#include <algorithm>
#include <array>
#include <string>
#include <vector>

#include <wsutil/report_message.h>

#include "fields.h"
#include "header_fields.h"
#include "listed_header_fields.h"
#include "preferences.h"
#include "record_text.h"

namespace kparse::dissector {
namespace {

int decoded_pair_id = -1, decoded_header_id = -1, header_number_id = -1, header_mismatch_id = -1;

HeaderTypes& loaded_header_types() {
  static auto& types = *new HeaderTypes;
  return types;
}

}  // namespace

void register_typed_header_fields(module_t* module, int proto) {
  static std::array<hf_register_info, 4> rows{{
      {&decoded_pair_id,
       {"Decoded Header", "kparse.record.header.decoded", FT_STRING, BASE_NONE, nullptr, 0,
        "A header with a type, as \"name: decoded value\"", HFILL}},
      {&decoded_header_id,
       {"Decoded Value", "kparse.record.header.value.decoded", FT_STRING, BASE_NONE, nullptr, 0,
        "Value of a header with a type, as text", HFILL}},
      {&header_number_id,
       {"Number", "kparse.record.header.value.number", FT_INT64, BASE_DEC, nullptr, 0,
        "Value of a header that is an integer, or a time in milliseconds", HFILL}},
      {&header_mismatch_id,
       {"Not of Type", "kparse.record.header.value.notOfType", FT_STRING, BASE_NONE, nullptr, 0,
        "The type from the preferences, which the header's value does not have", HFILL}},
  }};
  proto_register_field_array(proto, rows.data(), static_cast<int>(rows.size()));
  prefs_register_string_preference(module, "header_types", "Types of headers",
                                   "NAME=TYPE, separated by commas, such as retries=int32. * and ? are wildcards.",
                                   &preferences.header_types);
}

void load_header_types() {
  static auto& loaded = *new std::string;
  const std::string_view list = preferences.header_types != nullptr ? preferences.header_types : "";
  if (list == loaded) return;
  std::vector<std::string> assignments;
  for (std::size_t at = 0; (at = list.find_first_not_of(", \t", at)) != std::string_view::npos;) {
    const std::string_view one = list.substr(at, list.find(',', at) - at);
    at += one.size();
    assignments.emplace_back(one.substr(0, one.find_last_not_of(" \t") + 1));
    if (const std::string wrong = HeaderTypes::check(assignments.back()); !wrong.empty())
      report_failure("kparse.header_types: %s", wrong.c_str());
  }
  loaded_header_types() = HeaderTypes(assignments);
  loaded = list;
}

const HeaderTypes& header_types() { return loaded_header_types(); }

TypedHeader type_of_lone_header(const RecordHeader& header) {
  const Record without_headers{};
  return TypedHeaders(without_headers, &header_types()).read(header);
}

proto_item* add_header_row(const ItemWriter& out, const RecordHeader& header, std::string_view label, Bytes readable,
                           int at, int size) {
  const ItemWriter content = out.for_content(), filters = out.for_filters();
  const int own = content.all ? make_listed_header_field(header.name) : find_listed_header_field(header.name);
  const bool is_pair = own < 0;
  const auto pair = [&] { return header_pair({label, readable}, out.pinfo); };
  proto_item* row = nullptr;
  if (const int field = is_pair ? fields.list.header : own; content.wants(field))
    row = content.text(field, at, size, is_pair ? pair() : text_or_hex(readable, out.pinfo));
  for (const int twin : {fields.record.short_header, is_pair ? -1 : fields.list.header})
    if (asked_for(twin)) filters.twin_text(twin, at, size, pair());
  if (!content.all) return row;
  TextLine line;
  line.put("Header ");
  line.put_escaped(text_to_copy(label, out.pinfo), ITEM_LABEL_LENGTH);
  line.put(": ");
  put_content(line, readable, out.pinfo);
  proto_item_set_text(row, "%s", line.text());
  return row;
}

int typed_header_fields_asked_for() {
  const std::array ids{decoded_pair_id, decoded_header_id, header_number_id, header_mismatch_id};
  return static_cast<int>(std::ranges::count_if(ids, asked_for));
}

void add_typed_header_items(const ItemWriter& out, const RecordHeader& header, const TypedHeader& typed, int at) {
  const int size = static_cast<int>(header.value.size());
  if (!typed.value) {
    if (typed.user_type != nullptr) generated(out.text(header_mismatch_id, at, size, typed.user_type->name));
    return;
  }
  const Bytes value = typed.value->bytes();
  const bool differs = text(value) != text(header.value);
  const std::string_view shown = text_or_hex(value, out.pinfo);
  out.twin_text(decoded_header_id, at, size, shown);
  if (typed.value->has_integer()) out.unseen(header_number_id, at, size, typed.value->integer());
  if (out.wants_twin(decoded_pair_id))
    out.twin_text(decoded_pair_id, at, size, header_pair({header.name, value}, out.pinfo));
  if (differs) add_header_field(out, header.name, value, at, size);
}

}  // namespace kparse::dissector
