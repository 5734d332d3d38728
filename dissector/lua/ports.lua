-- SPDX-License-Identifier: GPL-2.0-or-later
-- The entries in TCP's table of ports. TCP tries the dissectors of both ports before any heuristic, so a broker that
-- the heuristic found needs an entry too. Otherwise a client port such as 44818 (EtherNet/IP), or another protocol's
-- heuristic, takes the connection.
local ports = {}

local tcp_ports, tls_ports = DissectorTable.get("tcp.port"), DissectorTable.get("tls.port")
local BUILTIN = tostring(Dissector.get("kafka"))
local configured, learned, own_name, owners, learned_proto = "", {}, nil, nil, nil

local function name_at(port, dissector_table)
  local dissector = (dissector_table or tcp_ports):get_dissector(port)
  return dissector and tostring(dissector)
end

local function builtin_table_of(port)
  return name_at(port) == BUILTIN and "tcp" or name_at(port, tls_ports) == BUILTIN and "tls"
end

-- Returns a table that looks each port up once.
local function by_port(look_up)
  return setmetatable({}, { __index = function(known, port)
    known[port] = look_up(port) or false
    return known[port]
  end })
end

-- As Decode As shows it.
function ports.own_name()
  return own_name
end

function ports.offer_for_decode_as(proto)
  tcp_ports:add_for_decode_as(proto)
  tls_ports:add_for_decode_as(proto)
end

-- Wireshark's own dissector takes its port again whenever preferences are applied. Afterwards,
-- `ports.builtin_table[port]` is "tcp" or "tls" where the user has given a port to that dissector.
function ports.reset(proto, range, proto_of_learned)
  learned_proto = proto_of_learned
  for port, name in pairs(learned) do
    if name_at(port) == name then tcp_ports:remove(port, learned_proto) end
  end
  if configured ~= "" then tcp_ports:remove(configured, proto) end
  configured, learned, own_name = range, {}, tostring(Dissector.get("kparse"))
  if configured ~= "" then tcp_ports:add(configured, proto) end
  owners, ports.builtin_table = by_port(name_at), by_port(builtin_table_of)
end

function ports.has_any_builtin()
  local get = tcp_ports.get_dissector
  for port = 1, 65535 do
    if (get(tcp_ports, port) or get(tls_ports, port)) and builtin_table_of(port) then return true end
  end
  return false
end

function ports.learn(port)
  if name_at(port) then return end
  tcp_ports:add(port, learned_proto)
  learned[port], owners[port] = name_at(port), nil
end

-- Whether the preference or Decode As gives this port to kparse.
function ports.is_configured(port)
  return owners[port] == own_name
end

-- Whether one port is configured, and no other dissector has the other.
function ports.are_only_ours(from, to)
  local first, second = owners[from], owners[to]
  return (first or second) == own_name and (second or first) == own_name
end

function ports.is_learned(port)
  return learned[port] ~= nil
end

-- Returns its name.
function ports.other_dissector(port)
  local name = owners[port]
  return name ~= own_name and name ~= learned[port] and name
end

return ports
