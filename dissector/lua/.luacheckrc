-- SPDX-License-Identifier: GPL-2.0-or-later
std = "lua52"
read_globals = {
  "base", "bit", "ByteArray", "DESEGMENT_ONE_MORE_SEGMENT", "Dir", "Dissector", "DissectorTable", "expert", "Field",
  "frametype", "ftypes", "get_filter", "get_preference", "gui_enabled", "Int64", "Listener", "MENU_PACKET_STAT_UNSORTED",
  "MENU_STAT_UNSORTED", "MENU_TOOLS_UNSORTED", "new_dialog", "NSTime", "Pref", "Proto", "ProtoExpert", "ProtoField",
  "register_menu", "register_postdissector", "register_stat_cmd_arg", "reload_lua_plugins", "report_failure",
  "retap_packets", "Struct", "TextWindow", "TvbRange", "UInt64", "all_field_infos", "register_packet_menu",
}
