-- SPDX-License-Identifier: GPL-2.0-or-later
-- Runs after each packet, because TCP does not call a dissector for the segments that it drops, holds back or gives to
-- another. It passes them to reassembly.lua and losses.lua, and soon ignores connections that are not Kafka.
local boundaries = require("boundaries")
local connections = require("connections")
local losses = require("losses")
local notices = require("notices")
local ports = require("ports")
local reassembly = require("reassembly")
local segments = require("segments")
local settings = require("settings")
local stream = require("stream")
local postdissector = {}

local TCP_PORTS = 2
-- How many packets of a direction are examined for Kafka. Without a SYN, the first ones may lie within a large message.
local FIRST_PACKETS, FIRST_PACKETS_WITHOUT_SYN = 16, 128
-- Both are by pair of ports. A pair with a message or a warning is `needed`, and is never ignored. An ignored
-- pair is `true`, or WATCHED while a message may still begin in a segment that the heuristic does not get by itself.
local WATCHED = {}
local ignored, needed = {}, {}
local proto, call_as_kparse, last_number

local function dissect_chunk(frame, chunk, packet, root, state)
  call_as_kparse(frame, packet.pinfo, root, function()
    stream.dissect_chunk(proto, frame, chunk, packet, root, state)
  end)
end

-- call(frame, pinfo, root, task) runs a function inside the dissector of `kparse`. Returns whether there is work before
-- the first Kafka message.
function postdissector.reset(kparse, call)
  ignored, needed, proto, call_as_kparse, last_number = {}, {}, kparse, call, 0
  losses.reset()
  reassembly.reset(dissect_chunk)
  return losses.is_on or not settings.give_way and ports.has_any_builtin()
end

-- An exported PDU begins with the tag that names its dissector or its table.
local function exported_name(frame)
  return frame:len() >= 12 and frame:raw(0, 12):match("^\0[\12-\14]\0.(%a[^\0]*)")
end

-- A connection that begins with other bytes may be a tunnel. The heuristic still finds Kafka in it.
local function has_been_examined(segment)
  local direction, first_byte = segment.direction, segment.data and segment.data:byte()
  local begins_otherwise = segment.position == direction.syn and (first_byte or 0) > boundaries.LARGEST_FIRST_BYTE
  if begins_otherwise or not losses.is_on then return true end
  -- Without its requests, a broker is recognised only by a response with records, which can come at any time.
  if direction.back.packets == 0 then return direction.packets >= FIRST_PACKETS and WATCHED end
  return direction.packets >= (direction.syn and FIRST_PACKETS or FIRST_PACKETS_WITHOUT_SYN)
end

-- Returns whether the packet has a warning, and how later packets between its ports can be ignored.
local function examine(frame, packet, root, outcome, was_ignored)
  local segment, side = segments.find(frame, packet.src_port, packet.dst_port), nil
  if segment == false then return false, false end
  local exported_for = not segment and exported_name(frame)
  if exported_for then return losses.check_exported(packet, exported_for), false end
  if not (segment or outcome or packet.pinfo.port_type == TCP_PORTS) then return false, true end
  if segment and reassembly.add(frame, packet, root, segment, outcome) then
    if segment.direction.has_messages and segment.direction.packets > FIRST_PACKETS and not segment.gaps then
      return false, false
    end
    segment.was_ignored = was_ignored
  else
    segment, side = nil, reassembly.leave_to_tcp(packet, outcome, frame, root)
  end
  local has_warning = losses.check_tcp(frame, packet, segment, outcome, side)
  local is_other = not segment or not segment.direction.side and has_been_examined(segment)
  return has_warning, is_other and not (losses.builtin_port(packet) or connections.side_of(packet)) and is_other
end

local function first_pass(frame, packet, root, outcome)
  if packet.number <= last_number then
    for _, module in ipairs({ stream, reassembly, losses }) do module.forget(packet.number, outcome ~= nil) end
  end
  last_number = packet.number
  local has_warning, is_other = examine(frame, packet, root, outcome, ignored[packet.pair])
  if needed[packet.pair] then return end
  local there, back = connections.port_pairs(packet)
  if has_warning or outcome or reassembly.has_chunks(packet.number) then
    needed[there], needed[back], ignored[there], ignored[back] = true, true, nil, nil
  elseif is_other then
    ignored[there], ignored[back] = is_other, is_other
    reassembly.leave_to_tcp(packet)
  end
end

local function may_begin_message(frame, from, to)
  local segment = not segments.has_no_message(frame, from, to) and segments.find(frame, from, to)
  local payload = segment and segments.possible_message(frame, segment)
  return payload and boundaries.sender_of(payload)
end

function postdissector.run(frame, pinfo, root)
  local outcome, from, to = stream.outcome, pinfo.src_port, pinfo.dst_port
  local state = not outcome and ignored[from * 65536 + to]
  if state and (state ~= WATCHED or not may_begin_message(frame, from, to)) then return end
  local packet = connections.packet_of(pinfo, from, to)
  stream.outcome = nil
  if packet.visited then
    notices.forget_deferred()
    reassembly.repeat_chunks(frame, packet, root)
  else
    first_pass(frame, packet, root, outcome and outcome.packet.number == packet.number and outcome or nil)
  end
  local name, text = losses.warning_of(packet)
  if not name then return end
  call_as_kparse(frame, pinfo, root, function() losses.show(proto, frame, packet, root, name, text) end)
end

return postdissector
