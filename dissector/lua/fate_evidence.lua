-- SPDX-License-Identifier: GPL-2.0-or-later
-- Collects the evidence for fate.lua, as the plugin's fate_collector.cpp and record_fate.cpp do. Like the links, it
-- stops at the preference max_linked_batches.
--
-- The exchange of a Produce request has its `writes`, by the positions of their record sets. A write has its `place`,
-- the response's `error`, whether it is `repeated`, and what resends.lua and transaction_ends.lua need.
local batches = require("batches")
local bytes = require("bytes")
local cursor = require("cursor")
local fate = require("fate")
local fetch_offsets = require("fetch_offsets")
local linked_batches = require("linked_batches")
local resends = require("resends")
local settings = require("settings")
local topics = require("topics")
local transaction_ends = require("transaction_ends")
local int32 = bytes.int32
local fate_evidence = {}

-- Most writes become this one, which spares their memory.
local ACKNOWLEDGED = { error = 0 }
local TO_COORDINATOR = { AddPartitionsToTxn = true, EndTxn = true }

function fate_evidence.reset()
  resends.reset()
  transaction_ends.reset()
end

local function is_kept(message)
  return settings.max_linked_batches > 0 and message.packet < (linked_batches.full_since or math.huge)
end

local function write_of(message, set)
  local data, at, connection = message.data, set.at, message.connection
  local place = message.partition .. " " .. topics.key(message)
  local first = batches.has_header(data, at, set.stop) and data:byte(at + 44) < 128 and int32(data, at + 53)
  if not first or first < 0 then return { place = place, repeated = false } end
  local producer = data:sub(at + 44, at + 53)
  local write = { place = place, repeated = false, first = first, last = first + int32(data, at + 23),
    stream = producer .. (message.exchange.client_id or "") .. "\0" .. place,
    crc = int32(data, at + 17), connection = connection, packet = message.packet }
  if (message.transactional_id or "") ~= "" then transaction_ends.add_write(message, write, producer) end
  return write
end

-- Call this on the first pass, before the batches of each record set.
function fate_evidence.note_set(message, set)
  local name, exchange = message.api and message.api.name, message.exchange
  if not is_kept(message) then return end
  if name == "Fetch" then return fetch_offsets.note_set(message, set) end
  if name ~= "Produce" or not message.connection then return end
  exchange.writes = exchange.writes or {}
  exchange.writes[set.at - message.start] = write_of(message, set)
end

local function apply_results(writes, results)
  for position, write in pairs(writes) do
    local result = not write.error and results[write.place]
    if result then
      local offset = bytes.int64(result.base_offset, 0)
      write.error, write.has_offset = result.error_code, result.error_code ~= 0 and offset >= 0 or nil
      write.repeated = write.stream and resends.add(write, write.error, offset)
      if write.error == 0 and not (write.repeated or write.epoch) then writes[position] = ACKNOWLEDGED end
    end
  end
end

-- Call this on the first pass, after the body. `is_whole` is false if that could not be read to its end.
function fate_evidence.finish(message, is_whole)
  local name, exchange = message.api.name, message.exchange
  if not message.is_request then
    if message.results and exchange.writes then apply_results(exchange.writes, message.results) end
    if exchange.call then transaction_ends.add_response(message, exchange.call) end
    if message.is_sound then exchange.session, exchange.call = nil, nil end
  elseif message.connection and name == "Fetch" then
    fetch_offsets.finish_request(message, is_whole)
  elseif message.connection and TO_COORDINATOR[name] and is_kept(message) then
    transaction_ends.add_request(message)
  end
end

-- In a ShareFetch response, the list of acquired offsets follows the records. Calls bytes.fail().
local function read_acquired(message, set, ranges)
  local rest = { data = message.data, at = set.declared_stop, stop = message.stop, flexible = true }
  for i = 1, cursor.length(rest, 4, "") do
    local at = cursor.take(rest, 18, "")
    ranges[i] = { first = Int64.decode(rest.data:sub(at + 1, at + 8), false),
      last = Int64.decode(rest.data:sub(at + 9, at + 16), false) }
    for _ = 1, cursor.uvarint(rest, "") do
      cursor.uvarint(rest, "")
      cursor.take(rest, cursor.uvarint(rest, ""), "")
    end
  end
end

-- Returns a function that says whether an offset was acquired, or false if the capture lacks the list.
local function acquired_in(message, set)
  local ranges = {}
  if bytes.try(read_acquired, message, set, ranges) then return false end
  table.sort(ranges, function(a, b) return a.first < b.first end)
  for i = 2, #ranges do
    if ranges[i].last < ranges[i - 1].last then ranges[i].last = ranges[i - 1].last end
  end
  return function(offset)
    local low, high = 0, #ranges
    while low < high do
      local middle = math.ceil((low + high) / 2)
      if ranges[middle].first <= offset then low = middle else high = middle - 1 end
    end
    return low > 0 and offset <= ranges[low].last
  end
end

local function add_produce_evidence(evidence, message, set)
  local writes = is_kept(message) and message.exchange.writes
  local write = writes and writes[set.at - message.start]
  -- Even a damaged batch may yet turn out to be refused.
  if not write or message.learns and message.acks ~= 0 then return end
  evidence.source, evidence.error, evidence.repeated = "produce", write.error, write.repeated
  evidence.has_offset = write.has_offset
  -- A dissector does not see connections close, so it cannot tell which of several attempts in doubt counts.
  if not fate.is_in_doubt(write.error, write.has_offset) then
    evidence.transaction = transaction_ends.outcome_of(write)
  elseif write.stream and resends.is_acknowledged(write) then
    evidence.repeated = true
  end
end

-- The evidence for a readable batch.
function fate_evidence.of(message, set, batch, is_damaged)
  local evidence = { is_damaged = is_damaged, control = batch.control, transactional = batches.is_transactional(batch) }
  if message.is_unmatched then
    evidence.source = "unmatched"
  elseif message.is_request then
    add_produce_evidence(evidence, message, set)
  elseif message.api.name == "ShareFetch" then
    if set.acquired == nil then set.acquired = acquired_in(message, set) end
    evidence.source, evidence.follower, evidence.acquired = "share_fetch", false, set.acquired
  else
    local data, at, is_snapshot = message.data, batch.start, message.api.name == "FetchSnapshot"
    evidence.source, evidence.follower = "fetch", is_snapshot or message.exchange.by_follower
    evidence.listed_as_aborted, evidence.is_first = batch.aborted, at == set.at
    evidence.fetch_offset = is_kept(message) and fetch_offsets.of(message, set)
    evidence.last_offset = Int64.decode(data:sub(at + 1, at + 8), false)
      + (batch.magic == 2 and int32(data, at + 23) or 0)
  end
  return evidence
end

return fate_evidence
