-- SPDX-License-Identifier: GPL-2.0-or-later
-- Reads the body of a request or response by the schema.
--
-- A `message` has its bytes in `data` and `tvb`, the position `at`, and the declared end `stop`, which is past the end
-- of `data` if it is `cut`. It collects `errors`, `group`, `acks` and the number of `records`. If it has the list
-- `collected`, that gets the body's scope; see collected.lua.
-- A request that may hold secrets gets its `secret_words` if it is sound. Free text is shown without the
-- `request_words`; see message_secrets.lua. On the first pass it has its `connection`, and may be `is_late`.
local bytes = require("bytes")
local collected = require("collected")
local cursor = require("cursor")
local errors = require("errors")
local fields = require("fields")
local items = require("items")
local layouts = require("layouts")
local legacy = require("legacy")
local message_secrets = require("message_secrets")
local topics = require("topics")
local values = require("values")
local add, set_text, fail, take, uvarint = items.add, items.set_text, bytes.fail, cursor.take, cursor.uvarint
local body = {}

local read_struct

-- Some outputs print all bytes that an item covers.
local function close(message, item, start)
  if item and not (message.hides or message.covers_secret) then item:set_len(message.at - start) end
end

local function read_element(message, tree, row, scope, index, list)
  local start = message.at
  local item = set_text(add(tree, fields.element, message.tvb, start, 0), "[", index, "]")
  local element = read_struct(message, item or tree, row.steps, scope.sensitive, list or items.visible and {})
  local label = item and items.visible and collected.label(message, element)
  if label then item:append_text(" " .. label) end
  close(message, item, start)
end

local function read_array(message, tree, row, scope)
  local start, steps = message.at, row.steps
  local count = cursor.length(message, 4, row.label)
  local left = message.stop - message.at
  if count > left then
    fail(("%s has %.0f elements, but only %.0f bytes are left"):format(row.label, count, left), nil, "bad_array_length")
  end
  local item = items.any and add(tree, steps and row.field or fields.array, message.tvb, start, 0, steps and count)
  if item then tree = set_text(item, row.label, ": ", count < 0 and "null" or bytes.plural(count, "item")) end
  if count < 0 and not row.is_nullable then values.remark_on_null(message, tree, row) end
  local list = scope.steps and { count = count }
  if list then scope[row] = list end
  for index = 0, count - 1 do
    if not steps then
      local at = message.at
      values[row.type](message, tree, row, scope)
      if list then list[index + 1] = at end
    elseif tree and items.wanted[fields.element] then
      read_element(message, tree, row, scope, index, list)
    else
      read_struct(message, tree, steps, scope.sensitive, list)
    end
  end
  if item then close(message, item, start) end
end

local function read_field(message, tree, row, scope, tagged)
  if row.array then return read_array(message, tree, row, scope) end
  local start = message.at
  if not row.steps then
    values[row.type](message, tree, row, scope)
    if scope.steps then scope[row] = start end
    return
  end
  local item = add(tree, row.field, message.tvb, start, 0)
  local flag = row.is_nullable and message.data:byte(take(message, 1, row.label) + 1)
  if flag and (flag >= 128 or (tagged and flag == 0)) then return set_text(item, row.label, ": null") end
  if scope.steps then scope[row] = { count = 1 } end
  read_struct(message, item or tree, row.steps, scope.sensitive, scope[row])
  close(message, item, start)
end

local function add_unknown_tag(message, tree, field, tag, at, size)
  local item = add(tree, field, message.tvb, at, message.hides and 0 or size, tag)
  if message.hides then return items.absent(item or tree, fields.tag_data, message.tvb, at, "Data", "(redacted)") end
  add(item or tree, fields.tag_data, message.tvb, at, size)
end

-- `known` has the rows by their tags. A header has none.
local function read_tags(message, tree, known, scope)
  for _ = 1, uvarint(message, "The number of tagged fields") do
    local tag = uvarint(message, "A tag")
    local size, stop = uvarint(message, "A tagged field"), message.stop
    local at, row = take(message, size, "A tagged field"), known and known[tag]
    local used = size
    if row then
      message.at, message.stop = at, at + size
      read_field(message, tree, row, scope, true)
      if row.ends_place and scope.errors then errors.place(message, tree, scope, row.ends_place) end
      used, message.at, message.stop = message.at - at, at + size, stop
    else
      add_unknown_tag(message, tree, known and fields.tag or fields.header_tag, tag, at, size)
    end
    if tree and items.any and not (message.hides and (not row or row.secret)) then
      items.hidden(tree, legacy.tagged_field_tag, message.tvb, at, used, UInt64(tag))
      items.hidden(tree, legacy.tagged_field_data, message.tvb, at, used)
    end
  end
end

-- Returns its scope. With a `list`, that is collected and added to it.
function read_struct(message, tree, steps, sensitive, list)
  local scope = { at = message.at, sensitive = message.redacts and (sensitive or message.sensitive[message.at]) }
  local stop = message.stop < #message.data and message.stop or #message.data
  if list then list[#list + 1], scope.steps = scope, steps end
  for i = 1, #steps do
    local step = steps[i]
    if not step.run then
      read_field(message, tree, step, scope)
      if step.ends_place and scope.errors then errors.place(message, tree, scope, step.ends_place) end
    elseif message.at + step.size <= stop and not (tree and items.wanted[step.fill]) then
      message.at = message.at + step.size
    else
      for _, row in ipairs(step.run) do values[row.type](message, tree, row, scope) end
    end
    if list and step.run then scope[step] = message.at - step.size end
  end
  if message.flexible then read_tags(message, tree, steps.tags, scope) end
  if scope.topic_id then topics.finish(message, tree, scope) end
  return scope
end

-- Reads a struct in the version of its layout. Calls bytes.fail().
function body.read_layout(message, tree, layout, list)
  message.version, message.flexible = layout.version, layout.flexible
  read_struct(message, tree, layout.steps, nil, list)
end

-- Whether the body decodes to its last byte, the failure if any, and the bytes left. It adds nothing to the tree.
local function fits(message, layout, list)
  local at, stop = message.at, message.stop
  local failure = bytes.try(body.read_layout, message, nil, layout, list)
  local surplus = stop - message.at
  message.at, message.stop = at, stop
  return not failure and surplus == 0, failure, surplus
end
body.fits_layout = fits

local function read_header_tags(message, tree, version)
  local has_tags = version >= message.api.flexible and (message.is_request or message.api.name ~= "ApiVersions")
  if has_tags then read_tags(message, tree) end
end

-- `message.at` is where the tagged fields of the header would be. All functions need a known `message.api`.
-- A cut body fits if its captured part does. `most_surplus` bytes may follow the last field.
function body.fits(message, version, most_surplus)
  if bytes.try(read_header_tags, message, nil, version) then return false end
  for _, layout in ipairs(layouts.of(message.api, message.is_request, version)) do
    local _, failure, surplus = fits(message, layout)
    if failure and failure.kind == "limit" or not failure and surplus <= (most_surplus or 0) then return true end
  end
  return false
end

local function choose_layout(message, all)
  for i = 1, #all > 1 and #all or 0 do
    if fits(message, all[i]) then return all[i] end
  end
  return all[1]
end

-- Returns the record sets that have any bytes, whether the body fits as far as it was captured, and the copy of the
-- message that was read. That `awaits_records` if it was cut just before some, and may be of the `metadata_log`.
function body.find_record_sets(message, version)
  local all = layouts.of(message.api, message.is_request, version)
  if #all == 0 or not all[1].has_records then return {} end
  local copy = setmetatable({}, { __index = message })
  if bytes.try(read_header_tags, copy, nil, version) then return {} end
  local layout = choose_layout(copy, all)
  copy.record_sets = {}
  local _, failure = fits(copy, layout)
  return copy.record_sets, not failure or failure.kind == "limit", copy
end

local function surplus_of(size)
  return { text = size .. " bytes follow the last field", kind = "remark", alias = "pdu_length_mismatch" }
end

-- Calls bytes.fail().
function body.read(message, tree, version)
  local kind = message.is_request and message.api.request or message.api.response
  local all = layouts.of(message.api, message.is_request, version)
  if #all == 0 then fail("Version " .. version .. " is not known here", "unknown", "unsupported_api_version") end
  message.hides = message.redacts and kind.secrets
  take(message, 0, "Client ID") -- The snapshot length may have cut it.
  read_header_tags(message, tree, version)
  local layout, start = choose_layout(message, all), message.at
  if message.hides then
    -- This pass finds the sensitive configs. And a wrong length can put a secret in any field.
    local words = message.is_request and {} or nil
    message.words = words
    local _, failure, left = fits(message, layout)
    message.words = nil
    failure = failure or left > 0 and surplus_of(left)
    if failure then
      fail(failure.text .. ". The body is withheld, because it may hold a secret", failure.kind, failure.alias)
    end
    message.secret_words = words and #words <= message_secrets.MOST_WORDS and words
  end
  if layout.remark then items.expert(tree, "remark", layout.remark) end
  local item = add(tree, kind.field, message.tvb, start, 0)
  body.read_layout(message, item or tree, layout, message.collected)
  close(message, item, start)
  if message.at < message.stop then
    local surplus = surplus_of(message.stop - message.at)
    items.expert(tree, surplus.kind, surplus.text, surplus.alias)
    message.has_surplus = true
  end
end

return body
