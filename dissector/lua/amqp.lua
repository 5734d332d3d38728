-- SPDX-License-Identifier: GPL-2.0-or-later
-- Reads a header's value in the encoding of AMQP 1.0, which Azure Event Hubs uses, as amqp_value.cpp of libkparse does.
local bytes = require("bytes")
local header_values = require("header_values")
local byte, floor = string.byte, math.floor
local amqp = {}

-- The upper half of a format code gives the width of the value, or of its length from 0xa0 on.
local WIDTHS = {}
for code = 0x40, 0xbf do WIDTHS[code] = ({ 0, 1, 2, 4, 8, 16, 1, 4 })[floor(code / 16) - 3] end
local DESCRIBED = 0
local TEXTS = { [0xa1] = "string", [0xb1] = "string", [0xa3] = "symbol", [0xb3] = "symbol" }
local DECIMAL_BIAS, MOST_DECIMALS = 6176, 34
-- .NET counts ticks of 100 ns from the year 1.
local TICKS_PER_MS, MS_BEFORE_1970 = 10000, 62135596800000

local function character(data)
  local point = bytes.int32(data, 0)
  if point < 0 or point > 0x10ffff or (point >= 0xd800 and point <= 0xdfff) then return nil end
  local more, rest = point >= 0x10000 and 3 or point >= 0x800 and 2 or point >= 0x80 and 1 or 0, ""
  for _ = 1, more do point, rest = floor(point / 64), string.char(0x80 + point % 64) .. rest end
  return string.char(({ 0, 0xc0, 0xe0, 0xf0 })[more + 1] + point) .. rest
end

-- A sign, 14 bits of exponent and a binary coefficient of 113 bits.
local function decimal(data)
  local high = byte(data) % 128
  if high >= 0x60 then return nil end -- Infinity, NaN, or a coefficient that is out of range.
  local exponent = high * 128 + floor(byte(data, 2) / 2) - DECIMAL_BIAS
  local decimals = exponent < 0 and exponent >= -MOST_DECIMALS and -exponent or 0
  local coefficient, digits = { byte(data, 2) % 2, byte(data, 3, 16) }, ""
  while #digits <= decimals or math.max(table.unpack(coefficient)) > 0 do
    local remainder = 0
    for i, part in ipairs(coefficient) do
      coefficient[i], remainder = floor((remainder * 256 + part) / 10), (remainder * 256 + part) % 10
    end
    digits = remainder .. digits
  end
  if decimals > 0 then digits = digits:sub(1, -decimals - 1) .. "." .. digits:sub(-decimals) end
  return (byte(data) < 128 and "" or "-") .. digits .. (exponent == -decimals and "" or "e" .. exponent)
end

local READERS = {}
for read, codes in pairs({
  [function() return "null" end] = { 0x40 },
  [function() return "true" end] = { 0x41 },
  [function() return "false" end] = { 0x42 },
  [header_values.boolean_byte] = { 0x56 },
  [header_values.of_unsigned] = { 0x43, 0x44, 0x50, 0x52, 0x53, 0x60, 0x70, 0x80 },
  [header_values.of_signed] = { 0x51, 0x54, 0x55, 0x61, 0x71, 0x81 },
  [header_values.of_float] = { 0x72, 0x82 },
  [character] = { 0x73 },
  [header_values.epoch_ms] = { 0x83 },
  [decimal] = { 0x94 },
  [header_values.of_uuid] = { 0x98 },
  [header_values.of_text] = { 0xa0, 0xa1, 0xa3, 0xb0, 0xb1, 0xb3 },
}) do
  for _, code in ipairs(codes) do READERS[code] = read end
end

-- Returns the code of the item at `at`, and the start and the end of its content, which may be past the data.
local function item_at(data, at)
  local code = byte(data, at + 1)
  local width = WIDTHS[code]
  if not width or at + 1 + width > #data then return nil end
  if code < 0xa0 then return code, at + 1, at + 1 + width end
  local size = width == 1 and byte(data, at + 2) or bytes.int32(data, at + 1) % 4294967296
  return code, at + 1 + width, at + 1 + width + size
end

-- Returns the same as the functions of header_values.lua, or nil unless the bytes are exactly one value.
function amqp.read(data)
  local at, descriptor = 0, nil
  if byte(data) == DESCRIBED then
    local code, start, stop = item_at(data, 1)
    if TEXTS[code] ~= "symbol" or stop > #data then return nil end
    at, descriptor = stop, data:sub(start + 1, stop)
  end
  local code, start, stop = item_at(data, at)
  if stop ~= #data or not READERS[code] then return nil end
  local text, integer, is_time = READERS[code](data:sub(start + 1))
  if integer and not is_time and descriptor == "com.microsoft:datetime-offset" then
    return header_values.of_time(integer / TICKS_PER_MS - MS_BEFORE_1970)
  end
  return text, integer, is_time
end

-- Returns the text if the bytes are a string or symbol that is printable and not empty.
function amqp.text_in(data)
  local code, start, stop = item_at(data, 0)
  local text = TEXTS[code] and stop == #data and start < stop and data:sub(start + 1)
  return text and bytes.is_printable(text) and text
end

return amqp
