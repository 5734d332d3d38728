-- SPDX-License-Identifier: GPL-2.0-or-later
-- Checks two guesses against the rest of the connection: that a request begins where a search has found one, and that a
-- connection is Kafka because of its port. A record's value may hold whole requests, and other protocols use the ports.
--
-- The first pass cannot wait for later packets. So it refuses what one packet refutes, and shows the other requests.
-- Later passes omit those that were withdrawn in the meantime.
local boundaries = require("boundaries")
local bytes = require("bytes")
local int32 = bytes.int32
local guesses = {}

local LARGEST_ID_STEP, HEADER_SIZE = 4096, 15
-- Clients count from 0 or 1, and Java's keep the last ids for SASL.
local FIRST_IDS, SASL_IDS = 16777216, 2147483640
local MOST_UNDECODED, SECONDS_TO_CLOSE = 3, 1
guesses.LARGEST_ID_STEP, guesses.SASL_IDS = LARGEST_ID_STEP, SASL_IDS

local function set_withdrawn(steps, is_withdrawn)
  for _, step in ipairs(steps) do step.is_withdrawn = is_withdrawn end
end

local function client_id_at(data, at)
  return bytes.clean(select(3, boundaries.request_header(data, at)) or "")
end

-- Whether the request at `at` has the connection's client id, and a correlation id that follows the last one closely.
local function continues(connection, data, at)
  local step = connection.client_id and int32(data, at + 8) - connection.last_request_id
  return step and step >= 0 and step <= LARGEST_ID_STEP and client_id_at(data, at) == connection.client_id
end

-- Follows the size fields from `at` on. Returns where they leave `data`, or nil if they lead to bytes that are no
-- request. `refuted` collects the positions that did so, which keeps a search linear.
local function follow_sizes(data, at, refuted)
  local client_id, passed = select(3, boundaries.request_header(data, at)), {}
  repeat
    passed[#passed + 1], at = at, at + 4 + int32(data, at)
    if at + 4 > #data or at + HEADER_SIZE > #data and boundaries.has_request_size(data, at) then return at end
  until refuted[at] or not boundaries.is_request(data, at, true, client_id)
  for _, position in ipairs(passed) do refuted[position] = true end
end

-- Returns a function that says whether a request may begin at a position of `data` that no message leads to.
function guesses.request_filter(data, connection)
  local refuted = {}
  return function(at)
    if at + 12 > #data or refuted[at] or not boundaries.has_request_size(data, at) then return false end
    local is_first = at == 0 and connection.has_start and not connection.first_request
    if is_first or continues(connection, data, at) then return true end
    if not connection.client_id or client_id_at(data, at) == connection.client_id then
      return follow_sizes(data, at, refuted) ~= nil
    end
    -- Proxies send several client ids on one connection. Such a request must begin a packet, and fill it.
    return at == 0 and (4 + int32(data, 0) > #data or follow_sizes(data, 0, refuted) == #data)
  end
end

-- Notes a request. Unless it `is_placed` by the size of the message before it, it may begin a `chain` of provisional
-- requests. The chain remembers what was known before.
function guesses.add_request(side, data, at, is_placed)
  local connection = side.connection
  if is_placed or side.chain or at == 0 and connection.has_start and not connection.first_request then return end
  -- TCP does not say whether it has lost the packet before this one.
  local is_usual = side.in_step and (not connection.client_id or client_id_at(data, at) == connection.client_id)
  if is_usual or continues(connection, data, at) then return end
  side.chain = { client_id = connection.client_id, last_request_id = connection.last_request_id }
end

local function add_to_chain(side, step)
  if side.chain then side.chain[#side.chain + 1], step.chain = step, side.chain end
end

-- Judges a request that was shown before more was known of the gaps around it. Returns whether it still counts.
function guesses.add_again(side, step, data, at, is_placed)
  if not (side.in_step or guesses.request_filter(data, side.connection)(at)) then
    set_withdrawn(step.chain or { step }, true)
    return false
  end
  guesses.add_request(side, data, at, is_placed)
  add_to_chain(side, step)
  return true
end

-- The sizes have led to the end of a packet, or a response has decoded.
function guesses.confirm_chain(side)
  side.chain = nil
end

-- The chain `is_refuted` if its sizes have led to bytes that are no request. Otherwise a gap has ended it.
function guesses.end_chain(side, is_refuted)
  local chain, connection = side.chain, side.connection
  if not chain then return end
  side.chain, connection.client_id, connection.last_request_id = nil, chain.client_id, chain.last_request_id
  if is_refuted then set_withdrawn(chain, true) end
end

-- Whether more than a port suggests that these bytes are a request.
local function suggests_kafka(data, at)
  local api, version, client_id = boundaries.request_header(data, at)
  local id, is_named = int32(data, at + 8), client_id and client_id ~= "" and bytes.is_text(client_id)
  local is_early = id >= 0 and id < FIRST_IDS or id >= SASL_IDS
  if is_named and (api or is_early) or is_early and api and version >= 0 and version <= api.last then return true end
  return boundaries.is_request(data, at, false)
end

-- More than the port has shown that the connection is Kafka.
function guesses.confirm_port(connection)
  if connection.undecoded then set_withdrawn(connection.undecoded, false) end
  connection.is_confirmed, connection.undecoded = true, nil
end

-- Notes the step of a whole request. A broker responds to frames that do not decode, or closes the connection. A server
-- that takes three in silence has a one-way protocol.
function guesses.add_step(side, step, data, at)
  local connection = side.connection
  add_to_chain(side, step)
  if connection.is_confirmed then return end
  if suggests_kafka(data, at) then return guesses.confirm_port(connection) end
  local undecoded = connection.undecoded or {}
  connection.undecoded, undecoded[#undecoded + 1] = undecoded, step
  if #undecoded == MOST_UNDECODED then set_withdrawn(undecoded, true) end
  step.is_withdrawn = #undecoded >= MOST_UNDECODED
end

-- The server is the first to close the connection.
function guesses.note_close(connection, packet)
  local first = connection.undecoded and connection.undecoded[1].exchange
  if first and packet.pinfo.rel_ts - first.time <= SECONDS_TO_CLOSE then guesses.confirm_port(connection) end
end

return guesses
