-- SPDX-License-Identifier: GPL-2.0-or-later
-- The rows that show how a record of magic 2 is encoded. They are only text, because a tree that tshark prints must
-- have all fields, and these would make it much slower.
local bytes = require("bytes")
local items = require("items")
local records = require("records")
local record_encoding = {}

local function add_text(tree, batch, from, to, label, value)
  if items.has_room(tree) then tree:add(batch.tvb(from, to - from), label .. ": " .. value) end
  return to
end

local function add_varint(tree, batch, at, label, value)
  local text = type(value) == "number" and ("%.0f"):format(value) or tostring(value)
  return add_text(tree, batch, at, batch.data:match("^[\128-\255]*.()", at + 1) - 1, label, text)
end

-- Returns where the key's length begins.
function record_encoding.add_start(tree, batch, record)
  local at = add_varint(tree, batch, record.start, "Length", record.stop - record.time_at + 1)
  at = add_text(tree, batch, at, at + 1, "Attributes", ("0x%02x"):format(batch.data:byte(at + 1)))
  at = add_varint(tree, batch, at, "Timestamp Delta", records.time_delta(record, batch.data))
  return add_varint(tree, batch, at, "Offset Delta", record.delta)
end

function record_encoding.add_header_count(tree, batch, record)
  local at = record.value_at + math.max(record.value_size, 0)
  bytes.try(function()
    add_varint(tree, batch, at, "Header Count", (records.varint(batch.data, at, record.stop, "The count")))
  end)
end

-- The header begins at `at`. Its item ends at `stop`, which leaves out a secret `value`.
function record_encoding.add_header(tree, batch, at, stop, value)
  local _, name_at, name_size, value_at, value_size = records.read_header(batch.data, at, batch.to)
  local name = records.content(batch.data, name_at, name_size)
  add_varint(tree, batch, at, "Key Length", name_size)
  add_text(tree, batch, name_at, name_at + name_size, "Key", bytes.name_label(name))
  add_varint(tree, batch, name_at + name_size, "Value Length", value_size)
  add_text(tree, batch, value_at, stop, "Value", bytes.label(value, 200))
end

return record_encoding
