-- SPDX-License-Identifier: GPL-2.0-or-later
-- The Kafka connections of a capture, and which end of each is the broker.
--
-- A connection has two `sides`, the client's under the key true. It `has_start` if its SYN was captured, and
-- remembers the `client_id` and `last_request_id` of its latest request. A side has the `first` packet that was
-- dissected, the `rest` of its bytes that waits for more, and is `in_step` after a message. It `is_followed` while
-- reassembly.lua can read its segments, and has the `highest_id` of its messages.
local boundaries = require("boundaries")
local greetings = require("greetings")
local hosts = require("hosts")
local pairing = require("pairing")
local ports = require("ports")
local connections = {}

-- `servers` has the packet that first showed each broker, and `used_ports` the broker's port of each connection.
local by_key, servers, used_ports, other_protocols

-- `connections.has_any` says whether a broker has been seen.
function connections.reset()
  connections.has_any = false
  by_key, servers, used_ports, other_protocols = {}, {}, {}, {}
  hosts.reset()
end

-- Reading a member of `pinfo` is slow, so the other functions take this copy. Its `pair` is both ports as one number.
function connections.packet_of(pinfo, from, to)
  from, to = from or pinfo.src_port, to or pinfo.dst_port
  return { pinfo = pinfo, number = pinfo.number, visited = pinfo.visited, src_port = from, dst_port = to,
    pair = from * 65536 + to }
end

-- The pair of ports of a packet, and that of the opposite direction.
function connections.port_pairs(packet)
  return packet.pair, packet.dst_port * 65536 + packet.src_port
end

local function endpoints(packet)
  if not packet.source then
    local from, to = hosts.of(packet)
    packet.source, packet.destination = ("%d %d"):format(from, packet.src_port), ("%d %d"):format(to, packet.dst_port)
  end
  return packet.source, packet.destination
end

-- A revisited packet must be judged by what was known on the first pass.
local function is_reached(number, packet)
  return number ~= nil and number <= packet.number
end

-- Whether a packet may belong to a broker that was seen before. This spares other traffic the cost of its addresses.
function connections.has_used_port(pinfo)
  return used_ports[pinfo.src_port] or used_ports[pinfo.dst_port]
end

-- Whether one end is a broker that was seen before.
function connections.is_known(packet)
  local source, destination = endpoints(packet)
  return is_reached(servers[source], packet) or is_reached(servers[destination], packet)
end

-- The keys of a connection in both directions, and its two ends.
local function keys_of(packet)
  local source, destination = endpoints(packet)
  return source .. " " .. destination, destination .. " " .. source, source, destination
end

-- No message is large enough to begin like TLS or HTTP, but a piece of one may.
function connections.is_other_protocol(data, packet)
  if data:byte() < 20 then return false end
  local start = data:sub(1, 200)
  if not (start:find("^[\20-\23]\3[\0-\4]..") or start:find("^[A-Z]+ [!-~]+ HTTP/") or start:find("^HTTP/1")) then
    return false
  end
  local there, back = keys_of(packet)
  local connection = by_key[there] or by_key[back]
  if is_reached(connection and connection.first_request, packet) then return false end
  if greetings.is_http_tunnel(start, connection) then return false end
  if not packet.visited then other_protocols[there], other_protocols[back] = true, true end
  return true
end

-- Returns the side that has sent a packet, or an empty table if its connection is only expected to be Kafka. Returns
-- nil for other traffic.
function connections.side_of(packet)
  local from, to = packet.src_port, packet.dst_port
  local is_configured = ports.is_configured(from) or ports.is_configured(to)
  if not (is_configured or used_ports[from] or used_ports[to]) then return nil end
  local there, back = keys_of(packet)
  local connection = by_key[there] or by_key[back]
  if other_protocols[there] and not (connection and connection.first_request) then return nil end
  if connection then return connection.sides[by_key[there] ~= nil] end
  return (is_configured or connections.is_known(packet)) and {} or nil
end

-- Whether a connection has looked like TLS or HTTP, and has had no request.
function connections.is_foreign(connection)
  return not connection.first_request and other_protocols[connection.key]
end

-- Remembers the broker of a packet that the heuristic has recognised, and returns its port.
function connections.learn_server(packet, sender)
  local source, destination = endpoints(packet)
  local server = sender == "server" and source or destination
  local port = sender == "server" and packet.src_port or packet.dst_port
  servers[server], used_ports[port], connections.has_any = servers[server] or packet.number, true, true
  return port
end

-- Bytes of it may be missing.
function connections.count_loss(connection)
  connection.losses = connection.losses + 1
end

-- Returns the side that has sent `data`, of a new connection if need be. Until a response has found its request, the
-- roles may follow only from a port, and Decode As may have named the client's.
function connections.sender_of(packet, data)
  local there, back, source, destination = keys_of(packet)
  if by_key[there] then return by_key[there].sides[true] end
  local known = by_key[back]
  if known and known.is_paired then return known.sides[false] end
  local is_request, _, is_certain = boundaries.is_request(data, 0, false)
  if known and not is_certain then return known.sides[false] end
  if known then by_key[back], servers[source] = nil, nil end
  local may_be_response = servers[source]
    or (ports.is_configured(packet.src_port) and not ports.is_configured(packet.dst_port))
  if is_certain or (is_request and not may_be_response) then
    servers[destination] = servers[destination] or packet.number
  end
  local from_client = servers[destination] ~= nil or (not servers[source]
    and packet.pinfo.match_uint == packet.dst_port and not boundaries.is_fetch_response(data))
  local connection = { key = there, sides = {}, losses = 0, server = from_client and destination or source,
    client_host = (from_client and source or destination):match("^%S*") }
  connection.hosts = connection.client_host .. " " .. connection.server:match("^%S*")
  pairing.clear(connection)
  for _, is_client in ipairs({ true, false }) do
    connection.sides[is_client] = { connection = connection, is_client = is_client }
  end
  used_ports[from_client and packet.dst_port or packet.src_port], connections.has_any = true, true
  by_key[from_client and there or back] = connection
  return connection.sides[from_client]
end

return connections
