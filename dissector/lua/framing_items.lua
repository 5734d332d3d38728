-- SPDX-License-Identifier: GPL-2.0-or-later
-- The container of a batch's compressed records: its name, its blocks, and for snappy its header.
local bytes = require("bytes")
local decompress = require("decompress")
local fields = require("fields")
local items = require("items")
local add = items.add
local framing_items = {}

local FIELDS = fields.starting_with({ "kparse.xerial", "kparse.snappy" }, fields.batch_framing, fields.batch_data)
local EXPLANATIONS = {
  xerial = " (snappy blocks, as Java writes them)",
  raw = " (one snappy block, without xerial framing)",
  unknown = " (the codec's magic number is missing)",
}
-- Tiny blocks must not use up the items that the records need.
local MOST_BLOCKS = 20000

function framing_items.add(message, batch, tree)
  local codec, tvb, start = decompress.CODECS[batch.codec], message.tvb, batch.payload_at
  if not (codec and items.wanted[FIELDS]) then return end
  local data = message.data:sub(start + 1, start + batch.payload_size)
  local name = codec.framing(data) or "unknown"
  -- Compression leaves short text as it is.
  local hides = batch.has_secrets or batch.has_credential
  local item = add(tree, fields.batch_framing, tvb, start, hides and 0 or #data, name)
  if item then tree = item:append_text(EXPLANATIONS[name] or "") end

  local function count_block()
    message.blocks = (message.blocks or 0) + 1
    if message.blocks > MOST_BLOCKS then bytes.fail("Too many blocks to show them all", "limit") end
  end
  local function add_header(at)
    count_block()
    add(tree, fields.xerial_magic, tvb, start + at, 8)
    add(tree, fields.xerial_version, tvb, start + at + 8, 4)
    add(tree, fields.xerial_compat, tvb, start + at + 12, 4)
  end
  local function add_block(at, size)
    count_block()
    if name == "xerial" then add(tree, fields.xerial_block_length, tvb, start + at - 4, 4) end
    if name == "raw" then
      local content_size, after = bytes.uvarint(data, 0, size)
      if not content_size then return end
      add(tree, fields.snappy_size, tvb, start, after, content_size)
      at, size = after, size - after
    end
    if size <= 0 then return end
    if hides then return items.absent(tree, fields.batch_data, tvb, start + at, "Data", "(redacted)") end
    add(tree, fields.batch_data, tvb, start + at, size)
  end
  -- Decompression reports broken data.
  local failure = bytes.try(codec.each_block, data, add_block, name == "xerial" and add_header or nil)
  if failure and message.blocks == MOST_BLOCKS + 1 then items.expert(tree, failure.kind or "limit", failure.text) end
end

return framing_items
