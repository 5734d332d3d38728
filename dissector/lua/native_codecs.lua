-- SPDX-License-Identifier: GPL-2.0-or-later
-- Wireshark's own codecs. They are much faster than those in Lua, but have no limit on the size, and each call adds a
-- byte tab. Wireshark has gzip, and from 4.4 on snappy and zstd.
--
-- native_codecs[codec] takes a `part`, its bytes and the `budget` (see decompress.lua). It returns the content, and
-- perhaps a TvbRange of it, or else nil to leave the part to Lua.
local bytes = require("bytes")
local gzip = require("gzip")
local items = require("items")
local output = require("output")
local snappy = require("snappy")
local zstd = require("zstd")
local native_codecs = {}

local GZIP, SNAPPY, ZSTD = 1, 2, 4
local uncompress_gzip = rawget(TvbRange, "uncompress_zlib") or rawget(TvbRange, "uncompress")
local uncompress_snappy, uncompress_zstd = rawget(TvbRange, "uncompress_snappy"), rawget(TvbRange, "uncompress_zstd")

-- Deflate cannot expand its data more, whatever the declared size says.
local LARGEST_GZIP_RATIO = 1032
-- zstd's bound counts each block as full, so it may exceed the budget this many times.
local ZSTD_BOUND_SLACK = 4
local FEW_TABS, SMALLEST_OF_MANY_TABS, MOST_TABS = 4, 4096, 1000
-- Before 4.4, gzip copies all its output for every 32 KiB.
local LARGEST_GZIP_INPUT = uncompress_snappy and math.huge or 20000
local LARGEST_GZIP_OUTPUT = uncompress_snappy and math.huge or 1048576

-- `tshark -x` prints the tabs even of a tree that is not visible, and each tab takes longer to add than the one before.
-- So only the first few may be small.
local function may_add_tabs(budget, count, size)
  if size == 0 or budget.tabs + count > (items.visible and 2 * FEW_TABS or MOST_TABS) then return false end
  if budget.tabs + count > FEW_TABS and size < count * SMALLEST_OF_MANY_TABS then return false end
  budget.tabs = budget.tabs + count
  return true
end

-- Wireshark hides broken data, so only the `expected` size shows success. One failure is enough for a packet, because
-- its output is not taken from the budget.
local function call(uncompress, range, title, expected, budget)
  local ok, plain = pcall(uncompress, range, title)
  budget.has_failed = not (ok and plain and plain:len() == expected)
  return not budget.has_failed and plain or nil
end

-- For a visible tree, these two leave the work to Lua, so that all batches share one tab.
native_codecs[GZIP] = function(part, data, budget)
  if items.visible or budget.has_failed or #data > LARGEST_GZIP_INPUT then return nil end
  local size = #data * LARGEST_GZIP_RATIO <= budget.bytes and gzip.simple_size(data)
  local plain = size and size <= LARGEST_GZIP_OUTPUT and may_add_tabs(budget, 1, size)
    and call(uncompress_gzip, part.source.tvb(part.at, part.size), "Decompressed records", size, budget)
  if plain then return plain:raw(), plain end
end

native_codecs[SNAPPY] = uncompress_snappy and function(part, data, budget)
  if items.visible or budget.has_failed then return nil end
  local blocks, total, plain = {}, 0, nil
  local failure = bytes.try(snappy.each_block, data, function(at, size)
    local expected = bytes.uvarint(data, at, at + size) or 0
    blocks[#blocks + 1] = { at = part.at + at, size = size, expected = expected }
    total = expected > 0 and total + expected or math.huge
  end)
  if failure or total > budget.bytes or not may_add_tabs(budget, #blocks, total) then return nil end
  local title = #blocks == 1 and "Decompressed records" or "Decompressed block"
  for i, block in ipairs(blocks) do
    plain = call(uncompress_snappy, part.source.tvb(block.at, block.size), title, block.expected, budget)
    if not plain then return nil end
    blocks[i] = plain:raw()
  end
  return table.concat(blocks), #blocks == 1 and plain or nil
end

native_codecs[ZSTD] = uncompress_zstd and function(part, data, budget)
  local bound = zstd.bound(data)
  if bound > ZSTD_BOUND_SLACK * budget.bytes or not may_add_tabs(budget, 1, bound) then return nil end
  local ok, plain = pcall(uncompress_zstd, part.source.tvb(part.at, part.size), "Decompressed records")
  if not ok then return nil end -- Wireshark was built without zstd.
  if plain and plain:len() <= budget.bytes then return plain:len() > 0 and plain:raw() or "", plain end
  budget.bytes = budget.bytes - (plain and plain:len() or math.floor(bound / ZSTD_BOUND_SLACK))
  if plain then output.fail_too_large() end
  bytes.fail("The zstd data is broken")
end

-- For a visible tree, many zstd batches are decompressed in one call, each followed by a frame with only SEPARATOR.
local SEPARATOR = "\255kparse: end of batch\254"
local SEPARATOR_FRAME = zstd.MAGIC .. "\32" .. string.char(#SEPARATOR, #SEPARATOR * 8 + 1, 0, 0) .. SEPARATOR

-- Gives `data` to the zstd parts from `first` on, as far as the budget allows. Returns whether it did.
local function zstd_together(parts, first, budget)
  local chosen, frames, bound = {}, {}, 0
  for i = first, #parts do
    local part = parts[i]
    local data = part.codec == ZSTD and not part.cut and part.source.data:sub(part.at + 1, part.at + part.size)
    if data and not bytes.try(function() bound = bound + zstd.bound(data) end) then
      if bound > ZSTD_BOUND_SLACK * budget.bytes then break end
      chosen[#chosen + 1], frames[#frames + 1] = part, data .. SEPARATOR_FRAME
    end
  end
  if #chosen <= FEW_TABS then return false end
  local range = ByteArray.new(table.concat(frames), true):tvb("Compressed records")()
  local ok, plain = pcall(uncompress_zstd, range, "Output of zstd")
  local size = ok and plain and plain:len() - #chosen * #SEPARATOR
  budget.has_failed = true
  if not size or size > budget.bytes then return false end
  local all, pieces, at = plain:raw(), {}, 1
  for i = 1, #chosen do
    local from, to = all:find(SEPARATOR, at, true)
    if not from then return false end
    pieces[i], at = all:sub(at, from - 1), to + 1
  end
  if at <= #all then return false end -- A record contains the separator.
  for i, part in ipairs(chosen) do part.data = pieces[i] end
  budget.bytes, budget.has_failed = budget.bytes - size, false
  return true
end

-- Call this for each of the parts in turn, until it returns false. It may give `data` to that one and to later ones.
function native_codecs.read_ahead(parts, index, budget)
  if parts[index].codec ~= ZSTD or parts[index].data then return true end
  return uncompress_zstd and not budget.has_failed and zstd_together(parts, index, budget)
end

return native_codecs
