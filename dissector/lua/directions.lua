-- SPDX-License-Identifier: GPL-2.0-or-later
-- The directions of TCP connections, as their own headers tell them apart.
--
-- A direction has its `runs`, the opposite direction `back`, and the position after its `syn`. It counts its `packets`,
-- and the segments that were `unread`. Other packets show that the bytes before `sent` were sent, and
-- that those before `acked` were received. It has the `side` of a Kafka connection once that is known.
local connections = require("connections")
local runs = require("runs")
local directions = {}

-- A larger step in the sequence numbers is that of another connection.
local LARGEST_JUMP, LARGEST_JUMP_BACK = 1073741824, 2 * runs.WINDOW
-- By pair of ports, and then by addresses.
local known

function directions.reset()
  known = {}
end

local function detach(direction)
  if direction and direction.side then direction.side.uses_chunks, direction.side.is_followed = false, false end
end

-- Forgets the connections between the packet's ports. Returns the side of one that is Kafka, or nil.
function directions.forget(packet)
  local side
  for _, pair in ipairs({ connections.port_pairs(packet) }) do
    for _, direction in pairs(known[pair] or {}) do
      detach(direction)
      for _, run in ipairs(direction.runs) do run.is_gone = true end
      side = direction.side or side
    end
    known[pair] = nil
  end
  return side
end

-- Whether a connection between the packet's ports has been captured from its start.
function directions.has_syn(packet)
  for _, direction in pairs(known[packet.pair] or {}) do
    if direction.syn or direction.back.syn then return true end
  end
  return false
end

local function new_direction(pair, addresses)
  known[pair] = known[pair] or {}
  detach(known[pair][addresses])
  known[pair][addresses] = { runs = runs.new(), packets = 0, unread = 0, sent = -math.huge, acked = -math.huge,
    back = false, syn = false, side = false }
  return known[pair][addresses]
end

local function new_connection(packet, addresses)
  local there, back = connections.port_pairs(packet)
  local half = math.floor(#addresses / 2)
  local direction = new_direction(there, addresses)
  direction.back = new_direction(back, addresses:sub(half + 1) .. addresses:sub(1, half))
  direction.back.back = direction
  return direction
end

-- Sequence numbers wrap, so positions count on from the last run. Returns nil for a number of another connection. The
-- second result is that run, if there is one.
function directions.position(direction, seq)
  local last = direction.runs[#direction.runs]
  if not last then return seq end
  local step = (seq - last.next + 2147483648) % 4294967296 - 2147483648
  return step < LARGEST_JUMP and step > -LARGEST_JUMP_BACK and last.next + step or nil, last
end

local function is_own_syn(direction, segment, position)
  if (direction.has_ended or direction.back.has_ended) and not segment.ack then return false end
  local first = direction.runs[1]
  return direction.syn == position or not direction.syn and (not first or position <= first.start)
end

-- Returns the direction of a segment, the position of its payload, and the last run.
function directions.of(packet, segment)
  local by_addresses, seq = known[packet.pair], segment.is_syn and segment.seq + 1 or segment.seq
  local direction = by_addresses and by_addresses[segment.addresses]
  if direction then
    local position, last = directions.position(direction, seq)
    if position and (not segment.is_syn or is_own_syn(direction, segment, position)) then
      if segment.is_last then direction.has_ended = true end
      return direction, position, last
    end
  end
  return new_connection(packet, segment.addresses), seq
end

return directions
