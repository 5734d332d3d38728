// SPDX-License-Identifier: GPL-2.0-or-later
#include "text_table.h"

namespace kparse::dissector {
namespace {

// NOLINTBEGIN: Wireshark's macros.
UAT_CSTRING_CB_DEF(text_row, first, TextTable::Row)
UAT_CSTRING_CB_DEF(text_row, second, TextTable::Row)
// NOLINTEND

void* copy_text_row(void* to, const void* from, std::size_t) noexcept {
  const auto& row = *static_cast<const TextTable::Row*>(from);
  *static_cast<TextTable::Row*>(to) = {g_strdup(row.first), g_strdup(row.second)};
  return to;
}

void free_text_row(void* row) noexcept {
  g_free(static_cast<TextTable::Row*>(row)->first);
  g_free(static_cast<TextTable::Row*>(row)->second);
}

}  // namespace

void TextTable::register_in(module_t* module, const Description& d) {
  columns_ = {{UAT_FLD_CSTRING(text_row, first, d.first.title, d.first.help),
               UAT_FLD_CSTRING(text_row, second, d.second.title, d.second.help), UAT_END_FIELDS}};
  columns_[0].name = d.first.title;  // For error messages.
  columns_[1].name = d.second.title;
  uat_t* const table = uat_new(d.table.title, sizeof(Row), d.file, TRUE, static_cast<void*>(&rows_), &count_, d.flags,
                               nullptr, copy_text_row, d.check, free_text_row, d.changed, d.changed, columns_.data());
  prefs_register_uat_preference(module, d.preference, d.table.title, d.table.help, table);
}

}  // namespace kparse::dissector
