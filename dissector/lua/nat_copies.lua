-- SPDX-License-Identifier: GPL-2.0-or-later
-- Finds the connections that were captured under several addresses, before and after NAT, as the plugin's nat_copies.h
-- does. Each of them has the list of all these `copies`.
local nat_copies = {}

local MOST_RECENT, MOST_COPIES, COMPARED_BYTES = 8192, 8, 64
-- Two generations of connections, by what NAT leaves of a segment.
local newer, older, count

function nat_copies.reset()
  newer, older, count = {}, {}, 0
end

local function join(original, copy)
  local copies, others = original.copies or { original }, copy.copies or { copy }
  if copies == others or #copies + #others > MOST_COPIES then return end
  for _, other in ipairs(others) do copies[#copies + 1], other.copies = other, copies end
  original.copies = copies
end

-- For the first pass, and a segment of this Kafka connection.
function nat_copies.add(connection, frame, segment)
  local size = math.min(segment.stop - segment.at, COMPARED_BYTES)
  if size <= 0 then return end
  local key = Struct.pack("I4I4I4", segment.seq, segment.ack or 0, segment.size) .. frame:raw(segment.stop - size, size)
  local before = newer[key] or older[key]
  if before then return before.hosts ~= connection.hosts and join(before, connection) end
  if count == MOST_RECENT then newer, older, count = {}, newer, 0 end
  newer[key], count = connection, count + 1
end

-- Notes that a statistic has received a message, unless it has counted the copy in another connection. Returns whether
-- the message counts. Each statistic has its own table `counted`, because its filter may select either copy.
function nat_copies.counts(counted, connection, message)
  local own = counted[connection] or {}
  counted[connection] = own
  -- Some clients repeat correlation ids, so a connection may have the same message several times.
  if own[message] then return true end
  for _, copy in ipairs(connection.copies or {}) do
    if counted[copy] and counted[copy][message] then return false end
  end
  own[message] = true
  return true
end

return nat_copies
