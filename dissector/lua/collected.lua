-- SPDX-License-Identifier: GPL-2.0-or-later
-- Gets the values of a struct that body.lua has collected, and shows them as src/protocol/info/info.cpp does.
--
-- A collected `scope` has its `steps`, and under each step that was read the position at which it begins. Under an
-- array or a struct it has a list of the elements' positions or scopes, with their declared `count`.
local bytes = require("bytes")
local message_secrets = require("message_secrets")
local schema = require("schema")
local topics = require("topics")
local collected = { LONGEST_NAME = 100 }

local LONGEST_FREE_TEXT = 160
local NO_ID = ("\0"):rep(16)
local DIGITS = "[0-9a-f][0-9a-f][0-9a-f][0-9a-f]"
local UUID_TAIL = "^(.*" .. DIGITS:rep(2) .. ")" .. ("%-" .. DIGITS):rep(4) .. DIGITS:rep(2) .. "$"

-- Up to `most` bytes of text from a capture, on one line and without control characters.
function collected.shown(text, most)
  if #text <= most and not text:find("[^ -~]") then return text end
  local is_cut = #text > most
  while is_cut and most > 0 and text:find("^[\128-\191]", most + 1) do most = most - 1 end
  return bytes.escaped(bytes.clean(text:sub(1, most))) .. (is_cut and "…" or "")
end

-- Returns a position, a list, or nil if the field is absent.
function collected.place(scope, row)
  local at = scope[row.run_step or row]
  return at and row.run_step and at + row.run_offset or at
end

-- Of a string or bytes. Returns nil for null, and otherwise also the position of the content.
function collected.content(message, row, at)
  local data, size = message.data
  if message.flexible then
    size, at = bytes.uvarint(data, at, #data)
    size = size - 1
  elseif row.type == "string" then
    size, at = bytes.int16(data, at), at + 2
  else
    size, at = bytes.int32(data, at), at + 4
  end
  return size >= 0 and data:sub(at + 1, at + size) or nil, at
end

-- Returns the number and its digits, which are exact also where the number is not.
function collected.integer(message, row, at)
  local data, size = message.data, row.size
  local number = size == 8 and bytes.int64(data, at) or size == 4 and bytes.int32(data, at)
    or size == 2 and bytes.int16(data, at) or (data:byte(at + 1) + 128) % 256 - 128
  if row.type:sub(1, 1) == "u" then number = number % bytes.POWER[8 * size] end
  if math.abs(number) < 2 ^ 53 then return number, ("%.0f"):format(number) end
  return number, tostring(Int64.decode(data:sub(at + 1, at + 8), false))
end

local function string_text(message, row, at)
  local text = collected.content(message, row, at) or ""
  if row.free_text and text ~= "" then
    return collected.shown(message.redacts and message_secrets.without(text, message.request_words) or text,
      LONGEST_FREE_TEXT)
  end
  -- Brokers end a member id with a UUID, of which the first eight digits tell members apart.
  local start = row.mark == "member" and text:match(UUID_TAIL)
  return collected.shown(start or text, collected.LONGEST_NAME)
    .. (start and #start <= collected.LONGEST_NAME and "…" or "")
end

-- Returns "" if the value is null or stands for "none".
function collected.text(message, row, at)
  if row.type == "string" then return string_text(message, row, at) end
  if row.type == "bool" then return message.data:byte(at + 1) ~= 0 and "True" or "False" end
  if row.type == "uuid" then
    local id = message.data:sub(at + 1, at + 16)
    local name = row.mark == "topicId" and topics.name_of(id)
    return id == NO_ID and "" or name and collected.shown(name, collected.LONGEST_NAME) or bytes.uuid(id)
  end
  local number, digits = collected.integer(message, row, at)
  local name = row.enum and schema.enums[row.enum][number]
  if not name then return number >= 0 and digits or "" end
  return row.mark == "generation" and digits .. " (" .. name .. ")" or name
end

-- For the collapsed row of an array's element. Returns nil if there is nothing to say.
function collected.label(message, scope)
  local name = scope.label and collected.shown(scope.label, collected.LONGEST_NAME)
  local label = name
  for _, row in ipairs(scope.steps.in_row) do
    local at = collected.place(scope, row)
    local text = at and collected.text(message, row, at) or ""
    if text ~= "" and text ~= name then label = (label and label .. ", " or "") .. row.label .. ": " .. text end
  end
  return label
end

return collected
