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
local consumer_protocol = {}

local NAMES_BY_MARK = { metadata = "ConsumerProtocolSubscription", assignment = "ConsumerProtocolAssignment" }
local FIELDS = fields.starting_with({ "kparse.ConsumerProtocol" }, fields.topic, fields.partition, fields.element,
  fields.array, fields.generation)

-- It `is_opaque` to the broker, so its mistakes leave the message valid.
local function inner_message(message, at, size)
  return setmetatable({ at = at + 2, stop = at + size, is_opaque = true }, { __index = message })
end

-- Returns the structure of the schema, its layout and the failure to read it if any, or nil if the bytes are no such
-- thing. If the capture does not show the group's protocol type, only what fits to the last byte counts.
local function identify(inner, row, list)
  local protocol_type, name = inner.protocol_type or "", NAMES_BY_MARK[row.mark]
  if inner.at > inner.stop or not (protocol_type == "consumer" or protocol_type == "") then return nil end
  local kind, version = schema.consumer[name], bytes.int16(inner.data, inner.at - 2)
  if version < 0 then return nil end
  -- Later versions only add fields at the end, so Kafka reads them as the last one that it knows.
  local layout = layouts.of_data(kind, name, math.min(version, kind.last))
  local is_exact, failure = body.fits_layout(inner, layout, list)
  if protocol_type == "" and not is_exact and (failure or version <= kind.last) then return nil end
  return kind, layout, failure
end

function values.consumer_data(message, tree, row)
  local item, size = values.bytes(message, tree, row)
  if not (tree and size and items.wanted[FIELDS]) then return end
  local at = message.at - size
  local kind, layout, failure = identify(inner_message(message, at, size), row)
  if not kind then return end
  tree = item or tree
  item = items.add(tree, kind.field, message.tvb, at, size)
  items.set_text(item, NAMES_BY_MARK[row.mark], ", version ", bytes.int16(message.data, at),
    failure and " [Malformed: " .. failure.text .. "]" or "")
  bytes.try(body.read_layout, inner_message(message, at, size), item or tree, layout)
end

-- Returns the structure of the schema, a message for these bytes and its collected scope, or nil.
function consumer_protocol.collect(message, row, at, size)
  local inner, list = inner_message(message, at, size), {}
  local kind, _, failure = identify(inner, row, list)
  return not failure and kind, inner, list[1]
end

return consumer_protocol
