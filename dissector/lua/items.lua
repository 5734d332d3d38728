-- SPDX-License-Identifier: GPL-2.0-or-later
-- Adds items to Wireshark's tree. They are slow in Lua, so a tree that nobody sees gets only what a filter or a column
-- asks for. Without a tree, these functions do nothing.
local aliases = require("legacy").aliases
local bytes = require("bytes")
local fields = require("fields")
local items = {}

-- Wireshark gives up on a packet at a million items.
local MOST_ITEMS = 900000
local root, count

-- Starts a packet. `items.wanted[field]` then says whether a field is worth its cost.
function items.begin(tree)
  root, count = tree, 0
  items.visible, items.in_lists = tree.visible, 0
  items.wanted = setmetatable({}, {
    __index = function(known, field)
      known[field] = count < MOST_ITEMS and (root:referenced(field) or aliases[field] and known[aliases[field]])
        or false
      return known[field]
    end,
  })
end

local function has_room(tree)
  count = count + 1
  if count == MOST_ITEMS then
    tree:add_proto_expert_info(fields.experts.limit, "The rest of this packet is not shown: it has too many items")
  end
  return count < MOST_ITEMS
end
items.has_room = has_room

local function add_item(tree, field, range, value)
  if value == nil then return tree:add(field, range) end
  return tree:add(field, range, value)
end

-- Returns the item, or nil, and then that of the field's alias. Without a `value`, Wireshark reads it from the bytes.
-- The alias gets the same value, unless there is an `alias_value`.
function items.add(tree, field, tvb, at, size, value, alias_value)
  if not (tree and items.wanted[field] and has_room(tree)) then return nil end
  local range, alias = tvb(at, size), aliases[field]
  alias = alias and items.wanted[alias] and has_room(tree) and add_item(tree, alias, range, alias_value or value)
  return add_item(tree, field, range, value), alias and alias:set_hidden()
end
local add = items.add

function items.generated(...)
  local item = add(...)
  return item and item:set_generated()
end

-- An item only for filters and columns.
function items.hidden(...)
  local item = add(...)
  return item and item:set_hidden()
end

function items.set_text(item, ...)
  if item and items.visible then item:set_text(table.concat({ ... })) end
  return item
end

-- Shows a hidden `twin` in place of `item`, with its label, because Wireshark makes columns and filters of the visible
-- one.
function items.show_instead(item, twin, label)
  if not (item and twin and items.visible) then return end
  twin:set_hidden(false):set_text(label or item.text)
  item:set_hidden()
end

-- Hides a count or length that was right, unless the user wants to see them.
function items.hide_length(message, item)
  if item and not message.prefs.show_lengths then item:set_hidden() end
end

-- An item of a bytes field that is null or redacted. It covers no bytes, because some outputs print those.
function items.absent(tree, field, tvb, at, label, word)
  return items.set_text(add(tree, field, tvb, at, 0), label, ": ", word)
end

function items.expert(tree, name, text)
  if tree and has_room(tree) then tree:add_proto_expert_info(fields.experts[name], text) end
end

-- Appends the date to an item whose value is in milliseconds.
function items.append_time(item, ms)
  if item and items.visible and ms > 0 and ms < 4102444800000 then
    item:append_text(os.date("! (%Y-%m-%d %H:%M:%S", math.floor(ms / 1000)) .. (".%03d UTC)"):format(ms % 1000))
  end
end

-- A key or value of a record or header, or nil for null. Text is also put in `text_field`.
function items.content(tree, field, text_field, label, tvb, at, data)
  if not data then return items.absent(tree, field, tvb, at, label, "null") end
  local item = add(tree, field, tvb, at, #data)
  if items.wanted[text_field] and bytes.is_text(data) then
    local twin = items.hidden(tree, text_field, tvb, at, #data, data)
    if items.visible then
      items.set_text(item, label, ": ", bytes.shown(data, 200))
      items.show_instead(item, twin, label .. ": " .. bytes.shown(data, 200))
    end
  end
  return item
end

return items
