-- SPDX-License-Identifier: GPL-2.0-or-later
-- The list at the top of a message, which holds its records. A record that the list has no room for stays below its
-- batch, with the same items. It is the `list` of the message; see body.lua.
local fields = require("fields")
local items = require("items")
local selection = require("selection")
local settings = require("settings")
local record_list = {}

-- Call this before the other items of a message that has records.
function record_list.begin(message, tree)
  local most = items.visible and settings.max_listed_records or 0
  local item = (most > 0 and items.generated or items.hidden)(tree, fields.list, message.tvb, message.start, 0)
  return item and most > 0 and { tree = item, most = most, records = 0, listed = 0, unreadable = 0 } or nil
end

-- Returns the tree for the next record's row. `list` may be nil.
function record_list.parent_of_next(list, batch_tree)
  if not list then return batch_tree end
  list.records = list.records + 1
  if list.listed == list.most then return batch_tree end
  list.listed = list.listed + 1
  return list.tree
end

-- `list` may be nil.
function record_list.add_unreadable_batch(list)
  if list then list.unreadable = list.unreadable + 1 end
end

-- `is_whole` is false if decoding stopped before the end of the message.
function record_list.finish(message, is_whole)
  local list = message.list
  local function say(count, text)
    if count == 0 then return end
    local item = list.tree:add(fields.list_omitted, message.tvb(message.start, 0), UInt64(count))
    item:set_text(text:format(count)):set_generated()
  end
  local all = list.records + message.hidden
  local count = list.listed == all and list.listed or list.listed .. " of " .. all
  list.tree:set_text("Records: " .. count .. ((list.unreadable > 0 or not is_whole) and ", and perhaps more" or ""))
  say(list.records - list.listed, "Records not listed: %d. They are in the message's body; or raise "
    .. "kparse.max_listed_records")
  say(message.hidden, "Records not listed: %d. They do not match " .. selection.text:gsub("%%", "%%%%"))
  say(list.unreadable, "Batches that cannot be read to their end: %d. The message's body says why")
  say(is_whole and 0 or 1, "The rest of the message is malformed or was not captured")
end

return record_list
