-- SPDX-License-Identifier: GPL-2.0-or-later
-- What the codecs that are written in Lua decompress into.
local bytes = require("bytes")
local byte, floor, fail = string.byte, math.floor, bytes.fail
local output = {}

local CHUNK, WINDOW = 4096, 131072

function output.fail_too_large()
  fail("Not decompressed: the packet is past the preference kparse.max_uncompressed", "limit",
    "ei_kafka_bad_decompression_length")
end

-- Collects up to `most` bytes. A byte in a table takes 16, so all but the last ones are kept in strings.
function output.new(most)
  local out, chunks, recent, count = {}, {}, {}, 0
  function out.size() return #chunks * CHUNK + count end

  local function store(size)
    if out.size() > most then output.fail_too_large() end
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
    if at + size > #data then bytes.fail_early() end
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
      local list = recent -- A local is faster than an upvalue.
      for i = count + 1, count + size do list[i] = list[i - distance] end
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

return output
