-- SPDX-License-Identifier: GPL-2.0-or-later
-- Splits the bytes of a connection into messages. Wireshark reads all packets in order once, and then any packet at any
-- time. So each decision is made on the first pass, and kept as a `step`.
--
-- The bytes come from Wireshark's TCP or TLS, or in `chunks` from reassembly.lua where TCP has lost their order. That
-- module gets the `outcome` of each: a list of the steps with their bytes, the `size` on the wire and how much of it is
-- `left`, the `rest` that waits until there are `need` bytes, `is_cut`, `in_step`, and `was_out_of_step` if it was ever
-- out of step.
local boundaries = require("boundaries")
local budgets = require("budgets")
local bytes = require("bytes")
local connections = require("connections")
local directions = require("directions")
local early_responses = require("early_responses")
local fields = require("fields")
local framing = require("framing")
local guesses = require("guesses")
local items = require("items")
local json_values = require("json_values")
local messages = require("message")
local notices = require("notices")
local pairing = require("pairing")
local settings = require("settings")
local statistics = require("statistics")
local transcript = require("transcript")
local stream = {}

local FRAME_LIMIT = 268435456
-- What was not decoded on the first pass is not decoded later.
local END = {}
local CUT = "Records may be missing. A Kafka message was not captured whole"
local SKIPPED = "Records may be missing. Bytes that begin no Kafka message are skipped"
-- By packet number: whether the dissector was called on the first pass, and whether chunks replace what it was given.
local steps, dissected, replaced
-- `positions` has where the dissector's bytes were in each frame. `revisited` says that it was called in this packet.
local positions, revisited

function stream.reset()
  steps, dissected, replaced, positions, revisited, stream.outcome = {}, {}, {}, {}, nil, nil
  items.reset()
  messages.reset()
  early_responses.reset()
end

function stream.was_dissected(number)
  return dissected[number]
end

-- On later passes, TCP may pass bytes of this packet that it has withheld on the first.
function stream.replace(number)
  replaced[number] = true
end

-- With a read filter, a packet gets the number of one that was dropped.
function stream.forget(number, is_dissected)
  positions[number] = nil
  if not is_dissected then dissected[number], replaced[number] = nil, nil end
end

function stream.keep_position(outcome)
  positions[outcome.packet.number] = outcome.at * FRAME_LIMIT + outcome.stop
end

-- A retransmission can make TCP withhold on later passes what it has passed on the first. Returns that as a chunk.
function stream.withheld_chunk(number)
  local position = revisited ~= number and positions[number]
  revisited = nil
  if not position then return nil end
  local at = math.floor(position / FRAME_LIMIT)
  return { at = at, size = position % FRAME_LIMIT - at, missing = 0 }
end

-- Where the correlation id of a message ends.
local function id_end(from_client)
  return from_client and 12 or 8
end

local function new_tally(packet, step, data, at)
  local tally = statistics.new_tally(packet.number, step)
  if tally then tally.connection, tally.message = step.connection, data:sub(at + 1, at + id_end(step.from_client)) end
  return tally
end

local function new_message(packet, step, tvb, data, at, stop, budget)
  -- Naming the later members spares the table from growing.
  return { tvb = tvb, data = data, start = at, at = at, stop = stop, cut = stop > #data, packet = packet.number,
    redacts = not settings.show_secrets, learns = not packet.visited, budget = budget, errors = {},
    sensitive = {}, records = 0, aborted = 0, hidden = 0, tally = step and new_tally(packet, step, data, at),
    pinfo = packet.pinfo, api = false, version = 0, flexible = false, connection = false }
end

-- For a step of which an earlier packet has shown that its bytes were sent.
function stream.note_late(connection, step, packet)
  if step.early_response then early_responses.find(connection, step, budgets.of(packet), new_message) end
end

local function show_message(reading, step, message, tree)
  local packet, connection = reading.packet, reading.side and reading.side.connection
  if connection and step.kind == "response" then
    local id = bytes.int32(message.data, message.start + 4)
    local request = pairing.doubtful_request(connection, id)
    local is_refuted = request and not boundaries.may_respond_to(request, message.data, message.start, message.stop)
    pairing.add_response(connection, step, id, packet, is_refuted)
    -- TCP passes a reassembled message without the rest of its packet.
    step.precedes_fetch = not step.exchange.key and (message.stop < #message.data or message.tvb:offset() == 0)
      and boundaries.awaits_records(connection) or nil
  elseif connection then
    step.exchange = { protocol_type = connection.protocol_type, mechanism = connection.mechanism }
  end
  message.connection, message.is_late = connection, reading.is_late
  local exchange = step.exchange
  if packet.visited then exchange = setmetatable({}, { __index = exchange }) end -- Discards what is written to it.
  local info = messages[step.kind](message, tree, exchange, step)
  if message.cut then
    local lost = message.stop - #message.data
    local item = items.generated(tree, fields.lost, message.tvb, message.start, 0, UInt64(lost))
    items.expert(item or tree, "bytesLost", lost .. " bytes of this message are not in this packet")
    notices.print(CUT, packet.number)
  end
  if not connection then return info end
  reading.has_records, reading.is_sound = message.records > 0, message.is_sound
  if step.kind == "request" then
    connection.client_id, connection.first_request = exchange.client_id or "", connection.first_request or packet.number
    connection.protocol_type, connection.mechanism = exchange.protocol_type, exchange.mechanism
    connection.sasl = exchange.api and exchange.api.name == "SaslHandshake" and exchange.version == 0
    pairing.add_request(connection, step, packet, reading.is_late)
    if reading.is_late then stream.note_late(connection, step, packet) end
  elseif step.kind == "response" and not exchange.key then
    early_responses.keep(step, message)
  elseif exchange.key and message.records == 0 and (reading.follows_gap or not message.is_sound) then
    pairing.allow_another_response(connection, exchange)
  end
  local chain = step.kind == "response" and message.is_sound and exchange.step and exchange.step.chain
  if chain and chain == connection.sides[true].chain then guesses.confirm_chain(connection.sides[true]) end
  return info
end

local function show_skip(packet, step, tree, tvb, at)
  local item = items.generated(tree, fields.skipped, tvb, at, 0, UInt64(step.skip))
  items.expert(item or tree, "resync", step.skip .. " bytes begin no message, and are skipped")
  if packet.visited then notices.print(SKIPPED, packet.number) end
  return ("[%d bytes skipped]"):format(step.skip)
end

local function show(reading, source, step, at, stop)
  local packet, data = reading.packet, source.data
  if step.skip and not (packet.visited or step.greeting) then
    notices.defer(packet.number, function() return not step.is_withdrawn and SKIPPED end)
    if reading.side then connections.count_loss(reading.side.connection) end
  end
  if reading.side and step.kind == "request" then guesses.add_step(reading.side, step, data, at) end
  -- Skipped bytes are decoded when the gap before them closes.
  if step.repeats or step.is_withdrawn and not reading.side or step.skip and reading.follows_gap then return end
  source.tvb = source.tvb or source.at and source.frame(source.at, #data):tvb()
    or ByteArray.new(data, true):tvb("Reassembled Kafka")
  local tvb, infos = source.tvb, reading.infos
  if step.kind then step.has_end = stop <= source.wire and at < (reading.earlier_from or stop) end
  if step.is_withdrawn then -- A response may yet bring it back.
    local message = new_message(packet, nil, tvb, data, at, stop, reading.budget)
    return items.without_tree(function(tree) show_message(reading, step, message, tree) end)
  end
  local tree = reading.root:add(reading.proto, tvb(at, math.min(stop, #data) - at))
  items.hidden(tree, fields.kafka, tvb, at, 0)
  reading.tree, reading.tvb = tree, tvb
  if step.kind then
    local message = new_message(packet, step, tvb, data, at, stop, reading.budget)
    infos[#infos + 1] = show_message(reading, step, message, tree)
  elseif step.greeting then
    infos[#infos + 1] = ("[%s greeting]"):format(step.greeting)
    tree:append_text(", " .. infos[#infos])
  else
    infos[#infos + 1] = show_skip(packet, step, tree, tvb, at)
  end
  if transcript.is_open then transcript.add_message(packet, step, infos[#infos]) end
end

local function note_id(side, data, at)
  local id = bytes.int32(data, at + id_end(side.is_client) - 4)
  side.highest_id = math.max(side.highest_id or -math.huge, id < guesses.SASL_IDS and id or -1)
end

-- TCP passes some retransmissions, and does not tell Lua so. Returns whether `data` cannot be one. A response that
-- skips a request may be behind a gap, which decides whether it has a response time, so that is doubtful too.
local function begins_new_message(side, data)
  local connection, highest, stop = side.connection, side.highest_id, id_end(side.is_client)
  local id = #data >= stop and bytes.int32(data, stop - 4)
  if id and not side.is_client and pairing.skips_request(connection, id) then return false end
  if not highest then return true end
  id = side.in_step and id
  if not id or id <= highest or id > highest + guesses.LARGEST_ID_STEP then return false end
  if side.is_client then return boundaries.is_request(data, 0, true, connection.client_id) end
  return boundaries.is_response(data, 0, connection, true, not connection.first_request)
end

-- On the wire, the packet ends at the position `source.wire`. A message that goes beyond it has no response time.
-- Returns the position of the first byte that is not used, and how many more bytes it waits for, or nil.
local function split(reading, source)
  local data, side, outcome, at, more = source.data, reading.side, reading.outcome, 0, nil
  local packet, kept, offset = reading.packet, source.steps or steps, not source.steps and source.offset
  local number = packet.number
  while at < #data do
    local key = offset and ("%d %d "):format(number, offset + at) .. data:sub(at + 1, at + 12) or at
    local step = side and framing.next_step(data, at, side, source.can_wait, reading.shown, at + outcome.size == 0)
      or kept[key] or END
    if side then
      kept[key], step.from_client, step.connection = step, side.is_client, side.connection
      if not side.in_step then outcome.was_out_of_step = true end
    end
    if step == END then return #data end
    if packet.visited and offset and offset > 0 and not source.frame then revisited = number end
    local stop = step.skip and at + step.skip or not step.more and at + 4 + bytes.int32(data, at)
    more = step.more or step.kind and stop > #data and source.can_wait and stop - #data
    if more then break end
    if not reading.is_silent then show(reading, source, step, at, stop) end
    if side then
      if step.kind and step.kind ~= "token" then note_id(side, data, at) end
      outcome[#outcome + 1] = { step = step, data = data, at = at, stop = stop, offset = outcome.size + at,
        has_records = step.kind and reading.has_records, is_sound = step.kind and reading.is_sound }
    end
    at = stop
  end
  if side then
    local wire = source.wire
    outcome.size, outcome.left, outcome.is_cut = outcome.size + wire, wire - at, outcome.is_cut or #data < wire
    outcome.rest, outcome.in_step = more and data:sub(at + 1), side.in_step and (more or at >= wire)
    outcome.need = more and more ~= DESEGMENT_ONE_MORE_SEGMENT and #data - at + more or 0
  end
  return at, more
end

-- Only the first pass has a `side` and an `outcome`.
local function begin_reading(proto, packet, root, side, outcome)
  local budget = budgets.of(packet)
  items.begin(root, budget.items, not packet.visited)
  json_values.clear()
  transcript.note_packet(packet)
  if packet.visited then notices.forget_deferred() end
  return { proto = proto, packet = packet, root = root, side = side, outcome = outcome, budget = budget, infos = {},
    tree = false, tvb = false, is_silent = false, has_records = false, is_sound = false }
end

local function finish_reading(reading, follows_tcp)
  if not reading.tree then return end
  local pinfo = reading.packet.pinfo
  local columns = pinfo.cols
  local protocol, info = columns.protocol, columns.info
  local separator = tostring(protocol) == "Kafka" and " | " or ""
  if follows_tcp and separator == "" then info:clear_fence() end
  json_values.finish(reading.tvb, pinfo, reading.tree)
  budgets.keep(reading.packet, reading.budget, items.count())
  protocol:set("Kafka")
  info:set(separator .. table.concat(reading.infos, " | "))
  info:fence()
end

function stream.new_outcome()
  -- Naming all members spares the table from growing.
  return { size = 0, left = 0, need = 0, rest = false, is_cut = false, in_step = false, was_out_of_step = false,
    packet = false, side = false, is_silent = false, is_mixed = false, data = "", at = false, stop = false,
    postponed = false, tcp_waits = false }
end

-- A chunk has its `data`, or its position `at` and `size` in the frame. It lacks the last `missing` bytes. On the first
-- pass, `state` has the `side`, the `outcome` to fill, the messages that were `shown`, `is_late` and `follows_gap`.
-- Messages from the position `earlier_from` on were complete in an earlier packet, and so have no response time.
function stream.dissect_chunk(proto, frame, chunk, packet, root, state)
  local reading = begin_reading(proto, packet, root)
  for name, value in pairs(state or {}) do reading[name] = value end
  local data = chunk.data or frame:raw(chunk.at, chunk.size)
  split(reading, { data = data, frame = frame, at = chunk.at, wire = #data + chunk.missing,
    can_wait = chunk.missing == 0, offset = chunk.at, steps = chunk.steps })
  finish_reading(reading, true)
end

-- Returns chunks that show the same on later passes as the dissector has shown in this outcome. They count as cut, so
-- that no message waits for more.
function stream.chunks_of(outcome)
  local chunks, last_data = {}, nil
  for _, entry in ipairs(outcome) do
    local data = entry.data
    if data ~= last_data and not entry.step.is_withdrawn then
      local at = outcome.at and outcome.stop - outcome.at == #data and data == outcome[#outcome].data and outcome.at
      last_data, chunks[#chunks + 1] = data, { data = not at and data, at = at, size = #data, missing = 1,
        steps = { [0] = { skip = entry.at, is_withdrawn = true } } }
    end
    if data == last_data then chunks[#chunks].steps[entry.at] = entry.step end
  end
  return chunks
end

-- TCP gives up on a message when the snapshot length has cut one of its segments, and passes that segment alone. So the
-- start of the message is shown here, with this segment if that is its end. Returns whether it is.
local function split_abandoned_start(reading, tvb, data)
  local key, start = "start of " .. reading.packet.number, reading.side and reading.side.rest
  if start and #start >= 4 then
    local is_end = #start + tvb:reported_len() == 4 + bytes.int32(start, 0)
    steps[key] = { data = is_end and start .. data or start, is_end = is_end }
  end
  local kept = steps[key]
  if not kept then return false end
  split(reading, { tvb = ByteArray.new(kept.data, true):tvb("Start of a cut Kafka message"), data = kept.data,
    offset = 0, wire = kept.is_end and 4 + bytes.int32(kept.data, 0) or 0 })
  return kept.is_end
end

-- The outcome of all calls in this packet. It also has the `packet`, its `side`, whether it `is_silent` or
-- `is_mixed` from several sides, the longest `data`, and the positions `at` and `stop` of the last bytes in the frame.
-- If `tcp_waits`, TCP keeps the rest. Bytes that may be a retransmission are `postponed` until their position is known.
local function outcome_of(packet, side, at, data)
  local outcome = stream.outcome
  if not (outcome and outcome.packet.number == packet.number) then
    outcome = stream.new_outcome()
    if side.is_followed and not (side.uses_chunks or begins_new_message(side, data)) then outcome.postponed = {} end
    outcome.packet, outcome.side, stream.outcome = packet, side, outcome
    outcome.is_silent = side.uses_chunks or outcome.postponed ~= false
  end
  if outcome.postponed then table.insert(outcome.postponed, { side = side, data = data }) end
  outcome.is_mixed = outcome.is_mixed or outcome.side ~= side
  if #data > #outcome.data then outcome.data = data end
  if at > 0 then outcome.at, outcome.stop = at, at + #data end
  return outcome
end

-- A side whose changes are discarded.
local function copy_of(side)
  local connection = setmetatable({ sides = { [true] = {}, [false] = {} } }, { __index = side.connection })
  return { connection = connection, is_client = side.is_client, in_step = side.in_step,
    next_greeting = side.next_greeting }
end

-- While a side `uses_chunks`, its messages come in chunks. TCP is still told where they end, because only its
-- reassembly makes Wireshark export all packets of a message.
function stream.dissect(proto, tvb, data, packet, root)
  local pinfo, number, side = packet.pinfo, packet.number, not packet.visited and connections.sender_of(packet, data)
  local offset, wire, tcp_waits = tvb:offset(), tvb:reported_len(), pinfo.can_desegment > 0
  local outcome = side and outcome_of(packet, side, offset, data)
  if side then
    if not side.first and directions.has_syn(packet) then side.connection.has_start = true end
    dissected[number], replaced[number], side.first = true, outcome.is_silent or nil, side.first or number
    outcome.tcp_waits = tcp_waits
  end
  local reading = begin_reading(proto, packet, root, side and (outcome.is_silent and copy_of(side) or side), outcome)
  reading.is_silent = replaced[number]
  local has_work = tcp_waits or not reading.is_silent
  if has_work and not (#data < wire and split_abandoned_start(reading, tvb, data)) then
    -- TCP offers no reassembly after a bad checksum, or if that is turned off. Ours needs bytes that are in the frame.
    local can_wait = #data == wire and (tcp_waits or offset > 0)
    local at, more = split(reading, { tvb = tvb, data = data, offset = offset, wire = wire, can_wait = can_wait })
    if more and tcp_waits then pinfo.desegment_offset, pinfo.desegment_len = at, more end
  end
  if side then side.rest = outcome.rest end
  finish_reading(reading)
  return #data
end

return stream
