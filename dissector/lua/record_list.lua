-- SPDX-License-Identifier: GPL-2.0-or-later
-- The list of records at the top of a message. Its fields are its own, so that the fields of the body keep their places
-- and their number. It is filled while the body's records are read, and is the `list` of the message; see body.lua.
local bytes = require("bytes")
local fate = require("fate")
local fields = require("fields")
local items = require("items")
local link_items = require("link_items")
local selection = require("selection")
local settings = require("settings")
local topics = require("topics")
local text_or_hex = bytes.text_or_hex
local record_list = {}

-- The rows of one packet have a share of their own, beside the items that items.lua counts.
local MOST_ROW_ITEMS = 25000
local LABEL_BYTES = 240

local function add(tree, field, range, value)
  if value == nil then return tree:add(field, range) end
  return tree:add(field, range, value)
end

local function add_row(tree, field, range, value)
  items.in_lists = items.in_lists + 1
  return add(tree, field, range, value)
end

local function add_hidden(list, field, range, value)
  if field and items.wanted[field] and items.is_filtered() and items.has_room(list.tree) then
    add(list.tree, field, range, value):set_hidden()
  end
end

-- A row of the current record, or a hidden item if that is not listed.
local function add_part(list, field, range, value, label)
  if not list.row then return add_hidden(list, field, range, value) end
  local item = add_row(list.row, field, range, value)
  if label then item:set_text(label) end
end

-- Call this before the message's other items. If the list's own item is wanted, the message must have records.
function record_list.begin(message, tree)
  local list = { tree = tree, records = 0, listed = 0, headers = 0, unreadable = 0 }
  list.most = items.visible and settings.max_listed_records or 0
  if list.most > 0 then
    list.tree = tree:add(fields.list, message.tvb(message.start, 0)):set_generated()
  else
    add_hidden(list, fields.list, message.tvb(message.start, 0))
  end
  return list
end

local function add_record_row(message, batch, range, offset, word)
  local list = message.list
  list.listed, list.row = list.listed + 1, add_row(list.tree, fields.list_record, range):set_generated()
  local place = message.is_unmatched and "(topic and partition unknown)"
    or ("%s-%.0f"):format(bytes.shown(topics.label(message), 80), message.partition or -1)
  local remark = word and fate.remark(batch.evidence, word)
  list.label = ("%s@%s%s%s"):format(place, offset and tostring(offset) or "?",
    batch.cut and " (unverified)" or "", remark and " (" .. remark .. ")" or "")
  list.row:set_text(list.label)
  list.separator = " · "
end

-- Like add_part(), for a value that is not in the bytes. Returns the item if it is visible.
local function add_generated(list, field, range, value)
  if not list.row then return add_hidden(list, field, range, value) end
  return add_row(list.row, field, range, value):set_generated()
end

-- Call these for each record, in this order. `range` covers the record. Its `offset` in the partition, its `links`
-- and the `word` for its fate may be nil.
function record_list.record(message, batch, range, offset, links, word)
  local list = message.list
  list.records, list.row = list.records + 1, nil
  if list.listed < list.most and items.in_lists < MOST_ROW_ITEMS then
    add_record_row(message, batch, range, offset, word)
  else
    add_hidden(list, fields.list_record, range)
  end
  local place = offset and items.wanted[fields.list_place] and not message.is_unmatched
    and topics.place(message, message.partition)
  if not (place or links or word) then return end
  local start = batch.tvb(range:offset(), 0)
  if place then add_generated(list, fields.list_place, start, place .. "@" .. tostring(offset)) end
  if word then add_generated(list, fields.list_fate, start, word) end
  if not links then return end
  link_items.add(links, link_items.IN_LIST, add_generated, list, start)
  if links.is_partial and list.row then
    local item = add_generated(list, fields.list_omitted, start, UInt64(1))
    item:set_text(("Only the first %d links are listed"):format(#links))
  end
end

-- A record that turns out to be malformed keeps what its label has so far.
local function append(list, text)
  if not list.row or #list.label >= LABEL_BYTES then return end
  list.label = list.label .. text
  list.row:set_text(bytes.shown(list.label, LABEL_BYTES - 8))
end

-- `control` is the type of a control record.
function record_list.key(list, range, key, control)
  list.is_control = control
  if control then append(list, " · control " .. control) end
  if not key then return end
  if list.row and not control then append(list, " · key " .. bytes.summary(key, 40)) end
  add_part(list, fields.list_key, range, text_or_hex(key), list.row and "Key: " .. bytes.label(key, 200))
end

function record_list.headers_in_value(list, convention)
  append(list, " · headers in the value (" .. convention .. ")")
end

-- `value` is the decoded one, if the header has a type.
function record_list.header(list, range, name, value)
  local own, text = fields.listed_headers[name], value and text_or_hex(value)
  local pair = items.wanted[fields.list_header] and bytes.clean(name) .. ": " .. (text or "null")
  if list.row then
    append(list, list.separator .. bytes.shown(name, 40) .. "=" .. bytes.summary(value, 56))
    list.separator = ", "
  end
  if not list.row or items.in_lists >= MOST_ROW_ITEMS then
    list.headers = list.headers + (list.row and 1 or 0)
    add_hidden(list, own, range, text or "")
    return add_hidden(list, fields.list_header, range, pair)
  end
  local label = "Header " .. bytes.header_label(name, value)
  add_part(list, own or fields.list_header, range, own and (text or "") or pair, label)
  if own and items.is_filtered() then add_row(list.row, fields.list_header, range, pair):set_hidden() end
end

-- `value` is "(redacted)" for a secret.
function record_list.value(list, range, value)
  if list.row and not list.is_control then append(list, " · value " .. bytes.summary(value, 40)) end
  local label = list.row and "Value: " .. bytes.label(value, 200)
  add_part(list, fields.list_value, range, text_or_hex(value or ""), label)
end

-- `list` may be nil.
function record_list.add_unreadable_batch(list)
  if list then list.unreadable = list.unreadable + 1 end
end

-- `is_whole` is false if decoding stopped before the end of the message.
function record_list.finish(message, is_whole)
  local list = message.list
  if list.most == 0 then return end
  local function say(count, text)
    if count == 0 then return end
    local item = list.tree:add(fields.list_omitted, message.tvb(message.start, 0), UInt64(count))
    item:set_text(text:format(count)):set_generated()
  end
  local all = list.records + message.hidden
  local count = list.listed == all and list.listed or list.listed .. " of " .. all
  list.tree:set_text("Records: " .. count .. ((list.unreadable > 0 or not is_whole) and ", and perhaps more" or ""))
  say(list.records - list.listed, "Records not listed: %d. They are in the message's body"
    .. (list.listed < list.most and "" or "; or raise kparse.max_listed_records"))
  say(message.hidden, "Records not listed: %d. They do not match " .. selection.text:gsub("%%", "%%%%"))
  say(list.headers, "Headers not listed: %d. They are in the message's body")
  say(list.unreadable, "Batches that cannot be read to their end: %d. The message's body says why")
  say(is_whole and 0 or 1, "The rest of the message is malformed or was not captured")
end

return record_list
