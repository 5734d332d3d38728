-- SPDX-License-Identifier: GPL-2.0-or-later
-- The error codes of a message, each with its `place`: the topic or partition that it lies in, if any.
local bytes = require("bytes")
local fields = require("fields")
local items = require("items")
local schema = require("schema")
local topics = require("topics")
local hidden = items.hidden
local errors = {}

local SEVERITIES = { error = "errorCode.serious", notice = "errorCode.transient", info = "errorCode.normal" }
local ERRORS_IN_INFO, PLACES_IN_INFO = 2, 2

-- `item` and `alias` are the items of the code at `at`, if it has any. `scope` is the enclosing struct.
function errors.add(message, tree, row, scope, at, item, alias)
  local code = bytes.int16(message.data, at)
  if item then items.show_instead(item, alias) end
  if code == 0 then return end
  local name, rule = schema.errors[code] or "Error " .. code, schema.severities[code] or {}
  local found = { name = schema.errors[code] or "error " .. code, at = at }
  scope.error_code, scope.errors = code, scope.errors or {}
  table.insert(scope.errors, found)
  table.insert(message.errors, found)
  tree = item or tree
  local general = hidden(tree, fields.error_code, message.tvb, at, 2, code)
  if general and not alias then general:set_hidden(false) end
  hidden(tree, fields.error, message.tvb, at, 2, name)
  local kind = SEVERITIES[rule[message.api.name] or rule[1]]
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

-- "a, b and 3 more"
local function first_of(list, most, describe)
  local texts = {}
  for i = 1, math.min(#list, most) do texts[i] = describe(list[i]) end
  return table.concat(texts, ", ") .. (#list > most and " and " .. #list - most .. " more" or "")
end

-- The longest name of a topic has 249 bytes, and the partition must not be cut off.
local function describe_place(place)
  return bytes.shown(place, 260)
end

local function describe_error(group)
  if #group.places == 0 then return group.name end
  return group.name .. " (" .. first_of(group.places, PLACES_IN_INFO, describe_place) .. ")"
end

-- For the Info column.
function errors.summary(message)
  if #message.errors == 0 then return "" end
  local groups, by_name = {}, {}
  for _, found in ipairs(message.errors) do
    local group = by_name[found.name] or { name = found.name, places = {}, has_place = {} }
    if not by_name[found.name] then by_name[found.name], groups[#groups + 1] = group, group end
    if found.place and not group.has_place[found.place] then
      group.has_place[found.place], group.places[#group.places + 1] = true, found.place
    end
  end
  return " · " .. first_of(groups, ERRORS_IN_INFO, describe_error)
end

return errors
