-- SPDX-License-Identifier: GPL-2.0-or-later
-- Of the attempts to send one idempotent batch, chooses the one that counts, as libkparse/src/model/fate/resends.cpp
-- does. A `write` has the key of its `stream`, its `first` and `last` sequence number, its `crc` and its `server`.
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

-- Call this for each attempt that has a response. Returns whether an earlier attempt counts in its place.
function resends.add(write, code, base_offset)
  if code ~= 0 and not fate.is_in_doubt(code) then return false end
  local stream = streams[write.stream] or { acknowledged = {}, in_doubt = {}, next = 0 }
  streams[write.stream] = stream
  if code ~= 0 then
    if covers(stream.acknowledged, write) or covers(stream.in_doubt, write) then return true end
    add_run(stream.in_doubt, write.first, write.last)
    return false
  end
  -- With another offset, the broker has stored it twice. Another server may be in another cluster.
  for i = 1, #stream do
    local earlier = stream[i]
    local has_same_place = earlier.first == write.first and (earlier.offset == base_offset or base_offset < 0)
    if has_same_place and (earlier.crc == write.crc or stream.server == write.server) then return true end
  end
  write.offset, stream.server = base_offset, write.server
  stream[stream.next + 1], stream.next = write, (stream.next + 1) % RECENT
  add_run(stream.acknowledged, write.first, write.last)
  return false
end

-- For an attempt whose result is in doubt: whether the broker has acknowledged another so far.
function resends.is_acknowledged(write)
  local stream = streams[write.stream]
  return stream and covers(stream.acknowledged, write)
end

return resends
