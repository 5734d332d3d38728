-- SPDX-License-Identifier: GPL-2.0-or-later
-- Splits the bytes of a connection into messages, and pairs requests with responses. Wireshark reads all packets in
-- order once, and then any packet at any time. So each decision is made on the first pass, and kept as a `step`.
local boundaries = require("boundaries")
local budgets = require("budgets")
local bytes = require("bytes")
local fields = require("fields")
local items = require("items")
local json_values = require("json_values")
local messages = require("message")
local notices = require("notices")
local ports = require("ports")
local settings = require("settings")
local statistics = require("statistics")
local transcript = require("transcript")
local stream = {}

local MOST_PENDING, LARGEST_TOKEN, LARGEST_UNCERTAIN = 1024, 65536, 262144
local CUT = "Records may be missing. A Kafka message was not captured whole"
local SKIPPED = "Records may be missing. Bytes that begin no Kafka message are skipped"
-- `servers` has the packet that first showed each broker, and `used_ports` the broker's port of each connection.
local connections, servers, used_ports, steps, dissected, other_protocols

function stream.reset()
  connections, servers, used_ports, steps, dissected, other_protocols = {}, {}, {}, {}, {}, {}
  messages.reset()
end

-- Reading a member of `pinfo` is slow, so the other functions take this copy.
function stream.packet_of(pinfo)
  return { pinfo = pinfo, number = pinfo.number, visited = pinfo.visited, src_port = pinfo.src_port,
    dst_port = pinfo.dst_port }
end

local function endpoints(packet)
  if not packet.source then
    packet.source = ("%s %d"):format(tostring(packet.pinfo.src), packet.src_port)
    packet.destination = ("%s %d"):format(tostring(packet.pinfo.dst), packet.dst_port)
  end
  return packet.source, packet.destination
end

-- A revisited packet must be judged by what was known on the first pass.
local function is_reached(number, packet)
  return number ~= nil and number <= packet.number
end

-- Whether a packet may belong to a broker that was seen before. This spares other traffic the cost of its addresses.
function stream.has_used_port(pinfo)
  return next(used_ports) and (used_ports[pinfo.src_port] or used_ports[pinfo.dst_port])
end

-- Whether one end is a broker that was seen before.
function stream.is_known(packet)
  local source, destination = endpoints(packet)
  return is_reached(servers[source], packet) or is_reached(servers[destination], packet)
end

-- The keys of a connection in both directions, and its two ends.
local function keys_of(packet)
  local source, destination = endpoints(packet)
  return source .. " " .. destination, destination .. " " .. source, source, destination
end

-- No message is large enough to begin like TLS or HTTP, but a piece of one may.
function stream.is_other_protocol(data, packet)
  if data:byte() < 20 then return false end
  local start = data:sub(1, 200)
  if not (start:find("^[\20-\23]\3[\0-\4]..") or start:find("^[A-Z]+ [!-~]+ HTTP/") or start:find("^HTTP/1")) then
    return false
  end
  local there, back = keys_of(packet)
  if is_reached((connections[there] or connections[back] or {}).first_request, packet) then return false end
  if not packet.visited then other_protocols[there], other_protocols[back] = true, true end
  return true
end

-- Whether TCP passed on any bytes in this packet on the first pass.
function stream.was_dissected(number)
  return dissected[number]
end

-- For the direction of a packet: the `first` and `last` packets that were dissected, and whether the last one `waits`
-- for more bytes. Returns nil for other traffic than Kafka.
function stream.progress(packet)
  local from, to = packet.src_port, packet.dst_port
  local is_configured = ports.is_configured(from) or ports.is_configured(to)
  if not (is_configured or used_ports[from] or used_ports[to]) then return nil end
  local there, back = keys_of(packet)
  local connection = connections[there] or connections[back]
  if other_protocols[there] and not (connection and connection.first_request) then return nil end
  if connection then return connection.progress[connections[there] ~= nil] end
  return (is_configured or stream.is_known(packet)) and { last = 0 } or nil
end

-- Remembers the broker of a packet that the heuristic has recognised, and returns its port.
function stream.learn_server(packet, sender)
  local source, destination = endpoints(packet)
  local server = sender == "server" and source or destination
  local port = sender == "server" and packet.src_port or packet.dst_port
  servers[server], used_ports[port] = servers[server] or packet.number, true
  return port
end

-- Returns the connection, and whether the packet comes from its client. Until a response has found its request, the
-- roles may follow only from a port, and Decode As may have named the client's.
local function connection_of(packet, data)
  local there, back, source, destination = keys_of(packet)
  if connections[there] then return connections[there], true end
  local known = connections[back]
  if known and known.is_paired then return known, false end
  local is_request, _, is_certain = boundaries.is_request(data, 0, false)
  if known and not is_certain then return known, false end
  if known then connections[back], servers[source] = nil, nil end
  local may_be_response = servers[source]
    or (ports.is_configured(packet.src_port) and not ports.is_configured(packet.dst_port))
  if is_certain or (is_request and not may_be_response) then
    servers[destination] = servers[destination] or packet.number
  end
  local from_client = servers[destination] ~= nil or (not servers[source]
    and packet.pinfo.match_uint == packet.dst_port and not boundaries.is_fetch_response(data))
  local connection = { pending = {}, in_step = {}, progress = { [true] = { last = 0 }, [false] = { last = 0 } } }
  used_ports[from_client and packet.dst_port or packet.src_port] = true
  connections[from_client and there or back] = connection
  return connection, from_client
end

-- After SaslHandshake v0, and for Kerberos in Kafka 0.9, tokens have a size but no header.
local function is_token(data, at, connection, from_client)
  local size = bytes.int32(data, at)
  if size < 0 or size > LARGEST_TOKEN then return false end
  if not from_client then return connection.sasl and #connection.pending == 0 end
  -- The capture may lack the handshake. These are the starts of Kerberos, SCRAM and OAUTHBEARER, and all of PLAIN.
  local token = not connection.first_request and size >= 8 and data:sub(at + 5, at + 4 + size) or ""
  local looks_so = token:find("^\96\130") or token:find("^[ny],") or token:find("^[^\0]*\0[^\0]+\0[^\0]+$")
  connection.sasl = (connection.sasl or looks_so) and not boundaries.is_request(data, at, false)
  return connection.sasl
end

-- A step has the `kind` of a message, or asks for `more` bytes, or has a number of bytes to `skip`.
local function decide(data, at, connection, from_client, can_wait)
  local left, in_step = #data - at, connection.in_step[from_client]
  local size = left >= 4 and bytes.int32(data, at) or math.huge
  if left < math.min(4 + size, from_client and 15 or 8) and (left < 4 or size < 2 ^ 28) then
    return can_wait and { more = DESEGMENT_ONE_MORE_SEGMENT } or { skip = left }
  end
  local kind = is_token(data, at, connection, from_client) and "token"
  if not kind and from_client then
    kind = boundaries.is_request(data, at, at == 0 or in_step, connection.client_id) and "request"
  elseif not kind then
    kind = (boundaries.is_response(data, at, connection, in_step) or at == 0 and boundaries.is_fetch_response(data))
      and "response"
  end
  kind = kind or (at > 0 and not in_step and connection.found == at and (from_client and "request" or "response"))
  connection.in_step[from_client], connection.found = kind and true, nil
  -- Without its request, only its end shows that a response begins here. A new request means that it did not.
  local may_be_response = not from_client and at == 0 and #connection.pending == 0 and size <= LARGEST_UNCERTAIN
  if not kind and may_be_response and left < 4 + size and can_wait then return { more = DESEGMENT_ONE_MORE_SEGMENT } end
  if not kind then
    connection.found = (from_client and boundaries.next_request or boundaries.next_response)(data, at, connection)
    return { skip = connection.found - at }
  end
  return 4 + size > left and can_wait and { more = 4 + size - left } or { kind = kind }
end

local function pair_response(step, message, connection, packet)
  local id = bytes.int32(message.data, message.start + 4)
  connection.last_response_id = id
  -- A broker responds in order, so the requests before it will get no response.
  for _ = 1, boundaries.find_pending(connection, id) or 0 do step.exchange = table.remove(connection.pending, 1) end
  local exchange = step.exchange
  connection.is_paired = connection.is_paired or exchange.key ~= nil
  -- TCP passes a reassembled message without the rest of its packet.
  step.precedes_fetch = not exchange.key and (message.stop < #message.data or message.tvb:offset() == 0)
    and boundaries.awaits_records(connection)
  local seconds = exchange.has_end and step.has_end and packet.pinfo.rel_ts - exchange.time
  exchange.response_packet, exchange.seconds = packet.number, seconds and seconds >= 0 and seconds
end

local function show(step, message, connection, packet, tree)
  if step.kind == "response" and not packet.visited then pair_response(step, message, connection, packet) end
  local exchange, tvb, at = step.exchange, message.tvb, message.start
  if step.kind == "request" and not packet.visited then exchange.protocol_type = connection.protocol_type end
  if packet.visited then exchange = setmetatable({}, { __index = exchange }) end -- Discards what is written to it.
  local info = messages[step.kind](message, tree, exchange, step)
  if message.cut then
    local lost = message.stop - #message.data
    local item = items.generated(tree, fields.lost, tvb, at, 0, UInt64(lost))
    items.expert(item or tree, "bytesLost", lost .. " bytes of this message are not in this packet")
    notices.print(CUT, packet.number)
  end
  if step.kind == "request" and not packet.visited then
    exchange.packet, exchange.time, exchange.has_end = packet.number, packet.pinfo.rel_ts, step.has_end
    connection.client_id, connection.first_request = exchange.client_id or "", connection.first_request or packet.number
    connection.protocol_type = exchange.protocol_type
    connection.sasl = exchange.api and exchange.api.name == "SaslHandshake" and exchange.version == 0
    -- Lua does not see a SYN. Ids that start again after a pause are those of a new connection on the same ports.
    local last = connection.pending[#connection.pending]
    if last and exchange.id <= last.id and exchange.time - last.time >= 1 then connection.pending = {} end
    if not exchange.no_acks then table.insert(connection.pending, exchange) end
    if #connection.pending > MOST_PENDING then table.remove(connection.pending, 1) end
  end
  return info
end

local function new_message(packet, step, tvb, data, at, stop, budget)
  -- Naming the later members spares the table from growing.
  return { tvb = tvb, data = data, start = at, at = at, stop = stop, cut = stop > #data, packet = packet.number,
    redacts = not settings.show_secrets, learns = not packet.visited, budget = budget, topics = {}, errors = {},
    sensitive = {}, records = 0, aborted = 0, hidden = 0, tally = statistics.new_tally(packet.number, step),
    pinfo = packet.pinfo, api = false, version = 0, flexible = false }
end

-- TCP gives up on a message when the snapshot length has cut one of its segments, and passes that segment alone. So the
-- start of the message is shown here, with this segment if that is its end. Returns a Tvb or nil, and whether it is.
local function abandoned_start(packet, progress, tvb, data)
  local key = "start of " .. packet.number
  if progress and progress.waits and progress.data and #progress.data - progress.at >= 4 then
    local start = progress.data:sub(progress.at + 1)
    local is_end = #start + tvb:reported_len() == 4 + bytes.int32(start, 0)
    steps[key] = { data = is_end and start .. data or start, is_end = is_end }
  end
  local kept = steps[key]
  if kept then return ByteArray.new(kept.data, true):tvb("Start of a cut Kafka message"), kept.is_end end
end

-- Returns the position of the first byte that waits for more, and the tree of the last message if there is one. On the
-- wire, the packet ends at the position `wire`. A message that goes beyond it has no response time.
local function dissect_messages(proto, tvb, data, wire, packet, root, connection, from_client, can_wait, budget, infos)
  local pinfo, at, tree, offset = packet.pinfo, 0, nil, tvb:offset()
  while at < #data do
    local key = ("%d %d "):format(packet.number, offset + at) .. data:sub(at + 1, at + 12)
    local step = packet.visited and (steps[key] or { skip = #data - at })
      or decide(data, at, connection, from_client, can_wait)
    if not packet.visited then steps[key], step.exchange, step.from_client = step, step.kind and {}, from_client end
    local stop = step.skip and at + step.skip or not step.more and at + 4 + bytes.int32(data, at)
    if step.more or (step.kind and stop > #data and can_wait) then
      pinfo.desegment_offset, pinfo.desegment_len = at, step.more or stop - #data
      break
    end
    tree = root:add(proto, tvb(at, math.min(stop, #data) - at))
    items.hidden(tree, fields.kafka, tvb, at, 0)
    if step.skip then
      local item = items.generated(tree, fields.skipped, tvb, at, 0, UInt64(step.skip))
      infos[#infos + 1] = ("[%d bytes skipped]"):format(step.skip)
      items.expert(item or tree, "resync", step.skip .. " bytes begin no message, and are skipped")
      notices.print(SKIPPED, packet.number)
    else
      step.has_end = stop <= wire
      infos[#infos + 1] = show(step, new_message(packet, step, tvb, data, at, stop, budget), connection, packet, tree)
    end
    if transcript.is_open then transcript.add_message(packet, step, infos[#infos]) end
    at = stop
  end
  return at, tree
end

function stream.dissect(proto, tvb, data, packet, root)
  local pinfo, connection, from_client = packet.pinfo, nil, nil
  if not packet.visited then connection, from_client = connection_of(packet, data) end
  local wire = tvb:reported_len()
  local is_cut, progress = #data < wire, connection and connection.progress[from_client]
  local infos, budget = {}, budgets.of(packet)
  items.begin(root, budget.items)
  json_values.clear()
  transcript.note_packet(packet)
  local start, is_used, at, tree = nil, false, #data, nil
  if is_cut then start, is_used = abandoned_start(packet, progress, tvb, data) end
  if start then
    at, tree = dissect_messages(proto, start, start:raw(), is_used and math.huge or 0, packet, root, connection,
      from_client, false, budget, infos)
  end
  if not is_used then
    local can_wait, last = pinfo.can_desegment > 0 and not is_cut, tree
    at, tree = dissect_messages(proto, tvb, data, wire, packet, root, connection, from_client, can_wait, budget, infos)
    tree = tree or last
  end
  if progress then
    progress.first, progress.last = progress.first or packet.number, packet.number
    progress.waits = not is_cut and at < #data
    progress.data, progress.at, dissected[packet.number] = progress.waits and data, at, true
  end
  if not tree then return #data end
  local columns = pinfo.cols
  local protocol, info = columns.protocol, columns.info
  local separator = tostring(protocol) == "Kafka" and " | " or ""
  json_values.finish(tvb, pinfo, tree)
  budgets.keep(packet, budget, items.count())
  protocol:set("Kafka")
  info:set(separator .. table.concat(infos, " | "))
  info:fence()
  return #data
end

return stream
