-- SPDX-License-Identifier: GPL-2.0-or-later
-- Reads one value of a body. values[row.type] takes the `message` (see body.lua), the tree or nil, the `row` (see
-- layouts.lua), and the `scope`, which is what is known of the enclosing struct.
local batches = require("batches")
local bytes = require("bytes")
local credentials = require("credentials")
local cursor = require("cursor")
local errors = require("errors")
local fetch_offsets = require("fetch_offsets")
local fields = require("fields")
local items = require("items")
local legacy = require("legacy")
local linked_batches = require("linked_batches")
local message_secrets = require("message_secrets")
local record_set = require("record_set")
local schema = require("schema")
local secrets = require("secrets")
local topics = require("topics")
local add, hidden, set_text, take = items.add, items.hidden, items.set_text, cursor.take
local values = {}

local ENVELOPE, LONGEST_STRING = 58, 32767
local GROUP_KEY, TRANSACTION_KEY = 0, 1

-- Returns the last item.
local function add_aliases(tree, row, tvb, at, size, value)
  local item
  for _, alias in ipairs(row.aliases) do
    item = (alias.type == "ABSOLUTE_TIME" and items.hidden_time or hidden)(tree, alias.field, tvb, at, size, value)
  end
  return item
end

local function add_short_names(tree, row, tvb, at, size, value)
  for _, field in ipairs(row.short_fields) do hidden(tree, field, tvb, at, size, value) end
end

function values.remark_on_null(message, tree, row)
  if message.is_opaque then return end
  items.expert(tree, "remark", row.label .. " is null, which Kafka's schema doesn't allow")
end

-- Of a string or bytes.
local function length(message, tree, row, size)
  local found = cursor.length(message, size, row.label)
  if found < 0 and (row.array or not row.is_nullable) then values.remark_on_null(message, tree, row) end
  return found
end

-- Returns the row's own item, and that of its alias.
local function add_fixed(message, tree, row, scope, at)
  local tvb, size = message.tvb, row.size
  local text = row.type == "uuid" and bytes.uuid(message.data:sub(at + 1, at + size)) or nil
  -- Wireshark would read the port of a signed alias as negative.
  local unsigned = row.type == "uint16" and tvb(at, size):uint() or nil
  add_short_names(tree, row, tvb, at, size, unsigned)
  local alias = add_aliases(tree, row, tvb, at, size, unsigned)
  local item = add(tree, row.field, tvb, at, size, text)
  if row.mark == "topicId" then
    items.show_instead(item, hidden(tree, fields.topic_id, tvb, at, size, text))
  elseif row.mark == "partition" then
    items.show_instead(item, hidden(tree, fields.partition, tvb, at, size))
    if not row.array then scope.label = scope.label or "Partition " .. bytes.int32(message.data, at) end
  end
  return item, alias
end

local function read_fixed(message, tree, row, scope)
  local at, data, role = take(message, row.size, row.label), message.data, row.role
  local item, alias
  if tree and items.wanted[row.fill] then item, alias = add_fixed(message, tree, row, scope, at) end
  if role == "error" then
    if tree then errors.add(message, tree, row, scope, at, item, alias) end
  elseif role == "partition" then
    message.partition = bytes.int32(data, at)
  elseif role == "fetchOffset" then
    if tree and message.connection then fetch_offsets.note_offset(message, scope, at) end
  elseif role == "sessionEpoch" then
    if tree and message.connection then fetch_offsets.note_epoch(message, at) end
  elseif role == "replicaId" then
    if tree and data:byte(at + 1) < 128 then message.exchange.by_follower = true end
  elseif role == "topicId" and tree then
    topics.read_id(message, tree, scope, at)
    if row.array and scope.topic_id then topics.finish(message, tree, scope) end
  elseif role == "topicId" and message.record_sets then
    message.metadata_log = message.metadata_log or data:sub(at + 1, at + 16) == secrets.METADATA_ID
  elseif role == "baseOffset" and tree then
    linked_batches.note_result(message, scope, at)
  elseif role == "appendTime" and scope.result then
    scope.result.append_time = bytes.int64(data, at)
  elseif role == "acks" then
    message.acks = bytes.int16(data, at)
  elseif role == "maxWait" then
    message.max_wait_ms = bytes.int32(data, at)
  elseif role == "producerId" then
    message.producer_at = at
  elseif role == "configSensitive" and data:byte(at + 1) ~= 0 then
    message.sensitive[scope.at] = true
  elseif role == "snapshotPosition" then
    scope.has_position = bytes.int64(data, at) ~= 0
  elseif role == "abortedProducer" then
    scope.producer = data:sub(at + 1, at + 8)
  elseif role == "abortedOffset" and tree then
    message.aborted_list = message.aborted_list or {}
    table.insert(message.aborted_list, { producer = scope.producer, first_offset = bytes.int64(data, at) })
  end
end

for name in ("bool int8 int16 uint16 int32 uint32 int64 float64 uuid"):gmatch("%S+") do values[name] = read_fixed end

-- The type of a coordinator's key follows the key from version 1 on, and comes first from version 4 on.
local function key_type_of(message, scope)
  local type_at = message.version >= 4 and scope.at or message.at
  return message.version == 0 and GROUP_KEY or message.data:byte(type_at + 1)
end

function values.string(message, tree, row, scope)
  local size, tvb, role = length(message, tree, row, 2), message.tvb, row.role
  if size > LONGEST_STRING then bytes.fail_short(row.label, size, message.stop - message.at, "bad_string_length") end
  local at, is_wanted = take(message, size > 0 and size or 0, row.label), tree and items.wanted[row.fill]
  if not (role or is_wanted) then return end
  local text = size > 0 and message.data:sub(at + 1, at + size) or ""
  if role == "configName" then scope.config = text end
  if role == "configValue" and message.redacts and credentials.is_secret_config(scope.config or "", text) then
    message.sensitive[scope.at] = true
    if message.words then message_secrets.add_config_value(message.words, text) end
  end
  if role == "topic" and text == secrets.METADATA_TOPIC then message.metadata_log = true end
  if not tree then return end
  if size < 0 then
    if role == "topic" and not scope.topic_id then message.topic = nil end
    add_aliases(tree, row, tvb, at, 0, legacy.NULL)
    return set_text(add(tree, row.field, tvb, at, 0, ""), row.label, ": null")
  end
  if role == "configValue" and scope.sensitive and size > 0 then
    return add(tree, row.field, tvb, at, 0, "(redacted)")
  end
  local shown = row.free_text and size > 0 and message.redacts and message_secrets.without(text, message.request_words)
  if shown and shown ~= text then text, size, message.covers_secret = shown, 0, true end
  text = bytes.clean(text)
  if is_wanted then add_aliases(tree, row, tvb, at, size, text) end
  local item = is_wanted and add(tree, row.field, tvb, at, size, text)
  if role == "transactionalId" then message.transactional_id = text end
  if role == "protocolType" then message.protocol_type = text end
  if role == "mechanism" then message.mechanism = text end
  if is_wanted then add_short_names(tree, row, tvb, at, size, text) end
  local key_type = role == "coordinatorKey" and key_type_of(message, scope)
  if key_type == GROUP_KEY then role = "group" end
  if key_type == TRANSACTION_KEY then hidden(tree, fields.transactional_id, tvb, at, size, text) end
  if role == "topic" then
    scope.topic = text
    topics.set_name(message, scope, text)
    items.show_instead(item, hidden(tree, fields.topic, tvb, at, size, text))
  elseif role == "group" then
    message.group, message.has_several_groups = message.group or text, message.group ~= nil
    items.show_instead(item, hidden(tree, fields.group, tvb, at, size, text))
  end
  if not row.array and (role == "group" or role == "configName") then scope.label = scope.label or text end
end

-- An Envelope has another request or response as bytes. The response may repeat a secret of the request.
local function is_secret_envelope(message, row, at, size)
  if message.api ~= schema.apis[ENVELOPE] or not row.name:find("Data$") then return false end
  if message.is_request then message.inner = size >= 2 and schema.apis[bytes.int16(message.data, at)] end
  local inner = message.inner
  if not inner or inner.request.secrets or (inner.response.secrets and not message.is_request) then return true end
  return secrets.may_be_in(message.data, at, at + size)
end

-- If they are shown, returns their item or nil, and their size.
function values.bytes(message, tree, row)
  local size, tvb = length(message, tree, row, 4), message.tvb
  local at = take(message, math.max(size, 0), row.label)
  if row.secret and message.words and size > 0 then
    local add_words = row.mark == "authBytes" and message_secrets.add_token or table.insert
    add_words(message.words, message.data:sub(at + 1, at + size))
  end
  if size >= 0 and (is_secret_envelope(message, row, at, size) or row.secret) and size > 0 and message.redacts then
    return items.absent(tree, row.field, tvb, at, row.label, "(redacted)")
  end
  if tree and secrets.is_secret_member_data(row, message.data, at, at + size) then
    message.covers_secret = true
    return items.absent(tree, row.field, tvb, at, row.label, "(redacted)")
  end
  add_aliases(tree, row, tvb, at, math.max(size, 0))
  if size < 0 then return items.absent(tree, row.field, tvb, at, row.label, "null") end
  return add(tree, row.field, tvb, at, size), size
end

function values.records(message, tree, row, scope)
  local size, aborted_list = length(message, tree, row, 4), message.aborted_list
  local at = message.at
  message.aborted_list = false
  if size < 0 then return set_text(add(tree, row.field, message.tvb, at, 0, 0), row.label, ": null") end
  if at + size <= message.stop then
    message.has_record_field = true
    local stop = math.min(at + size, #message.data)
    local has_secrets = message.redacts and message.topic == secrets.METADATA_TOPIC
    -- Of the pieces of a snapshot, only the first begins with a batch.
    local set = stop > at and not scope.has_position
      and { at = at, stop = stop, declared_stop = at + size, has_secrets = has_secrets, aborted_list = aborted_list }
    if set and message.record_sets then table.insert(message.record_sets, set) end
    if at == #message.data then message.awaits_records = size >= batches.HEADER_SIZE end
    if tree then
      message.hides = message.hides or has_secrets
      local item = add(tree, row.field, message.tvb, at, has_secrets and 0 or stop - at, size)
      if item then set_text(item, row.label, ": ", size, " bytes") end
      if set then record_set.read(message, item or tree, set) end
      if set and set.has_credential then
        message.covers_secret = true
        if item then item:set_len(0) end
      end
      message.has_record_bytes = message.has_record_bytes or size > 0
    end
  end
  take(message, size, row.label)
end

return values
