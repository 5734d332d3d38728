-- SPDX-License-Identifier: GPL-2.0-or-later
-- Decides what the next bytes of a connection are.
local boundaries = require("boundaries")
local bytes = require("bytes")
local greetings = require("greetings")
local guesses = require("guesses")
local framing = {}

local LARGEST_TOKEN, LARGEST_UNCERTAIN, MOST_SEARCHED, WAITING_BYTES = 65536, 262144, 16, 16

-- After SaslHandshake v0, and for Kerberos in Kafka 0.9, tokens have a size but no header.
local function is_token(data, at, connection, from_client)
  local size = bytes.int32(data, at)
  if size < 0 or size > LARGEST_TOKEN then return false end
  if not from_client then return connection.sasl and #connection.pending == 0 end
  -- The capture may lack the handshake. These are the starts of Kerberos, SCRAM and OAUTHBEARER, and all of PLAIN.
  local token = not connection.first_request and size >= 8 and data:sub(at + 5, at + 4 + size) or ""
  local looks_so = token:find("^\96\130") or token:find("^[ny],") or token:find("^[^\0]*\0[^\0]+\0[^\0]+$")
  connection.sasl = (connection.sasl or looks_so) and not boundaries.is_request(data, at, false)
  return connection.sasl
end

local function find_message(data, at, side)
  if not side.is_client then return boundaries.next_response(data, at, side.connection) end
  return boundaries.next_request(data, at, guesses.request_filter(data, side.connection))
end

local function is_request(data, at, side)
  local connection, in_step = side.connection, side.in_step
  return boundaries.is_request(data, at, at == 0 or in_step, connection.client_id)
    and (in_step or side.found == at or guesses.request_filter(data, connection)(at))
end

-- A step has the `kind` of a message, or asks for `more` bytes, or has a number of bytes to `skip`. `is_placed` says
-- that a message ends at `at`, and no packet can be missing in between.
local function decide(data, at, side, can_wait, is_placed)
  local left, in_step, connection, from_client = #data - at, side.in_step, side.connection, side.is_client
  if not (from_client or connection.is_confirmed) then guesses.confirm_port(connection) end
  local size = left >= 4 and bytes.int32(data, at) or math.huge
  if left < math.min(4 + size, from_client and 15 or 8) and (left < 4 or size < 2 ^ 28) then
    return can_wait and { more = DESEGMENT_ONE_MORE_SEGMENT } or { skip = left }
  end
  local kind = is_token(data, at, connection, from_client) and "token"
  if not kind and from_client then
    kind = is_request(data, at, side) and "request"
  elseif not kind then
    kind = (boundaries.is_response(data, at, connection, in_step, side.lacks_requests)
      or at == 0 and boundaries.is_fetch_response(data)) and "response"
  end
  kind = kind or (at > 0 and not in_step and side.found == at and (from_client and "request" or "response"))
  if kind == "request" then guesses.add_request(side, data, at, is_placed) end
  if not kind then guesses.end_chain(side, is_placed) end
  side.in_step, side.found = kind and true, nil
  -- Without its request, only its end shows that a response begins here. A new request means that it did not.
  local may_be_response = not from_client and at == 0 and #connection.pending == 0 and size <= LARGEST_UNCERTAIN
  if not kind and may_be_response and left < 4 + size and can_wait then return { more = DESEGMENT_ONE_MORE_SEGMENT } end
  if not kind then
    side.found = find_message(data, at, side)
    return { skip = side.found - at }
  end
  return 4 + size > left and can_wait and { more = 4 + size - left }
    or { kind = kind, exchange = false, has_end = false, from_client = false }
end

-- If the message at `at` is one of those that were shown before its neighbours arrived, returns a step that passes it.
local function repetition(shown, data, at, side, is_placed)
  local size = next(shown) and at + 4 <= #data and bytes.int32(data, at) or -1
  local key = size >= 0 and data:sub(at + 1, at + 4 + size)
  local earlier = shown[key] and shown[key][#shown[key]]
  if not earlier or earlier.kind == "request" and not guesses.add_again(side, earlier, data, at, is_placed) then
    return nil
  end
  table.remove(shown[key])
  if #shown[key] == 0 then shown[key] = nil end
  side.in_step, earlier.is_withdrawn = true, false
  return { repeats = earlier }
end

-- A response that was shown has no pending request any more, so only its bytes can end a skip.
local function shorten_skip(step, shown, data, at)
  local searched = 0
  for message in pairs(shown) do
    local found = data:find(message, at + 2, true)
    step.skip, searched = found and math.min(step.skip, found - 1 - at) or step.skip, searched + 1
    if searched == MOST_SEARCHED then return end
  end
end

-- Returns the step for the bytes from `at` on. `shown` may have the messages that must not be shown again.
-- `is_first` says that the packet has had no step yet. A side remembers the first bytes that are `waiting` for more.
function framing.next_step(data, at, side, can_wait, shown, is_first)
  local waiting = side.waiting
  local is_placed = side.in_step and (not is_first or waiting and data:sub(1, #waiting) == waiting)
  if side.chain and not is_placed then
    if side.in_step and not waiting then guesses.confirm_chain(side) else guesses.end_chain(side, false) end
  end
  local step = shown and repetition(shown, data, at, side, is_placed)
    or greetings.next_step(data, at, side, can_wait) or decide(data, at, side, can_wait, is_placed)
  side.waiting = step.more and data:sub(at + 1, at + WAITING_BYTES)
  if shown and step.skip then shorten_skip(step, shown, data, at) end
  return step
end

return framing
