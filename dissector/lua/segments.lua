-- SPDX-License-Identifier: GPL-2.0-or-later
-- Finds a TCP segment in the bytes of a frame. Lua is not given sequence numbers, and reading TCP's own fields would
-- make Wireshark build a tree for every packet of every capture.
local boundaries = require("boundaries")
local byte, char, find, sub, floor = string.byte, string.char, string.find, string.sub, math.floor
local segments = {}
-- The methods of a Tvb. Looking one up takes as long as calling it.
local tvb_len, tvb_raw

local USUAL_HEADER_BYTES, MOST_HEADER_BYTES, TCP, AUTHENTICATION = 80, 384, 6, 51
-- Hop-by-hop options, routing and destination options.
local IPV6_EXTENSIONS = { [0] = true, [43] = true, [60] = true }

local PORT_BYTES = setmetatable({}, { __index = function(known, port)
  known[port] = char(floor(port / 256), port % 256)
  return known[port]
end })

-- Whether the headers from `at` on, of which the first has this protocol, lead to a TCP header at `tcp_at`.
local function leads_to_tcp(head, protocol, at, tcp_at)
  while at < tcp_at and (protocol == AUTHENTICATION or IPV6_EXTENSIONS[protocol]) do
    local following, length = byte(head, at, at + 1)
    protocol, at = following, at + (protocol == AUTHENTICATION and length * 4 or length * 8) + 8
  end
  return at == tcp_at and protocol == TCP
end

-- If an IP header at `at` belongs to that TCP header, returns the position after its packet, and its two addresses.
-- Offloading may leave the length at 0. The position is then nil.
local function read_ip(head, at, tcp_at)
  local first, _, third, fourth, fifth, sixth, seventh, eighth, _, tenth = byte(head, at, at + 9)
  if first >= 0x45 and first <= 0x4f then
    local is_fragment, length = seventh % 64 + eighth > 0, third * 256 + fourth
    if is_fragment or not leads_to_tcp(head, tenth, at + (first - 0x40) * 4, tcp_at) then return nil end
    return length > 0 and at + length or nil, sub(head, at + 12, at + 19)
  elseif first >= 0x60 and first <= 0x6f and leads_to_tcp(head, seventh, at + 40, tcp_at) then
    local length = fifth * 256 + sixth
    return length > 0 and at + 40 + length or nil, sub(head, at + 8, at + 39)
  end
end

-- Whether an ICMP error quotes the IP header at `at`.
local function is_quoted(head, at)
  return find(head, "^\69........\1", at - 28) or at > 48 and find(head, "^[\96-\111].....\58", at - 48)
end

-- A new table for each packet would make the garbage collector run much more often.
local found = {}

local function read_tcp(head, at, stop, addresses, captured)
  local s1, s2, s3, s4, a1, a2, a3, a4, words, flags = byte(head, at + 4, at + 13)
  local payload, segment = at + floor(words / 16) * 4, found
  segment.at, segment.stop = payload - 1, stop <= captured and stop - 1 or captured
  segment.size, segment.addresses = stop > payload and stop - payload or 0, addresses
  segment.seq = ((s1 * 256 + s2) * 256 + s3) * 256 + s4
  segment.ack = flags % 32 >= 16 and ((a1 * 256 + a2) * 256 + a3) * 256 + a4
  segment.is_syn, segment.is_reset, segment.is_last = flags % 4 >= 2, flags % 8 >= 4, flags % 8 >= 4 or flags % 2 == 1
  segment.data, segment.gaps, segment.was_ignored = false, false, false
  return segment
end

local function search(frame, captured, ports, size)
  local head = frame:raw(0, captured < size and captured or size)
  local at = find(head, ports, 21, true)
  while at and at + 13 <= #head do
    for ip_at = at - 20, 1, -4 do
      local stop, addresses = read_ip(head, ip_at, at)
      if addresses and ip_at > 28 and is_quoted(head, ip_at) then return false end
      if addresses then return read_tcp(head, at, stop or frame:reported_len() + 1, addresses, captured) end
    end
    at = find(head, ports, at + 1, true)
  end
end

-- The header is found by its ports. Returns the positions `at` and `stop` of the captured payload, its `size` on the
-- wire, `seq`, `ack`, `is_syn`, `is_reset`, `is_last`, and the bytes of both `addresses`. Returns nil if the segment is
-- not in the frame in one piece, because IP has reassembled it or a tunnel was decrypted. Returns false if ICMP only
-- quotes it. The result is valid until the next call.
function segments.find(frame, from, to)
  local captured, ports = frame:len(), PORT_BYTES[from] .. PORT_BYTES[to]
  local segment = search(frame, captured, ports, USUAL_HEADER_BYTES)
  if segment ~= nil then return segment end
  return search(frame, captured, ports, MOST_HEADER_BYTES)
end

function segments.payload(frame, segment)
  local size = segment.stop - segment.at
  return size > 0 and frame:raw(segment.at, size) or ""
end

-- Whether a frame between these ports certainly begins no message. This is much faster than segments.find(), and does
-- not verify that the ports' bytes are a TCP header. So they must occur only once.
function segments.has_no_message(frame, from, to)
  if not tvb_len then tvb_len, tvb_raw = frame.len, frame.raw end
  local captured, ports = tvb_len(frame), PORT_BYTES[from] .. PORT_BYTES[to]
  local head = tvb_raw(frame, 0, captured < MOST_HEADER_BYTES and captured or MOST_HEADER_BYTES)
  local at = find(head, ports, 21, true)
  if not at or at + 13 > #head or find(head, ports, at + 1, true) then return false end
  local payload = at - 1 + floor(byte(head, at + 12) / 16) * 4
  return payload >= captured or payload + 10 <= #head and not boundaries.may_begin(head, payload)
end

-- Returns the captured payload as a Tvb if its first byte could be that of a message's size.
function segments.possible_message(frame, segment)
  local size = segment.stop - segment.at
  local may_begin = size > 0 and byte(frame:raw(segment.at, 1)) <= boundaries.LARGEST_FIRST_BYTE
  return may_begin and frame(segment.at, size):tvb()
end

-- For a segment in order. TLS does not call the dissector for the start of a record, so this follows their lengths.
function segments.ends_in_tls_record(frame, segment)
  local direction, position = segment.direction, segment.position
  local record, stop = math.max(direction.next_tls_record or position, position), position + segment.size
  while record + 5 <= stop do
    local at = segment.at + record - position
    local header = at + 5 <= frame:len() and frame:raw(at, 5) or ""
    if not find(header, "^[\20-\23]\3[\0-\4]") then break end
    record = record + 5 + byte(header, 4) * 256 + byte(header, 5)
  end
  direction.next_tls_record = record
  return record > stop
end

return segments
