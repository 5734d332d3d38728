-- SPDX-License-Identifier: GPL-2.0-or-later
-- Kafka's codecs. The checksums inside them are not verified.
local bytes = require("bytes")
local byte, floor, fail, little_endian = string.byte, math.floor, bytes.fail, bytes.little_endian

local decompress = {}

local CHUNK, WINDOW = 4096, 131072

local function too_large()
  fail("Not decompressed: the packet is past the preference kparse.max_uncompressed", "limit")
end

-- Collects up to `most` bytes. A byte in a table takes 16, so all but the last ones are kept in strings.
local function new_output(most)
  local out, chunks, recent, count = {}, {}, {}, 0
  function out.size() return #chunks * CHUNK + count end

  local function store(size)
    if out.size() > most then too_large() end
    for first = 1, size, CHUNK do
      chunks[#chunks + 1] = string.char(table.unpack(recent, first, math.min(first + CHUNK - 1, size)))
    end
    for i = size + 1, count do recent[i - size] = recent[i] end
    count = count - size
  end

  function out.put(value)
    count = count + 1
    recent[count] = value
    if count >= 4 * WINDOW then store(3 * WINDOW) end
  end

  -- Returns the position after them.
  function out.literal(data, at, size)
    if at + size > #data then fail("The compressed data ends early") end
    if count + size < 4 * WINDOW then
      for i = 1, size do recent[count + i] = byte(data, at + i) end
      count = count + size
    else
      for i = at + 1, at + size do out.put(byte(data, i)) end
    end
    return at + size
  end

  function out.copy(distance, size)
    if distance > 0 and distance <= count and count + size < 4 * WINDOW then
      for i = count + 1, count + size do recent[i] = recent[i - distance] end
      count = count + size
      return
    end
    if distance == 0 or distance > out.size() then fail("The compressed data refers to bytes before its start") end
    for _ = 1, size do
      local from = out.size() - distance
      out.put(recent[count + 1 - distance] or byte(chunks[floor(from / CHUNK) + 1], from % CHUNK + 1))
    end
  end

  function out.finish()
    store(count)
    return table.concat(chunks)
  end
  return out
end

local function snappy_block(data, out)
  local size, at = bytes.uvarint(data, 0, #data)
  local stop = out.size() + (size or fail("The snappy data has no size"))
  while at < #data do
    local tag = byte(data, at + 1)
    local kind, number = tag % 4, floor(tag / 4)
    if kind == 0 then
      local extra = number < 60 and 0 or number - 59
      at = out.literal(data, at + 1 + extra, (extra > 0 and little_endian(data, at + 1, extra) or number) + 1)
    elseif kind == 1 then
      out.copy(floor(number / 8) * 256 + little_endian(data, at + 1, 1), number % 8 + 4)
      at = at + 2
    else
      out.copy(little_endian(data, at + 1, 2 * kind - 2), number + 1)
      at = at + 2 * kind - 1
    end
  end
  if out.size() ~= stop then fail("The snappy data has the wrong size") end
end

local XERIAL = "\130SNAPPY\0"

local function snappy(data, out)
  if data:sub(1, 8) ~= XERIAL then return snappy_block(data, out) end
  local at = 0
  while at < #data do
    if data:sub(at + 1, at + 8) == XERIAL then
      at = at + 16
    else
      local size = at + 4 <= #data and bytes.int32(data, at) or -1
      if size < 0 or at + 4 + size > #data then fail("A xerial block has the wrong length") end
      snappy_block(data:sub(at + 5, at + 4 + size), out)
      at = at + 4 + size
    end
  end
end

local function lz4_block(data, at, stop, out)
  local function length(value)
    local more = value == 15
    while more do
      local part = little_endian(data, at, 1)
      value, more, at = value + part, part == 255, at + 1
    end
    return value
  end
  while at < stop do
    local token = little_endian(data, at, 1)
    at = at + 1
    local literals = length(floor(token / 16))
    at = out.literal(data, at, literals)
    if at >= stop then break end
    local distance = little_endian(data, at, 2)
    at = at + 2
    out.copy(distance, length(token % 16) + 4)
  end
  if at ~= stop then fail("An LZ4 block has the wrong length") end
end

local function lz4(data, out)
  if data:sub(1, 4) ~= "\4\34\77\24" then fail("The records lack LZ4's header") end
  local flags = little_endian(data, 4, 1)
  local at, checksum_size = flags % 16 >= 8 and 15 or 7, flags % 32 >= 16 and 4 or 0
  while true do
    local header = little_endian(data, at, 4)
    local size = header % 2147483648
    if size == 0 then return end
    if header ~= size then out.literal(data, at + 4, size) else lz4_block(data, at + 4, at + 4 + size, out) end
    at = at + 4 + size + checksum_size
  end
end

-- The most that the frames can hold (RFC 8878), because Wireshark's function has no limit.
local function zstd_bound(data)
  local at, bound = 0, 0
  repeat
    if data:sub(at + 1, at + 4) ~= "\40\181\47\253" then fail("The records lack zstd's header") end
    local flags = little_endian(data, at + 4, 1)
    local single_segment = flags % 64 >= 32
    local size_bytes = ({ single_segment and 1 or 0, 2, 4, 8 })[floor(flags / 64) + 1]
    at = at + (single_segment and 5 or 6) + ({ 0, 1, 2, 4 })[flags % 4 + 1] + size_bytes
    repeat
      local header = little_endian(data, at, 3)
      local kind, size = floor(header / 2) % 4, floor(header / 8)
      at, bound = at + 3 + (kind == 1 and 1 or size), bound + (kind == 2 and 131072 or size)
    until header % 2 == 1
    at = flags % 8 >= 4 and at + 4 or at
  until at >= #data
  return bound
end

local function zstd_function(range)
  local offered, uncompress = pcall(function() return range.uncompress_zstd end)
  return offered and uncompress
end

local function zstd(data, range, budget)
  local bound = zstd_bound(data)
  if bound > 4 * budget.bytes then too_large() end
  local uncompress = zstd_function(range)
  if not uncompress then fail("Not decompressed: this Wireshark offers no zstd to Lua", "limit") end
  local ok, plain = pcall(uncompress, range, "Decompressed records")
  budget.bytes = budget.bytes - (ok and plain and plain:len() or math.floor(bound / 4))
  if not (ok and plain) then fail("The zstd data is broken") end
  if budget.bytes < 0 then too_large() end
  return plain:raw(), plain:tvb()
end

local CODECS = { require("inflate"), snappy, lz4 }

-- Returns the content of `range` as a string, and as a Tvb if there is one already. Its size is taken from
-- `budget.bytes`. Calls bytes.fail().
function decompress.one(codec, range, budget)
  local data = range:len() > 0 and range:raw() or ""
  if codec == 4 then return zstd(data, range, budget) end
  if budget.bytes <= 0 then too_large() end
  local out = new_output(budget.bytes)
  local failure = bytes.try(CODECS[codec] or fail("Unknown compression codec " .. codec), data, out)
  budget.bytes = budget.bytes - out.size()
  if failure then fail(failure.text, failure.kind) end
  return out.finish()
end

-- Wireshark adds a byte tab for each call of its zstd function. So many batches are decompressed in one call, each
-- followed by a frame that holds only SEPARATOR.
local SEPARATOR, FEW_TABS = "\255kparse: end of batch\254", 4
local SEPARATOR_FRAME = "\40\181\47\253\32" .. string.char(#SEPARATOR, #SEPARATOR * 8 + 1, 0, 0) .. SEPARATOR

-- Gives `data` to the zstd parts from `first` on, as far as the budget allows. Returns whether it did.
local function zstd_together(parts, first, budget)
  local chosen, frames, bound = {}, {}, 0
  for i = first, #parts do
    local data = parts[i].codec == 4 and parts[i].range:len() > 0 and parts[i].range:raw()
    if data and not bytes.try(function() bound = bound + zstd_bound(data) end) then
      if bound > 4 * budget.bytes then break end
      chosen[#chosen + 1], frames[#frames + 1] = parts[i], data .. SEPARATOR_FRAME
    end
  end
  if #chosen <= FEW_TABS then return false end
  local range = ByteArray.new(table.concat(frames), true):tvb("Compressed records")()
  local ok, plain = pcall(zstd_function(range), range, "Output of zstd")
  local size = ok and plain and plain:len() - #chosen * #SEPARATOR
  budget.zstd_failed = true
  if not size or size > budget.bytes then return false end
  local all, pieces, at = plain:raw(), {}, 1
  for i = 1, #chosen do
    local from, to = all:find(SEPARATOR, at, true)
    if not from then return false end
    pieces[i], at = all:sub(at, from - 1), to + 1
  end
  if at <= #all then return false end -- A record contains the separator.
  for i, part in ipairs(chosen) do part.data = pieces[i] end
  budget.bytes, budget.zstd_failed = budget.bytes - size, false
  return true
end

-- Each part has a `codec` and a `range`. It gets a `failure`, or else its `data` and a `tvb` of it, unless it is empty.
-- The parts share one byte tab, because thousands of tabs stall the GUI.
function decompress.all(parts, budget)
  local shared, pieces, together = {}, {}, not budget.zstd_failed
  for i, part in ipairs(parts) do
    if together and part.codec == 4 and not part.data then
      together = zstd_function(part.range) and zstd_together(parts, i, budget)
    end
    if not part.data then
      part.failure = bytes.try(function() part.data, part.tvb = decompress.one(part.codec, part.range, budget) end)
    end
    if part.data and #part.data > 0 and not part.tvb then shared[#shared + 1], pieces[#pieces + 1] = part, part.data end
  end
  if #shared == 0 then return end
  local tvb, at = ByteArray.new(table.concat(pieces), true):tvb("Decompressed records"), 0
  for _, part in ipairs(shared) do part.tvb, at = tvb(at, #part.data):tvb(), at + #part.data end
end

return decompress
