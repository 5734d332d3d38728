-- SPDX-License-Identifier: GPL-2.0-or-later
-- The headers that are fields of their own. Lua can make fields only while it loads, before the preferences are read,
-- so they come from the file in which the native plugin keeps its table.
local fields = require("fields")

local FILE = "kparse_header_fields"

local function read_names(path, names)
  local file = io.open(path, "rb")
  if not file then return names end
  for line in (file:read("*a") or ""):gsub("^\239\187\191", ""):gmatch("[^\r\n]+") do
    local name = line:match('^%s*"([^"]*)"') or line:match("^%s*([^#]-)%s*$") or ""
    name = name:gsub("\\x(%x%x)", function(digits) return string.char(tonumber(digits, 16)) end)
    if name ~= "" then names[#names + 1] = name end
  end
  file:close()
  return names
end

local function save_names(text)
  local file, why = io.open(Dir.personal_config_path(FILE), "wb")
  if not file then return report_failure("The header fields cannot be saved: " .. why) end
  for name in text:gmatch("[^, ]+") do
    file:write('"', name:gsub('["\\]', function(c) return ("\\x%02x"):format(c:byte()) end), '",""\n')
  end
  file:close()
  reload_lua_plugins()
end

local names = read_names(Dir.personal_config_path(FILE), {})
if gui_enabled() then
  local saved = { table.unpack(names) }
  register_menu("Kafka Header Fields", function()
    local offered = { table.unpack(saved) }
    for _, name in ipairs(fields.seen_headers) do
      if not fields.headers[name] then offered[#offered + 1] = name end
    end
    local value = table.concat(offered, ", ")
    new_dialog("Kafka Header Fields", save_names, { name = "Header names, separated by commas", value = value })
  end, MENU_TOOLS_UNSORTED)
end

-- Lua is not told which profile is in use.
local profiles = Dir.personal_config_path("profiles")
if Dir.exists(profiles) then
  for profile in Dir.open(profiles) do read_names(profiles .. "/" .. profile .. "/" .. FILE, names) end
end
for _, name in ipairs(names) do fields.add_header(name) end
