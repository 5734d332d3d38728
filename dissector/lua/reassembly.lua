-- SPDX-License-Identifier: GPL-2.0-or-later
-- Decodes what Wireshark's TCP withholds from the dissector: late and overlapping segments, and those that another
-- protocol has taken.
--
-- A direction `has_messages` if its payload itself is Kafka. Of others, such as TLS, only the gaps are found.
-- `tcp_from` is the position where TCP's own reassembly begins. While that differs from ours, the side `uses_chunks`.
local boundaries = require("boundaries")
local connections = require("connections")
local directions = require("directions")
local guesses = require("guesses")
local nat_copies = require("nat_copies")
local ports = require("ports")
local runs = require("runs")
local segments = require("segments")
local settings = require("settings")
local stream = require("stream")
local reassembly = {}

-- A connection may be recognised only after some of its segments, so the latest of all unknown ones are kept.
local MOST_UNREAD = 256
local NOTHING = stream.new_outcome()
-- `chunks` and `incomplete` are by packet number.
local chunks, incomplete, unread, dissect_chunk
-- With some of its preferences, TCP passes duplicates, or bytes that were decoded out of order.
local tcp_passes_duplicates, tcp_reorders

-- decode(frame, chunk, packet, root, state) must call stream.dissect_chunk().
function reassembly.reset(decode)
  chunks, incomplete, unread, dissect_chunk = {}, {}, { count = 0 }, decode
  tcp_reorders = get_preference("tcp.reassemble_out_of_order")
  tcp_passes_duplicates =
    not (get_preference("tcp.analyze_sequence_numbers") and get_preference("tcp.no_subdissector_on_error"))
  directions.reset()
  nat_copies.reset()
end

local function add_gap(segment, direction, gap)
  if not gap then return end
  gap.direction, direction.has_gaps, segment.gaps = direction, true, segment.gaps or {}
  table.insert(segment.gaps, gap)
  if not direction.side then return end
  direction.side.connection.has_gaps = true
  connections.count_loss(direction.side.connection)
end

-- Whether a gap is from before its direction's segments were added again.
function reassembly.is_replaced(gap)
  return gap.runs ~= nil and gap.runs ~= gap.direction.runs
end

-- A segment has shown that the bytes of a direction before this sequence number were sent.
local function note_sent(segment, direction, seq, is_ack)
  local position, last = directions.position(direction, seq)
  if is_ack and position and position > direction.acked then direction.acked = position end
  if not (last and position and position > last.next + 1) then return end -- A FIN counts as a byte.
  direction.sent = math.max(position, direction.sent)
  if direction.has_messages then direction.side.uses_chunks = true end
  -- The capture lacks a response.
  if direction.side and not direction.side.is_client then guesses.confirm_port(direction.side.connection) end
  if direction.last_gap then return end
  direction.last_gap = {}
  add_gap(segment, direction, direction.last_gap)
end

-- `owner` is a run or a side. Only the last packet of an incomplete message is marked.
local function mark_incomplete(owner, number, is_incomplete)
  if incomplete[owner.last_packet] == owner then incomplete[owner.last_packet] = nil end
  owner.last_packet = number
  if is_incomplete then incomplete[number] = owner end
end

-- Whether a message ends in this packet without its last bytes. That is certain only after the first pass.
function reassembly.is_incomplete(number)
  return incomplete[number] and not incomplete[number].is_gone
end

function reassembly.forget(number)
  chunks[number], incomplete[number] = nil, nil
end

local function keep_chunk(packet, chunk)
  chunks[packet.number] = chunks[packet.number] or {}
  table.insert(chunks[packet.number], chunk)
end

-- For a packet whose segment cannot be followed. Returns a side of its Kafka connection, or nil.
function reassembly.leave_to_tcp(packet, outcome, frame, root)
  local side = directions.forget(packet)
  for _, call in ipairs(outcome and outcome.postponed or NOTHING) do
    local chunk = { data = call.data, missing = 0, steps = {} }
    dissect_chunk(frame, chunk, packet, root, { side = call.side, outcome = stream.new_outcome() })
    keep_chunk(packet, chunk)
  end
  if outcome then mark_incomplete(outcome.side, packet.number, outcome.rest) end
  return outcome and outcome.side or side
end

local function decode_nothing() return NOTHING end

local function add_other(frame, packet, segment, outcome)
  local direction, position = segment.direction, segment.position
  local run, gap = runs.add(direction.runs, position, "", segment.size, nil, decode_nothing)
  local side = direction.side
  if not side then
    direction.unread, unread.count = direction.unread + 1, unread.count + 1
    segment.data = segments.payload(frame, segment)
    unread[unread.count % MOST_UNREAD + 1] =
      { direction = direction, position = position, size = segment.size, data = segment.data }
  elseif run and run.next == position + segment.size then
    mark_incomplete(side, packet.number, segments.ends_in_tls_record(frame, segment) or side.rest)
  end
  segment.is_late, direction.is_decoded = segment.is_late and run ~= nil, direction.is_decoded or outcome ~= nil
  add_gap(segment, direction, gap)
end

local function lacks_requests(direction)
  return not direction.side.is_client and (direction.back.runs[2] or direction.back.last_gap)
end

-- Until the receiver acknowledges the gap before a run, it may be unable to read the run, which then has no times.
local function may_be_blocked(direction, run)
  return run.gap ~= nil and run.start > direction.acked
end

local function decoder(frame, packet, root, direction, is_late, is_earlier)
  return function(run, data, missing, at, earlier_from)
    local side, outcome = direction.side, stream.new_outcome()
    local chunk = { data = not at and data or nil, at = at, size = #data, missing = missing, steps = {} }
    if data == "" then chunk.data = data end
    side.in_step, side.found, side.lacks_requests = run.in_step, nil, lacks_requests(direction)
    dissect_chunk(frame, chunk, packet, root, { side = side, outcome = outcome, shown = direction.runs.shown,
      is_late = is_late, follows_gap = run.head and run.gap,
      earlier_from = (is_earlier or may_be_blocked(direction, run)) and 0 or earlier_from })
    side.lacks_requests = nil
    if #outcome > 0 then keep_chunk(packet, chunk) end
    return outcome
  end
end

-- Adds `added`, which is the packet's `segment` or an earlier one with its `data`, and decodes what it completes.
local function decode(frame, packet, root, segment, added)
  local direction = segment.direction
  local list, side, is_late = direction.runs, direction.side, added.is_late or added ~= segment
  local run, gap, is_broken = runs.add(list, added.position, added.data or segments.payload(frame, added), added.size,
    not added.data and added.at, decoder(frame, packet, root, direction, is_late, added ~= segment))
  if run then mark_incomplete(run, packet.number, run.size > 0) end
  if is_broken then incomplete[packet.number] = {} end
  add_gap(segment, direction, gap)
  local last = list[#list]
  local is_awaiting = math.max(last.resumes or 0, direction.sent - 1) > last.next or list[2] and last.head
    or may_be_blocked(direction, last)
  side.in_step = last.in_step
  local is_unreliable = tcp_passes_duplicates or tcp_reorders and direction.has_gaps
  side.uses_chunks = is_awaiting or is_unreliable or direction.tcp_from ~= last.next - last.size
end

-- Whether the dissector has decoded just what follows the last run.
local function is_decoded_in_order(segment, outcome)
  local list = segment.direction.runs
  local last = list[#list]
  if not outcome or outcome.is_silent or tcp_passes_duplicates then return false end
  if last and last.next ~= segment.position then return false end
  if outcome.was_out_of_step and lacks_requests(segment.direction) then return false end
  return outcome.is_cut or outcome.size == (last and last.size or 0) + segment.size
end

-- The dissector has decoded a segment without knowing that it is out of order. Its new messages must not be shown
-- again, and the rest is withdrawn. TCP may pass other bytes on later passes, so the messages become chunks.
local function reconcile(packet, segment, outcome)
  local list, from = segment.direction.runs, segment.position + segment.size - outcome.size
  local is_blocked = #list > 0 and from > math.max(list[#list].next, segment.direction.acked)
  for _, entry in ipairs(outcome) do
    if is_blocked then entry.step.has_end = false end
    local is_duplicate = runs.has(list, from + entry.offset, entry.stop - entry.at)
    entry.step.is_withdrawn = entry.step.is_withdrawn or entry.step.skip or is_duplicate
    if not is_duplicate then runs.note_shown(list, entry) end
    if segment.is_late and not is_duplicate then stream.note_late(outcome.side.connection, entry.step, packet) end
  end
  for _, chunk in ipairs(stream.chunks_of(outcome)) do keep_chunk(packet, chunk) end
end

local function add_plain(frame, packet, root, segment, outcome, must_decode)
  local direction = segment.direction
  local list, stop = direction.runs, segment.position + segment.size
  direction.is_decoded, direction.side.is_followed = true, true
  if outcome and (#list == 0 or stop >= list[#list].next) then
    direction.tcp_from = stop - (outcome.tcp_waits and outcome.rest and #outcome.rest or 0)
  end
  if not must_decode and is_decoded_in_order(segment, outcome) then
    local data = (#list == 0 or list[#list].head) and segments.payload(frame, segment)
    local run = runs.add_decoded(list, segment.position, data, segment.size, outcome)
    if outcome[1] and outcome.at then stream.keep_position(outcome) end
    if run.size > 0 and not outcome.tcp_waits then direction.side.uses_chunks = true end
    return mark_incomplete(run, packet.number, run.size > 0)
  end
  stream.replace(packet.number)
  if outcome and not outcome.is_silent then reconcile(packet, segment, outcome) end
  decode(frame, packet, root, segment, segment)
end

-- If a direction was out of order before any of it `is_decoded`, empties it and returns its segments.
local function take_unread(direction)
  if not (direction.has_gaps and direction.has_messages) or direction.is_decoded then return nil end
  local found = {}
  for count = math.max(1, unread.count - MOST_UNREAD + 1), unread.count do
    local segment = unread[count % MOST_UNREAD + 1]
    if segment.direction == direction then found[#found + 1] = segment end
  end
  if #found < direction.unread then
    direction.is_decoded = true
    return nil
  end
  direction.runs, direction.unread, direction.is_repeated = runs.new(), 0, true
  if direction.syn then runs.begin(direction.runs, direction.syn) end
  return found
end

local function bind(direction, side, has_messages)
  local back, opposite = direction.back, side.connection.sides[not side.is_client]
  direction.side, back.side = side, opposite
  if not has_messages then return end
  direction.has_messages, back.has_messages = true, back.has_messages or not opposite.rest
  mark_incomplete(side, nil, false)
end

-- Recognises a connection by a segment that TCP has withheld from the dissector and from the heuristic.
local function recognise_withheld(frame, packet, segment)
  local from, to = packet.src_port, packet.dst_port
  local may_search = segment.is_late and settings.heuristic and not settings.give_way
    and not (ports.other_dissector(from) or ports.other_dissector(to))
  local payload = (may_search or ports.are_only_ours(from, to)) and segments.possible_message(frame, segment)
  local sender = payload and boundaries.sender_of(payload)
  if not sender then return end
  ports.learn(connections.learn_server(packet, sender))
  bind(segment.direction, connections.sender_of(packet, payload:raw()), true)
end

-- Whether the dissector was given the payload itself, either alone or reassembled with segments that came before.
local function has_payload(frame, segment, outcome)
  if outcome.at == segment.at then return outcome.stop == segment.stop end
  local is_reassembled = segment.direction.has_gaps and segment.size > 0 and #outcome.data > segment.size
  return is_reassembled and outcome.data:find(segments.payload(frame, segment), 1, true)
end

-- Returns false if the dissector was given bytes that are not those of this segment, as when a frame has several.
local function identify(frame, packet, segment, outcome)
  local direction = segment.direction
  if outcome then
    local ends_elsewhere = direction.has_messages and outcome.stop and outcome.stop ~= segment.stop
    if outcome.is_mixed or ends_elsewhere then return false end
    if not direction.has_messages or direction.side ~= outcome.side then
      bind(direction, outcome.side, has_payload(frame, segment, outcome))
    end
  elseif not direction.side then
    recognise_withheld(frame, packet, segment)
  end
  return true
end

-- For the first pass. `outcome` is that of the dissector, if it was called. Returns false if the segment cannot be
-- followed. Otherwise it gets its `direction`, its `position`, whether it `is_late`, and the `gaps` that it reveals.
function reassembly.add(frame, packet, root, segment, outcome)
  local direction, position, last = directions.of(packet, segment)
  segment.direction, segment.position, direction.packets = direction, position, direction.packets + 1
  segment.is_late = segment.size > 0 and last and (position < last.next or position < direction.sent)
  if segment.is_last and direction.side and not (direction.side.is_client or direction.back.has_ended) then
    guesses.note_close(direction.side.connection, packet)
  end
  if segment.is_reset then return true end
  local is_first = segment.size > 0 and position == direction.syn
  if (outcome or segment.is_late or is_first) and not identify(frame, packet, segment, outcome) then return false end
  if direction.has_messages and connections.is_foreign(direction.side.connection) then
    direction.has_messages, direction.side.uses_chunks, direction.side.is_followed = false, false, false
  end
  if direction.side then nat_copies.add(direction.side.connection, frame, segment) end
  if segment.is_late or last and position > last.next then direction.has_gaps = true end
  if segment.is_syn and not direction.syn then
    direction.syn = position
    add_gap(segment, direction, runs.begin(direction.runs, position))
  end
  if segment.ack then note_sent(segment, direction.back, segment.ack, true) end
  if segment.size == 0 and not direction.has_gaps then return true end
  local earlier = direction.unread > 0 and take_unread(direction)
  if segment.size > 0 and direction.has_messages then
    add_plain(frame, packet, root, segment, outcome, earlier)
  elseif segment.size > 0 then
    add_other(frame, packet, segment, outcome)
  end
  for i = 1, earlier and #earlier or 0 do decode(frame, packet, root, segment, earlier[i]) end
  if direction.has_gaps then runs.forget_shown(direction.runs) end
  if direction.last_gap and direction.runs[#direction.runs].next + 1 >= direction.sent then
    direction.last_gap.is_closed, direction.last_gap = true, nil
  end
  if segment.size == 0 then note_sent(segment, direction, segment.seq) end
  return true
end

function reassembly.has_chunks(number)
  return chunks[number] ~= nil
end

-- For later passes.
function reassembly.repeat_chunks(frame, packet, root)
  local withheld = stream.withheld_chunk(packet.number)
  if withheld then dissect_chunk(frame, withheld, packet, root) end
  for _, chunk in ipairs(chunks[packet.number] or NOTHING) do dissect_chunk(frame, chunk, packet, root) end
end

return reassembly
