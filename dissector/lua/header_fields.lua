-- SPDX-License-Identifier: GPL-2.0-or-later
-- The headers that are fields of their own. Lua can make fields only while it loads, before the preferences are read.
-- So they are the common ones, those that a saved column or filter names, and those of the file in which the native
-- plugin keeps its table.
local bytes = require("bytes")
local fields = require("fields")
local records = require("records")
local settings = require("settings")

local FILE = "kparse_header_fields"
-- As in the plugin's header_field_names.h.
local COMMON = { "traceparent", "tracestate", "baggage", "b3", "X-B3-TraceId", "uber-trace-id", "x-datadog-trace-id",
  "ce_id", "ce_type", "ce_source", "content-type", "contentType", "__TypeId__", "kafka_correlationId", "correlationId" }
local FILES_WITH_FILTERS = { "preferences", "colorfilters", "coloring_rules.jsonc", "dfilter_buttons", "dfilters",
  "dfilter_macros", "dmacros", "io_graphs", "recent_common" }
local MOST_MENTIONED = 1000
local QUESTION = "Header names, separated by commas. OK reloads Lua, which discards an unsaved Decode As"

local function contents(path)
  local file = io.open(path, "rb")
  local text = file and file:read("*a")
  if file then file:close() end
  return text or ""
end

local function escaped(name, special)
  return (name:gsub(special, function(c) return ("\\x%02x"):format(c:byte()) end))
end

local function unescaped(name)
  return (name:gsub("\\x(%x%x)", function(digits) return string.char(tonumber(digits, 16)) end))
end

local function read_names(path, names)
  for line in contents(path):gsub("^\239\187\191", ""):gmatch("[^\r\n]+") do
    local name = unescaped(line:match('^%s*"([^"]*)"') or line:match("^%s*([^#]-)%s*$") or "")
    if name ~= "" then names[#names + 1] = name end
  end
  return names
end

local function save_names(text)
  local file, why = io.open(Dir.personal_config_path(FILE), "wb")
  if not file then return report_failure("The header fields cannot be saved: " .. why) end
  for typed in text:gmatch("[^,%s][^,]*") do
    file:write('"', escaped(unescaped(typed:match("^.*%S")), '[%c"\\]'), '",""\n')
  end
  file:close()
  reload_lua_plugins()
end

local function open_dialog(saved)
  local offered, is_offered = {}, {}
  for _, names in ipairs({ saved, records.header_names }) do
    for _, name in ipairs(names) do
      if not is_offered[name] and name ~= "" and bytes.is_utf8(name) then
        is_offered[name], offered[#offered + 1] = true, escaped(escaped(escaped(name, "[%c,\\]"), "^ "), " $")
      end
    end
  end
  new_dialog("Kafka Header Fields", save_names, { name = QUESTION, value = table.concat(offered, ", ") })
end

local names = read_names(Dir.personal_config_path(FILE), {})
if gui_enabled() then
  local saved = { table.unpack(names) }
  register_menu("Kafka Header Fields", function() open_dialog(saved) end, MENU_TOOLS_UNSORTED)
end

-- Lua is not told which profile is in use.
local folders, profiles = { Dir.personal_config_path("") }, Dir.personal_config_path("profiles")
if Dir.exists(profiles) then
  for profile in Dir.open(profiles) do
    folders[#folders + 1] = profiles .. "/" .. profile
    read_names(folders[#folders] .. "/" .. FILE, names)
  end
end
local filters = { settings.command_line }
for _, folder in ipairs(folders) do
  for _, file in ipairs(FILES_WITH_FILTERS) do filters[#filters + 1] = contents(folder .. "/" .. file) end
end

-- A header whose name is valid keeps it, whatever the order of the names.
for _, may_rename in ipairs({ false, true }) do
  for _, name in ipairs(names) do fields.add_header(name, may_rename) end
end
for _, name in ipairs(COMMON) do fields.add_listed_header(name) end
for kind, name in table.concat(filters, "\n"):gmatch("kparse%.([list.]*)header%.([A-Za-z0-9_.-]+)") do
  if #fields.of_listed_headers > MOST_MENTIONED + #names then break end
  if kind == "" then fields.add_header(name) elseif kind == "list." then fields.add_listed_header(name) end
end
