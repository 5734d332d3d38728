-- SPDX-License-Identifier: GPL-2.0-or-later
-- The items of a record; see records.lua and batches.lua.
local batch_items = require("batch_items")
local batches = require("batches")
local bytes = require("bytes")
local conventions = require("conventions")
local fate = require("fate")
local fields = require("fields")
local header_items = require("header_items")
local items = require("items")
local json_values = require("json_values")
local legacy = require("legacy")
local link_items = require("link_items")
local linked_batches = require("linked_batches")
local links = require("links")
local record_json = require("record_json")
local record_list = require("record_list")
local records = require("records")
local secrets = require("secrets")
local add, generated, hidden, content = items.add, items.generated, items.hidden, records.content
local record_items = {}

local KEY = items.part_of("Key", fields.record_key, fields.record_key_text, legacy.message_key, fields.record_control)
local VALUE = items.part_of("Value", fields.record_value, fields.record_value_text, legacy.message_value)
record_items.FATE = { fields.record_fate, fields.record_follower, fields.list_fate, fields.record_json }
local LIST_ROW = { fields.list_record, fields.list_place, fields.list_fate, table.unpack(link_items.IN_LIST) }
local LOG_OFFSET = { fields.record_assignedOffset, fields.list_place }
local OFFSET = { fields.record_offset, legacy.offset }
local LENGTHS = { fields.record_keyLength, fields.record_valueLength }
local TIME = { fields.record_timestamp, legacy.message_timestamp }
local ROW = { fields.record, fields.record_fate, fields.record_follower, legacy.record_attributes, legacy.message_size,
  legacy.message_crc, legacy.message_magic, legacy.message_codec, legacy.message_timestamp_type }
local MOST_MASKED_TABS = 20

-- Which parts of the current message's records get items.
local wants = {}

-- As an Int64.
local function timestamp_of(message, batch, record)
  if batches.has_append_time(batch) then
    return message.tvb(batch.start + (batch.magic == 2 and 35 or 18), 8):int64()
  end
  if batch.magic < 2 then return batch.data:byte(record.start + 17) == 1 and batch.tvb(record.start + 18, 8):int64() end
  batch.timestamp = batch.timestamp or message.tvb(batch.start + 27, 8):int64()
  return batch.timestamp + records.time_delta(record, batch.data)
end

-- It is nil for a malformed record, and unless it is shown.
local function fate_of(message, batch, record)
  if not batch.evidence or record.parts < records.WHOLE then return nil end
  return fate.of(batch.evidence, not message.is_request and batches.offset_of(message, batch, record))
end

-- Returns the tree for the other items.
local function add_row(message, batch, record, tree)
  local tvb, at = batch.tvb, record.start
  local is_secret = batch.has_secrets or batch.hides_broken
    or batch.has_credential and record.parts == records.WHOLE and secrets.has_credential(batch, record)
  local size = is_secret and 0 or record.stop - at
  local offset = wants.offset and batches.offset_of(message, batch, record)
  local log_offset = (wants.log_offset or wants.links) and linked_batches.log_offset(message, batch, record)
  local assigned = message.is_request and log_offset
  local record_links = wants.links and links.of(linked_batches.find(message, batch), log_offset)
  local timestamp = wants.time and timestamp_of(message, batch, record)
  local word = fate_of(message, batch, record)
  if wants.list_row then record_list.record(message, batch, tvb(at, size), log_offset, record_links, word) end
  if batch.magic < 2 and batch.codec > 0 then
    hidden(tree, legacy.offset, tvb, at, 8)
    hidden(tree, legacy.message_size, tvb, at + 8, 4)
    batch_items.add_message_aliases(tree, tvb, at, batch.data:byte(at + 17))
  end
  local item = add(tree, fields.record, tvb, at, size)
  if items.visible then
    local remark = word and not fate.counts(word) and fate.remark(batch.evidence, word)
    items.begin_label(item, ("Record [%d] %s %s%s%s"):format(record.index, assigned and "assigned offset" or "offset",
      tostring(assigned or offset), batch.cut and " [unverified]" or "", remark and " [" .. remark .. "]" or ""))
  end
  tree = item or tree
  if word then generated(tree, fields.record_fate, tvb, at, 0, word) end
  if word and batch.evidence.follower ~= nil then
    generated(tree, fields.record_follower, tvb, at, 0, batch.evidence.follower)
  end
  if assigned then generated(tree, fields.record_assignedOffset, tvb, at, 0, assigned) end
  if record_links then link_items.add_to_record(record_links, tree, tvb, at) end
  if offset then generated(tree, fields.record_offset, tvb, at, 0, offset) end
  if timestamp then
    items.append_time(generated(tree, fields.record_timestamp, tvb, at, 0, timestamp), timestamp:tonumber())
  end
  if batch.magic == 2 then
    if offset then hidden(tree, legacy.offset, tvb, at, 0, offset) end
    if timestamp then items.hidden_time(tree, legacy.message_timestamp, tvb, at, 0, timestamp) end
    hidden(tree, legacy.record_attributes, tvb, record.time_at - 1, 1)
  end
  return tree
end

local function add_object(message, batch, record, tree)
  local key = content(batch.data, record.key_at, record.key_size)
  hidden(tree, fields.record_json, batch.tvb, record.start, 0, record_json.of(message, batch, record, {
    offset = linked_batches.log_offset(message, batch, record), fate = fate_of(message, batch, record),
    timestamp = timestamp_of(message, batch, record), control = batches.control_type(batch, key), key = key,
    value = secrets.shown_value(batch, record) }))
end

local function add_key(message, batch, record, tree)
  local tvb, at, size = batch.tvb, record.key_at, math.max(record.key_size, 0)
  local key = content(batch.data, at, record.key_size)
  items.content(tree, KEY, tvb, at, key)
  local control = batches.control_type(batch, key)
  if control then generated(tree, fields.record_control, tvb, at, size, control) end
  if items.visible then items.append_label(tree, ": " .. bytes.summary(key, 40)) end
  if wants.list_key then record_list.key(message.list, tvb(at, size), key, control) end
end

-- Lua can give a field other bytes only in a tab of their own, and the GUI is slow with many tabs. Returns nil if there
-- are too many.
local function tvb_of_masked(message, value)
  message.masked_values = (message.masked_values or 0) + 1
  if message.masked_values > MOST_MASKED_TABS and not items.is_filtered() then return nil end
  return ByteArray.new(value, true):tvb("Value without credentials")
end

-- Returns the value for the list, which has it after the headers, and how many bytes it covers there.
local function add_value(message, batch, record, tree)
  local tvb, at = batch.tvb, record.value_at
  local value, size = content(batch.data, at, record.value_size), math.max(record.value_size, 0)
  local masked = secrets.masked_value(batch, record, value)
  if masked then value, size, tvb, at = masked, 0, tvb_of_masked(message, masked), 0 end
  if secrets.is_secret_value(batch, value) then
    value, size = "(redacted)", 0
    items.absent(tree, fields.record_value, batch.tvb, record.value_at, "Value", value)
  elseif not tvb then
    items.redacted_content(tree, VALUE, batch.tvb, record.value_at, value)
  else
    local item, text_item = items.content(tree, VALUE, tvb, at, value)
    if wants.json and record.value_size > 0 and not batch.control and record.parts == records.WHOLE then
      json_values.offer(batch, record, tvb(at, #value), value, item or tree, text_item and item)
    end
  end
  if items.visible then items.append_label(tree, " = " .. bytes.summary(value, 60)) end
  return value, size
end

-- Returns their names. The list says if the value has headers, because the record would seem to have none.
local function find_conventions(message, batch, record)
  local timestamp = timestamp_of(message, batch, record)
  local names, with_headers = conventions.of(message, batch, record, timestamp and timestamp:tonumber() or -1)
  if with_headers and message.list then record_list.headers_in_value(message.list, with_headers) end
  return names
end

-- A malformed record gets the items of the parts before the mistake.
local function add_record(message, batch, record, tree)
  if record.parts < records.PLACE then return end
  if wants.row then tree = add_row(message, batch, record, tree) end
  -- In a malformed record, a wrong length can put a secret in any part.
  if record.parts < ((batch.has_secrets or batch.hides_broken) and records.WHOLE or records.KEY) then return end
  if wants.lengths then hidden(tree, fields.record_keyLength, batch.tvb, record.key_at, 0, record.key_size) end
  if wants.key then add_key(message, batch, record, tree) end
  if record.parts < records.VALUE then return end
  if wants.lengths then hidden(tree, fields.record_valueLength, batch.tvb, record.value_at, 0, record.value_size) end
  local value, size
  if wants.value then value, size = add_value(message, batch, record, tree) end
  local followed = wants.conventions and record.parts == records.WHOLE and find_conventions(message, batch, record)
  if wants.headers and record.headers > 0 then header_items.add(message, batch, record, tree) end
  if wants.list_value then record_list.value(message.list, batch.tvb(record.value_at, size), value) end
  for i = 1, followed and #followed or 0 do
    generated(tree, fields.record_convention, batch.tvb, record.start, 0, followed[i])
  end
  if wants.object and record.parts == records.WHOLE then add_object(message, batch, record, tree) end
end

local function add_only_headers(message, batch, record, tree)
  local hides_broken = batch.has_secrets or batch.hides_broken
  if record.parts >= (hides_broken and records.WHOLE or records.VALUE) and record.headers > 0 then
    header_items.add(message, batch, record, tree)
  end
end

-- Returns the function that adds the wanted items of this message's records, or false if none is wanted. It takes the
-- message, the batch, the record and the tree.
function record_items.prepare(message)
  local wanted, list = items.wanted, message.list
  wants.json = json_values.are_wanted()
  wants.offset, wants.time, wants.links = wanted[OFFSET], wanted[TIME], wanted[link_items.FIELDS]
  wants.log_offset, wants.list_row = wanted[LOG_OFFSET], list and wanted[LIST_ROW]
  wants.row = wants.list_row or wants.offset or wants.time or wants.links or wants.log_offset or wanted[ROW]
  wants.list_key, wants.list_value = list and wanted[fields.list_key], list and wanted[fields.list_value]
  wants.key, wants.value = wants.list_key or wanted[KEY], wants.list_value or wants.json or wanted[VALUE]
  wants.headers, wants.conventions = header_items.prepare(message), wanted[fields.record_convention]
  wants.lengths, wants.object = wanted[LENGTHS], wanted[fields.record_json] and items.is_filtered()
  if wants.row or wants.key or wants.value or wants.lengths or wants.object or wants.conventions then
    return add_record
  end
  return wants.headers and add_only_headers or false
end

return record_items
