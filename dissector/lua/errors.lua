-- SPDX-License-Identifier: GPL-2.0-or-later
-- The error codes of a message, each with its `place`: the topic or partition that it lies in, if any.
local bytes = require("bytes")
local collected = require("collected")
local fields = require("fields")
local items = require("items")
local schema = require("schema")
local topics = require("topics")
local hidden = items.hidden
local errors = {}

local SEVERITIES = { error = "errorCode.serious", notice = "errorCode.transient", info = "errorCode.normal" }
local ERRORS_IN_INFO, PLACES_IN_INFO = 2, 2
-- The longest name of a topic has 249 bytes, and the partition must not be cut off.
local LONGEST_PLACE = 260

-- `item` and `alias` are the items of the code at `at`, if it has any. `scope` is the enclosing struct.
function errors.add(message, tree, row, scope, at, item, alias)
  local code = bytes.int16(message.data, at)
  if item then items.show_instead(item, alias) end
  if code == 0 then return end
  local name, rule = schema.errors[code] or "Error " .. code, schema.severities[code] or {}
  local found = { name = schema.errors[code] or "error " .. code, at = at, struct = scope }
  scope.error_code, scope.errors = code, scope.errors or {}
  table.insert(scope.errors, found)
  table.insert(message.errors, found)
  tree = item or tree
  local general = hidden(tree, fields.error_code, message.tvb, at, 2, code)
  if general and not alias then general:set_hidden(false) end
  hidden(tree, fields.error, message.tvb, at, 2, name)
  local kind = SEVERITIES[rule[message.api.name] or rule[1]]
  if kind == SEVERITIES.notice and not schema.retriable[code] then kind = "errorCode.notice" end
  items.expert(tree, kind or "errorCode", name)
  if kind then hidden(tree, fields.errorCode, message.tvb, at, 2) end
  if alias then items.show_as_details(item, row.label) end
end

-- A code may precede the name or number of its place. Call this when the `errors` of a struct and its place, whose
-- `kind` is "topic" or "partition", have been read.
function errors.place(message, tree, scope, kind)
  local place = topics.place(message, kind == "partition" and message.partition)
  if not place then return end
  message.has_placed_error = true
  for _, found in ipairs(scope.errors) do
    found.place = place
    items.generated(tree, fields.partition_error, message.tvb, found.at, 2, place .. ": " .. found.name)
  end
  scope.errors = nil
end

local function describe_error(group)
  local count, places = #group.places, {}
  if count == 0 then return group.name .. (group.count > 1 and " (" .. group.count .. " times)" or "") end
  for i = 1, math.min(count, PLACES_IN_INFO) do places[i] = collected.shown(group.places[i], LONGEST_PLACE) end
  local more = count > #places and " and " .. count - #places .. " more" or ""
  return group.name .. " (" .. table.concat(places, ", ") .. more .. ")"
end

-- For the Info column.
function errors.summary(message)
  if #message.errors == 0 then return "" end
  local groups, by_name, others = {}, {}, 0
  for _, found in ipairs(message.errors) do
    if not by_name[found.name] and #groups < ERRORS_IN_INFO then
      groups[#groups + 1] = { name = found.name, places = {}, count = 0 }
      by_name[found.name] = groups[#groups]
    end
    local group = by_name[found.name]
    if group then group.count = group.count + 1 else others = others + 1 end
    -- A partition of ShareFetch has two error codes, which may be equal.
    if group and found.place and found.struct ~= group.struct then
      group.struct, group.places[#group.places + 1] = found.struct, found.place
    end
  end
  for i, group in ipairs(groups) do groups[i] = describe_error(group) end
  return " · " .. table.concat(groups, ", ") .. (others > 0 and " and " .. bytes.plural(others, "other error") or "")
end

return errors
