-- SPDX-License-Identifier: GPL-2.0-or-later
-- The items of a record; see records.lua and batches.lua. Fields that a batch or a body has too go below the batch, so
-- that `tshark -T fields` prints their values in the order of the bytes.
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
local record_encoding = require("record_encoding")
local record_json = require("record_json")
local record_list = require("record_list")
local records = require("records")
local secrets = require("secrets")
local settings = require("settings")
local topics = require("topics")
local add, generated, hidden, synonym = items.add, items.generated, items.hidden, items.synonym
local content = records.content
local record_items = {}

local KEY = items.part_of("Key", fields.record_key, fields.record_key_text, legacy.message_key, fields.record_control,
  fields.key, fields.list_key)
local VALUE = items.part_of("Value", fields.record_value, fields.record_value_text, legacy.message_value, fields.value,
  fields.list_value)
local KEY_ROW, VALUE_ROW = { fields.key, fields.list_key }, { fields.value, fields.list_value }
record_items.FATE = { fields.record_fate, fields.record_follower, fields.list_fate, fields.record_json }
local LOG_OFFSET = { fields.record_assignedOffset, fields.list_place, fields.offset }
local OFFSET = { fields.record_offset, legacy.offset }
local LENGTHS = { fields.record_keyLength, fields.record_valueLength }
local TIME = { fields.record_timestamp, legacy.message_timestamp }
local ROW = { fields.record, fields.list_record, fields.record_fate, fields.list_fate, fields.record_follower,
  legacy.record_attributes, legacy.message_size, legacy.message_crc, legacy.message_magic, legacy.message_codec,
  legacy.message_timestamp_type }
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

local function start_of_label(message, batch, record, offset, word)
  local place = message.is_unmatched and "(topic and partition unknown)"
    or ("%s-%.0f"):format(bytes.shown(topics.label(message), 80), message.partition or -1)
  local remark = record.parts < records.WHOLE and "malformed: " .. batch.failure.text
    or word and fate.remark(batch.evidence, word)
  return ("Record [%d] %s@%s%s%s"):format(record.index, place, offset and tostring(offset) or "?",
    batch.cut and " (unverified)" or "", remark and " (" .. remark .. ")" or "")
end

local function add_place(message, batch, record, row, offset)
  local place = items.wanted[fields.list_place] and not message.is_unmatched
    and topics.place(message, message.partition)
  if place then generated(row, fields.list_place, batch.tvb, record.start, 0, place .. "@" .. tostring(offset)) end
  if message.is_request then hidden(row, fields.record_assignedOffset, batch.tvb, record.start, 0, offset) end
end

local function add_fate(batch, record, row, word)
  local tvb, at, follower = batch.tvb, record.start, batch.evidence.follower
  generated(row, fields.record_fate, tvb, at, 0, word)
  synonym(row, fields.list_fate, tvb, at, 0, word)
  if follower ~= nil then (follower and generated or hidden)(row, fields.record_follower, tvb, at, 0, follower) end
end

-- Returns the tree for the other items. `tree` is the batch's.
local function add_row(message, batch, record, tree)
  local tvb, at = batch.tvb, record.start
  local is_secret = batch.has_secrets or batch.hides_broken
    or batch.has_credential and record.parts == records.WHOLE and secrets.has_credential(batch, record)
  local size = is_secret and 0 or record.stop - at
  local offset = wants.offset and batches.offset_of(message, batch, record)
  local log_offset = (wants.log_offset or wants.links) and linked_batches.log_offset(message, batch, record)
  local record_links = wants.links and links.of(linked_batches.find(message, batch), log_offset)
  local timestamp = wants.time and timestamp_of(message, batch, record)
  local word = fate_of(message, batch, record)
  if log_offset then synonym(tree, fields.offset, tvb, at, 0, log_offset) end
  if batch.magic == 2 then
    if offset then hidden(tree, legacy.offset, tvb, at, 0, offset) end
    if timestamp then items.hidden_time(tree, legacy.message_timestamp, tvb, at, 0, timestamp) end
    hidden(tree, legacy.record_attributes, tvb, record.time_at - 1, 1)
  elseif batch.codec > 0 then
    hidden(tree, legacy.offset, tvb, at, 8)
    hidden(tree, legacy.message_size, tvb, at + 8, 4)
    batch_items.add_message_aliases(tree, tvb, at, batch.data:byte(at + 17))
  end
  local item = add(record_list.parent_of_next(message.list, tree), fields.record, tvb, at, size)
  if items.visible then items.begin_label(item, start_of_label(message, batch, record, log_offset, word)) end
  local row = item or tree
  synonym(row, fields.list_record, tvb, at, size)
  if log_offset then add_place(message, batch, record, row, log_offset) end
  if word then add_fate(batch, record, row, word) end
  if record_links then link_items.add(record_links, row, tvb, at) end
  if offset then hidden(row, fields.record_offset, tvb, at, 0, offset) end
  if timestamp then
    items.append_time(generated(row, fields.record_timestamp, tvb, at, 0, timestamp), timestamp:tonumber())
  end
  return row
end

local function add_object(message, batch, record, tree)
  local key = secrets.shown_key(batch, record)
  hidden(tree, fields.record_json, batch.tvb, record.start, 0, record_json.of(message, batch, record, {
    offset = linked_batches.log_offset(message, batch, record), fate = fate_of(message, batch, record),
    timestamp = timestamp_of(message, batch, record), control = batches.control_type(batch, key), key = key,
    value = secrets.shown_value(batch, record) }))
end

-- Returns the row of a key or value, or nil. `field` is its short name, and `twin` the other one.
local function add_content_row(row, label, field, twin, tvb, at, size, data)
  local text = bytes.text_or_hex(data or "")
  if data then synonym(row, twin, tvb, at, size, text) end
  local item = add(row, data and field or twin, tvb, at, size, text)
  return item and items.visible and item:set_text(label .. ": " .. bytes.label(data, 200)) or item
end

-- Lua can give a field other bytes only in a tab of their own, and the GUI is slow with many tabs. Returns nil if there
-- are too many.
local function tvb_of_masked(message, label, data)
  message.masked_values = (message.masked_values or 0) + 1
  if message.masked_values > MOST_MASKED_TABS and not items.is_filtered() then return nil end
  return ByteArray.new(data, true):tvb(label .. " without credentials")
end

local function add_key(message, batch, record, row, tree)
  local tvb, at, size = batch.tvb, record.key_at, math.max(record.key_size, 0)
  local key, is_masked = secrets.shown_key(batch, record)
  if is_masked then size = 0 end
  if key and wants.key_row then add_content_row(row, "Key", fields.key, fields.list_key, tvb, at, size, key) end
  local own_tvb = is_masked and tvb_of_masked(message, "Key", key)
  if own_tvb then tvb, at, size = own_tvb, 0, #key end
  hidden(tree, legacy.message_key, tvb, at, size)
  items.content(row, KEY, tvb, at, key, is_masked and not own_tvb)
  local control = batches.control_type(batch, key)
  if control then generated(row, fields.record_control, tvb, at, size, control) end
  if items.visible and (control or key) then
    items.append_label(row, control and " · control " .. control or " · key " .. bytes.summary(key, 40))
  end
end

-- Returns the value as it is shown.
local function add_value(message, batch, record, row)
  local tvb, at = batch.tvb, record.value_at
  local value, size = content(batch.data, at, record.value_size), math.max(record.value_size, 0)
  local masked = secrets.masked_value(batch, record, value)
  local is_secret = secrets.is_secret_value(batch, masked or value)
  if is_secret or masked then value, size = is_secret and "(redacted)" or masked, 0 end
  local item = wants.value_row and add_content_row(row, "Value", fields.value, fields.list_value, tvb, at, size, value)
  if is_secret then
    items.set_text(hidden(row, fields.record_value, tvb, at, 0), "Value: ", value)
    return value
  end
  local own_tvb = masked and tvb_of_masked(message, "Value", masked)
  if own_tvb then tvb, at, size = own_tvb, 0, #masked end
  hidden(row, legacy.message_value, tvb, at, size)
  local hidden_item = items.content(row, VALUE, tvb, at, value, masked and not own_tvb)
  if wants.json and size > 0 and not batch.control and record.parts == records.WHOLE then
    json_values.offer(batch, record, tvb(at, size), value, item or row, hidden_item or row)
  end
  return value
end

-- Returns their names. The label says if the value has headers, because the record would seem to have none.
local function find_conventions(message, batch, record, row)
  local timestamp = timestamp_of(message, batch, record)
  local names, with_headers = conventions.of(message, batch, record, timestamp and timestamp:tonumber() or -1)
  if with_headers and items.visible then items.append_label(row, " · headers in the value (" .. with_headers .. ")") end
  return names
end

-- A malformed record gets the items of the parts before the mistake, and always shows their encoding.
local function add_record(message, batch, record, tree)
  if record.parts < records.PLACE then return end
  local row = wants.row and add_row(message, batch, record, tree) or tree
  local tvb, is_whole = batch.tvb, record.parts == records.WHOLE
  local shows_encoding = items.visible and (settings.show_lengths or not is_whole)
  local shows_varints, add_length = shows_encoding and batch.magic == 2, shows_encoding and add or hidden
  local at = shows_varints and record_encoding.add_start(row, batch, record)
  -- In a malformed record, a wrong length can put a secret in any part.
  if record.parts < ((batch.has_secrets or batch.hides_broken) and records.WHOLE or records.KEY) then return end
  if wants.lengths then
    at = at or record.key_at - (batch.magic < 2 and 4 or 0)
    add_length(row, fields.record_keyLength, tvb, at, record.key_at - at, record.key_size)
  end
  if wants.key then add_key(message, batch, record, row, tree) end
  if record.parts < records.VALUE then return end
  if wants.lengths then
    at = record.key_at + math.max(record.key_size, 0)
    add_length(row, fields.record_valueLength, tvb, at, record.value_at - at, record.value_size)
  end
  local value = wants.value and add_value(message, batch, record, row)
  local followed = wants.conventions and is_whole and find_conventions(message, batch, record, row)
  if shows_varints then record_encoding.add_header_count(row, batch, record) end
  if wants.headers and record.headers > 0 then header_items.add(batch, record, row, shows_varints) end
  if items.visible and not batch.control then items.append_label(row, " · value " .. bytes.summary(value, 40)) end
  for i = 1, followed and #followed or 0 do
    generated(row, fields.record_convention, tvb, record.start, 0, followed[i])
  end
  if wants.object and is_whole then add_object(message, batch, record, row) end
end

local function add_only_headers(_, batch, record, tree)
  local hides_broken = batch.has_secrets or batch.hides_broken
  if record.parts >= (hides_broken and records.WHOLE or records.VALUE) and record.headers > 0 then
    header_items.add(batch, record, tree)
  end
end

-- Returns the function that adds the wanted items of this message's records, or false if none is wanted. It takes the
-- message, the batch, the record and the tree.
function record_items.prepare()
  local wanted = items.wanted
  wants.json = json_values.are_wanted()
  wants.offset, wants.time, wants.links = wanted[OFFSET], wanted[TIME], wanted[link_items.FIELDS]
  wants.log_offset = wanted[LOG_OFFSET]
  wants.row = wants.offset or wants.time or wants.links or wants.log_offset or wanted[ROW]
  wants.key, wants.value = wanted[KEY], wants.json or wanted[VALUE]
  wants.key_row, wants.value_row = wants.key and wanted[KEY_ROW], wants.value and wanted[VALUE_ROW]
  wants.headers, wants.conventions = header_items.prepare(), wanted[fields.record_convention]
  wants.lengths, wants.object = wanted[LENGTHS], wanted[fields.record_json] and items.is_filtered()
  if wants.row or wants.key or wants.value or wants.lengths or wants.object or wants.conventions then
    return add_record
  end
  return wants.headers and add_only_headers or false
end

return record_items
