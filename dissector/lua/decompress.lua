-- SPDX-License-Identifier: GPL-2.0-or-later
-- Decompresses the records of batches. A `part` is `size` bytes from `at` in the `data` and `tvb` of its `source`, with
-- the number of its `codec`, and may be `cut`. All output of a packet is taken from `budget.bytes`.
--
-- A codec in Lua verifies no checksum. It has three functions, of which the last two call bytes.fail():
--   framing(data)              the name of its container, or nil if the magic number is missing
--   each_block(data, visit)    calls visit() with the position and size of each block
--   decode(data, out, is_cut)  writes to an output; see output.lua
local bytes = require("bytes")
local native_codecs = require("native_codecs")
local output = require("output")
local decompress = { CODECS = { require("gzip"), require("snappy"), require("lz4"), require("zstd") } }

local function decode_in_lua(codec, data, is_cut, budget)
  local out = output.new(budget.bytes)
  local failure = bytes.try(codec.decode, data, out, is_cut)
  budget.bytes = budget.bytes - out.size()
  if failure and not (is_cut and failure.is_early) then error(failure, 0) end
  return out.finish()
end

local function tvb_of(data)
  return ByteArray.new(data, true):tvb("Decompressed records")
end

-- Returns the content as a string, and as a TvbRange if there is one already.
local function decode(part, budget)
  local codec = decompress.CODECS[part.codec] or bytes.fail("Unknown compression codec " .. part.codec)
  if budget.bytes <= 0 then output.fail_too_large() end
  local data, native = part.source.data:sub(part.at + 1, part.at + part.size), native_codecs[part.codec]
  if data == "" and not part.cut then bytes.fail_early() end
  local content, range
  if native and not part.cut then content, range = native(part, data, budget) end
  if not content then return decode_in_lua(codec, data, part.cut, budget) end
  budget.bytes = budget.bytes - #content
  return content, range
end

-- Returns the content as a string, and as a Tvb if it `needs_tvb` and is not empty. Calls bytes.fail().
function decompress.one(part, budget, needs_tvb)
  local data, range = decode(part, budget)
  return data, needs_tvb and #data > 0 and (range and range:tvb() or tvb_of(data))
end

-- Each part gets a `failure`, or else its `data` and a `tvb` of it, unless it is empty. The parts share one byte tab,
-- because thousands of tabs stall the GUI.
function decompress.all(parts, budget)
  local shared, pieces, reads_ahead = {}, {}, true
  for i, part in ipairs(parts) do
    local range
    reads_ahead = reads_ahead and native_codecs.read_ahead(parts, i, budget)
    if not part.data then part.failure = bytes.try(function() part.data, range = decode(part, budget) end) end
    if part.data and #part.data > 0 then
      if range then part.tvb = range:tvb() else shared[#shared + 1], pieces[#pieces + 1] = part, part.data end
    end
  end
  if #shared == 0 then return end
  local tvb, at = tvb_of(table.concat(pieces)), 0
  for _, part in ipairs(shared) do part.tvb, at = tvb(at, #part.data):tvb(), at + #part.data end
end

return decompress
