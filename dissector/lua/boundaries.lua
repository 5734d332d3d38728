-- SPDX-License-Identifier: GPL-2.0-or-later
-- Decides where messages begin. A capture may start within one, and TCP does not say when it has lost a segment.
local body = require("body")
local bytes = require("bytes")
local schema = require("schema")
local int16, int32 = bytes.int16, bytes.int32
local boundaries = {}

local LARGEST_REQUEST, LARGEST_RESPONSE = 104857600, 268435456
local CONTROLLED_SHUTDOWN = 7
-- How many candidates one search may decode.
local MOST_TRIALS = 32

-- Returns the API or nil, the version, the client id, and the position after it. `data` has 12 bytes from `at` on.
function boundaries.request_header(data, at)
  local key, version = int16(data, at + 4), int16(data, at + 6)
  if key == CONTROLLED_SHUTDOWN and version == 0 then return schema.apis[key], version, nil, at + 12 end
  local size = at + 14 <= #data and int16(data, at + 12) or 0
  local after = at + 14 + math.max(size, 0)
  return schema.apis[key], version, size >= 0 and data:sub(at + 15, after) or nil, after
end

local function fits(data, at, stop, api, version, is_request)
  return body.fits({ data = data, at = at, stop = stop, api = api, is_request = is_request, sensitive = {} }, version)
end

-- Whether a request begins at `at`. If it is `expected` there, it may be malformed or of a newer version.
function boundaries.is_request(data, at, expected, last_client_id)
  local size = at + 12 <= #data and int32(data, at) or 0
  if size < 8 or size > LARGEST_REQUEST then return false end
  local stop = at + 4 + size
  if expected and stop == #data then return true end
  local api, version, client_id, after = boundaries.request_header(data, at)
  if not api or version < 0 or version > api.last + (expected and 10 or 0) or after > stop then return false end
  client_id = client_id or ""
  if not bytes.is_text(client_id) then return expected and client_id == last_client_id end
  if stop > #data then return #client_id >= (expected and 1 or 4) or (expected and client_id == last_client_id) end
  return expected or fits(data, after, stop, api, version, true), true
end

-- The heuristic for traffic that is not known to be Kafka.
function boundaries.starts_with_request(tvb)
  return tvb:len() >= 14 and tvb:raw(0, 1):byte() <= 6 and boundaries.is_request(tvb:raw(), 0, false)
end

-- The place of the oldest request with this correlation id among those that wait for a response.
function boundaries.find_pending(connection, id)
  for i, request in ipairs(connection.pending) do
    if request.id == id then return i end
  end
end

function boundaries.is_response(data, at, connection, after_message)
  local size = at + 8 <= #data and int32(data, at) or 0
  if size < 4 or size > LARGEST_RESPONSE then return false end
  local id, last = int32(data, at + 4), connection.last_response_id
  if boundaries.find_pending(connection, id) or at + 4 + size == #data then return true end
  return last and id > last and id <= last + (after_message and 1000 or 1) and id > (after_message and 0 or 255)
end

-- These two return the next position after `at` where a message certainly begins, or else the end of `data`.
function boundaries.next_request(data, at)
  local trials = 0
  while trials < MOST_TRIALS do
    local found = data:find("[\0-\6]...\0.\0", at + 2)
    if not found then break end
    at = found - 1
    local is_request, decoded = boundaries.is_request(data, at, false)
    if is_request then return at end
    trials = trials + (decoded and 1 or 0)
  end
  return #data
end

function boundaries.next_response(data, at, connection)
  local best, trials = #data, 0
  for i = math.max(1, #connection.pending - 7), #connection.pending do
    local request = connection.pending[i]
    local found = request.api and data:find(request.id_bytes, at + 6, true)
    while found and found - 5 < best and trials < MOST_TRIALS do
      local start = found - 5
      local size = int32(data, start)
      if size >= 4 and start + 4 + size <= #data then
        trials = trials + 1
        if fits(data, start + 8, start + 4 + size, request.api, request.version, false) then best = start end
      elseif size >= 4 and size <= LARGEST_RESPONSE / 4 and request.id > 255 then
        best = start -- Small numbers are too common in other data.
      end
      found = data:find(request.id_bytes, found + 1, true)
    end
  end
  return best
end

return boundaries
