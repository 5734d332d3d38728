-- SPDX-License-Identifier: GPL-2.0-or-later
-- Numbers and text in Lua strings. Positions count from 0, as in Wireshark.
-- Wireshark 4.0 has Lua 5.2, which lacks integers and bit operators, so everything is arithmetic.
local byte, floor = string.byte, math.floor
local bytes = { POWER = { [0] = 1 } }

-- The operator ^ gives a float in later versions of Lua.
for i = 1, 40 do bytes.POWER[i] = bytes.POWER[i - 1] * 2 end

-- Ends the enclosing bytes.try(). `kind` is the name of an expert item, by default "malformed", and `alias` that of a
-- kafka.* field.
function bytes.fail(text, kind, alias)
  error({ text = text, kind = kind, alias = alias }, 0)
end

-- For compressed data. It is no mistake if the capture has cut the batch.
function bytes.fail_early(text)
  error({ text = text or "The compressed data ends early", is_early = true, alias = "pdu_length_mismatch" }, 0)
end

-- In Lua 5.2, %d raises an error from 2^31 on where a long has 32 bits, as on Windows.
function bytes.fail_short(what, size, left, alias)
  bytes.fail(("%s needs %.0f bytes, but %.0f are left"):format(what, size, left), nil, alias or "pdu_length_mismatch")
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

-- In Lua 5.2 it is exact up to 2^53.
function bytes.int64(data, at)
  return bytes.int32(data, at) * 4294967296 + bytes.int32(data, at + 4) % 4294967296
end

function bytes.little_endian(data, at, size)
  if at + size > #data then bytes.fail_early() end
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

-- Returns `convert` with a small cache, for the names and ids that recur in every message.
function bytes.cached(convert)
  local known, count = {}, 0
  return function(data)
    local result = known[data]
    if result then return result end
    result = convert(data)
    if #data > 256 then return result end
    if count == 10000 then known, count = {}, 0 end
    known[data], count = result, count + 1
    return result
  end
end

local function is_utf8(data)
  if data:match("^[\0-\127]*()") > #data then return true end
  for _, invalid in ipairs({ "\224[\128-\159]", "\237[\160-\191]", "\240[\128-\143]", "\244[\144-\191]" }) do
    if data:find(invalid) then return false end
  end
  local rest = data:gsub("[\194-\223][\128-\191]", " "):gsub("[\224-\239][\128-\191][\128-\191]", " ")
  return not rest:gsub("[\240-\244][\128-\191][\128-\191][\128-\191]", " "):find("[\128-\255]")
end
bytes.is_utf8 = is_utf8

-- Text is valid UTF-8 without control characters, except for tabs and line breaks.
function bytes.is_text(data)
  if data:match("^[\t\n\r -~]*()") > #data then return true end
  return not (data:find("[\0-\8\11\12\14-\31\127]") or data:find("\194[\128-\159]")) and is_utf8(data)
end

-- The same without tabs and line breaks.
function bytes.is_printable(data)
  return not data:find("[\t\n\r]") and bytes.is_text(data)
end

local REPLACEMENT = "\239\191\189"

-- `run` is a byte above 127 with the continuation bytes after it. The start of a cut character counts as one.
local function repaired(run)
  local lead = byte(run)
  local size = lead >= 240 and 4 or lead >= 224 and 3 or 2
  if not is_utf8((run .. "\128\128\128"):sub(1, size)) then return REPLACEMENT:rep(#run) end
  return #run < size and REPLACEMENT or run:sub(1, size) .. REPLACEMENT:rep(#run - size)
end

function bytes.as_utf8(data)
  return is_utf8(data) and data or (data:gsub("[\128-\255][\128-\191]*", repaired))
end

local function picture_of(control)
  return "\226\144" .. string.char(128 + math.min(byte(control), 33))
end

-- For a string field: text with nothing that a terminal obeys but tabs and line breaks. Other control characters of
-- ASCII become their pictures, such as U+241B for ESC. Those of C1 and invalid UTF-8 become U+FFFD.
bytes.clean = bytes.cached(function(data)
  if data:match("^[ -~]*()") > #data then return data end
  return (bytes.as_utf8(data):gsub("[\0-\8\11\12\14-\31\127]", picture_of):gsub("\194[\128-\159]", REPLACEMENT))
end)

local ESCAPES = { ["\t"] = "\\t", ["\n"] = "\\n", ["\r"] = "\\r" }

-- Puts text on one line.
function bytes.escaped(text)
  return (text:gsub("[\t\n\r]", ESCAPES))
end

function bytes.plural(count, noun)
  return count .. " " .. noun .. (count == 1 and "" or "s")
end

-- Up to `most` bytes, which do not end inside a character.
function bytes.first_characters(text, most)
  return (text:sub(1, most):gsub("[\192-\255][\128-\191]*$", ""))
end

-- For a label: text on one line and cut after `most` bytes, or else the size.
function bytes.shown(data, most)
  if not data then return "null" end
  if data == "" then return "(empty)" end
  local start = #data > most and bytes.first_characters(data, most) or data
  if not bytes.is_text(start) then return bytes.plural(#data, "byte") end
  return bytes.escaped(start) .. (#start < #data and "…" or "")
end

-- The same for a key or a value, whose text must not pass for null or for no bytes.
function bytes.summary(data, most)
  return (data == "null" or data == "(empty)") and '"' .. data .. '"' or bytes.shown(data, most)
end

-- The same, but with the digits of a binary one.
function bytes.label(data, most)
  if not data or bytes.is_text(data) then return bytes.summary(data, most) end
  return "0x" .. Struct.tohex(data:sub(1, floor(most / 2)), true) .. (2 * #data > most and "…" or "") .. " (binary)"
end

function bytes.name_label(name)
  return name == "" and "" or bytes.shown(bytes.clean(name), 100)
end

-- With a short prefix, it fits Wireshark's labels of 240 bytes.
function bytes.header_label(name, value)
  local start = bytes.name_label(name) .. ": "
  return start .. bytes.label(value, math.max(210 - #start, 20))
end

function bytes.text_or_hex(data)
  return bytes.is_text(data) and data or Struct.tohex(data, true)
end

local DIGITS = {}
for i, digit in ("ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/"):gmatch("()(.)") do
  DIGITS[i - 1] = digit
end
bytes.BASE64_DIGITS = DIGITS

local function base64_of_three(three)
  local a, b, c = byte(three, 1, 3)
  return DIGITS[floor(a / 4)] .. DIGITS[a % 4 * 16 + floor(b / 16)] .. DIGITS[b % 16 * 4 + floor(c / 64)]
    .. DIGITS[c % 64]
end

function bytes.base64(data)
  local padding = -#data % 3
  local text = (data .. ("\0"):rep(padding)):gsub("...", base64_of_three)
  return text:sub(1, #text - padding) .. ("="):rep(padding)
end

-- As Kafka prints it: base64 for URLs, without padding.
bytes.uuid = bytes.cached(function(data)
  return (bytes.base64(data):sub(1, 22):gsub("[+/]", { ["+"] = "-", ["/"] = "_" }))
end)

return bytes
