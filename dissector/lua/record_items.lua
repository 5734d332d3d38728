-- SPDX-License-Identifier: GPL-2.0-or-later
-- The items of a record; see records.lua and batches.lua.
local batch_items = require("batch_items")
local batches = require("batches")
local bytes = require("bytes")
local fields = require("fields")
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
require("header_fields")
local add, generated, hidden, content = items.add, items.generated, items.hidden, records.content
local record_items = {}

local CONTROL_TYPES = { [0] = "ABORT", "COMMIT", "LeaderChange", "SnapshotHeader", "SnapshotFooter", "KRaftVersion",
  "KRaftVoters" }
local HEADERS_IN_LABEL = 3

-- For items.content(). Each is also the list of its fields.
local function part_of(label, bytes_field, text_field, alias, other)
  return { bytes_field, text_field, alias, other, label = label, bytes = bytes_field, text = text_field, alias = alias }
end
local KEY = part_of("Key", fields.record_key, fields.record_key_text, legacy.message_key, fields.record_control)
local VALUE = part_of("Value", fields.record_value, fields.record_value_text, legacy.message_value)
local HEADER_VALUE = part_of("Value", fields.record_header_value, fields.record_header_value_text, legacy.header_value,
  fields.record_header_null)
local HEADER_NAME = { fields.record_header_name, legacy.header_key }
local HEADER_PAIR = { fields.record_header, legacy.header }
local OWN_HEADERS = fields.starting_with({ "kparse.header." })
local LIST_ROW = { fields.list_record, fields.list_place, table.unpack(link_items.IN_LIST) }
local LOG_OFFSET = { fields.record_assignedOffset, fields.list_place }
local OFFSET = { fields.record_offset, legacy.offset }
local LENGTHS = { fields.record_keyLength, fields.record_valueLength }
local TIME = { fields.record_timestamp, legacy.message_timestamp }
local ROW = { fields.record, fields.record_aborted, legacy.record_attributes, legacy.message_size, legacy.message_crc,
  legacy.message_magic, legacy.message_codec, legacy.message_timestamp_type }

-- Which parts of the current message's records get items.
local wants = {}

-- The record's offset in its partition, as an Int64. A produced record has none until the broker's response was read.
local function log_offset_of(message, batch, record)
  if not message.is_request then return batches.offset_of(message, batch, record) end
  return linked_batches.assigned_offset(linked_batches.find(message, batch), record)
end

-- As an Int64.
local function timestamp_of(message, batch, record)
  if batches.has_append_time(batch) then
    return message.tvb(batch.start + (batch.magic == 2 and 35 or 18), 8):int64()
  end
  if batch.magic < 2 then return batch.data:byte(record.start + 17) == 1 and batch.tvb(record.start + 18, 8):int64() end
  batch.timestamp = batch.timestamp or message.tvb(batch.start + 27, 8):int64()
  return batch.timestamp + records.time_delta(record, batch.data)
end

-- Returns the tree for the other items.
local function add_row(message, batch, record, tree)
  local tvb, at = batch.tvb, record.start
  local size = batch.has_secrets and 0 or record.stop - at
  local offset = wants.offset and batches.offset_of(message, batch, record)
  local log_offset = (wants.log_offset or wants.links) and log_offset_of(message, batch, record)
  local assigned = message.is_request and log_offset
  local record_links = wants.links and links.of(linked_batches.find(message, batch), log_offset)
  local timestamp = wants.time and timestamp_of(message, batch, record)
  if wants.list_row then record_list.record(message, batch, tvb(at, size), log_offset, record_links) end
  if batch.magic < 2 and batch.codec > 0 then
    hidden(tree, legacy.offset, tvb, at, 8)
    hidden(tree, legacy.message_size, tvb, at + 8, 4)
    batch_items.add_message_aliases(tree, tvb, at, batch.data:byte(at + 17))
  end
  local item = add(tree, fields.record, tvb, at, size)
  if items.visible then
    items.set_text(item, "Record [", record.index, assigned and "] assigned offset " or "] offset ",
      tostring(assigned or offset), batch.cut and " [unverified]" or "", batch.aborted and " [aborted]" or "")
  end
  tree = item or tree
  if batch.aborted then generated(tree, fields.record_aborted, tvb, at, 0, true) end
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

local function control_type(batch, key)
  return batch.control and (#(key or "") >= 4 and CONTROL_TYPES[bytes.int16(key, 2)] or "UNKNOWN")
end

local function is_secret(batch, value)
  return batch.has_secrets and value and secrets.is_in_metadata_record(value)
end

local function add_object(message, batch, record, tree)
  local key = content(batch.data, record.key_at, record.key_size)
  local value = content(batch.data, record.value_at, record.value_size)
  hidden(tree, fields.record_json, batch.tvb, record.start, 0, record_json.of(message, batch, record, {
    offset = log_offset_of(message, batch, record),
    timestamp = timestamp_of(message, batch, record), control = control_type(batch, key), key = key,
    value = is_secret(batch, value) and "(redacted)" or value }))
end

local function add_key(message, batch, record, tree)
  local tvb, at, size = batch.tvb, record.key_at, math.max(record.key_size, 0)
  local key = content(batch.data, at, record.key_size)
  items.content(tree, KEY, tvb, at, key)
  local control = control_type(batch, key)
  if control then generated(tree, fields.record_control, tvb, at, size, control) end
  if items.visible then tree:append_text(": " .. bytes.summary(key, 40)) end
  if wants.list_key then record_list.key(message.list, tvb(at, size), key, control) end
end

-- Returns the value and its size for the list, which has it after the headers.
local function add_value(batch, record, tree)
  local tvb, at = batch.tvb, record.value_at
  local value, size = content(batch.data, at, record.value_size), math.max(record.value_size, 0)
  if is_secret(batch, value) then
    value, size = "(redacted)", 0
    items.absent(tree, fields.record_value, tvb, at, "Value", value)
  else
    local item, text_item = items.content(tree, VALUE, tvb, at, value)
    if wants.json and size > 0 and not batch.control and record.parts == records.WHOLE then
      json_values.offer(batch, record, value, item or tree, text_item and item)
    end
  end
  if items.visible then tree:append_text(" = " .. bytes.summary(value, 60)) end
  return value, size
end

local function append_header(row, index, count, name, value)
  local ending = index == count and "]" or index == HEADERS_IN_LABEL and ", …]" or ""
  row:append_text((index == 1 and " [" or ", ") .. bytes.shown(name, 30) .. "=" .. bytes.summary(value, 30)
    .. ending)
end

-- A filter on the field of one header costs the other headers only the comparison of their names.
local function add_headers(message, batch, record, row)
  local data, tvb, at, wanted = batch.data, batch.tvb, record.headers_at, items.wanted
  for index = 1, record.headers do
    local stop, name_at, name_size, value_at, value_size = records.read_header(data, at, record.stop)
    local name, tree = data:sub(name_at + 1, name_at + name_size), row
    local own, listed = fields.headers[name], fields.listed_headers[name]
    own, listed = own and wanted[own] and own, wants.list_header or listed and message.list and wanted[listed]
    local value = (wants.header_content or own or listed) and content(data, value_at, value_size)
    local text = (wants.pair or own) and value and bytes.text_or_hex(value)
    if wants.pair then
      local pair = bytes.clean(name) .. ": " .. (text or "null")
      tree = items.with_alias(row, fields.record_header, legacy.header, tvb, at, stop - at, pair) or row
    end
    if own then generated(tree, own, tvb, value_at, stop - value_at, text or "") end
    if wants.header_name then
      items.with_alias(tree, fields.record_header_name, legacy.header_key, tvb, name_at, name_size, bytes.clean(name))
    end
    if wants.header_value then
      items.content(tree, HEADER_VALUE, tvb, value_at, value)
      if not value then hidden(tree, fields.record_header_null, tvb, at, stop - at, bytes.clean(name)) end
    end
    if items.visible and index <= HEADERS_IN_LABEL then append_header(row, index, record.headers, name, value) end
    if listed then record_list.header(message.list, tvb(at, stop - at), name, value) end
    at = stop
  end
end

-- A malformed record gets the items of the parts before the mistake.
local function add_record(message, batch, record, tree)
  if record.parts < records.PLACE then return end
  if wants.row then tree = add_row(message, batch, record, tree) end
  -- In a malformed record, a wrong length can put a secret in any part.
  if record.parts < (batch.has_secrets and records.WHOLE or records.KEY) then return end
  if wants.lengths then hidden(tree, fields.record_keyLength, batch.tvb, record.key_at, 0, record.key_size) end
  if wants.key then add_key(message, batch, record, tree) end
  if record.parts < records.VALUE then return end
  if wants.lengths then hidden(tree, fields.record_valueLength, batch.tvb, record.value_at, 0, record.value_size) end
  local value, size
  if wants.value then value, size = add_value(batch, record, tree) end
  if wants.headers and record.headers > 0 then add_headers(message, batch, record, tree) end
  if wants.list_value then record_list.value(message.list, batch.tvb(record.value_at, size), value) end
  if wants.object and record.parts == records.WHOLE then add_object(message, batch, record, tree) end
end

local function add_only_headers(message, batch, record, tree)
  if record.parts >= (batch.has_secrets and records.WHOLE or records.VALUE) and record.headers > 0 then
    add_headers(message, batch, record, tree)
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
  wants.header_name, wants.header_value, wants.pair = wanted[HEADER_NAME], wanted[HEADER_VALUE], wanted[HEADER_PAIR]
  wants.list_header = list and wanted[fields.list_header]
  wants.header_content = wants.list_header or wants.header_value or wants.pair
  wants.headers = wants.header_content or wants.header_name or wanted[fields.of_listed_headers] or wanted[OWN_HEADERS]
  wants.lengths, wants.object = wanted[LENGTHS], wanted[fields.record_json] and items.is_filtered()
  if wants.row or wants.key or wants.value or wants.lengths or wants.object then return add_record end
  return wants.headers and add_only_headers or false
end

return record_items
