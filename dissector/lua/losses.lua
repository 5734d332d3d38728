-- SPDX-License-Identifier: GPL-2.0-or-later
-- Warns where records may be missing. TCP does not call a dissector for the segments that it drops, holds back or gives
-- to another, so this runs after each packet and reads TCP's own analysis. TCP's tap would need a tree too, and the
-- Info column is not always there. The first pass may have no fields, so nothing that is read from them is kept.
local boundaries = require("boundaries")
local fields = require("fields")
local notices = require("notices")
local ports = require("ports")
local settings = require("settings")
local stream = require("stream")
local losses = {}

-- Any such field makes Wireshark build a tree for every packet. They can be made only before the first capture is read.
local tcp = {}
for _, name in ipairs({ "payload", "segment_data", "reassembled_in", "analysis.flags", "analysis.lost_segment",
  "analysis.keep_alive", "analysis.ack_lost_segment", "analysis.out_of_order", "analysis.retransmission", "seq" }) do
  tcp[name:match("[^.]+$")] = Field.new("tcp." .. name)
end
tcp.exported_for, tcp.protocols = Field.new("exported_pdu.prot_name"), Field.new("frame.protocols")

local TCP_PORTS, MOST_HEADER_BYTES = 2, 160
local GAP = "A TCP segment is missing or late, so Kafka records may be missing. "
  .. "If it arrives later, turn on tcp.reassemble_out_of_order"
local BLOCKING_GAP = "A TCP segment is missing or late. If it was never captured, all later Kafka records in its "
  .. "direction may be missing: turn off tcp.reassemble_out_of_order"
local UNFINISHED = "These bytes are not decoded, so Kafka records may be missing: their message was not captured whole"
local BLOCKED = UNFINISHED .. ", or tcp.reassemble_out_of_order is waiting for an earlier segment"
local SKIPPED = "This retransmitted or out-of-order segment is not decoded. "
  .. "Unless it is a duplicate, Kafka records may be missing: see tcp.reassemble_out_of_order"
local TAKEN = "Another dissector took this Kafka message, so records may be missing. Add port %d to kparse.tcp.port"
local LATE_START = "The earlier bytes of this Kafka connection are not decoded, so records may be missing. "
  .. "Add port %d to kparse.tcp.port"
local UNCHECKED = "Kafka records may be missing without a warning, because tcp.analyze_sequence_numbers is off"
local BUILTIN = "This port is decoded by Wireshark's built-in Kafka dissector, which misreads current clients. "
  .. 'Use Decode As "%s", or -d %s.port==%d,kparse'
local EXPORTED = "This exported PDU names Wireshark's built-in Kafka dissector. For kparse, open the original capture"
local has_started, is_on, reorders, analyses, is_relative, late_starts

-- Wireshark does not announce a preference that keeps its default, so the fields cannot wait for it. But it forgets a
-- field that is collected before the first capture.
function losses.apply_preference()
  if settings.loss_warnings or has_started or not tcp then return end
  tcp = nil
  collectgarbage()
end

-- Returns whether losses.check() has work in this capture.
function losses.reset()
  if settings.loss_warnings and not tcp and is_on == false then
    report_failure("kparse.loss_warnings takes effect when Wireshark is restarted.")
  end
  has_started, is_on = true, settings.loss_warnings and tcp
  reorders, analyses = get_preference("tcp.reassemble_out_of_order"), get_preference("tcp.analyze_sequence_numbers")
  late_starts = {}
  is_relative = analyses and get_preference("tcp.relative_sequence_numbers")
  return not settings.give_way and (is_on or ports.has_any_builtin())
end

-- The broker on this port was recognised only in this packet.
function losses.note_late_start(number, port)
  late_starts[number] = port
end

-- The first pass may have no fields, so the TCP header is found by its ports.
local function payload_of(frame, from, to)
  local head = frame:raw(0, math.min(frame:len(), MOST_HEADER_BYTES))
  local at = head:find(Struct.pack(">I2I2", from, to), 21, true)
  local size = at and head:byte(at + 12)
  at = size and at - 1 + math.floor(size / 16) * 4
  return at and frame:len() - at >= 14 and frame:raw(at, 1):byte() <= 15 and frame(at):tvb()
end

-- Returns a warning if a packet that did not come to kparse begins a Kafka message. The broker's other connections are
-- then claimed. This one may stay with its dissector: setting pinfo.conversation would crash Wireshark at a reload.
local function taken_warning(frame, pinfo, from, to)
  local payload = payload_of(frame, from, to)
  if not payload then return nil end
  local packet = stream.packet_of(pinfo)
  local progress = stream.progress(packet)
  if progress and progress.first and progress.first < packet.number then return nil end -- TCP holds this segment.
  local sender = boundaries.sender_of(payload)
  if not sender then return nil end
  local port = sender == "server" and from or to
  if not (packet.visited or ports.other_dissector(port)) then ports.learn(stream.learn_server(packet, sender)) end
  local has_rival_port = ports.other_dissector(from) or ports.other_dissector(to)
  return TAKEN:format(port) .. (has_rival_port and ", or turn on tcp.try_heuristic_first" or "")
end

-- SMPP, whose header is much like Kafka's, takes single messages of a connection that it has seen first.
local function smpp_warning(pinfo, from, to)
  local port = ports.is_learned(from) and from or ports.is_learned(to) and to
  local protocols = port and tcp.protocols()
  return protocols and protocols.value:find(":smpp") and stream.is_known(stream.packet_of(pinfo)) and TAKEN:format(port)
end

-- Returns one of the texts above, or nil.
local function segment_warning(packet, progress)
  local is_used = stream.was_dissected(packet.number) or tcp.reassembled_in()
  if tcp.flags() then
    if tcp.ack_lost_segment() or (tcp.lost_segment() and not (reorders and is_used)) then
      return reorders and BLOCKING_GAP or GAP
    end
    if tcp.out_of_order() or tcp.retransmission() then return not is_used and tcp.payload() and SKIPPED or nil end
  end
  if packet.number == progress.first and not analyses then return UNCHECKED end
  if not packet.visited or packet.number < progress.last then return nil end
  local is_held = packet.number > progress.last and not is_used and tcp.segment_data() and not tcp.keep_alive()
  if is_held or (packet.number == progress.last and progress.waits) then return reorders and BLOCKED or UNFINISHED end
end

-- These three return the name of an expert item and its text, or nil.
local function builtin_warning(pinfo, port)
  local progress = stream.progress(stream.packet_of(pinfo))
  if progress and progress.first or tcp and not tcp.payload() then return nil end
  -- Inside TLS, a heuristic may come before Decode As.
  local protocols = tcp and tcp.protocols()
  if ports.builtin_table[port] == "tls" and not (protocols and protocols.value:find(":kafka")) then return nil end
  return "builtin", BUILTIN:format(ports.own_name(), ports.builtin_table[port], port)
end

-- For a packet that its ports alone do not give to kparse. Returns a warning or nil.
local function port_warning(frame, pinfo, from, to)
  local number = pinfo.number
  local seq = late_starts[number] and is_relative and tcp.seq()
  if seq and seq.value > 1 then return LATE_START:format(late_starts[number]) end
  return not stream.was_dissected(number) and taken_warning(frame, pinfo, from, to) or smpp_warning(pinfo, from, to)
end

local function loss_warning(frame, pinfo, from, to)
  local of_port = settings.heuristic and not ports.are_only_ours(from, to) and port_warning(frame, pinfo, from, to)
  if of_port then return "bytesLost", of_port end
  if analyses and not (pinfo.visited or tcp.flags()) then return nil end
  local packet = stream.packet_of(pinfo)
  local progress = stream.progress(packet)
  local text = progress and segment_warning(packet, progress)
  return text == SKIPPED and "segmentSkipped" or "bytesLost", text
end

local function warning_of(tvb, pinfo)
  local exported_for = tcp and tcp.exported_for()
  if exported_for and exported_for.value == "kafka" then return "builtin", EXPORTED end
  if pinfo.port_type ~= TCP_PORTS then return nil end
  local from, to, name, text = pinfo.src_port, pinfo.dst_port, nil, nil
  local builtin_port = ports.builtin_table[from] and from or ports.builtin_table[to] and to
  if builtin_port then name, text = builtin_warning(pinfo, builtin_port) end
  if is_on and not text then return loss_warning(tvb, pinfo, from, to) end
  return name, text
end

function losses.check(proto, tvb, pinfo, root)
  if settings.give_way then return end
  local name, text = warning_of(tvb, pinfo)
  if not text then return end
  local tree = root:add(proto, tvb(0, 0))
  tree:append_text(name == "builtin" and ", not in use" or ", records may be missing")
  tree:add_proto_expert_info(fields.experts[name], text)
  -- Most skipped segments are only duplicates.
  if text ~= SKIPPED then notices.print(text, pinfo.number) end
end

return losses
