-- SPDX-License-Identifier: GPL-2.0-or-later
-- Registers the protocol, unless the native plugin or another copy of this file has done so.
local registered, proto = pcall(Proto.new, "kparse", "Kafka (kparse)")
if not registered then return end

local boundaries = require("boundaries")
local fields = require("fields")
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
prefs.show_secrets = Pref.bool("Show secrets", false, "Show SASL tokens, HMACs and sensitive config values")

function proto.dissector(tvb, pinfo, tree)
  if tvb:len() == 0 or stream.is_other_protocol(tvb, pinfo) then return 0 end
  return stream.dissect(proto, tvb, pinfo, tree)
end

local function heuristic(tvb, pinfo, tree)
  if not prefs.heuristic or prefs.give_way or tvb:len() == 0 then return false end
  if not stream.is_known(pinfo) then
    if tvb:len() < 14 or tvb:raw(0, 1) > "\6" or not boundaries.is_request(tvb:raw(), 0, false) then return false end
  end
  if stream.is_other_protocol(tvb, pinfo) then return false end
  stream.dissect(proto, tvb, pinfo, tree)
  return true
end
proto:register_heuristic("tcp", heuristic)
proto:register_heuristic("tls", heuristic)

local ports, claimed = DissectorTable.get("tcp.port"), ""
ports:add_for_decode_as(proto)

-- Wireshark's own dissector takes its port again whenever preferences are applied.
function proto.init()
  stream.reset()
  if claimed ~= "" then ports:remove(claimed, proto) end
  claimed = prefs.give_way and "" or prefs["tcp.port"]
  if claimed ~= "" then ports:add(claimed, proto) end
end
