-- SPDX-License-Identifier: GPL-2.0-or-later
-- Registers the protocol, unless the native plugin or another copy of this file has done so.
local registered, proto = pcall(Proto.new, "kparse", "Kafka (kparse)")
if not registered then return end

local boundaries = require("boundaries")
local fields = require("fields")
local json_values = require("json_values")
local losses = require("losses")
local notices = require("notices")
local ports = require("ports")
local selection = require("selection")
local settings = require("settings")
local statistics = require("statistics")
local stream = require("stream")
local topics = require("topics")

proto.fields = fields.all
local experts = {}
for _, item in pairs(fields.experts) do experts[#experts + 1] = item end
proto.experts = experts
settings.register(proto)
statistics.register(require("header_statistics"))
statistics.register(require("response_times"))

function proto.dissector(tvb, pinfo, tree)
  if tvb:len() == 0 then
    json_values.dissect_some(pinfo)
    return 0
  end
  local data, packet = tvb:raw(), stream.packet_of(pinfo)
  return stream.is_other_protocol(data, packet) and 0 or stream.dissect(proto, tvb, data, packet, tree)
end

-- A protocol has only one dissector in Lua.
local learned_proto = Proto.new("kparse_port", "Kafka (kparse) on a detected port")
local losses_proto = Proto.new("kparse_losses", "Kafka (kparse) check for missing records")

local function heuristic(tvb, pinfo, tree)
  if not settings.heuristic or settings.give_way then return false end
  local packet = stream.has_used_port(pinfo) and stream.packet_of(pinfo)
  local is_known = packet and tvb:len() > 0 and stream.is_known(packet)
  if not (is_known or boundaries.starts_with_request(tvb)) then return false end
  packet = packet or stream.packet_of(pinfo)
  if not is_known and packet.visited and not stream.was_dissected(packet) then return false end
  local data = tvb:raw()
  if stream.is_other_protocol(data, packet) then return false end
  if not (is_known or packet.visited) then ports.learn(packet.dst_port, learned_proto) end
  stream.dissect(proto, tvb, data, packet, tree)
  return true
end
proto:register_heuristic("tcp", heuristic)
proto:register_heuristic("tls", heuristic)
ports.offer_for_decode_as(proto)

function learned_proto.dissector(tvb, pinfo, tree)
  local is_contested = ports.has_other_dissector(pinfo.src_port) or ports.has_other_dissector(pinfo.dst_port)
  return is_contested and heuristic(tvb, pinfo, tree) and tvb:len() or 0
end

function losses_proto.dissector(tvb, pinfo, tree)
  losses.check(proto, tvb, pinfo, tree)
  return 0
end

local function load_preferences()
  settings.load(proto)
  selection.load()
  losses.apply_preference()
end
proto.prefs_changed = load_preferences

local has_postdissector = false

function proto.init()
  load_preferences()
  for _, module in ipairs({ stream, topics, notices, statistics }) do module.reset() end
  ports.reset(proto, settings.give_way and "" or settings["tcp.port"], learned_proto)
  -- Even an empty postdissector slows down every capture.
  if losses.reset() and not has_postdissector then
    register_postdissector(losses_proto)
    has_postdissector = true
  end
end
