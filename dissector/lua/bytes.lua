-- SPDX-License-Identifier: GPL-2.0-or-later
-- Numbers and text in Lua strings. Positions count from 0, as in Wireshark.
-- Wireshark 4.0 has Lua 5.2, which lacks integers and bit operators, so everything is arithmetic.
local byte, floor = string.byte, math.floor
local bytes = {}

-- Ends the enclosing bytes.try(). `kind` is the name of an expert item, by default "malformed".
function bytes.fail(text, kind)
  error({ text = text, kind = kind }, 0)
end

-- In Lua 5.2, %d raises an error from 2^31 on where a long has 32 bits, as on Windows.
function bytes.fail_short(what, size, left)
  bytes.fail(("%s needs %.0f bytes, but %.0f are left"):format(what, size, left))
end

-- Returns what bytes.fail() was given, or nil. Any other error is a bug, and is raised again.
function bytes.try(action, ...)
  local ok, failure = pcall(action, ...)
  if ok then return nil end
  if type(failure) ~= "table" then error(failure, 0) end
  return failure
end

function bytes.int16(data, at)
  local a, b = byte(data, at + 1, at + 2)
  return (a < 128 and a or a - 256) * 256 + b
end

function bytes.int32(data, at)
  local a, b, c, d = byte(data, at + 1, at + 4)
  return (((a < 128 and a or a - 256) * 256 + b) * 256 + c) * 256 + d
end

function bytes.little_endian(data, at, size)
  if at + size > #data then bytes.fail("The compressed data ends early") end
  local value = 0
  for i = at + size, at + 1, -1 do value = value * 256 + byte(data, i) end
  return value
end

-- Returns an unsigned varint of up to 32 bits and the position after it, or nil if there is none before `stop`.
function bytes.uvarint(data, at, stop)
  local value, scale = 0, 1
  for i = at + 1, at + 5 do
    if i > stop then return nil end
    local b = byte(data, i)
    if b < 128 then return (value + b * scale) % 4294967296, i end
    value, scale = value + (b - 128) * scale, scale * 128
  end
end

local function is_utf8(data)
  for _, invalid in ipairs({ "\224[\128-\159]", "\237[\160-\191]", "\240[\128-\143]", "\244[\144-\191]" }) do
    if data:find(invalid) then return false end
  end
  local rest = data:gsub("[\194-\223][\128-\191]", " "):gsub("[\224-\239][\128-\191][\128-\191]", " ")
  return not rest:gsub("[\240-\244][\128-\191][\128-\191][\128-\191]", " "):find("[\128-\255]")
end

-- Text is valid UTF-8 without control characters, except for tabs and line breaks.
function bytes.is_text(data)
  if data:match("^[\t\n\r -~]*()") > #data then return true end
  return not (data:find("[\0-\8\11\12\14-\31\127]") or data:find("\194[\128-\159]")) and is_utf8(data)
end

-- For a string field, which must be UTF-8 and would end at a zero byte.
function bytes.clean(data)
  if data:match("^[\1-\127]*()") > #data then return data end
  return (data:gsub(is_utf8(data) and "\0" or "[\0\128-\255]", "\239\191\189"))
end

function bytes.plural(count, noun)
  return count .. " " .. noun .. (count == 1 and "" or "s")
end

-- For a label: text on one line and cut after `most` bytes, or else the size.
function bytes.shown(data, most)
  if not data then return "null" end
  if data == "" then return "(empty)" end
  local start = #data > most and data:sub(1, most):gsub("[\192-\255][\128-\191]*$", "") or data
  if not bytes.is_text(start) then return bytes.plural(#data, "byte") end
  return start:gsub("[\t\n\r]", { ["\t"] = "\\t", ["\n"] = "\\n", ["\r"] = "\\r" }) .. (#start < #data and "…" or "")
end

function bytes.hex(data)
  return Struct.tohex(data, true)
end

-- As Kafka prints it: base64 for URLs, without padding.
function bytes.uuid(data)
  local digits = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_"
  local text = (data .. "\0\0"):gsub("...", function(three)
    local a, b, c = byte(three, 1, 3)
    local w, x, y, z = floor(a / 4) + 1, a % 4 * 16 + floor(b / 16) + 1, b % 16 * 4 + floor(c / 64) + 1, c % 64 + 1
    return digits:sub(w, w) .. digits:sub(x, x) .. digits:sub(y, y) .. digits:sub(z, z)
  end)
  return text:sub(1, 22)
end

return bytes
