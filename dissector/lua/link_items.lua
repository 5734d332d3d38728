-- SPDX-License-Identifier: GPL-2.0-or-later
-- The items of a record's links between Produce and Fetch; see links.lua.
local bytes = require("bytes")
local fields = require("fields")
local items = require("items")
local linked_batches = require("linked_batches")
local notices = require("notices")
local link_items = { IN_LIST = { fields.list_produced_in, fields.list_fetched_in, fields.list_delay } }

local IN_BODY = { fields.record_producedIn, fields.record_fetchedIn, fields.record_delay }
link_items.FIELDS = { IN_BODY[1], IN_BODY[2], IN_BODY[3], table.unpack(link_items.IN_LIST) }
local NEED_KEPT_BATCHES = { fields.record_assignedOffset, fields.record_json, fields.list_place,
  fields.record_fate, fields.list_fate, table.unpack(link_items.FIELDS) }
local LIMIT = "Records from packet %.0f on have no links or assigned offsets, and their fates may be unknown. "
  .. "Raise the preference kparse.max_linked_batches"

-- Only the relative times have nanoseconds, but they start again at a packet that the user has made a time reference.
local function seconds_between(earlier, later)
  local relative, absolute = later.rel_ts - earlier.rel_ts, later.abs_ts - earlier.abs_ts
  return math.abs(relative - absolute) < 1e-6 and relative or math.floor(absolute * 1e6 + 0.5) / 1e6
end

-- `place` is IN_LIST or IN_BODY. add(target, field, range, value) returns the item if it has a label.
function link_items.add(links, place, add, target, range)
  local is_fetched, own = links.from.state == "fetched", links.from.message
  local link_field, delay_field = place[is_fetched and 1 or 2], place[3]
  for _, kept in ipairs(links) do
    local other = kept.message
    local item = add(target, link_field, range, other.packet)
    local has_client = item and items.visible and (other.client_id or "") ~= "" and bytes.is_text(other.client_id)
    if has_client then item:append_text(" (" .. bytes.shown(other.client_id, 200) .. ")") end
    if items.wanted[delay_field] then
      local delay = items.duration(is_fetched and seconds_between(other, own) or seconds_between(own, other))
      if delay then add(target, delay_field, range, delay) end
    end
  end
end

function link_items.add_to_record(links, tree, tvb, at)
  link_items.add(links, IN_BODY, function(_, field, _, value)
    return items.generated(tree, field, tvb, at, 0, value)
  end)
  if links.is_partial and items.visible then
    items.expert(tree, "limit", ("Only the first %d links of this record are shown"):format(#links))
  end
end

-- Says so if the limit on linked batches affects a record set of this message.
function link_items.report_limit(message, tree)
  local since = linked_batches.full_since
  if not since or (not message.is_request and message.packet < since) then return end
  items.expert(tree, "limit", LIMIT:format(since))
  if items.wanted[NEED_KEPT_BATCHES] then notices.print(LIMIT:format(since)) end
end

return link_items
