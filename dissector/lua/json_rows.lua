-- SPDX-License-Identifier: GPL-2.0-or-later
-- One row for each member of a well-formed JSON value, where Wireshark's dissector takes up to six. The field's value
-- is "path.to.member: value", as in json_tree.cpp of the plugin. Indexes count from 1.
local bytes = require("bytes")
local fields = require("fields")
local items = require("items")
local json_check = require("json_check")
local char, floor = string.char, math.floor
local json_rows = {}

local MOST_ROWS, LONGEST_PATH = 20000, 511
local UNESCAPED = { b = "\b", f = "\f", n = "\n", r = "\r", t = "\t" }
local CLOSING = { ["{"] = "}", ["["] = "]" }

local function utf8_of(code)
  if code < 128 then return char(code) end
  if code >= 0xd800 and code < 0xe000 then code = 0xfffd end
  local text, lead = "", 128
  repeat
    text, code, lead = char(128 + code % 64) .. text, floor(code / 64), lead / 2
  until code < lead / 2
  return char(floor(256 - lead + code)) .. text
end

-- Returns the text of the string that begins at `first`, and the index of its closing quotation mark.
local function read_string(text, first)
  local last, parts, at = json_check.read_string(text, first), {}, first + 1
  while true do
    local stop = text:match('^[^"\\]*()', at)
    parts[#parts + 1] = text:sub(at, stop - 1)
    if stop == last then return bytes.clean(table.concat(parts)), last end
    local letter = text:sub(stop + 1, stop + 1)
    local part
    if letter == "u" then
      local code = tonumber(text:sub(stop + 2, stop + 5), 16)
      local low = code >= 0xd800 and code < 0xdc00 and text:match("^\\u([dD][c-fC-F]%x%x)", stop + 6)
      part, at = utf8_of(low and (code - 0xd7c0) * 1024 + tonumber(low, 16) - 0xdc00 or code), stop + (low and 12 or 6)
    else
      part, at = UNESCAPED[letter] or letter, stop + 2
    end
    parts[#parts + 1] = part
  end
end

-- Returns the index of the first byte after `at` that is no blank or separator, and that byte.
local function next_token(text, at)
  return text:match("^[ \t\r\n,:]*()(.)", at + 1)
end

local add_members

-- These two return the index of the last byte that they have read, or nil at the limit.
local function add_value(json, tree, first, token, name, path)
  json.rows = json.rows + 1
  if json.rows > MOST_ROWS then return nil end
  local label = items.visible and (name == "" and "" or bytes.shown(name, 100))
  if CLOSING[token] then
    local item = label and tree:add(json.range:range(first - 1, 1), label)
    local last = add_members(json, item or tree, first, token, path)
    if item and last then item:set_len(last - first + 1) end
    return last
  end
  local value, last
  if token == '"' then
    value, last = read_string(json.text, first)
  else
    last = json_check.read_scalar(json.text, first)
    value = json.text:sub(first, last)
  end
  local pair = (path == "" and "value" or path) .. ": " .. value
  local item = tree:add(fields.record_value_field, json.range:range(first - 1, last - first + 1), pair)
  if label then item:set_text(label .. ": " .. (value == "" and "" or bytes.shown(value, 120))) end
  return last
end

function add_members(json, tree, at, opening, path)
  for index = 0, MOST_ROWS do
    local first, token = next_token(json.text, at)
    if token == CLOSING[opening] then return first end
    local name, own_path = "[" .. index .. "]", path
    if opening == "{" then
      name, at = read_string(json.text, first)
      own_path = path == "" and name or (#path > LONGEST_PATH and "…" or path) .. "." .. name
      first, token = next_token(json.text, at)
    end
    at = add_value(json, tree, first, token, name, own_path)
    if not at then return nil end
  end
end

-- `text` is an object or an array, whose bytes are the `range`.
function json_rows.add(tree, range, text)
  local first, token = next_token(text, 0)
  if not add_members({ text = text, range = range, rows = 0 }, tree, first, token, "") then
    items.expert(tree, "limit", "Not all of the payload is shown: it has too many parts")
  end
end

return json_rows
