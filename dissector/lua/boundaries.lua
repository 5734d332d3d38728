-- SPDX-License-Identifier: GPL-2.0-or-later
-- Decides where messages begin. A capture may start within one, and TCP does not say when it has lost a segment.
local batches = require("batches")
local body = require("body")
local bytes = require("bytes")
local pairing = require("pairing")
local schema = require("schema")
local unmatched = require("unmatched")
local int16, int32 = bytes.int16, bytes.int32
local byte, find = string.byte, string.find
-- A message begins with its size, which is less than 256 MiB. START is how many bytes may_begin() looks at.
local LARGEST_FIRST_BYTE, FIRST_BYTES, START = 15, {}, 24
for first = 0, LARGEST_FIRST_BYTE do FIRST_BYTES[string.char(first)] = true end
local boundaries = { LARGEST_FIRST_BYTE = LARGEST_FIRST_BYTE }
local PADDING = "^" .. ("\0"):rep(START)
-- The methods of a Tvb. Looking one up takes as long as calling it.
local tvb_len, tvb_raw

local LARGEST_REQUEST, LARGEST_RESPONSE = 104857600, 268435456
local PRODUCE, CONTROLLED_SHUTDOWN, API_VERSIONS = 0, 7, 18
-- How many candidates one search may decode.
local MOST_TRIALS = 32
-- Some brokers, such as the mock of librdkafka, send a few bytes after the last field.
local MOST_SURPLUS = 4

-- Returns the API or nil, the version, the client id, and the position after it. `data` has 12 bytes from `at` on.
function boundaries.request_header(data, at)
  local key, version = int16(data, at + 4), int16(data, at + 6)
  if key == CONTROLLED_SHUTDOWN and version == 0 then return schema.apis[key], version, nil, at + 12 end
  local size = at + 14 <= #data and int16(data, at + 12) or 0
  local after = at + 14 + math.max(size, 0)
  return schema.apis[key], version, size >= 0 and data:sub(at + 15, after) or nil, after
end

local function trial(data, at, stop, api, is_request)
  return { data = data, at = at, stop = stop, api = api, is_request = is_request, sensitive = {} }
end

local function fits(data, at, stop, api, version, is_request)
  return body.fits(trial(data, at, stop, api, is_request), version)
end

-- Whether the body of a Produce request leads to the header of a batch, or was cut just before one.
local function has_records(data, at, stop, version)
  local sets, is_sound, read = body.find_record_sets(trial(data, at, stop, schema.apis[PRODUCE], true), version)
  if not is_sound then return false end
  if #sets == 0 then return version >= 3 and read.awaits_records end
  return batches.has_header(data, sets[1].at, sets[1].stop) or batches.is_old_message(data, sets[1].at, sets[1].stop)
end

-- `data` has 4 bytes from `at` on.
function boundaries.has_request_size(data, at)
  local size = int32(data, at)
  return size >= 8 and size <= LARGEST_REQUEST
end

-- Whether a request begins at `at`. If it is `expected` there, it may be malformed or of a newer version. Otherwise the
-- second result says whether its body was decoded, and the third whether it cannot be a response.
function boundaries.is_request(data, at, expected, last_client_id)
  local size = at + 12 <= #data and int32(data, at) or 0
  if size < 8 or size > LARGEST_REQUEST then return false end
  local stop = at + 4 + size
  if expected and stop == #data then return true end
  local api, version, client_id, after = boundaries.request_header(data, at)
  if not api or version < 0 or version > api.last + (expected and 10 or 0) or after > stop then return false end
  client_id = client_id or ""
  local is_text, is_whole = bytes.is_text(client_id), stop <= #data
  if expected and (client_id == last_client_id or is_text and (is_whole or client_id ~= "")) then return true end
  -- With a small correlation id, all of a response can pass for a Produce request without records.
  local is_produce = api == schema.apis[PRODUCE]
  if is_produce and has_records(data, after, stop, version) then return true, true, true end
  local is_named = is_text and (#client_id >= 4 or is_whole and (client_id ~= "" or not is_produce))
    or is_whole and not is_produce and 2 * #client_id:gsub("[\0-\31\127]", "") >= #client_id
  if not is_named then return false, is_produce end
  local is_sound = fits(data, after, stop, api, version, true)
  return is_sound, true, is_sound and is_whole and not is_produce and client_id ~= ""
end

-- Whether `data` begins a response with batches. Its body begins with a throttle time of less than a minute.
function boundaries.is_fetch_response(data)
  local stop = data:find("^[\0-\15]...[\0-\127]...\0\0") and 4 + int32(data, 0)
  if not stop or stop < batches.HEADER_SIZE then return false end
  local sets, read = unmatched.find_layout(data, 8, stop)
  for _, set in ipairs(sets or {}) do
    if batches.has_header(data, set.at, set.stop) then return true end
  end
  return read and read.awaits_records
end

-- Some clients send the size in a segment of its own. This one must then end with its request, or have records.
local function is_request_without_size(data)
  if not data:find("^\0.\0") then return false end
  local is_produce = int16(data, 0) == PRODUCE
  -- A client id alone proves too little.
  if not is_produce and (int16(data, 8) < 4 or #data < 10 + int16(data, 8) + 4) then return false end
  local size = Struct.pack(">I4", is_produce and LARGEST_REQUEST or #data)
  return select(3, boundaries.is_request(size .. data, 0, false))
end

-- Whether `data` is likely the first request of a client, so that earlier bytes are those of a proxy or a tunnel.
function boundaries.is_first_request(data)
  -- The first responses pass for old Produce requests.
  if int16(data, 4) == PRODUCE and int16(data, 6) < 3 then return false end
  return int16(data, 4) == API_VERSIONS or int32(data, 8) == 0 or int32(data, 8) == 1
end

-- A quick test for other traffic. An API key and its version begin with a zero, after the size or without it, and so
-- does the throttle time of a response. Only padding has no other bytes.
function boundaries.may_begin(data, at)
  local first, _, third, _, fifth, _, seventh, _, ninth, tenth = byte(data, at + 1, at + 10)
  if first > LARGEST_FIRST_BYTE then return false end
  if not (fifth == 0 and seventh == 0 or first == 0 and third == 0 or ninth == 0 and tenth == 0) then return false end
  return not find(data, PADDING, at + 1)
end

-- The heuristic for traffic that is not known to be Kafka. Returns "client" or "server" for the sender, or nil.
function boundaries.sender_of(tvb)
  if not tvb_len then tvb_len, tvb_raw = tvb.len, tvb.raw end
  local size = tvb_len(tvb)
  -- A string of one byte needs no memory.
  if size < 14 or not FIRST_BYTES[tvb_raw(tvb, 0, 1)] then return nil end
  if not boundaries.may_begin(tvb_raw(tvb, 0, size < START and size or START), 0) then return nil end
  local data = tvb_raw(tvb)
  if boundaries.is_fetch_response(data) then return "server" end
  return (boundaries.is_request(data, 0, false) or is_request_without_size(data)) and "client" or nil
end

-- Whether a request waits whose response may have records.
function boundaries.awaits_records(connection)
  local pending = connection.pending
  for i = #pending, 1, -1 do
    local request = pending[i]
    if request.ends_search then break end
    if request.api and request.api.name:find("Fetch$") and request.api.name ~= "OffsetFetch" then return true end
  end
  -- Requests are only appended, so those up to here need no second search.
  if pending[1] then pending[#pending].ends_search = true end
  return false
end

-- If the connection `lacks_requests`, any correlation id may follow a message.
function boundaries.is_response(data, at, connection, after_message, lacks_requests)
  local size = at + 8 <= #data and int32(data, at) or 0
  if size < 4 or size > LARGEST_RESPONSE then return false end
  if after_message and lacks_requests then return true end
  local id, last = int32(data, at + 4), connection.last_response_id
  if pairing.is_awaited(connection, id) or at + 4 + size == #data then return true end
  return last and id > last and id <= last + (after_message and 1000 or 1) and id > (after_message and 0 or 255)
end

-- Whether a response from `at` to `stop` decodes as the response to this request, or its layout is unknown.
function boundaries.may_respond_to(request, data, at, stop)
  local api, version = request.api, request.version
  if not api or version < 0 or version > api.last then return true end
  return body.fits(trial(data, at + 8, stop, api, false), version, MOST_SURPLUS)
end

-- These two return the next position after `at` where a message certainly begins, or else the end of `data`.
-- A request must also be at a position that `may_begin` accepts.
function boundaries.next_request(data, at, may_begin)
  local trials = 0
  while trials < MOST_TRIALS do
    local found = data:find("[\0-\6]...\0.\0", at + 2)
    if not found then break end
    at = found - 1
    if may_begin(at) then
      local is_request, decoded = boundaries.is_request(data, at, false)
      if is_request then return at end
      trials = trials + (decoded and 1 or 0)
    end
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
