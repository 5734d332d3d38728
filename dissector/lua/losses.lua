-- SPDX-License-Identifier: GPL-2.0-or-later
-- Warns where records may be missing because bytes did not reach the dissector.
--
-- A warning is found on the first pass. It is a function that returns the name of an expert item and its text. It
-- returns no text once later packets have disproved it.
local boundaries = require("boundaries")
local connections = require("connections")
local fields = require("fields")
local notices = require("notices")
local ports = require("ports")
local reassembly = require("reassembly")
local segments = require("segments")
local settings = require("settings")
local losses = {}

local HANDSHAKE_SEGMENTS = 2
local GAP = "A TCP segment is missing or late, so Kafka records may be missing"
local TLS_GAP = GAP .. ". If it arrives later, turn on tcp.reassemble_out_of_order"
local BLOCKING_GAP = "A TCP segment is missing or late. If it was never captured, all later Kafka records in its "
  .. "direction may be missing: turn off tcp.reassemble_out_of_order"
local INCOMPLETE = "These bytes are not decoded, so Kafka records may be missing: their message was not captured whole"
local SKIPPED = "This out-of-order segment is not decoded, so Kafka records may be missing: "
  .. "see tcp.reassemble_out_of_order"
local TAKEN = "Another dissector took this Kafka message, so records may be missing. Add port %d to kparse.tcp.port"
local LATE_START = "The earlier bytes of this Kafka connection are not decoded, so records may be missing. "
  .. "Add port %d to kparse.tcp.port"
local UNCHECKED = "Kafka records may be missing without a warning, because the sequence numbers of fragmented "
  .. "or encrypted IP packets cannot be read here. Check tcp.analysis.flags"
local TLS_UNASSEMBLED = "Kafka records may be missing, because TLS needs TCP's reassembly: turn on "
  .. "tcp.desegment_tcp_streams, and turn off tcp.check_checksum"
local BUILTIN = "This port is decoded by Wireshark's built-in Kafka dissector, which misreads current clients. "
  .. 'Use Decode As "%s", or -d %s.port==%d,kparse'
local EXPORTED = "This exported PDU names Wireshark's built-in Kafka dissector. For kparse, open the original capture"
-- `warnings` is by packet number.
local warnings, tcp_reorders, tcp_reassembles, late_start

-- Afterwards, `losses.is_on` says whether losses are reported.
function losses.reset()
  warnings, late_start = {}, {}
  losses.is_on = settings.loss_warnings and not settings.give_way
  tcp_reorders = get_preference("tcp.reassemble_out_of_order")
  tcp_reassembles = get_preference("tcp.desegment_tcp_streams") and not get_preference("tcp.check_checksum")
end

-- The broker on this port was recognised only in this packet.
function losses.note_late_start(number, port)
  late_start = { number = number, port = port }
end

local function fixed(name, text)
  return function() return name, text end
end

local function gap_text(gap)
  if gap.direction.has_messages then return not (gap.is_closed or reassembly.is_replaced(gap)) and GAP end
  if tcp_reorders then return not gap.is_closed and BLOCKING_GAP end
  return TLS_GAP
end

local function gap_warning(gaps)
  return function()
    for _, gap in ipairs(gaps) do
      if gap_text(gap) then return "bytesLost", gap_text(gap) end
    end
  end
end

local function skipped_warning(direction)
  return function() return "segmentSkipped", not direction.is_repeated and SKIPPED end
end

-- Returns a warning if a packet that did not come to kparse begins a Kafka message. The broker's other connections are
-- then claimed. This one may stay with its dissector: setting pinfo.conversation would crash Wireshark at a reload.
local function taken_warning(frame, packet, segment)
  local from, to, side = packet.src_port, packet.dst_port, segment.direction.side
  if segment.direction.has_messages or side and side.first or ports.are_only_ours(from, to) then return nil end
  local payload = settings.heuristic and segments.possible_message(frame, segment)
  local sender = payload and boundaries.sender_of(payload)
  if not sender then return nil end
  local port = sender == "server" and from or to
  if not ports.other_dissector(port) then ports.learn(connections.learn_server(packet, sender)) end
  local has_rival_port = ports.other_dissector(from) or ports.other_dissector(to)
  return fixed("bytesLost", TAKEN:format(port) .. (has_rival_port and ", or turn on tcp.try_heuristic_first" or ""))
end

local function is_kafka(packet, direction)
  if direction.side then return not connections.is_foreign(direction.side.connection) end
  return connections.side_of(packet) ~= nil
end

local function segment_warning(frame, packet, segment, outcome)
  local direction = segment.direction
  if late_start.number == packet.number and (segment.was_ignored or direction.unread > 0) then
    return fixed("bytesLost", LATE_START:format(late_start.port))
  end
  local is_decrypted = outcome and not (direction.has_messages or outcome.at)
  if is_decrypted and not tcp_reassembles and outcome.side.first == packet.number then
    return fixed("bytesLost", TLS_UNASSEMBLED)
  end
  local taken = not outcome and taken_warning(frame, packet, segment)
  local is_skipped = segment.is_late and not (direction.has_messages or outcome or tcp_reorders)
  if taken or not ((segment.gaps or is_skipped) and is_kafka(packet, direction)) then return taken end
  return segment.gaps and gap_warning(segment.gaps) or skipped_warning(direction)
end

local function unchecked_warning(connection)
  if connection.is_unchecked then return nil end
  connection.is_unchecked = true
  return fixed("bytesLost", UNCHECKED)
end

-- Returns the packet's port that the user has given to Wireshark's own dissector, or nil.
function losses.builtin_port(packet)
  local from, to = packet.src_port, packet.dst_port
  return not settings.give_way and (ports.builtin_table[from] and from or ports.builtin_table[to] and to)
end

local function builtin_warning(packet, segment)
  local port = losses.builtin_port(packet)
  if not port or (connections.side_of(packet) or {}).first or segment and segment.size == 0 then return nil end
  local layer = ports.builtin_table[port]
  local text = BUILTIN:format(ports.own_name(), layer, port)
  if layer == "tcp" then return fixed("builtin", text) end
  -- Inside TLS, the heuristic may come before Decode As. That shows only after the handshake.
  local client = segment and (port == packet.dst_port and segment.direction or segment.direction.back)
  return client and client.unread > HANDSHAKE_SEGMENTS and function() return "builtin", not client.side and text end
end

local function keep(packet, warning)
  if not warning then return false end
  warnings[packet.number] = warning
  notices.defer(packet.number, function() return (select(2, warning())) end)
  return true
end

function losses.forget(number)
  warnings[number] = nil
end

-- For the first pass. `outcome` is nil if the dissector was not called. `segment` is nil if it cannot be followed, and
-- a Kafka connection then has its `side`. Returns whether there is a warning.
function losses.check_tcp(frame, packet, segment, outcome, side)
  local warning = builtin_warning(packet, segment)
  if warning or not losses.is_on then return keep(packet, warning) end
  if segment then return keep(packet, segment_warning(frame, packet, segment, outcome)) end
  return keep(packet, side and unchecked_warning(side.connection))
end

-- The same for an exported PDU that names this dissector.
function losses.check_exported(packet, name)
  return keep(packet, name == "kafka" and not settings.give_way and fixed("builtin", EXPORTED))
end

-- Returns the name of an expert item and its text, if the packet has a warning.
function losses.warning_of(packet)
  local name, text
  if warnings[packet.number] then name, text = warnings[packet.number]() end
  if text then return name, text end
  if packet.visited and losses.is_on and reassembly.is_incomplete(packet.number) then return "bytesLost", INCOMPLETE end
end

function losses.show(proto, frame, packet, root, name, text)
  local tree = root:add(proto, frame(0, 0))
  tree:append_text(name == "builtin" and ", not in use" or ", records may be missing")
  tree:add_proto_expert_info(fields.experts[name], text)
  if packet.visited then notices.print(text, packet.number) end
end

return losses
