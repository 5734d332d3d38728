-- SPDX-License-Identifier: GPL-2.0-or-later
-- The items of a record's headers. The fields kparse.record.header.* keep a typed header's bytes, and its row has the
-- decoded value.
local bytes = require("bytes")
local credentials = require("credentials")
local fields = require("fields")
local items = require("items")
local legacy = require("legacy")
local record_encoding = require("record_encoding")
local records = require("records")
local secrets = require("secrets")
local typed_headers = require("typed_headers")
require("header_fields")
local generated, hidden, content, text_or_hex = items.generated, items.hidden, records.content, bytes.text_or_hex
local header_items = {}

local VALUE = items.part_of("Value", fields.record_header_value, fields.record_header_value_text, legacy.header_value,
  fields.record_header_null)
local NAME = { fields.record_header_name, legacy.header_key }
local PAIR = { fields.record_header, legacy.header }
local DECODED_PAIR = { fields.header, fields.list_header }
local TYPED = { fields.record_header_decoded, fields.record_header_value_decoded, fields.record_header_value_number,
  fields.record_header_value_notOfType }
local OWN = fields.starting_with({ "kparse.header." })

-- Which parts of the current message's headers get items.
local wants = {}

-- Returns whether any do.
function header_items.prepare()
  local wanted = items.wanted
  wants.name, wants.value, wants.pair, wants.typed = wanted[NAME], wanted[VALUE], wanted[PAIR], wanted[TYPED]
  wants.decoded_pair = wanted[DECODED_PAIR]
  wants.content = wants.value or wants.pair or wants.typed
  return wants.content or wants.name or wants.decoded_pair or wanted[fields.of_listed_headers] or wanted[OWN]
end

-- Returns it if it is visible. It is the header's own field if there is one. `value` is the decoded one.
local function add_row(tree, tvb, at, size, name, value)
  local own, text = fields.listed_headers[name], value and text_or_hex(value)
  local pair = wants.decoded_pair and bytes.clean(name) .. ": " .. (text or "null")
  local row = items.add(tree, own or fields.list_header, tvb, at, size, own and (text or "") or pair)
  if own then items.synonym(tree, fields.list_header, tvb, at, size, pair) end
  items.synonym(tree, fields.header, tvb, at, size, pair)
  return row and items.visible and row:set_text("Header " .. bytes.header_label(name, value))
end

-- The last three arguments are the results of typed_headers.read().
local function add_typed(tree, tvb, at, size, name, decoded, integer, user_type)
  if not decoded then
    return user_type and generated(tree, fields.record_header_value_notOfType, tvb, at, size, user_type)
  end
  local text = text_or_hex(decoded)
  hidden(tree, fields.record_header_value_decoded, tvb, at, size, text)
  if integer then hidden(tree, fields.record_header_value_number, tvb, at, size, integer) end
  hidden(tree, fields.record_header_decoded, tvb, at, size, bytes.clean(name) .. ": " .. text)
end

local function add_name(tree, tvb, at, size, name)
  name = bytes.clean(name)
  for i = 1, #NAME do
    if items.wanted[NAME[i]] then hidden(tree, NAME[i], tvb, at, size, name) end
  end
end

-- A filter on the field of one header costs the other headers only the comparison of their names.
function header_items.add(batch, record, row, shows_encoding)
  local data, tvb, at, wanted = batch.data, batch.tvb, record.headers_at, items.wanted
  for index = 1, record.headers do
    local stop, name_at, name_size, value_at, value_size = records.read_header(data, at, record.stop)
    local name, tree = data:sub(name_at + 1, name_at + name_size), row
    local own, listed = fields.headers[name], fields.listed_headers[name]
    own, listed = own and wanted[own] and own, wants.decoded_pair or listed and wanted[listed]
    local value = (wants.content or own or listed) and content(data, value_at, value_size)
    local is_secret, after = value and secrets.is_secret_header(batch, name, value), stop
    -- Some outputs print all bytes that an item covers.
    if is_secret then value, stop = credentials.REDACTED, value_at end
    local text = (wants.pair or own) and value and text_or_hex(value)
    local decoded, integer, user_type
    if (wants.typed or own or listed) and not is_secret then
      decoded, integer, user_type = typed_headers.read(batch, record, name, value)
    end
    if listed then tree = add_row(row, tvb, at, stop - at, name, decoded or value) or row end
    if items.visible then
      local summary = bytes.shown(name, 40) .. "=" .. bytes.summary(decoded or value, 56)
      items.append_label(row, (index == 1 and " · " or ", ") .. summary)
      if shows_encoding then record_encoding.add_header(tree, batch, at, stop, value) end
    end
    if wants.pair then
      local pair = bytes.clean(name) .. ": " .. (text or "null")
      hidden(tree, fields.record_header, tvb, at, stop - at, pair)
      hidden(tree, legacy.header, tvb, at, stop - at, pair)
    end
    if own then
      -- Other headers can be made a column by their own row.
      local add = fields.listed_headers[name] and hidden or generated
      add(tree, own, tvb, value_at, stop - value_at, text or "")
      if decoded and decoded ~= value then add(tree, own, tvb, value_at, value_size, text_or_hex(decoded)) end
    end
    if wants.name then add_name(tree, tvb, name_at, name_size, name) end
    if wants.value then
      hidden(tree, legacy.header_value, tvb, value_at, stop - value_at)
      local _, text_item = items.content(tree, VALUE, tvb, value_at, value, is_secret)
      -- Without a field of its own, the header's row cannot copy its value alone.
      if text_item and items.visible and not (fields.listed_headers[name] or shows_encoding) then
        text_item:set_hidden(false):set_text("Value: " .. bytes.label(value, 200))
      end
      if not value then hidden(tree, fields.record_header_null, tvb, at, stop - at, bytes.clean(name)) end
    end
    if wants.typed then add_typed(tree, tvb, value_at, value_size, name, decoded, integer, user_type) end
    at = after
  end
end

return header_items
