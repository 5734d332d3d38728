-- SPDX-License-Identifier: GPL-2.0-or-later
-- Registers the protocol, unless the native plugin or another copy of this file has done so.
local registered, proto = pcall(Proto.new, "kparse", "Kafka (kparse)")
if not registered then return end

local boundaries = require("boundaries")
local fields = require("fields")
local losses = require("losses")
local ports = require("ports")
local stream = require("stream")
require("header_fields")

proto.fields = fields.all
local experts = {}
for _, item in pairs(fields.experts) do experts[#experts + 1] = item end
proto.experts = experts

local prefs = proto.prefs
prefs["tcp.port"] = Pref.range("TCP ports", "9092", "The ports of brokers", 65535)
prefs.heuristic = Pref.bool("Look on all ports", true, "Recognise requests on other ports and inside TLS")
prefs.give_way = Pref.bool("Give way", false, "Leave all traffic to Wireshark's own Kafka dissector")
prefs.verify_crc = Pref.bool("Verify CRCs", false, "Check the CRC of each batch, which is slow in Lua")
prefs.max_uncompressed = Pref.uint("MiB to decompress", 64, "The most for one packet")
prefs.max_listed_records = Pref.uint("Records listed at the top of a message", 1000, "0 turns the list off")
prefs.show_lengths = Pref.bool("Show counts and lengths", false, "A malformed message always shows them")
prefs.show_secrets = Pref.bool("Show secrets", false, "Show SASL tokens, HMACs and sensitive config values")

function proto.dissector(tvb, pinfo, tree)
  if tvb:len() == 0 or stream.is_other_protocol(tvb, pinfo) then return 0 end
  return stream.dissect(proto, tvb, pinfo, tree)
end

-- A protocol has only one dissector in Lua.
local learned_proto = Proto.new("kparse_port", "Kafka (kparse) on a detected port")
local losses_proto = Proto.new("kparse_losses", "Kafka (kparse) check for missing records")

local function heuristic(tvb, pinfo, tree)
  if not prefs.heuristic or prefs.give_way or tvb:len() == 0 then return false end
  local is_known = stream.is_known(pinfo)
  if not is_known and pinfo.visited and not stream.was_dissected(pinfo) then return false end
  if not (is_known or boundaries.starts_with_request(tvb)) or stream.is_other_protocol(tvb, pinfo) then return false end
  if not (is_known or pinfo.visited) then ports.learn(pinfo.dst_port, learned_proto) end
  stream.dissect(proto, tvb, pinfo, tree)
  return true
end
proto:register_heuristic("tcp", heuristic)
proto:register_heuristic("tls", heuristic)
DissectorTable.get("tcp.port"):add_for_decode_as(proto)

function learned_proto.dissector(tvb, pinfo, tree)
  local is_contested = ports.has_other_dissector(pinfo.src_port) or ports.has_other_dissector(pinfo.dst_port)
  return is_contested and heuristic(tvb, pinfo, tree) and tvb:len() or 0
end

function losses_proto.dissector(tvb, pinfo, tree)
  losses.check(proto, tvb, pinfo, tree)
  return 0
end
register_postdissector(losses_proto)

function proto.init()
  stream.reset()
  losses.reset()
  ports.reset(proto, prefs.give_way and "" or prefs["tcp.port"], learned_proto)
end
