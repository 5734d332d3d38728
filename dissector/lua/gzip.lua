-- SPDX-License-Identifier: GPL-2.0-or-later
-- gzip (RFC 1951 and 1952); see decompress.lua.
local bytes = require("bytes")
local byte, floor, fail = string.byte, math.floor, bytes.fail
local gzip = {}

local MAGIC, HEADER_SIZE, TRAILER_SIZE, POWER = "\31\139\8", 10, 8, bytes.POWER
local LENGTH_ORDER = { 16, 17, 18, 0, 8, 7, 9, 6, 10, 5, 11, 4, 12, 3, 13, 2, 14, 1, 15 }

-- A canonical Huffman code: the number of symbols of each length, and the symbols in the order of their codes.
local function huffman(lengths, first, count)
  local code, by_length = { counts = {} }, {}
  for length = 0, 15 do by_length[length] = {} end
  for symbol = 0, count - 1 do table.insert(by_length[lengths[first + symbol] or 0], symbol) end
  for length = 1, 15 do
    code.counts[length] = #by_length[length]
    for _, symbol in ipairs(by_length[length]) do code[#code + 1] = symbol end
  end
  return code
end

local FIXED = {}
for symbol = 0, 317 do
  FIXED[symbol] = symbol < 144 and 8 or symbol < 256 and 9 or symbol < 280 and 7 or symbol < 288 and 8 or 5
end
local FIXED_LITERALS, FIXED_DISTANCES = huffman(FIXED, 0, 288), huffman(FIXED, 288, 30)

-- Returns the position after the stream.
local function inflate(data, at, out)
  local held, count = 0, 0
  local function bits(size)
    while count < size do
      at = at + 1
      held, count = held + (byte(data, at) or bytes.fail_early()) * POWER[count], count + 8
    end
    local value = held % POWER[size]
    held, count = floor(held / POWER[size]), count - size
    return value
  end

  local function symbol(code)
    local counts, value, index = code.counts, 0, 1
    for length = 1, 15 do
      if count == 0 then
        at = at + 1
        held, count = byte(data, at) or bytes.fail_early(), 8
      end
      local bit, codes = held % 2, counts[length]
      held, count, value = (held - bit) / 2, count - 1, value + bit
      if value < codes then return code[index + value] end
      value, index = (value - codes) * 2, index + codes
    end
    fail("The gzip data has an unknown code")
  end

  local function dynamic_codes()
    local literals = bits(5) + 257
    local distances, lengths = bits(5) + 1, {}
    for i = 1, bits(4) + 4 do lengths[LENGTH_ORDER[i]] = bits(3) end
    local code, known = huffman(lengths, 0, 19), 0
    while known < literals + distances do
      local found = symbol(code)
      local length = found < 16 and found or found == 16 and lengths[known - 1] or 0
      for _ = 1, found < 16 and 1 or found == 16 and 3 + bits(2) or found == 17 and 3 + bits(3) or 11 + bits(7) do
        lengths[known], known = length, known + 1
      end
    end
    return huffman(lengths, 0, literals), huffman(lengths, literals, distances)
  end

  -- The first 2 * `step` symbols are their own values. Then each `step` symbols have one more extra bit.
  local function with_extra_bits(found, step)
    local extra = floor(found / step) - 1
    return extra < 1 and found or (step + found % step) * POWER[extra] + bits(extra)
  end

  local function compressed_block(literals, distances)
    local put, copy = out.put, out.copy
    while true do
      local found = symbol(literals)
      if found == 256 then return end
      if found < 256 then
        put(found)
      else
        local length = found == 285 and 258 or with_extra_bits(found - 257, 4) + 3
        copy(with_extra_bits(symbol(distances), 2) + 1, length)
      end
    end
  end

  repeat
    local last, kind = bits(1), bits(2)
    if kind == 0 then
      held, count = 0, 0
      local size = bytes.little_endian(data, at, 2)
      if size + bytes.little_endian(data, at + 2, 2) ~= 65535 then fail("A stored gzip block has the wrong length") end
      out.literal(data, at + 4, math.min(size, #data - at - 4))
      at = at + 4 + size
    elseif kind == 1 then
      compressed_block(FIXED_LITERALS, FIXED_DISTANCES)
    elseif kind == 2 then
      compressed_block(dynamic_codes())
    else
      fail("The gzip data has an unknown kind of block")
    end
  until last == 1
  return at
end

-- Returns the position after the header of the member at `at`.
local function skip_header(data, at)
  local flags = bytes.little_endian(data, at + 3, 1)
  if data:sub(at + 1, at + 3) ~= MAGIC then fail("The records lack gzip's header") end
  at = at + HEADER_SIZE
  if flags % 8 >= 4 then at = at + 2 + bytes.little_endian(data, at, 2) end
  for _, text in ipairs({ 8, 16 }) do
    if flags % (2 * text) >= text then at = data:find("\0", at + 1, true) or #data end
  end
  return flags % 4 >= 2 and at + 2 or at
end

-- Calls visit() with the position and size of each member's deflate stream, after that has gone to `out`.
local function each_member(data, out, visit)
  local at = 0
  repeat
    local start = skip_header(data, at)
    at = inflate(data, start, out)
    if at > #data then bytes.fail_early() end
    visit(start, at - start)
    at = at + TRAILER_SIZE
  until data:sub(at + 1, at + 2) ~= "\31\139"
end

function gzip.framing(data)
  return data:sub(1, 2) == "\31\139" and "gzip" or nil
end

-- Returns the declared size of the content, if the data is certainly one member with a plain header.
function gzip.simple_size(data)
  local is_plain = #data > HEADER_SIZE + TRAILER_SIZE and data:sub(1, 4) == MAGIC .. "\0"
  return is_plain and not data:find(MAGIC, 2, true) and bytes.little_endian(data, #data - 4, 4)
end

local function ignore() end

function gzip.each_block(data, visit)
  if gzip.simple_size(data) then return visit(HEADER_SIZE, #data - HEADER_SIZE - TRAILER_SIZE) end
  each_member(data, { put = ignore, copy = ignore, literal = ignore }, visit)
end

function gzip.decode(data, out)
  local before = 0
  each_member(data, out, function(at, size)
    local declared = bytes.little_endian(data, at + size + 4, 4)
    if declared ~= out.size() - before then fail("The gzip data has the wrong size") end
    before = out.size()
  end)
end

return gzip
