-- SPDX-License-Identifier: GPL-2.0-or-later
-- The items of a record's headers. The fields of the body keep a typed header's bytes, and the labels and the list have
-- its decoded value.
local bytes = require("bytes")
local credentials = require("credentials")
local fields = require("fields")
local items = require("items")
local legacy = require("legacy")
local record_list = require("record_list")
local records = require("records")
local secrets = require("secrets")
local typed_headers = require("typed_headers")
require("header_fields")
local generated, hidden, content, text_or_hex = items.generated, items.hidden, records.content, bytes.text_or_hex
local header_items = {}

local HEADERS_IN_LABEL = 3
local VALUE = items.part_of("Value", fields.record_header_value, fields.record_header_value_text, legacy.header_value,
  fields.record_header_null)
local NAME = { fields.record_header_name, legacy.header_key }
local PAIR = { fields.record_header, legacy.header }
local TYPED = { fields.record_header_decoded, fields.record_header_value_decoded, fields.record_header_value_number,
  fields.record_header_value_notOfType }
local OWN = fields.starting_with({ "kparse.header." })

-- Which parts of the current message's headers get items.
local wants = {}

-- Returns whether any do.
function header_items.prepare(message)
  local wanted = items.wanted
  wants.name, wants.value, wants.pair, wants.typed = wanted[NAME], wanted[VALUE], wanted[PAIR], wanted[TYPED]
  wants.listed = message.list and wanted[fields.list_header]
  wants.content = wants.value or wants.pair or wants.typed
  return wants.content or wants.name or wants.listed or wanted[fields.of_listed_headers] or wanted[OWN]
end

local function append_to_label(row, index, count, name, value)
  local ending = index == count and "]" or index == HEADERS_IN_LABEL and ", …]" or ""
  items.append_label(row, (index == 1 and " [" or ", ") .. bytes.shown(name, 30) .. "=" .. bytes.summary(value, 30)
    .. ending)
end

-- The last three arguments are the results of typed_headers.read().
local function add_typed(tree, tvb, at, size, name, decoded, integer, user_type)
  if not decoded then
    return user_type and generated(tree, fields.record_header_value_notOfType, tvb, at, size, user_type)
  end
  local text = text_or_hex(decoded)
  generated(tree, fields.record_header_value_decoded, tvb, at, size, text)
  if integer then hidden(tree, fields.record_header_value_number, tvb, at, size, integer) end
  hidden(tree, fields.record_header_decoded, tvb, at, size, bytes.clean(name) .. ": " .. text)
end

-- A filter on the field of one header costs the other headers only the comparison of their names.
function header_items.add(message, batch, record, row)
  local data, tvb, at, wanted = batch.data, batch.tvb, record.headers_at, items.wanted
  for index = 1, record.headers do
    local stop, name_at, name_size, value_at, value_size = records.read_header(data, at, record.stop)
    local name, tree = data:sub(name_at + 1, name_at + name_size), row
    local own, listed = fields.headers[name], fields.listed_headers[name]
    own, listed = own and wanted[own] and own, wants.listed or listed and message.list and wanted[listed]
    local value = (wants.content or own or listed) and content(data, value_at, value_size)
    local is_secret, after = value and secrets.is_secret_header(batch, name, value), stop
    -- Some outputs print all bytes that an item covers.
    if is_secret then value, stop = credentials.REDACTED, value_at end
    local text = (wants.pair or own) and value and text_or_hex(value)
    local decoded, integer, user_type
    if (wants.typed or own or listed) and not is_secret then
      decoded, integer, user_type = typed_headers.read(batch, record, name, value)
    end
    if wants.pair then
      local pair = bytes.clean(name) .. ": " .. (text or "null")
      local item = items.with_alias(row, fields.record_header, legacy.header, tvb, at, stop - at, pair)
      if item and items.visible then item:set_text("Header: " .. bytes.header_label(name, decoded or value)) end
      tree = item or row
    end
    if own then generated(tree, own, tvb, value_at, stop - value_at, text or "") end
    if wants.name then
      items.with_alias(tree, fields.record_header_name, legacy.header_key, tvb, name_at, name_size, bytes.clean(name))
    end
    if wants.value and is_secret then
      items.redacted_content(tree, VALUE, tvb, value_at, value)
    elseif wants.value then
      items.content(tree, VALUE, tvb, value_at, value)
      if not value then hidden(tree, fields.record_header_null, tvb, at, stop - at, bytes.clean(name)) end
    end
    if wants.typed then add_typed(tree, tvb, value_at, value_size, name, decoded, integer, user_type) end
    if own and decoded and decoded ~= value then
      generated(tree, own, tvb, value_at, value_size, text_or_hex(decoded))
    end
    if items.visible and index <= HEADERS_IN_LABEL then
      append_to_label(row, index, record.headers, name, decoded or value)
    end
    if listed then record_list.header(message.list, tvb(at, stop - at), name, decoded or value) end
    at = after
  end
end

return header_items
