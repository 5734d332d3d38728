-- SPDX-License-Identifier: GPL-2.0-or-later
-- Of the attempts to send one idempotent batch, chooses the one that counts, as libkparse/src/model/fate/resends.cpp
-- does. A `write` has the key of its `stream`, its `first` and `last` sequence number, its `crc`, and its
-- `connection` and `packet`.
local fate = require("fate")
local resends = {}

-- A broker recognises a producer's last five batches.
local RECENT, MOST_RUNS = 5, 32
local streams

function resends.reset()
  streams = {}
end

-- `runs` has the first and last numbers of ranges, in ascending order and with gaps between them.
local function add_run(runs, first, last)
  local at = #runs
  if runs[at] == first - 1 then
    runs[at] = last
    return
  end
  while at > 0 and runs[at] >= first - 1 do
    if runs[at - 1] <= last + 1 then
      last = math.max(last, table.remove(runs, at))
      first = math.min(first, table.remove(runs, at - 1))
    end
    at = at - 2
  end
  table.insert(runs, at + 1, first)
  table.insert(runs, at + 2, last)
  while #runs > 2 * MOST_RUNS do table.remove(runs, 1) end
end

local function covers(runs, write)
  for at = 1, #runs, 2 do
    if runs[at] <= write.first and write.last <= runs[at + 1] then return true end
  end
  return false
end

-- An attempt can end long after its resend was acknowledged, as on a connection that has stalled.
local function was_overtaken(stream, write)
  return write.packet < stream.displaced and covers(stream.acknowledged, write)
end

local function has_acknowledged(stream, write)
  for _, other in ipairs(stream) do
    if other.first == write.first and other.crc == write.crc then return true end
  end
  return was_overtaken(stream, write)
end

-- Returns whether the CRC is among those of the newest attempts in doubt.
local function add_doubt(crcs, write)
  for _, crc in ipairs(crcs) do
    if crc == write.crc then return true end
  end
  if #crcs == RECENT then table.remove(crcs, 1) end
  crcs[#crcs + 1] = write.crc
  return false
end

local function begin_stream(write)
  streams[write.stream] = { acknowledged = {}, in_doubt = {}, next = 0, displaced = 0 }
  return streams[write.stream]
end

-- Call this for each attempt that has a response. Returns whether an earlier attempt counts in its place.
function resends.add(write, code, base_offset)
  if code ~= 0 and not fate.is_in_doubt(code, base_offset >= 0) then return false end
  local stream = streams[write.stream] or begin_stream(write)
  if code ~= 0 then return has_acknowledged(stream, write) or add_doubt(stream.in_doubt, write) end
  local may_begin, connection = write.first == 0, write.connection
  for _, earlier in ipairs(stream) do
    local has_same_place = earlier.first == write.first and (earlier.offset == base_offset or base_offset < 0)
    local is_same_producer = earlier.connection == connection
      or not may_begin and earlier.connection.server == connection.server
    if has_same_place and (earlier.crc == write.crc or is_same_producer) then return true end
  end
  if was_overtaken(stream, write) then return true end
  if may_begin and stream.acknowledged[1] == 0 then stream = begin_stream(write) end
  local displaced = stream[stream.next + 1]
  write.offset, stream.displaced = base_offset, math.max(stream.displaced, displaced and displaced.packet or 0)
  stream[stream.next + 1], stream.next = write, (stream.next + 1) % RECENT
  add_run(stream.acknowledged, write.first, write.last)
  return false
end

-- For an attempt whose result is in doubt: whether the broker has acknowledged another so far.
function resends.is_acknowledged(write)
  local stream = streams[write.stream]
  return stream and has_acknowledged(stream, write)
end

return resends
