-- SPDX-License-Identifier: GPL-2.0-or-later
-- Checks a value before Wireshark's JSON dissector gets it. That dissector accepts any bytes, calls deep nesting
-- malformed, and copies a member's whole path for each item.
local bytes = require("bytes")
local json_check = {}

local MOST_LEVELS, MOST_PATH_BYTES, ITEMS_PER_MEMBER = 16, 1024, 9
local WORDS = { ["true"] = true, ["false"] = true, null = true }

-- For each state, the tokens that may follow and the states after them. "scalar" is a number or a word.
local VALUE = { ['"'] = "after_value", scalar = "after_value", ["{"] = "first_name", ["["] = "first_value" }
local GRAMMAR = {
  value = VALUE,
  first_value = setmetatable({ ["]"] = "after_value" }, { __index = VALUE }),
  first_name = { ['"'] = "colon", ["}"] = "after_value" },
  name = { ['"'] = "colon" },
  colon = { [":"] = "value" },
  in_object = { [","] = "name", ["}"] = "after_value" },
  in_array = { [","] = "value", ["]"] = "after_value" },
  finished = {},
  invalid = {},
}

-- These two return the index of the token's last byte, and whether it is valid.
local function read_string(text, first)
  local at, is_valid = first, true
  while true do
    at = text:match('^[^"\\\0-\31]*()', at + 1)
    local found = text:byte(at)
    if found == 34 or not found then return at, is_valid and found end
    is_valid = is_valid and (text:find('^\\["\\/bfnrt]', at) or text:find("^\\u%x%x%x%x", at))
    if found == 92 and at < #text then at = at + 1 end
  end
end

local function read_scalar(text, first)
  local word = text:match('^[^][{}:," \t\r\n]+', first)
  local rest = word:match("^-?0(.*)") or word:match("^-?%d+(.*)")
  rest = rest and (rest:match("^%.%d+(.*)") or rest)
  return first + #word - 1, WORDS[word] or rest == "" or rest and rest:find("^[eE][+-]?%d+$")
end
json_check.read_string, json_check.read_scalar = read_string, read_scalar

-- Returns whether the text is one JSON value, and about how many items it makes. That is infinite past the limits.
function json_check.scan(text)
  local state, at, members, level, states_after, paths = "value", 0, 1, 0, { [0] = "finished" }, { [0] = 0 }
  local string_size = 0
  while true do
    local first, token = text:match("^[ \t\r\n]*()(.?)", at + 1)
    local is_valid = true
    at = first
    if not token or token == "" then
      return state == "finished" and bytes.is_utf8(text), members * ITEMS_PER_MEMBER
    elseif token == '"' then
      at, is_valid = read_string(text, first)
      string_size = at - first - 1
    elseif token == ":" then
      if level > 0 then paths[level] = paths[level - 1] + string_size end
    elseif token == "," then
      members = members + 1
    elseif token == "{" or token == "[" then
      level, members = level + 1, members + 1
      states_after[level], paths[level] = token == "{" and "in_object" or "in_array", paths[level - 1]
    elseif token == "}" or token == "]" then
      level = math.max(level - 1, 0)
    else
      token, at, is_valid = "scalar", read_scalar(text, first)
    end
    if level > MOST_LEVELS or level > 0 and paths[level - 1] > MOST_PATH_BYTES then return false, math.huge end
    state = is_valid and GRAMMAR[state][token] or "invalid"
    if state == "after_value" then state = states_after[level] end
  end
end

return json_check
