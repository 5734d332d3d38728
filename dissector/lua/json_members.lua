-- SPDX-License-Identifier: GPL-2.0-or-later
-- Steps over JSON text by the rules of libkparse's json_scan.h, which does not check it for UTF-8.
local json_check = require("json_check")
local json_members = {}

local MOST_LEVELS = 32
local CLOSING = { ["{"] = "}", ["["] = "]" }

-- Returns the index of the first byte after `at` that is no blank, and that byte or "".
local function next_token(text, at)
  return text:match("^[ \t\r\n]*()(.?)", at + 1)
end

local function end_of_token(read, text, first)
  local last, is_valid = read(text, first)
  return is_valid and last
end

-- Returns the index of the last byte of the value after `at`, or nil. An object adds its own members to `members`.
local function skip(text, at, levels, members)
  local first, token = next_token(text, at)
  if token == '"' then return end_of_token(json_check.read_string, text, first) end
  local closing = CLOSING[token]
  if not closing then return token:find("[-%dtfn]") and end_of_token(json_check.read_scalar, text, first) end
  if levels == 0 then return nil end
  at, token = next_token(text, first)
  if token == closing then return at end
  at = first
  repeat
    local name
    if closing == "}" then
      first, token = next_token(text, at)
      at = token == '"' and end_of_token(json_check.read_string, text, first)
      if not at then return nil end
      name, at, token = members and text:sub(first + 1, at - 1), next_token(text, at)
      if token ~= ":" then return nil end
    end
    local last = skip(text, at, levels - 1)
    if not last then return nil end
    if name then
      first = next_token(text, at)
      members[#members + 1] = { name = name, value = text:sub(first, last), at = first }
    end
    at, token = next_token(text, last)
  until token ~= ","
  return token == closing and at
end

local function is_json(text, members)
  local last = skip(text, 0, MOST_LEVELS, members)
  return last and next_token(text, last) > #text
end
json_members.is_json = is_json

-- Returns a list with the `name` and the `value` of each member, as they are written. It is empty unless the text is
-- one object.
function json_members.of(text)
  local members = {}
  return is_json(text, members) and members or {}
end

-- The same for the object after the index `at`, as far as it is valid. A member also has the index `at` of its value.
function json_members.after(text, at)
  local members = {}
  skip(text, at, MOST_LEVELS, members)
  return members
end

return json_members
