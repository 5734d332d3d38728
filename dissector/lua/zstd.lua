-- SPDX-License-Identifier: GPL-2.0-or-later
-- zstd (RFC 8878), for cut batches and for Wireshark before 4.4; see decompress.lua. There, only the built-in Kafka
-- dissector has this codec. Calling it would add the kafka.* fields of a made-up request to the packet, and in 4.0 it
-- gives wrong bytes for more than 128 KiB.
local bytes = require("bytes")
local entropy = require("zstd_entropy")
local floor, little_endian, check, POWER = math.floor, bytes.little_endian, entropy.check, bytes.POWER
local zstd = { MAGIC = "\40\181\47\253" }

local SKIPPABLE, LARGEST_BLOCK = "^[\80-\95]%*\77\24", 131072
-- The kinds of blocks, of literals and of tables. For a table, RAW means the predefined one.
local RAW, REPEATED_BYTE, COMPRESSED = 0, 1, 2
local CONTENT_SIZE_BYTES, DICTIONARY_BYTES = { [0] = 0, 2, 4, 8 }, { [0] = 0, 1, 2, 4 }

-- The first `plain` symbols are lengths from `first` on. The others have extra bits.
local function lengths_from(first, plain, extra_bits)
  local bases, sizes = { [0] = first }, {}
  for symbol = 0, plain + #extra_bits - 1 do
    sizes[symbol] = extra_bits[symbol - plain + 1] or 0
    bases[symbol + 1] = bases[symbol] + POWER[sizes[symbol]]
  end
  return bases, sizes
end
local LITERAL_BASES, LITERAL_BITS = lengths_from(0, 16,
  { 1, 1, 1, 1, 2, 2, 3, 3, 4, 6, 7, 8, 9, 10, 11, 12, 13, 14, 15, 16 })
local MATCH_BASES, MATCH_BITS = lengths_from(3, 32,
  { 1, 1, 1, 1, 2, 2, 3, 3, 4, 4, 5, 7, 8, 9, 10, 11, 12, 13, 14, 15, 16 })

-- For the lengths of literals, offsets, and the lengths of matches.
local CODES = {
  { largest_log = 9, last_symbol = 35, predefined = entropy.fse_table(6,
    { 4, 3, 2, 2, 2, 2, 2, 2, 2, 2, 2, 2, 2, 1, 1, 1, 2, 2, 2, 2, 2, 2, 2, 2, 2, 3, 2, 1, 1, 1, 1, 1,
      -1, -1, -1, -1 }) },
  { largest_log = 8, last_symbol = 31, predefined = entropy.fse_table(5,
    { 1, 1, 1, 1, 1, 1, 2, 2, 2, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, -1, -1, -1, -1, -1 }) },
  { largest_log = 9, last_symbol = 52, predefined = entropy.fse_table(6,
    { 1, 4, 3, 2, 2, 2, 2, 2, 2, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1,
      1, 1, 1, 1, 1, 1, 1, 1, 1, -1, -1, -1, -1, -1, -1, -1 }) },
}

-- Returns a block's literals, and the position after them. A `frame` keeps the tables for its later blocks.
local function read_literals(block, frame)
  local kind, format = little_endian(block, 0, 1) % 4, floor(block:byte() / 4) % 4
  if kind < COMPRESSED then
    local at = format % 2 == 0 and 1 or format == 1 and 2 or 3
    local count = floor(little_endian(block, 0, at) / (at == 1 and 8 or 16))
    local stop = at + (kind == RAW and count or 1)
    check(stop <= #block and count <= LARGEST_BLOCK)
    return block:sub(at + 1, stop):rep(kind == RAW and 1 or count), stop
  end
  local at = math.max(format, 1) + 2
  local sizes, scale = floor(little_endian(block, 0, at) / 16), POWER[4 * at - 2]
  local count, stop = sizes % scale, at + floor(sizes / scale)
  check(stop <= #block and count <= LARGEST_BLOCK and count <= 8 * stop)
  if kind == COMPRESSED then frame.huffman, at = entropy.read_huffman_table(block, at, stop) end
  check(frame.huffman)
  if format == 0 then return entropy.read_huffman_stream(frame.huffman, block, at, stop, count), stop end
  local streams, start, quarter = {}, at + 6, math.ceil(count / 4)
  for i = 1, 4 do
    local after = i < 4 and start + little_endian(block, at + 2 * i - 2, 2) or stop
    check(after <= stop and count >= 3 * quarter)
    local size = i < 4 and quarter or count - 3 * quarter
    streams[i], start = entropy.read_huffman_stream(frame.huffman, block, start, after, size), after
  end
  return table.concat(streams), stop
end

-- Returns the number of sequences, and the position of their bits.
local function read_sequence_header(block, at, frame)
  local count = little_endian(block, at, 1)
  if count == 255 then
    count, at = little_endian(block, at + 1, 2) + 0x7f00, at + 2
  elseif count >= 128 then
    count, at = (count - 128) * 256 + little_endian(block, at + 1, 1), at + 1
  end
  if count == 0 then return count, at + 1 end
  local kinds = little_endian(block, at + 1, 1)
  at = at + 2
  for i, code in ipairs(CODES) do
    local kind = floor(kinds / POWER[8 - 2 * i]) % 4
    if kind == RAW then
      frame[i] = code.predefined
    elseif kind == REPEATED_BYTE then
      frame[i], at = { log = 0, symbols = { little_endian(block, at, 1) }, sizes = { 0 }, bases = { 1 } }, at + 1
      check(frame[i].symbols[1] <= code.last_symbol)
    elseif kind == COMPRESSED then
      frame[i], at = entropy.read_fse_table(block, at, #block, code.largest_log, code.last_symbol)
    end
    check(frame[i])
  end
  return count, at
end

-- Offsets up to 3 choose among the `recent` distances.
local function distance_of(recent, offset, literals)
  local choice = offset <= 3 and (literals == 0 and offset + 1 or offset)
  if choice == 1 then return recent[1] end
  local distance = not choice and offset - 3 or recent[choice] or recent[1] - 1
  recent[1], recent[2], recent[3] = distance, recent[1], recent[choice == 2 and 3 or 2]
  return distance
end

-- Returns how many literals they used.
local function run_sequences(block, at, count, literals, frame, out)
  local bits, left = entropy.bit_stream(block, at, #block)
  local literal_code, offset_code, match_code, used = frame[1], frame[2], frame[3], 0
  local literal_state = bits(literal_code.log) + 1
  local offset_state = bits(offset_code.log) + 1
  local match_state = bits(match_code.log) + 1
  frame.recent = frame.recent or { 1, 4, 8 }
  for i = 1, count do
    local symbol = offset_code.symbols[offset_state]
    local offset = POWER[symbol] + bits(symbol)
    symbol = match_code.symbols[match_state]
    local match_size = MATCH_BASES[symbol] + bits(MATCH_BITS[symbol])
    symbol = literal_code.symbols[literal_state]
    local literal_size = LITERAL_BASES[symbol] + bits(LITERAL_BITS[symbol])
    if literal_size > 0 then used = out.literal(literals, used, literal_size) end
    out.copy(distance_of(frame.recent, offset, literal_size), match_size)
    if i == count then break end
    literal_state = literal_code.bases[literal_state] + bits(literal_code.sizes[literal_state])
    match_state = match_code.bases[match_state] + bits(match_code.sizes[match_state])
    offset_state = offset_code.bases[offset_state] + bits(offset_code.sizes[offset_state])
  end
  check(left() == 0)
  return used
end

local function decode_block(block, frame, out)
  local literals, after_literals = read_literals(block, frame)
  local count, at = read_sequence_header(block, after_literals, frame)
  check(count > 0 or at == #block)
  local used = count > 0 and run_sequences(block, at, count, literals, frame, out) or 0
  out.literal(literals, used, #literals - used)
end

-- Returns the position after the frame.
local function each_block_of_frame(data, at, visit)
  local flags = little_endian(data, at + 4, 1)
  if data:sub(at + 1, at + 4) ~= zstd.MAGIC then bytes.fail("The records lack zstd's header") end
  local has_window = flags % 64 < 32
  local size_bytes = math.max(CONTENT_SIZE_BYTES[floor(flags / 64)], has_window and 0 or 1)
  at = at + (has_window and 6 or 5)
  check(flags % 16 < 8 and little_endian(data, at, DICTIONARY_BYTES[flags % 4]) == 0)
  at = at + DICTIONARY_BYTES[flags % 4]
  local frame = { size = size_bytes > 0 and little_endian(data, at, size_bytes) + (size_bytes == 2 and 256 or 0) }
  at = at + size_bytes
  repeat
    local header = little_endian(data, at, 3)
    local kind, size = floor(header / 2) % 4, floor(header / 8)
    local stored, left = kind == REPEATED_BYTE and 1 or size, #data - at - 3
    check(kind <= COMPRESSED and size <= LARGEST_BLOCK)
    frame.is_finished = header % 2 == 1 and stored <= left
    if stored <= left or kind == RAW then visit(at + 3, math.min(stored, left), kind, size, frame) end
    at = at + 3 + stored
  until header % 2 == 1
  return flags % 8 >= 4 and at + 4 or at
end

function zstd.framing(data)
  return (data:sub(1, 4) == zstd.MAGIC or data:find(SKIPPABLE)) and "zstd-frame" or nil
end

-- `visit` also gets the block's kind, the size in its header, and its frame. Of a raw block, it gets a cut piece too.
function zstd.each_block(data, visit)
  local at = 0
  repeat
    at = data:find(SKIPPABLE, at + 1) and at + 8 + little_endian(data, at + 4, 4)
      or each_block_of_frame(data, at, visit)
  until at >= #data
  if at > #data then bytes.fail_early() end
end

-- The most bytes that the data can hold.
function zstd.bound(data)
  local bound = 0
  zstd.each_block(data, function(_, _, kind, size) bound = bound + (kind == COMPRESSED and LARGEST_BLOCK or size) end)
  return bound
end

function zstd.decode(data, out)
  zstd.each_block(data, function(at, stored, kind, size, frame)
    frame.start = frame.start or out.size()
    if kind == COMPRESSED then
      decode_block(data:sub(at + 1, at + stored), frame, out)
    elseif size > 0 then
      out.literal(data, at, stored)
      if kind == REPEATED_BYTE then out.copy(1, size - 1) end
    end
    check(not (frame.is_finished and frame.size) or frame.size == out.size() - frame.start)
  end)
end

return zstd
