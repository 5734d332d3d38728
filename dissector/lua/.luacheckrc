-- SPDX-License-Identifier: GPL-2.0-or-later
std = "lua52"
read_globals = {
  "base", "bit", "ByteArray", "DESEGMENT_ONE_MORE_SEGMENT", "Dir", "Dissector", "DissectorTable", "expert", "Field",
  "ftypes", "get_preference", "gui_enabled", "Int64", "MENU_TOOLS_UNSORTED", "new_dialog", "NSTime", "Pref", "Proto",
  "ProtoExpert", "ProtoField", "register_menu", "register_postdissector", "reload_lua_plugins", "report_failure",
  "Struct", "UInt64",
}
