-- SPDX-License-Identifier: GPL-2.0-or-later
-- LZ4's frame format; see decompress.lua.
local bytes = require("bytes")
local byte, fail, little_endian = string.byte, bytes.fail, bytes.little_endian
local lz4 = {}

local HIGH_NIBBLES = {}
for token = 0, 255 do HIGH_NIBBLES[token] = math.floor(token / 16) end

-- Returns a length of at least 15, and the position after it.
local function long_length(data, at)
  local length = 15
  repeat
    local part = byte(data, at + 1) or bytes.fail_early()
    length, at = length + part, at + 1
  until part < 255
  return length, at
end

local function decode_block(data, at, stop, out)
  local literal, copy, token = out.literal, out.copy, byte(data, at + 1)
  while at < stop do
    local literals, length = HIGH_NIBBLES[token], token % 16
    at = at + 1
    if literals == 15 then literals, at = long_length(data, at) end
    if literals > 0 then at = literal(data, at, literals) end
    if at + 2 > stop then break end
    local low, high
    low, high, token = byte(data, at + 1, at + 3)
    at = at + 2
    if length == 15 then
      length, at = long_length(data, at)
      token = byte(data, at + 1)
    end
    copy(low + 256 * high, length + 4)
  end
  if at ~= stop then fail("An LZ4 block has the wrong length") end
end

function lz4.framing(data)
  return data:sub(1, 4) == "\4\34\77\24" and "lz4-frame" or nil
end

-- `visit` is also told whether the block is stored without compression. Of such a block, it gets a cut piece too.
function lz4.each_block(data, visit)
  local flags = little_endian(data, 4, 1)
  if not lz4.framing(data) then fail("The records lack LZ4's header") end
  local at, checksum_size = flags % 16 >= 8 and 15 or 7, flags % 32 >= 16 and 4 or 0
  while true do
    local header = little_endian(data, at, 4)
    local size, left = header % 2147483648, #data - at - 4
    if size == 0 then return end
    if size <= left or header ~= size then visit(at + 4, math.min(size, left), header ~= size) end
    at = at + 4 + size + checksum_size
  end
end

function lz4.decode(data, out)
  lz4.each_block(data, function(at, size, is_stored)
    if is_stored then out.literal(data, at, size) else decode_block(data, at, at + size, out) end
  end)
end

return lz4
