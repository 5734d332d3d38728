-- SPDX-License-Identifier: GPL-2.0-or-later
-- Finds the credentials in a record's key or value, as value_credentials.cpp of libkparse does. Positions count from 1.
local bytes = require("bytes")
local credentials = require("credentials")
local json_members = require("json_members")
local byte, find, sub = string.byte, string.find, string.sub

-- By their first byte, the sizes of the prefixes of Confluent's ids, Apicurio's ids, Confluent's GUIDs, and Glue.
local SCHEMA_PREFIXES = { [0] = { 5, 9 }, [1] = { 17 }, [3] = { 18 } }
local value_credentials = {}
local WRAPPER = '{"headers":'

-- `json` begins at `at`. Its quotation marks stay, so that the value keeps its layout.
local function search_header(name, json, at, found)
  local is_string = #json >= 2 and sub(json, 1, 1) == '"' and sub(json, -1) == '"'
  if is_string and credentials.is_secret_header(name, sub(json, 2, -2)) then found(at + 1, at + #json - 2) end
end

-- Only JSON counts, because the other formats are binary.
local function size_of_schema_prefix(value)
  local sizes = SCHEMA_PREFIXES[byte(value) or -1]
  for i = 1, sizes and #sizes or 0 do
    if find(value, "^[{[]", sizes[i] + 1) then return sizes[i] end
  end
  return 0
end

-- After 0xff and a count, each header has a name and a JSON value, with lengths of one and four bytes. Returns the
-- size of all that.
local function search_spring_headers(value, found)
  local at = 2
  for _ = 1, byte(value, 2) or 0 do
    local start = at + 1 + (byte(value, at + 1) or 0) + 4
    local size = start <= #value and bytes.int32(value, start - 4) or -1
    if size < 0 or start + size > #value then return #value end
    search_header(sub(value, at + 2, start - 4), sub(value, start + 1, start + size), start + 1, found)
    at = start + size
  end
  return at
end

-- The attributes of a structured CloudEvent, and the first member of {"headers":{...},...}.
local function search_json_headers(json, found)
  local start = find(json, '"specversion"', 1, true) and 0 or sub(json, 1, #WRAPPER) == WRAPPER and #WRAPPER
  if not start then return end
  for _, member in ipairs(json_members.after(json, start)) do
    if member.name ~= "data" then search_header(member.name, member.value, member.at, found) end
  end
end

local function has_sign_of_certain_form(text)
  return find(text, "://", 1, true) or find(text, ":\\", 1, true) or find(text, "KEY-", 1, true)
    or find(text, "jdbc:", 1, true)
end

local function stars(count)
  return ("*"):rep(count)
end

-- Returns the value with "*" for each byte of a credential, or nil if it has none. `key` may be nil. Only text counts:
-- in a binary format, nothing shows where a URL ends and the next field begins.
function value_credentials.masked_value(key, value)
  local ranges, start = {}, 0
  local function found(from, to) ranges[#ranges + 1] = { start + from, start + to } end
  start = byte(value) == 0xff and search_spring_headers(value, found) or size_of_schema_prefix(value)
  local payload = start == 0 and value or sub(value, start + 1)
  if sub(payload, 1, 1) == "{" then search_json_headers(payload, found) end
  local forms = credentials.forms_in_value(key, payload)
  if (forms ~= credentials.CERTAIN or has_sign_of_certain_form(payload)) and bytes.is_text(payload) then
    credentials.search(payload, forms, found)
  end
  return ranges[1] and credentials.replaced(value, ranges, stars)
end

-- The same for a key, which has only the certain forms and no headers.
function value_credentials.masked_key(key)
  if not has_sign_of_certain_form(key) then return nil end
  local ranges, start = {}, size_of_schema_prefix(key)
  local function found(from, to) ranges[#ranges + 1] = { start + from, start + to } end
  local payload = sub(key, start + 1)
  if bytes.is_text(payload) then credentials.search(payload, credentials.CERTAIN, found) end
  return ranges[1] and credentials.replaced(key, ranges, stars)
end

return value_credentials
