-- SPDX-License-Identifier: GPL-2.0-or-later
-- For each member of libkparse's enum Carrier whose headers have a format, a function that says whether a header's
-- value and name have it, as value_fits() in recognise.cpp does.
local bytes = require("bytes")
local header_conventions = {}

local MOST_MESSAGE_INDEXES = 16
local TRACEPARENT = "^(" .. ("[0-9a-f]"):rep(2) .. ")%-([0-9a-f]+)%-([0-9a-f]+)%-[0-9a-f][0-9a-f](.?)"

local function is_hex(text, shortest, longest)
  return text and #text >= shortest and #text <= (longest or shortest) and not text:find("%X")
end

local function is_decimal(text)
  return #text <= 20 and text:find("^%d+$")
end

-- Returns `count` parts, of which the missing ones are empty, and then the rest.
local function split(text, separator, count)
  if count == 0 then return text end
  local first, last = text:find(separator, 1, true)
  return text:sub(1, first and first - 1), split(last and text:sub(last + 1) or "", separator, count - 1)
end

function header_conventions.traceparent(value)
  local version, trace, span, following = value:match(TRACEPARENT)
  if not version or version == "ff" or #trace ~= 32 or #span ~= 16 then return false end
  return trace:find("[^0]") and span:find("[^0]") and (following == "" or following == "-" and version ~= "00")
end

local function is_b3_trace_id(text)
  return is_hex(text, 16) or is_hex(text, 32)
end

function header_conventions.b3(value, name)
  if #name > 2 then return is_b3_trace_id(value) end
  if value:find("^[01d]$") then return true end
  local trace, span, flags, parent, rest = split(value, "-", 4)
  if rest ~= "" or value:sub(-1) == "-" or not flags:find("^[01d]?$") then return false end
  return is_b3_trace_id(trace) and is_hex(span, 16) and (parent == "" or is_hex(parent, 16))
end

function header_conventions.jaeger(value)
  local trace, span, parent, flags = split(value, value:match(":") or value:match("%%3A") or "%3a", 3)
  return is_hex(trace, 1, 32) and is_hex(span, 1, 16) and is_hex(parent, 1, 16) and is_hex(flags, 1, 2)
end

function header_conventions.skywalking(value)
  local span = value:match("^[01]%-[^-]+%-[^-]+%-([^-]+)%-[^-]+%-[^-]*%-[^-]*%-[^-]+%-?$")
  return span and is_decimal(span)
end

header_conventions.datadog = is_decimal

function header_conventions.elastic(value)
  local is_binary = #value == 29 and value:find("^\0\0") and value:byte(19) == 1 and value:byte(28) == 2
  return is_binary or header_conventions.traceparent(value)
end

function header_conventions.xray(value)
  return value:find("^Root=") or value:find("^Self=") or value:find("^Parent=")
end

function header_conventions.cloudevents(value)
  return value ~= ""
end

-- An id or a GUID, and perhaps Protobuf's message indexes, which are zigzag varints after their count.
function header_conventions.schema_header(value, name)
  if name:lower():find("^apicurio%..") then return true end
  local start = value:byte() == 0 and 5 or value:byte() == 1 and 17
  if not start or #value <= start then return #value == start end
  local doubled_count, at = bytes.uvarint(value, start, #value)
  if not at or doubled_count % 2 == 1 or doubled_count > 2 * MOST_MESSAGE_INDEXES then return false end
  for _ = 1, doubled_count / 2 do
    local doubled_index, after = bytes.uvarint(value, at, #value)
    if not after or doubled_index % 2 == 1 then return false end
    at = after
  end
  return at == #value
end

function header_conventions.large_message(value)
  if #value ~= ({ [0] = 25, 29, 29 })[value:byte()] then return false end
  return bytes.int32(value, 17) >= 0 and bytes.int32(value, 17) < bytes.int32(value, 21)
end

return header_conventions
