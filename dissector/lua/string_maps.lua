-- SPDX-License-Identifier: GPL-2.0-or-later
-- Recognises the shapes in which applications send a map of strings, as string_map_shapes.cpp of libkparse does.
local bytes = require("bytes")
local json_members = require("json_members")
local string_maps = {}

local LONGEST_FIRST_NAME, LONGEST_VARINT = 63, 10
local TOKEN = "0-9A-Za-z._:%%+~*/@-"
local PAIR = ("^[=%s][%s]*=[%s]*$"):format(TOKEN, TOKEN, TOKEN)

-- Returns the number and the position after it, or nil.
local function avro_long(data, at)
  local value, scale = 0, 1.0
  for i = at + 1, math.min(at + LONGEST_VARINT, #data) do
    local part = data:byte(i)
    value, scale = value + part % 128 * scale, scale * 128
    if part < 128 then return value % 2 == 0 and value / 2 or -(value + 1) / 2, i end
  end
end

-- Returns the string and the position after it, or nil.
local function avro_string(data, at)
  local size, start = avro_long(data, at)
  if size and size >= 0 and start + size <= #data then return data:sub(start + 1, start + size), start + size end
end

-- It has at least two entries in its first block, and names that are text.
local function is_avro(data)
  local first, second = data:byte(1, 2)
  if #data < 6 or data:byte(-1) ~= 0 or first < 4 or first > 126 or first % 2 + second % 2 > 0 then return false end
  local count, at = avro_long(data, 0)
  while count and count ~= 0 do
    if count < 0 then at = select(2, avro_long(data, at)) end -- The size of the block.
    for _ = 1, math.min(math.abs(count), #data) do
      local name
      if at then name, at = avro_string(data, at) end
      if not name or name == "" or not bytes.is_printable(name) then return false end
      at = select(2, avro_string(data, at))
    end
    if not at then return false end
    count, at = avro_long(data, at)
  end
  return at == #data
end

-- As in a=1&b=2.
local function is_pairs(data)
  local equals = data:sub(1, LONGEST_FIRST_NAME + 1):find("=", 1, true)
  if not (equals and data:find("&", 1, true)) then return false end
  for pair in (data .. "&"):gmatch("([^&]*)&") do
    if not pair:find(PAIR) then return false end
  end
  return true
end

function string_maps.is_avro_or_pairs(data)
  return is_avro(data) or is_pairs(data)
end

function string_maps.is_json(data)
  local members = data:find("^{") and json_members.of(data) or {}
  for _, member in ipairs(members) do
    if member.value ~= "null" and not member.value:find('^"') then return false end
  end
  return #members > 0
end

return string_maps
