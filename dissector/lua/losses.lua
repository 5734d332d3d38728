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
  "analysis.keep_alive", "analysis.ack_lost_segment", "analysis.out_of_order", "analysis.retransmission" }) do
  tcp[name:match("[^.]+$")] = Field.new("tcp." .. name)
end
tcp.exported_for = Field.new("exported_pdu.prot_name")

local TCP_PORTS = 2
local GAP = "A TCP segment is missing or late, so Kafka records may be missing. "
  .. "If it arrives later, turn on tcp.reassemble_out_of_order"
local BLOCKING_GAP = "A TCP segment is missing or late. If it was never captured, all later Kafka records in its "
  .. "direction may be missing: turn off tcp.reassemble_out_of_order"
local UNFINISHED = "These bytes are not decoded, so Kafka records may be missing: their message was not captured whole"
local BLOCKED = UNFINISHED .. ", or tcp.reassemble_out_of_order is waiting for an earlier segment"
local SKIPPED = "This retransmitted or out-of-order segment is not decoded. "
  .. "Unless it is a duplicate, Kafka records may be missing: see tcp.reassemble_out_of_order"
local OTHER_DISSECTOR = "The dissector of the client's port took this Kafka request, so records may be missing. "
  .. "Turn on tcp.try_heuristic_first"
local UNCHECKED = "Kafka records may be missing without a warning, because tcp.analyze_sequence_numbers is off"
local BUILTIN = "This port is decoded by Wireshark's built-in Kafka dissector, which misreads current clients. "
  .. 'Use Decode As "%s", or -d %s.port==%d,kparse'
local EXPORTED = "This exported PDU names Wireshark's built-in Kafka dissector. For kparse, open the original capture"
local has_started, is_on, reorders, analyses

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
  return not settings.give_way and (is_on or ports.has_any_builtin())
end

local function is_request_taken(packet)
  local payload = not stream.was_dissected(packet) and tcp.payload()
  return payload and payload.len > 0 and boundaries.starts_with_request(payload.range:tvb())
end

-- Returns one of the texts above, or nil.
local function segment_warning(packet, progress)
  local is_used = stream.was_dissected(packet) or tcp.reassembled_in()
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
  return "builtin", BUILTIN:format(ports.own_name(), ports.builtin_table[port], port)
end

local function loss_warning(pinfo, source_port)
  local is_contested = settings.heuristic and ports.has_other_dissector(source_port)
  if analyses and not (is_contested or pinfo.visited or tcp.flags()) then return nil end
  local packet = stream.packet_of(pinfo)
  local progress = stream.progress(packet)
  local text = is_contested and not (progress and progress.first) and is_request_taken(packet) and OTHER_DISSECTOR
    or progress and segment_warning(packet, progress)
  return text == SKIPPED and "segmentSkipped" or "bytesLost", text
end

local function warning_of(pinfo)
  local exported_for = tcp and tcp.exported_for()
  if exported_for and exported_for.value == "kafka" then return "builtin", EXPORTED end
  if pinfo.port_type ~= TCP_PORTS then return nil end
  local from, to, name, text = pinfo.src_port, pinfo.dst_port, nil, nil
  local builtin_port = ports.builtin_table[from] and from or ports.builtin_table[to] and to
  if builtin_port then name, text = builtin_warning(pinfo, builtin_port) end
  if is_on and not text then return loss_warning(pinfo, from) end
  return name, text
end

function losses.check(proto, tvb, pinfo, root)
  if settings.give_way then return end
  local name, text = warning_of(pinfo)
  if not text then return end
  local tree = root:add(proto, tvb(0, 0))
  tree:append_text(name == "builtin" and ", not in use" or ", records may be missing")
  tree:add_proto_expert_info(fields.experts[name], text)
  -- Most skipped segments are only duplicates.
  if text ~= SKIPPED then notices.print(text, pinfo.number) end
end

return losses
