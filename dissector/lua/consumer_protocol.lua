-- SPDX-License-Identifier: GPL-2.0-or-later
-- Reads the subscriptions and assignments of consumers, which the group APIs carry as bytes. It adds the type
-- "consumer_data" to values.lua, which cannot use body.lua itself.
local body = require("body")
local bytes = require("bytes")
local fields = require("fields")
local items = require("items")
local layouts = require("layouts")
local schema = require("schema")
local values = require("values")

local NAMES_BY_MARK = { metadata = "ConsumerProtocolSubscription", assignment = "ConsumerProtocolAssignment" }
local FIELDS = fields.starting_with({ "kparse.ConsumerProtocol" }, fields.topic, fields.partition, fields.element,
  fields.array)

-- Its topics are not those of the Info column. It `is_opaque` to the broker, so its mistakes leave the message valid.
local function inner_message(message, at)
  return setmetatable({ at = at, stop = message.at, topics = {}, is_opaque = true }, { __index = message })
end

local function add_data(message, tree, name, at)
  local kind, version = schema.consumer[name], bytes.int16(message.data, at)
  if version < 0 then return end
  -- Later versions only add fields at the end, so Kafka reads them as the last one that it knows.
  local layout = layouts.of_data(kind, name, math.min(version, kind.last))
  local is_exact, failure = body.fits_layout(inner_message(message, at + 2), layout)
  local is_guess = (message.protocol_type or "") == ""
  if is_guess and not is_exact and (failure or version <= kind.last) then return end
  local item = items.add(tree, kind.field, message.tvb, at, message.at - at)
  items.set_text(item, name, ", version ", version, failure and " [Malformed: " .. failure.text .. "]" or "")
  bytes.try(body.read_layout, inner_message(message, at + 2), item or tree, layout)
end

-- If the capture does not show the group's protocol type, only what fits to the last byte is decoded.
function values.consumer_data(message, tree, row)
  local item, size = values.bytes(message, tree, row)
  local protocol_type = message.protocol_type or ""
  if tree and (size or 0) >= 2 and (protocol_type == "consumer" or protocol_type == "") and items.wanted[FIELDS] then
    add_data(message, item or tree, NAMES_BY_MARK[row.mark], message.at - size)
  end
end
