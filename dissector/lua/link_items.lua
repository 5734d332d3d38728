-- SPDX-License-Identifier: GPL-2.0-or-later
-- The items of a record's links between Produce and Fetch; see links.lua.
local bytes = require("bytes")
local fields = require("fields")
local items = require("items")
local linked_batches = require("linked_batches")
local notices = require("notices")
local link_items = { FIELDS = { fields.record_producedIn, fields.record_fetchedIn, fields.record_delay,
  fields.list_produced_in, fields.list_fetched_in, fields.list_delay } }

local NEED_KEPT_BATCHES = { fields.record_assignedOffset, fields.record_json, fields.list_place, fields.offset,
  fields.record_fate, fields.list_fate, table.unpack(link_items.FIELDS) }
local LIMIT = "Records from packet %.0f on have no links or assigned offsets, and their fates may be unknown. "
  .. "Raise the preference kparse.max_linked_batches"

-- Only the relative times have nanoseconds, but they start again at a packet that the user has made a time reference.
local function seconds_between(earlier, later)
  local relative, absolute = later.rel_ts - earlier.rel_ts, later.abs_ts - earlier.abs_ts
  return math.abs(relative - absolute) < 1e-6 and relative or math.floor(absolute * 1e6 + 0.5) / 1e6
end

function link_items.add(links, tree, tvb, at)
  local is_fetched, own = links.from.state == "fetched", links.from.message
  for _, kept in ipairs(links) do
    local other = kept.message
    local field = is_fetched and fields.record_producedIn or fields.record_fetchedIn
    local item = items.generated(tree, field, tvb, at, 0, other.packet)
    items.synonym(tree, is_fetched and fields.list_produced_in or fields.list_fetched_in, tvb, at, 0, other.packet)
    if item and items.visible and (other.client_id or "") ~= "" then
      item:append_text(" (" .. bytes.shown(other.client_id, 200) .. ")")
    end
    local delay = (items.wanted[fields.record_delay] or items.wanted[fields.list_delay])
      and items.duration(is_fetched and seconds_between(other, own) or seconds_between(own, other))
    if delay then
      items.generated(tree, fields.record_delay, tvb, at, 0, delay)
      items.synonym(tree, fields.list_delay, tvb, at, 0, delay)
    end
  end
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
