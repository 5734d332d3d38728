-- SPDX-License-Identifier: GPL-2.0-or-later
-- Warns where records may be missing. TCP does not call a dissector for the segments that it drops or holds back, so
-- this runs after each packet and reads TCP's own analysis. The first pass may have no tree and therefore no fields,
-- so nothing that is read from them is kept.
local boundaries = require("boundaries")
local fields = require("fields")
local ports = require("ports")
local stream = require("stream")
local losses = {}

local tcp = {}
for _, name in ipairs({ "payload", "segment_data", "reassembled_in", "analysis.lost_segment", "analysis.keep_alive",
  "analysis.ack_lost_segment", "analysis.out_of_order", "analysis.retransmission" }) do
  tcp[name:match("[^.]+$")] = Field.new("tcp." .. name)
end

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
local printed = {}

function losses.reset()
  printed = {}
end

local function is_request_taken(pinfo)
  local payload = ports.has_other_dissector(pinfo.src_port) and not stream.was_dissected(pinfo) and tcp.payload()
  return payload and payload.len > 0 and boundaries.starts_with_request(payload.range:tvb())
end

-- Returns one of the texts above, or nil.
local function segment_warning(pinfo, progress)
  local reorders = get_preference("tcp.reassemble_out_of_order")
  local is_used = stream.was_dissected(pinfo) or tcp.reassembled_in()
  if tcp.ack_lost_segment() or (tcp.lost_segment() and not (reorders and is_used)) then
    return reorders and BLOCKING_GAP or GAP
  end
  if tcp.out_of_order() or tcp.retransmission() then return not is_used and tcp.payload() and SKIPPED or nil end
  if pinfo.number == progress.first and not get_preference("tcp.analyze_sequence_numbers") then return UNCHECKED end
  if not pinfo.visited or pinfo.number < progress.last then return nil end
  local is_held = pinfo.number > progress.last and not is_used and tcp.segment_data() and not tcp.keep_alive()
  if is_held or (pinfo.number == progress.last and progress.waits) then return reorders and BLOCKED or UNFINISHED end
end

function losses.check(proto, tvb, pinfo, root)
  if pinfo.port_type ~= TCP_PORTS or proto.prefs.give_way then return end
  local progress = stream.progress(pinfo)
  local text = proto.prefs.heuristic and not (progress and progress.first) and is_request_taken(pinfo)
    and OTHER_DISSECTOR or progress and segment_warning(pinfo, progress)
  if not text then return end
  local tree = root:add(proto, tvb(0, 0)):append_text(", records may be missing")
  tree:add_proto_expert_info(fields.experts[text == SKIPPED and "segmentSkipped" or "bytesLost"], text)
  -- A filter on records hides the packets with these expert items. Most skipped segments are only duplicates.
  if not (gui_enabled() or printed[text] or text == SKIPPED) then
    printed[text] = true
    io.stderr:write("kparse: packet ", pinfo.number, ": ", text, ".\n")
  end
end

return losses
