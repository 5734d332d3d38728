-- SPDX-License-Identifier: GPL-2.0-or-later
-- The value of the field kparse.record.json, with the members and the escapes of the native plugin.
local bytes = require("bytes")
local fate = require("fate")
local secrets = require("secrets")
local record_json = {}

local ESCAPES = { ['"'] = '\\"', ["\\"] = "\\\\", ["\b"] = "\\b", ["\f"] = "\\f", ["\n"] = "\\n", ["\r"] = "\\r",
  ["\t"] = "\\t" }
-- Beyond ASCII, terminals obey the C1 controls, the line separators and the marks of direction.
local OBEYED = { "\194[\128-\159]", "\216\156", "\226\128[\142\143\168-\174]", "\226\129[\166-\169]" }

local function escape(character)
  local a, b, c = character:byte(1, 3)
  local code = c and (a % 16 * 64 + b % 64) * 64 + c % 64 or b and a % 32 * 64 + b % 64 or a
  return ESCAPES[character] or ("\\u%04x"):format(code)
end

local function quoted(text)
  text = bytes.as_utf8(text):gsub('[\0-\31"\\]', escape)
  for _, pattern in ipairs(text:find("[\194\216\226]") and OBEYED or {}) do text = text:gsub(pattern, escape) end
  return '"' .. text .. '"'
end

local function content(data)
  if not data then return "null" end
  return bytes.is_text(data) and quoted(data) or '{"base64":"' .. bytes.base64(data) .. '"}'
end

local function place_of(message)
  local topic, id = message.topic, message.topic_id
  return '{"topic":' .. ((topic or "") ~= "" and quoted(topic) or "null")
    .. (id and ',"topicId":"' .. bytes.uuid(id) .. '"' or "")
    .. ',"partition":' .. (message.is_unmatched and "null" or ("%.0f"):format(message.partition or -1))
end

-- `facts` has the record's `fate`, and may have its `offset` and `timestamp` as Int64, its `control` type, its `key`
-- and its `value`.
function record_json.of(message, batch, record, facts)
  local headers = {}
  for name, value in secrets.shown_headers(batch, record) do
    headers[#headers + 1] = "[" .. quoted(name) .. "," .. content(value) .. "]"
  end
  local error_name, follower = fate.error_name(batch.evidence), batch.evidence.follower
  return place_of(message) .. ',"offset":' .. tostring(facts.offset or "null")
    .. ',"timestamp":' .. tostring(facts.timestamp or -1)
    .. (facts.control and ',"control":"' .. facts.control .. '"' or "") .. ',"fate":"' .. facts.fate .. '"'
    .. (error_name and ',"error":"' .. error_name .. '"' or "")
    .. (follower ~= nil and ',"follower":' .. tostring(follower) or "")
    .. (batch.cut and ',"unverified":true' or "") .. (message.is_unmatched and ',"unmatched":true' or "")
    .. ',"key":' .. content(facts.key) .. ',"value":' .. content(facts.value)
    .. ',"headers":[' .. table.concat(headers, ",") .. "]}"
end

return record_json
