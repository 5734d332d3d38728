-- SPDX-License-Identifier: GPL-2.0-or-later
-- The fields of Wireshark's own dissector, so that existing kafka.* filters work. The module legacy_table is generated
-- from dissector/fields/legacy_table.cpp, whose header explains its rows.
--
-- kafka.request.version is legacy.request_version. A row of the schema gets a list of `aliases`, each with its `field`,
-- its `type`, and the `first` and `last` versions in which it applies.
local fields = require("fields")
local names = require("legacy_names")
local legacy = { NULL = "[ Null ]" }

local rules = {}
for _, entry in ipairs(require("legacy_table")) do
  local name, field_type, label, places, mask = table.unpack(entry)
  local kind = field_type:sub(#"FT_" + 1)
  local short = name:sub(#"kafka." + 1):gsub("%.", "_")
  local is_hex = short:find("_crc$") or short:find("_authorized_ops$") and kind == "UINT32" or short:find("_tag$")
  local display = is_hex and base.HEX or kind == "ABSOLUTE_TIME" and base.UTC or nil
  legacy[short] = fields.register(name, label, kind, names[short], display, mask)
  for place, first, is_open in (places or ""):gmatch("([^ /]+)/?(%d*)(%+?)") do
    rules[place] = rules[place] or {}
    table.insert(rules[place], { field = legacy[short], type = kind, first = tonumber(first) or 0,
      last = is_open == "" and tonumber(first) or math.huge })
  end
end

-- These are expert items in the plugin, so its table lacks them.
for name, label in pairs({
  request_missing = "The request is not in this capture", unknown_api_key = "Unknown API key",
  unsupported_api_version = "Unknown version of the API", unknown_message_magic = "Unknown record format",
}) do
  legacy[name] = fields.register("kafka." .. name, label, "NONE")
end

local SCHEMA_TYPES = { STRING = "string", BYTES = "bytes", GUID = "uuid" }

local function fits(alias, row)
  if SCHEMA_TYPES[alias.type] then return SCHEMA_TYPES[alias.type] == row.type end
  return row.type == "bool" or row.type:find("int")
end

-- Wireshark's own dissector does not decode tagged fields.
local function add_aliases(rows, prefix)
  for _, row in ipairs(rows) do
    if not row.tag then
      local path = prefix .. "." .. row.name
      for _, alias in ipairs(rules[path] or rules[row.name] or rules["@" .. (row.mark or "")] or {}) do
        row.aliases = row.aliases or {}
        if fits(alias, row) then table.insert(row.aliases, alias) end
      end
      if row.fields then add_aliases(row.fields, path) end
    end
  end
end
fields.each_layout(add_aliases)

return legacy
