-- SPDX-License-Identifier: GPL-2.0-or-later
-- Names the conventions that a record's headers and value follow, as recognise() of libkparse does. The tables are
-- generated from that library's carriers.cpp.
local amqp = require("amqp")
local bytes = require("bytes")
local header_conventions = require("header_conventions")
local records = require("records")
local secrets = require("secrets")
local string_maps = require("string_maps")
local value_convention = require("value_conventions")
local conventions = {}

local MOST_FOUND = 20
local HAVE_HEADERS = { spring_embedded = true, linkedin = true, string_map = true }

local function without_scope(cpp_name)
  return cpp_name:match("[%w_]*$")
end

-- A record follows a carrier if it has a well-formed header for each of the carrier's `marks`.
local carriers, in_order = {}, {}
for i, row in ipairs(require("convention_table")) do
  in_order[i] = { name = row[2], marks = {}, fits = header_conventions[without_scope(row[1])] }
  carriers[without_scope(row[1])] = in_order[i]
end

local patterns = {}
for i, row in ipairs(require("convention_header_table")) do
  local carrier, mark = carriers[without_scope(row[2])], row[3] ~= 0 and row[3]
  patterns[i] = { prefix = row[1]:match("(.*)%*$"), name = row[1], carrier = carrier, mark = mark }
  if mark then table.insert(carrier.marks, mark) end
end

local pattern_of = bytes.cached(function(name)
  name = name:lower()
  for _, pattern in ipairs(patterns) do
    if name == pattern.name or pattern.prefix and name:sub(1, #pattern.prefix) == pattern.prefix then return pattern end
  end
  return {}
end)

local INTERNAL_TOPICS = {}
for _, row in ipairs(require("internal_topic_table")[1]) do INTERNAL_TOPICS[row[1]] = true end

local function has_all(marks, needed)
  for _, mark in ipairs(needed) do
    if not marks[mark] then return false end
  end
  return #needed > 0
end

-- Returns their names, those of the headers first, and the name of one that has headers in the value, if any.
-- `timestamp` is the record's in ms, or -1.
function conventions.of(message, batch, record, timestamp)
  if batch.control or INTERNAL_TOPICS[message.topic] then return {} end
  local marks, maps, names, data = {}, 0, {}, batch.data
  for name, value in secrets.shown_headers(batch, record) do
    local pattern, text = pattern_of(name), value or ""
    local fits = pattern.mark and pattern.carrier.fits
    if pattern.mark and (not fits or fits(amqp.text_in(text) or text, name)) then marks[pattern.mark] = true end
    if #text >= 5 and (string_maps.is_json(text) or string_maps.is_avro_or_pairs(text)) then maps = maps + 1 end
  end
  for _, carrier in ipairs(next(marks) and in_order or {}) do
    if has_all(marks, carrier.marks) then names[#names + 1] = carrier.name end
  end
  for i = #names + 1, math.min(#names + maps, MOST_FOUND) do names[i] = carriers.string_map.name end
  local in_value = value_convention(records.content(data, record.value_at, record.value_size) or "",
    records.content(data, record.key_at, record.key_size) or "", timestamp)
  if in_value then names[math.min(#names + 1, MOST_FOUND)] = carriers[in_value].name end
  return names, HAVE_HEADERS[in_value] and carriers[in_value].name
end

return conventions
