-- SPDX-License-Identifier: GPL-2.0-or-later
-- Adds items to Wireshark's tree. They are slow in Lua, so a tree that nobody sees gets only what a filter or a column
-- asks for. Without a tree, these functions do nothing.
local bytes = require("bytes")
local fields = require("fields")
local legacy = require("legacy")
local settings = require("settings")
local items = {}

-- Wireshark gives up on a packet at a million items.
local MOST_ITEMS, SPARE_ITEMS = 900000, 100000
local root, count, visible, wanted, own_dissector
-- The methods of a tree. Looking one up takes as long as calling it.
local referenced, add_item
-- The answers of referenced(), while the first pass goes on. A new filter starts another pass, which discards them.
local kept_answers

local NOTHING = {}
local NO_TREE = setmetatable({}, { __index = function() return function() end end })
local EVERYTHING = setmetatable({}, { __index = function(known, field)
  known[field] = true
  return true
end })
local REFERENCED = { __index = function(known, field)
  local answer = false
  if type(field) == "table" then
    for i = 1, #field do answer = answer or referenced(root, field[i]) end
  else
    answer = referenced(root, field)
  end
  known[field] = answer
  return answer
end }

-- Starts a packet. `items.wanted[field]` then says whether a field, or any in a list of fields, is worth its cost.
-- `items.any` is false if none is. The packet has `used` so many items already.
function items.begin(tree, used, is_first_pass)
  if not own_dissector then own_dissector, referenced, add_item = Dissector.get("kparse"), tree.referenced, tree.add end
  root, count, visible = tree, used, tree.visible
  wanted = visible and EVERYTHING or referenced(tree, own_dissector)
    and (is_first_pass and kept_answers or setmetatable({}, REFERENCED)) or NOTHING
  kept_answers = is_first_pass and not visible and wanted ~= NOTHING and wanted
  items.root, items.visible, items.wanted, items.any = tree, visible, wanted, wanted ~= NOTHING
end

function items.reset()
  kept_answers = nil
end

-- Runs task(tree) with a tree that discards everything.
function items.without_tree(task)
  local tree, used = root, count
  visible, wanted, items.root, items.visible, items.wanted, items.any = false, NOTHING, NO_TREE, false, NOTHING, false
  task(NO_TREE)
  items.begin(tree, used)
end

local function has_room(tree)
  count = count + 1
  if count == MOST_ITEMS then
    tree:add_proto_expert_info(fields.experts.limit, "The rest of this packet is not shown: it has too many items")
  end
  return count < MOST_ITEMS
end
items.has_room = has_room

-- In tshark, a visible tree is filtered too, and does not say by which fields.
function items.is_filtered()
  return not (visible and gui_enabled())
end

function items.count()
  return count
end

-- Counts the items of another dissector, if they leave room for the records of one more segment.
function items.reserve(number)
  if count + number >= MOST_ITEMS - SPARE_ITEMS then return false end
  count = count + number
  return true
end

-- Returns the item, or nil. Without a `value`, Wireshark reads it from the bytes.
local function add(tree, field, tvb, at, size, value)
  if not (tree and wanted[field] and has_room(tree)) then return nil end
  if value == nil then return add_item(tree, field, tvb(at, size)) end
  return add_item(tree, field, tvb(at, size), value)
end
items.add = add

function items.generated(tree, field, tvb, at, size, value)
  local item = tree and wanted[field] and add(tree, field, tvb, at, size, value)
  return item and visible and item:set_generated() or item
end

-- An item only for filters and columns.
local function hidden(tree, field, tvb, at, size, value)
  local item = tree and wanted[field] and add(tree, field, tvb, at, size, value)
  return item and visible and item:set_hidden() or item
end
items.hidden = hidden

-- The same for a field that only repeats another one, which the GUI's packet details do not need.
function items.synonym(tree, field, tvb, at, size, value)
  if wanted[field] and items.is_filtered() then hidden(tree, field, tvb, at, size, value) end
end

-- Adds an item, and a hidden one of a kafka.* field with the same bytes and value.
function items.with_alias(tree, field, alias, tvb, at, size, value)
  hidden(tree, alias, tvb, at, size, value)
  return add(tree, field, tvb, at, size, value)
end

-- `ms` is an Int64 of milliseconds since 1970. Without it, it is read from the bytes.
function items.hidden_time(tree, field, tvb, at, size, ms)
  if not (tree and wanted[field]) then return end
  ms = (ms or tvb(at, size):int64()):tonumber()
  hidden(tree, field, tvb, at, size, NSTime(math.floor(ms / 1000), math.floor(ms % 1000) % 1000 * 1000000))
end

-- The value of a relative time, or nil if it is too long for that.
function items.duration(seconds)
  if math.abs(seconds) >= 1e9 then return nil end
  local ns = math.floor(seconds * 1e9 + 0.5)
  local rest = math.fmod(ns, 1000000000)
  return NSTime(math.floor((ns - rest) / 1000000000), rest)
end

function items.set_text(item, ...)
  if item and visible then item:set_text(table.concat({ ... })) end
  return item
end

-- For the label of a record, which grows part by part. Wireshark 4.0 would cut it inside a character.
local LABEL_BYTES, label_room = 236, -1

function items.begin_label(item, text)
  label_room = items.set_text(item, text) and LABEL_BYTES - #text or -1
end

function items.append_label(item, text)
  if label_room < 0 then return end
  item:append_text(#text <= label_room and text or bytes.first_characters(text, label_room) .. "…")
  label_room = label_room - #text
end

-- Shows a hidden `twin` in place of `item`, with its label, because Wireshark makes columns and filters of the visible
-- one.
function items.show_instead(item, twin, label)
  if not (item and twin and visible) then return end
  twin:set_hidden(false):set_text(label or item.text)
  item:set_hidden()
end

-- Shows an item again that a twin has replaced, because it has others below it.
function items.show_as_details(item, label)
  if item and visible then item:set_hidden(false):set_text(label .. " Details") end
end

-- Hides a count or length that was right, unless the user wants to see them.
function items.hide_length(item)
  if item and not settings.show_lengths then item:set_hidden() end
end

-- An item of a bytes field that is null or redacted. It covers no bytes, because some outputs print those.
function items.absent(tree, field, tvb, at, label, word)
  return items.set_text(add(tree, field, tvb, at, 0), label, ": ", word)
end

-- `alias` names the kafka.* field that Wireshark's own dissector has for this, if any.
function items.expert(tree, name, text, alias)
  if not (tree and has_room(tree)) then return end
  tree:add_proto_expert_info(fields.experts[name], text)
  if alias and wanted[legacy[alias]] then tree:add(legacy[alias]):set_hidden() end
  count = count + 5 -- An expert item has children.
  if count >= MOST_ITEMS then count = MOST_ITEMS - 1 end
end

-- Appends the date to an item whose value is in milliseconds.
function items.append_time(item, ms)
  if item and visible and ms > 0 and ms < 4102444800000 then
    item:append_text(os.date("! (%Y-%m-%d %H:%M:%S", math.floor(ms / 1000)) .. (".%03d UTC)"):format(ms % 1000))
  end
end

-- For items.content(). It is also the list of its fields.
function items.part_of(label, bytes_field, text_field, ...)
  return { label = label, bytes = bytes_field, text = text_field, bytes_field, text_field, ... }
end

-- The hidden items of a key or value of a record or header. `data` is nil for null. If it `is_masked`, the
-- bytes must not be covered, and only the text field has a value. Returns the items of both.
function items.content(tree, part, tvb, at, data, is_masked)
  local size = data and not is_masked and #data or 0
  local text_item = data and wanted[part.text] and bytes.is_text(data) and hidden(tree, part.text, tvb, at, size, data)
  local item = hidden(tree, part.bytes, tvb, at, size)
  if item and (is_masked or not data) then items.set_text(item, part.label, ": ", bytes.summary(data, 200)) end
  return item, text_item
end

return items
