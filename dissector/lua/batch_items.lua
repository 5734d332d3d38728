-- SPDX-License-Identifier: GPL-2.0-or-later
-- The items of a batch's header; see batches.lua.
local batches = require("batches")
local bytes = require("bytes")
local fields = require("fields")
local framing_items = require("framing_items")
local items = require("items")
local legacy = require("legacy")
local add, hidden, with_alias = items.add, items.hidden, items.with_alias
local batch_items = {}

local FIELDS = fields.starting_with(
  { "kparse.batch", "kparse.xerial", "kparse.snappy", "kafka.batch_", "kafka.message_" },
  legacy.offset, legacy.leader_epoch, legacy.producer_id, legacy.producer_epoch, fields.producer_id,
  fields.producer_epoch)
local ATTRIBUTE_ALIASES = { legacy.batch_codec, legacy.batch_timestamp_type, legacy.batch_transactional,
  legacy.batch_control_batch }

local function add_attributes(batch, tree, tvb, at, size)
  local inside = add(tree, fields.batch_attributes, tvb, at, size) or tree
  add(inside, fields.batch_codec, tvb, at, size, batch.codec)
  local time_type = batch.magic == 0 and -1 or batches.has_append_time(batch) and 1 or 0
  add(inside, fields.batch_timestampType, tvb, at, size, time_type)
  if batch.magic < 2 then return end
  for _, alias in ipairs(ATTRIBUTE_ALIASES) do hidden(inside, alias, tvb, at, size) end
  add(inside, fields.batch_transactional, tvb, at, size, batches.is_transactional(batch))
  add(inside, fields.batch_control, tvb, at, size, batch.control)
end

local function add_time(tree, field, alias, tvb, at)
  local item = add(tree, field, tvb, at, 8)
  if item then items.append_time(item, tvb(at, 8):int64():tonumber()) end
  items.hidden_time(tree, alias, tvb, at, 8)
end

local CRC_REMARKS = { [0] = " [incorrect]", " [correct]", " [unverified]" }

local function add_crc(batch, tree, tvb, at)
  local status = batch.is_crc_right == nil and 2 or batch.is_crc_right and 1 or 0
  local item = add(tree, fields.batch_crc, tvb, at, 4)
  if item and items.visible then item:append_text(CRC_REMARKS[status]) end
  hidden(tree, fields.batch_crc_status, tvb, at, 4, status)
end

-- Returns the item of the record count.
local function add_batch_header(batch, tree, tvb, at)
  with_alias(tree, fields.batch_partitionLeaderEpoch, legacy.leader_epoch, tvb, at + 12, 4)
  with_alias(tree, fields.batch_magic, legacy.message_magic, tvb, at + 16, 1)
  hidden(tree, legacy.batch_crc, tvb, at + 17, 4)
  add_crc(batch, tree, tvb, at + 17)
  add_attributes(batch, tree, tvb, at + 21, 2)
  with_alias(tree, fields.batch_lastOffsetDelta, legacy.batch_last_offset_delta, tvb, at + 23, 4)
  add_time(tree, fields.batch_baseTimestamp, legacy.batch_first_timestamp, tvb, at + 27)
  add_time(tree, fields.batch_maxTimestamp, legacy.batch_last_timestamp, tvb, at + 35)
  with_alias(tree, fields.batch_producerId, legacy.producer_id, tvb, at + 43, 8)
  with_alias(tree, fields.batch_producerEpoch, legacy.producer_epoch, tvb, at + 51, 2)
  hidden(tree, fields.producer_id, tvb, at + 43, 8)
  hidden(tree, fields.producer_epoch, tvb, at + 51, 2)
  with_alias(tree, fields.batch_baseSequence, legacy.batch_base_sequence, tvb, at + 53, 4)
  return with_alias(tree, fields.batch_count, legacy.batch_size, tvb, at + 57, 4)
end

-- The kafka.* fields of a message of magic 0 or 1, from its CRC to its timestamp.
function batch_items.add_message_aliases(tree, tvb, at, magic)
  hidden(tree, legacy.message_crc, tvb, at + 12, 4)
  hidden(tree, legacy.message_magic, tvb, at + 16, 1)
  hidden(tree, legacy.message_codec, tvb, at + 17, 1)
  hidden(tree, legacy.message_timestamp_type, tvb, at + 17, 1)
  if magic == 1 then items.hidden_time(tree, legacy.message_timestamp, tvb, at + 18, 8) end
end

local function add_message_header(batch, tree, tvb, at)
  add_crc(batch, tree, tvb, at + 12)
  add(tree, fields.batch_magic, tvb, at + 16, 1)
  add_attributes(batch, tree, tvb, at + 17, 1)
  batch_items.add_message_aliases(tree, tvb, at, batch.magic)
  if batch.codec == 0 then return end
  if batch.magic == 1 then add(tree, fields.batch_baseTimestamp, tvb, at + 18, 8) end
  hidden(tree, legacy.message_key, tvb, batch.outer.key_at, math.max(batch.outer.key_size, 0))
end

local function label_of(batch, index)
  local label = "Batch [" .. index .. "]"
  if batch.readable and batch.magic == 2 then
    label = ("%s: %s, %s"):format(label, bytes.plural(batch.count, "record"),
      fields.codecs[batch.codec] or "unknown codec")
  end
  return label .. ((batch.is_crc_right == false or batch.has_wrong_inner_crc) and ", bad CRC" or "")
    .. (batch.aborted and ", aborted" or "") .. (batch.cut and ", cut, unverified" or "")
end

-- Returns the tree for the batch's records, and the item of their count.
function batch_items.add(message, batch, tree, index)
  if not items.wanted[FIELDS] then return tree end
  local tvb, at = message.tvb, batch.start
  local item = add(tree, fields.batch, tvb, at, (batch.has_secrets or batch.has_credential) and 0 or batch.stop - at)
  if item then tree = items.set_text(item, label_of(batch, index)) end
  with_alias(tree, fields.batch_baseOffset, legacy.offset, tvb, at, 8)
  with_alias(tree, fields.batch_batchLength, legacy.message_size, tvb, at + 8, 4)
  if not batch.readable then
    with_alias(tree, fields.batch_magic, legacy.message_magic, tvb, at + 16, 1)
    return tree
  end
  local count_item = (batch.magic == 2 and add_batch_header or add_message_header)(batch, tree, tvb, at)
  if batch.codec > 0 and not batch.cut then framing_items.add(message, batch, tree) end
  if batch.is_decompressed and batch.to > 0 and not batch.cut then
    hidden(tree, legacy.message_compression_reduction, tvb, batch.payload_at, 0, batch.payload_size / batch.to)
  end
  return tree, count_item
end

return batch_items
