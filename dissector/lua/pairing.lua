-- SPDX-License-Identifier: GPL-2.0-or-later
-- Pairs requests with responses on the first pass. An `exchange` is what the two know of each other.
--
-- A connection has the `pending` requests. Segments may be captured out of order, so it also has two tables by
-- correlation id: the requests that a later response has `passed`, and the steps of responses that came too `early`.
local pairing = {}

local MOST_PENDING = 1024

function pairing.clear(connection)
  connection.pending, connection.passed, connection.early = {}, { count = 0 }, { count = 0 }
end

local function remember(connection, name, id, value)
  if connection[name].count == MOST_PENDING then connection[name] = { count = 0 } end
  local known = connection[name]
  known[id], known.count = value, known.count + 1
end

local function index_of(connection, id)
  local pending = connection.pending
  -- Otherwise each response to a request that has been dropped would search a full list.
  if pending[1] and not pending.is_unsorted and id < pending[1].id then return nil end
  for i, request in ipairs(pending) do
    if request.id == id and not request.step.is_withdrawn then return i end
  end
end

-- Whether a request with this correlation id has had no response.
function pairing.is_awaited(connection, id)
  return index_of(connection, id) or connection.passed[id]
end

-- Whether a response with this id would leave an earlier request without one.
function pairing.skips_request(connection, id)
  return (index_of(connection, id) or 1) > 1
end

-- Returns the request that a response with this id would get, if the id does not prove that it is the right one. The
-- true request may be missing, and have the same id. That is likely if ids repeat, and for the first response.
function pairing.doubtful_request(connection, id)
  local is_first = not (connection.has_start or connection.last_response_id)
  if not (is_first or connection.repeats_ids and (connection.has_gaps or not connection.has_start)) then return nil end
  return connection.pending[index_of(connection, id) or 0] or connection.passed[id]
end

-- Sets `step.exchange`, which has no `key` if the request is unknown, or if the response `is_refuted` as its own.
function pairing.add_response(connection, step, id, packet, is_refuted)
  if is_refuted then
    step.exchange, connection.last_response_id = { response_packet = packet.number }, id
    return
  end
  local index = index_of(connection, id)
  -- A broker responds in order, so the requests before this one can get only a late response.
  for _ = 2, index or 0 do
    local request = table.remove(connection.pending, 1)
    remember(connection, "passed", request.id, request)
  end
  local exchange = index and table.remove(connection.pending, 1) or connection.passed[id] or {}
  step.exchange, connection.passed[id], connection.last_response_id = exchange, nil, id
  if exchange.key then connection.is_paired = true else remember(connection, "early", id, step) end
  local seconds = exchange.key and exchange.step.has_end and step.has_end and packet.pinfo.rel_ts - exchange.time
  exchange.response_packet, exchange.seconds = packet.number, seconds and seconds >= 0 and seconds
end

-- For a response that may be only some bytes from the middle of another message.
function pairing.allow_another_response(connection, exchange)
  remember(connection, "passed", exchange.id, exchange)
end

-- For a request of which an earlier packet has shown that it was sent. If its response came first, later passes decode
-- that with it. Returns the response's step, or nil.
function pairing.pair_late(connection, step)
  local exchange, response = step.exchange, step.early_response
  if not response then return nil end
  for i = #connection.pending, 1, -1 do
    if connection.pending[i] == exchange then table.remove(connection.pending, i) end
  end
  exchange.response_packet = response.exchange.response_packet
  response.exchange, connection.is_paired, step.early_response = exchange, true, nil
  pairing.allow_another_response(connection, exchange)
  return response
end

function pairing.add_request(connection, step, packet, is_late)
  local exchange = step.exchange
  exchange.step, exchange.packet, exchange.time = step, packet.number, packet.pinfo.rel_ts
  -- Ids that start again after a pause are those of a new connection on the same ports.
  local last = connection.pending[#connection.pending]
  local is_restart = last and exchange.id <= last.id and exchange.time - last.time >= 1
  if is_restart and not is_late then pairing.clear(connection) end
  local last_id = connection.last_request_id or -math.huge
  if exchange.id == last_id or exchange.id < last_id and index_of(connection, exchange.id) then
    connection.repeats_ids = true
  end
  connection.last_request_id = exchange.id
  if exchange.no_acks then return end
  local pending = connection.pending
  pending.is_unsorted = pending[1] and (pending.is_unsorted or exchange.id < pending[#pending].id)
  table.insert(pending, exchange)
  if #pending > MOST_PENDING then table.remove(pending, 1) end
  step.early_response, connection.early[exchange.id] = connection.early[exchange.id], nil
end

return pairing
