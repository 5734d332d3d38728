-- SPDX-License-Identifier: GPL-2.0-or-later
-- The entries in TCP's table of ports. TCP tries the dissectors of both ports before any heuristic, so a broker that
-- the heuristic found needs an entry too. Otherwise a client port such as 44818 (EtherNet/IP) takes the connection.
local ports = {}

local tcp_ports = DissectorTable.get("tcp.port")
local configured, learned, own_name = "", {}, nil

local function name_at(port)
  local dissector = tcp_ports:get_dissector(port)
  return dissector and tostring(dissector)
end

-- Wireshark's own dissector takes its port again whenever preferences are applied.
function ports.reset(proto, range, learned_proto)
  for port, name in pairs(learned) do
    if name_at(port) == name then tcp_ports:remove(port, learned_proto) end
  end
  if configured ~= "" then tcp_ports:remove(configured, proto) end
  configured, learned, own_name = range, {}, tostring(Dissector.get("kparse"))
  if configured ~= "" then tcp_ports:add(configured, proto) end
end

function ports.learn(port, learned_proto)
  if name_at(port) then return end
  tcp_ports:add(port, learned_proto)
  learned[port] = name_at(port)
end

-- Whether the preference or Decode As gives this port to kparse.
function ports.is_configured(port)
  return name_at(port) == own_name
end

function ports.has_other_dissector(port)
  local name = name_at(port)
  return name ~= nil and name ~= own_name and name ~= learned[port]
end

return ports
