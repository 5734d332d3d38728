-- SPDX-License-Identifier: GPL-2.0-or-later
-- Registers the protocol, unless the native plugin or another copy of this file has done so.
local registered, proto = pcall(Proto.new, "kparse", "Kafka (kparse)")
if not registered then return end

local boundaries = require("boundaries")
local connections = require("connections")
local fields = require("fields")
local json_values = require("json_values")
local losses = require("losses")
local notices = require("notices")
local ports = require("ports")
local postdissector = require("postdissector")
local records = require("records")
local selection = require("selection")
local settings = require("settings")
local statistics = require("statistics")
local stream = require("stream")
local topics = require("topics")
local transcript = require("transcript")
local typed_headers = require("typed_headers")

proto.fields = fields.all
local experts = {}
for _, item in pairs(fields.experts) do experts[#experts + 1] = item end
proto.experts = experts
settings.register(proto)
statistics.register(require("header_statistics"))
statistics.register(require("response_times"))
transcript.register()

-- After Lua is reloaded, Wireshark dissects the selected packet before it calls proto.init(). If the heuristic declined
-- it, another one might accept it, and would then be asked first for all packets.
local is_ready = false
-- What learned_proto has accepted for proto.
local accepted_data, accepted_packet
-- What call_as_kparse() has proto do.
local task, own_dissector

-- A protocol has only one dissector in Lua.
local learned_proto = Proto.new("kparse_port", "Kafka (kparse) on a detected port")
local losses_proto = Proto.new("kparse_losses", "Kafka (kparse) check for missing records")
local has_postdissector = false

-- Even an empty postdissector slows down every capture. One that is registered in a packet runs for that packet too.
local function need_postdissector()
  if not has_postdissector then register_postdissector(losses_proto) end
  has_postdissector = true
end

local function dissect(tvb, data, packet, tree)
  -- ICMP only quotes a segment. If that were declined, another protocol's heuristic might take the connection.
  if packet.pinfo.in_error_pkt then return #data end
  need_postdissector()
  return stream.dissect(proto, tvb, data, packet, tree)
end

function proto.dissector(tvb, pinfo, tree)
  if not is_ready then return tvb:len() end
  if task then
    local run = task
    task = nil
    run()
    return 0
  end
  if tvb:len() == 0 then
    json_values.dissect_some(pinfo)
    return 0
  end
  local data, packet = accepted_data, accepted_packet
  accepted_data, accepted_packet = nil, nil
  if not data then
    data, packet = tvb:raw(), connections.packet_of(pinfo)
    if connections.is_other_protocol(data, packet) then return 0 end
  end
  return dissect(tvb, data, packet, tree)
end

-- Returns the bytes and the packet if they are Kafka.
local function recognise(tvb, pinfo, is_tls)
  if not settings.heuristic or settings.give_way then return nil end
  local packet = connections.has_any and connections.has_used_port(pinfo) and connections.packet_of(pinfo)
  local is_known = packet and tvb:len() > 0 and connections.is_known(packet)
  local sender = not is_known and boundaries.sender_of(tvb)
  if not (is_known or sender) then return nil end
  packet = packet or connections.packet_of(pinfo)
  if not is_known and packet.visited and not stream.was_dissected(packet.number) then return nil end
  local data = tvb:raw()
  if connections.is_other_protocol(data, packet) then return nil end
  if sender and not packet.visited then
    local port = connections.learn_server(packet, sender)
    ports.learn(port)
    if not (is_tls or boundaries.is_first_request(data)) then losses.note_late_start(packet.number, port) end
  end
  return data, packet
end

local function heuristic(tvb, pinfo, tree, is_tls)
  if not is_ready then return true end
  local data, packet = recognise(tvb, pinfo, is_tls)
  if data then dissect(tvb, data, packet, tree) end
  return data ~= nil
end
proto:register_heuristic("tcp", heuristic)
proto:register_heuristic("tls", function(tvb, pinfo, tree) return heuristic(tvb, pinfo, tree, true) end)
ports.offer_for_decode_as(proto)

function learned_proto.dissector(tvb, pinfo, tree)
  -- Decode As offers this dissector too.
  if is_ready and ports.is_learned(pinfo.match_uint) then
    accepted_data, accepted_packet = recognise(tvb, pinfo)
    if not accepted_data then return 0 end
  end
  -- The call names kparse in frame.protocols, and would take away the right to ask TCP for more bytes.
  local can_desegment = pinfo.can_desegment
  if can_desegment > 0 then pinfo.can_desegment = can_desegment + 1 end
  return own_dissector:call(tvb, pinfo, tree)
end

-- Expert items name the protocol whose dissector is running. Nothing happens if the user has disabled kparse.
-- The call has no bytes, because Wireshark shows those that a dissector declines.
local function call_as_kparse(frame, pinfo, root, run)
  task = run
  own_dissector:call(frame(0, 0):tvb(), pinfo, root)
  task = nil
end

function losses_proto.dissector(frame, pinfo, root)
  if is_ready then postdissector.run(frame, pinfo, root) end
  return 0
end

local function load_preferences()
  settings.load(proto)
  selection.load()
  typed_headers.load()
end
proto.prefs_changed = load_preferences

function proto.init()
  load_preferences()
  for _, module in ipairs({ connections, stream, topics, notices, statistics, transcript }) do module.reset() end
  records.reset(gui_enabled())
  is_ready, own_dissector = true, Dissector.get("kparse")
  ports.reset(proto, settings.give_way and "" or settings["tcp.port"], learned_proto)
  if postdissector.reset(proto, call_as_kparse) then need_postdissector() end
end
