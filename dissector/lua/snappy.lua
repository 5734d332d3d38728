-- SPDX-License-Identifier: GPL-2.0-or-later
-- Snappy, as one block or in the framing of xerial's Java library; see decompress.lua.
local bytes = require("bytes")
local byte, floor, fail, little_endian = string.byte, math.floor, bytes.fail, bytes.little_endian
local snappy = {}

local XERIAL, XERIAL_HEADER_SIZE = "\130SNAPPY\0", 16

local function decode_block(data, out)
  local size, at = bytes.uvarint(data, 0, #data)
  local stop = out.size() + (size or fail("The snappy data has no size"))
  while at < #data do
    local tag = byte(data, at + 1)
    local kind, number = tag % 4, floor(tag / 4)
    if kind == 0 then
      local extra = number < 60 and 0 or number - 59
      at = out.literal(data, at + 1 + extra, (extra > 0 and little_endian(data, at + 1, extra) or number) + 1)
    elseif kind == 1 then
      out.copy(floor(number / 8) * 256 + little_endian(data, at + 1, 1), number % 8 + 4)
      at = at + 2
    else
      out.copy(little_endian(data, at + 1, 2 * kind - 2), number + 1)
      at = at + 2 * kind - 1
    end
  end
  if out.size() ~= stop then fail("The snappy data has the wrong size") end
end

function snappy.framing(data)
  return data:sub(1, 8) == XERIAL and "xerial" or "raw"
end

-- `visit_header`, if given, gets the position of each xerial header.
function snappy.each_block(data, visit, visit_header)
  if snappy.framing(data) == "raw" then return visit(0, #data) end
  local at = 0
  while at < #data do
    local is_header = data:sub(at + 1, at + 8) == XERIAL
    if at + (is_header and XERIAL_HEADER_SIZE or 4) > #data then bytes.fail_early() end
    if is_header then
      if visit_header then visit_header(at) end
      -- snappy-java accepts any version only in the first header.
      if at > 0 and bytes.int32(data, at + 8) < 1 then fail("A later xerial header has a version below 1") end
      at = at + XERIAL_HEADER_SIZE
    else
      local size = bytes.int32(data, at)
      if size < 0 or at + 4 + size > #data then bytes.fail_early("A xerial block has the wrong length") end
      visit(at + 4, size)
      at = at + 4 + size
    end
  end
end

function snappy.decode(data, out, is_cut)
  if is_cut and snappy.framing(data) == "raw" then return end
  snappy.each_block(data, function(at, size) decode_block(data:sub(at + 1, at + size), out) end)
end

return snappy
