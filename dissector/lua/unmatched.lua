-- SPDX-License-Identifier: GPL-2.0-or-later
-- Finds the batches of a response whose request is missing, as decode/unmatched_response.h of libkparse does. The body
-- of the response lies from `at` to `stop`, which may be past the end of `data`.
local batches = require("batches")
local body = require("body")
local crc = require("crc")
local schema = require("schema")
local secrets = require("secrets")
local unmatched = {}

local FETCH, SHARE_FETCH, FETCH_SNAPSHOT, SMALLEST_WITH_RECORDS = 1, 78, 59, 26

-- Returns the record sets by the first layout that fits and has a batch, and the message that was read. Or nil.
function unmatched.find_layout(data, at, stop)
  if math.min(stop, #data) - at < SMALLEST_WITH_RECORDS then return nil end
  for _, key in ipairs({ FETCH, SHARE_FETCH, FETCH_SNAPSHOT }) do
    local api = schema.apis[key]
    local message = { data = data, at = at, stop = stop, api = api, sensitive = {} }
    -- No release has a tag in the header.
    for version = data:byte(at + 1) == 0 and api.last or math.min(api.last, api.flexible - 1), 0, -1 do
      local sets, fits, read = body.find_record_sets(message, version)
      if fits and read.awaits_records then return sets, read end
      for _, set in ipairs(fits and sets or {}) do
        if batches.size_at(data, set.at, set.stop) then return sets, read end
      end
    end
  end
end

local function take_if_proven(found, data, start, stop)
  local last = found[#found]
  found.has_records = true
  if data:byte(start + 17) ~= 2 or not crc.is_right(data, start + 17, stop, crc.OF_BATCHES) then return end
  if last and last.stop == start then last.stop = stop else found[#found + 1] = { at = start, stop = stop } end
end

local function search_set(found, data, at, stop)
  local size = batches.size_at(data, at, stop)
  while size and at + size <= stop do
    take_if_proven(found, data, at, at + size)
    at = at + size
    size = batches.size_at(data, at, stop)
  end
end

-- The end of a message of magic 0 or 1 that begins from `from` on and holds the position `at`, or nil.
local function end_of_enclosing_message(data, from, at, stop)
  for start = from, at - SMALLEST_WITH_RECORDS do
    local after = batches.is_old_message(data, start, stop) and start + batches.size_at(data, start, stop)
    if after and after > at then return after end
  end
end

local function search_everywhere(found, data, start, stop)
  local at, from, own = start, start, data:sub(start + 1, stop)
  while true do
    at = start + (own:find("\2....\0", at - start + 17) or math.huge) - 17
    if at + batches.HEADER_SIZE > stop then return end
    if batches.has_header(data, at, stop) then
      local enclosing, before = end_of_enclosing_message(data, from, at, stop), data:sub(from + 1, at)
      from = enclosing or at + batches.size_at(data, at, stop)
      if from > stop then return end
      found.has_records = true
      -- Without a layout, the secrets of the metadata log could not be told from other records.
      if before:find(secrets.METADATA_TOPIC, 1, true) or before:find(secrets.METADATA_ID, 1, true) then return end
      if not enclosing then take_if_proven(found, data, at, from) end
      at = from
    else
      at = at + 1
    end
  end
end

-- Returns the runs of whole batches of magic 2 with a right CRC, each from `at` to `stop`. The list `has_records` also
-- if there are only other whole batches, and may be of the `metadata_log`. The search never enters a batch.
function unmatched.find_batches(data, at, stop)
  local sets, read = unmatched.find_layout(data, at, stop)
  local found = { metadata_log = read and read.metadata_log }
  for _, set in ipairs(sets or {}) do search_set(found, data, set.at, set.stop) end
  if not sets then search_everywhere(found, data, at, math.min(stop, #data)) end
  return found
end

return unmatched
