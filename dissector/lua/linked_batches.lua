-- SPDX-License-Identifier: GPL-2.0-or-later
-- What the first pass keeps of produced and fetched batches, as the plugin's batch_links.cpp does. It only appends:
-- links.lua builds the indexes when links are first needed.
--
-- A kept batch has its `message`, its `topic` (see topics.key()), its `partition`, the bytes of its `header`, and its
-- `first` and `last` offset. Its `state` is "fetched", or else "unconfirmed", "accepted" or "refused". The offsets of a
-- produced batch count from 0 in its record set. An accepted one has the broker's `result`, with the base offset.
local batches = require("batches")
local bytes = require("bytes")
local schema = require("schema")
local settings = require("settings")
local topics = require("topics")
local int32, int64 = bytes.int32, bytes.int64
-- `full_since` is the packet in which the limit was reached. `compacted` has the set of offsets that are left in each
-- fetched batch from which compaction removed records.
local linked_batches = {}

local HAS_LINKS = { Produce = true, Fetch = true, ShareFetch = true }
-- The leader may have written the batch in spite of these errors.
local UNKNOWN_OUTCOMES = { REQUEST_TIMED_OUT = true, NOT_ENOUGH_REPLICAS_AFTER_APPEND = true }
-- So many offsets of a compacted batch take as much memory as a batch.
local OFFSETS_PER_BATCH = 25
-- Most batches are fetched ones. Until one is needed, they are only the arguments of add() in one flat `queue`, because
-- tables would slow down each garbage collection, and so the loading of a capture.
local ARGUMENTS = 11
local queue, queued, changed, count, offset_count

function linked_batches.reset()
  queue, queued, changed, count, offset_count = {}, 0, {}, 0, 0
  linked_batches.full_since, linked_batches.compacted = nil, {}
end

-- `side` is the member of the exchange that has the kept message: "produced" or "fetched".
local function add(side, exchange, packet, rel_ts, abs_ts, position, topic, partition, header, first, last, offsets)
  exchange[side] = exchange[side]
    or { packet = packet, rel_ts = rel_ts, abs_ts = abs_ts, client_id = exchange.client_id, exchange = exchange,
      batches = {} }
  local kept = { message = exchange[side], topic = topic, partition = partition, header = header, first = first,
    last = last, state = side == "produced" and "unconfirmed" or "fetched" }
  kept.message.batches[position], changed[#changed + 1] = kept, kept
  if not offsets then return end
  local is_left = {}
  for _, offset in ipairs(offsets) do is_left[offset] = true end
  linked_batches.compacted[kept] = is_left
end

local function add_later(_, ...)
  local list, at = queue, queued
  list[at + 1], list[at + 2], list[at + 3], list[at + 4], list[at + 5], list[at + 6], list[at + 7], list[at + 8],
    list[at + 9], list[at + 10], list[at + 11] = ...
  queued = at + ARGUMENTS
end

local function add_queued()
  if queued == 0 then return end
  for at = 0, queued - 1, ARGUMENTS do add("fetched", table.unpack(queue, at + 1, at + ARGUMENTS)) end
  queue, queued = {}, 0
end

-- Returns the batches that were kept or have changed their state since the last call.
function linked_batches.take_changed()
  add_queued()
  local taken = changed
  if #taken > 0 then changed = {} end
  return taken
end

local function side_of(message)
  return message.is_request and "produced" or "fetched"
end

-- Returns nil if a record cannot be read.
local function offsets_of(message, batch)
  local offsets = {}
  local _, failure = batches.visit(batch, function(_, _, record)
    offsets[#offsets + 1] = batches.offset_of(message, batch, record):tonumber()
  end)
  return not failure and offsets or nil
end

-- Whether the first pass should keep the batches of this message.
function linked_batches.covers(message)
  return message.learns and message.api and HAS_LINKS[message.api.name] and settings.max_linked_batches > 0
end

-- Call this for each batch of a `set`, in order. `failure` says why its records cannot be unpacked, if so.
function linked_batches.keep(message, set, batch, failure)
  if linked_batches.full_since or batch.cut or batch.control or set.is_uncounted then return end
  local data, start, is_produced, records = message.data, batch.start, message.is_request, batch.count
  local last_delta = batch.magic == 2 and batch.readable and int32(data, start + 23) or 0
  local offsets
  local lacks_offsets = batch.magic < 2 and batch.codec > 0 or not is_produced and records <= last_delta
  if lacks_offsets or not batch.readable then
    offsets = not failure and records > 0 and offsets_of(message, batch)
    -- The offsets of a produced batch depend on the number of records before it.
    set.is_uncounted = is_produced and not offsets
    records = offsets and #offsets or 0
  end
  if records <= 0 then return end
  if count + math.floor(offset_count / OFFSETS_PER_BATCH) >= settings.max_linked_batches then
    linked_batches.full_since = message.packet
    return
  end

  local first, last
  if is_produced then
    first = set.records_before or 0
    last, set.records_before = first + records - 1, first + records
  else
    local base_offset = int64(data, start)
    first, last = batch.magic < 2 and offsets and offsets[1] or base_offset, base_offset + last_delta
  end
  local compacted = offsets and first + records - 1 ~= last and offsets or false
  count, offset_count = count + 1, offset_count + (compacted and #compacted or 0)
  local add_batch, pinfo = is_produced and add or add_later, message.pinfo
  add_batch(side_of(message), message.exchange, message.packet, pinfo.rel_ts, pinfo.abs_ts, start - message.start,
    topics.key(message), message.partition, data:sub(start + 1, start + batches.HEADER_SIZE), first, last, compacted)
end

-- Returns the kept batch, or nil.
function linked_batches.find(message, batch)
  add_queued()
  local kept = message.exchange[side_of(message)]
  return kept and kept.batches[batch.start - message.start]
end

-- Call this at the base offset of each partition of a Produce response. `scope` gets the `result`.
function linked_batches.note_result(message, scope, at)
  if not (message.learns and (message.exchange.produced or message.exchange.writes)) then return end
  local key = message.partition .. " " .. topics.key(message)
  scope.result = { error_code = scope.error_code or 0, base_offset = message.data:sub(at + 1, at + 8),
    append_time = -1 }
  message.results = message.results or {}
  message.results[key] = message.results[key] or scope.result
end

-- Gives the batches of a Produce request their offsets, after its response was read.
function linked_batches.assign(message)
  for _, kept in pairs(message.exchange.produced.batches) do
    local result = message.results[kept.partition .. " " .. kept.topic]
    local base_offset = result and result.error_code == 0 and int64(result.base_offset, 0)
    if base_offset and base_offset >= 0 then
      kept.state, kept.result, changed[#changed + 1] = "accepted", result, kept
    elseif result and not base_offset and not UNKNOWN_OUTCOMES[schema.errors[result.error_code]] then
      kept.state, changed[#changed + 1] = "refused", kept
    end
  end
end

-- The first and last offset of a fetched or accepted batch in its partition.
function linked_batches.range_of(kept)
  local base_offset = kept.result and int64(kept.result.base_offset, 0) or 0
  return base_offset + kept.first, base_offset + kept.last
end

-- The record's offset in its partition, as an Int64. A produced record has none until the broker's response was read.
function linked_batches.log_offset(message, batch, record)
  if not message.is_request then return batches.offset_of(message, batch, record) end
  local kept = linked_batches.find(message, batch)
  return kept and kept.result and Int64.decode(kept.result.base_offset, false) + (kept.first + record.index)
end

return linked_batches
