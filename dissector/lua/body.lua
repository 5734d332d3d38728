-- SPDX-License-Identifier: GPL-2.0-or-later
-- Reads the body of a request or response by the schema.
--
-- A `message` has its bytes in `data` and `tvb`, the position `at`, and the declared end `stop`, which is past the end
-- of `data` if it is `cut`. It collects `topics`, `errors`, `group`, `acks` and the number of `records`.
local bytes = require("bytes")
local fields = require("fields")
local items = require("items")
local legacy = require("legacy")
local records = require("records")
local schema = require("schema")
local secrets = require("secrets")
local add, hidden, set_text, fail = items.add, items.hidden, items.set_text, bytes.fail
local body = {}

local SIZES = { bool = 1, int8 = 1, int16 = 2, uint16 = 2, int32 = 4, uint32 = 4, int64 = 8, float64 = 8, uuid = 16 }
local SEVERITIES = { error = "errorCode.serious", notice = "errorCode.transient", info = "errorCode.normal" }
local NO_ID, ENVELOPE = ("\0"):rep(16), 58
local topic_names, read_struct

function body.forget_topics()
  topic_names = { [("\0"):rep(15) .. "\1"] = secrets.METADATA_TOPIC }
end

-- Returns the position of the next `size` bytes, and moves past them.
local function take(message, size, what)
  local at = message.at
  if at + size > message.stop then bytes.fail_short(what, size, message.stop - at) end
  if at + size > #message.data then fail(what .. ": the rest is not in this packet", "limit") end
  message.at = at + size
  return at
end

local function uvarint(message, what)
  local value, after = bytes.uvarint(message.data, message.at, math.min(message.stop, #message.data))
  if not value then
    take(message, math.min(5, math.max(1, message.stop - message.at)), what)
    fail(what .. " has a varint that is cut off or too long")
  end
  message.at = after
  return value
end

-- Of a string, bytes or an array. It is negative for null.
local function length(message, size, what)
  if message.flexible then return uvarint(message, what) - 1 end
  return (size == 2 and bytes.int16 or bytes.int32)(message.data, take(message, size, what))
end

local function add_error(message, tree, at, code)
  local name, rule = schema.errors[code] or "Error " .. code, schema.severities[code] or {}
  local general = hidden(tree, fields.error_code, message.tvb, at, 2, code)
  hidden(tree, fields.error, message.tvb, at, 2, name)
  local kind = SEVERITIES[rule[message.api.name] or rule[1]]
  items.expert(tree, kind or "errorCode", name)
  if kind then hidden(tree, fields.errorCode, message.tvb, at, 2) end
  message.errors[#message.errors + 1] = name
  return general
end

local function add_topic(message, tree, scope, at, size, name, add_item)
  message.topic, message.topics[#message.topics + 1], scope.label = name, name, name
  return add_item(tree, fields.topic, message.tvb, at, size, name)
end

-- `scope` is what is known of the enclosing struct.
local function read_fixed(message, tree, row, scope, size)
  local at, tvb, data, mark = take(message, size, row.label), message.tvb, message.data, row.mark
  if mark == "configSensitive" and data:byte(at + 1) ~= 0 then message.sensitive[scope.at] = true end
  if row.name == "position" then scope.has_position = data:sub(at + 1, at + size):find("[^\0]") end
  if row.type == "uuid" then
    local id = data:sub(at + 1, at + 16)
    local item = tree and items.wanted[row.field] and add(tree, row.field, tvb, at, size, bytes.uuid(id))
    if mark ~= "topicId" or not tree then return end
    if items.wanted[fields.topic_id] then
      items.show_instead(item, hidden(tree, fields.topic_id, tvb, at, size, bytes.uuid(id)))
    end
    if id == NO_ID then return end
    scope.topic_id, scope.id_at, message.topic_id, message.topic = id, at, id, scope.topic
    if topic_names[id] then add_topic(message, tree, scope, at, size, topic_names[id], items.generated) end
    return
  end
  local item, alias
  if tree and items.wanted[row.field] then item, alias = add(tree, row.field, tvb, at, size) end
  if not (mark and tree) then return end
  if mark == "error" then
    local code = bytes.int16(data, at)
    local general = code ~= 0 and add_error(message, item or tree, at, code)
    if general and not alias then general:set_hidden(false) end
    items.show_instead(item, alias)
    -- The expert item is below this one.
    if code ~= 0 and item and alias then items.set_text(item:set_hidden(false), row.label, " Details") end
  elseif mark == "partition" then
    items.show_instead(item, hidden(tree, fields.partition, tvb, at, size))
    if items.visible and not row.array then
      message.partition = bytes.int32(data, at)
      scope.label = scope.label or "Partition " .. message.partition
    end
  elseif mark == "acks" then
    message.acks = bytes.int16(data, at)
  end
end

-- The type of a coordinator's key follows the key from version 1 on, and comes first from version 4 on.
local function is_group_key(message, scope)
  local type_at = message.version >= 4 and scope.at or message.at
  return message.is_request and (message.version == 0 or message.data:byte(type_at + 1) == 0)
end

local function read_string(message, tree, row, scope)
  local size, tvb, mark = length(message, 2, row.label), message.tvb, row.mark
  local at = take(message, math.max(size, 0), row.label)
  if mark == "configValue" and secrets.is_secret_config(scope.config or "", message.data:sub(at + 1, at + size)) then
    message.sensitive[scope.at] = true
  end
  if size < 0 then return set_text(add(tree, row.field, tvb, at, 0, "", legacy.NULL), row.label, ": null") end
  if message.api.name == "FindCoordinator" and is_group_key(message, scope) then mark = "group" end
  local is_key = message.api.name == "FindCoordinator" and message.is_request and not row.array
  if not (mark or is_key or (tree and items.wanted[row.field])) then return end
  local text = message.data:sub(at + 1, at + size)
  if mark == "configName" then scope.config = text end
  if not tree then return end
  text = bytes.clean(text)
  if mark == "configValue" and scope.sensitive and size > 0 then size, text = 0, "(redacted)" end
  local item = add(tree, row.field, tvb, at, size, text)
  if is_key then
    hidden(tree, message.version == 0 and legacy.consumer_group or legacy.coordinator_key, tvb, at, size, text)
  end
  if mark == "topic" then
    scope.topic = text
    items.show_instead(item, add_topic(message, tree, scope, at, size, text, hidden))
  elseif mark == "group" then
    message.group = message.group or text
    items.show_instead(item, hidden(tree, fields.group, tvb, at, size, text))
  end
  if not row.array and (mark == "group" or mark == "configName") then scope.label = scope.label or text end
end

-- An Envelope has another request or response as bytes.
local function is_secret_envelope(message, row, at, size)
  if message.api ~= schema.apis[ENVELOPE] or not row.name:find("Data$") then return false end
  if message.is_request then message.inner = size >= 2 and schema.apis[bytes.int16(message.data, at)] end
  return not message.inner or message.inner[message.is_request and "request" or "response"].secrets
end

local function read_bytes(message, tree, row)
  local size, tvb = length(message, 4, row.label), message.tvb
  local at = take(message, math.max(size, 0), row.label)
  if size < 0 then return items.absent(tree, row.field, tvb, at, row.label, "null") end
  if (is_secret_envelope(message, row, at, size) or row.secret) and size > 0 and message.redacts then
    return items.absent(tree, row.field, tvb, at, row.label, "(redacted)")
  end
  add(tree, row.field, tvb, at, size)
end

local function read_record_set(message, tree, row, scope)
  local size, at, data = length(message, 4, row.label), message.at, message.data
  if size < 0 then return set_text(add(tree, row.field, message.tvb, at, 0, 0), row.label, ": null") end
  local stop = math.min(at + size, #data)
  if message.record_sets and at + size <= message.stop and not scope.has_position then
    table.insert(message.record_sets, { at = at, stop = stop })
  end
  if tree and at + size <= message.stop then
    local has_secrets = message.redacts and message.topic == secrets.METADATA_TOPIC
    message.hides = message.hides or has_secrets
    local item = add(tree, row.field, message.tvb, at, has_secrets and 0 or stop - at, size)
    set_text(item, row.label, ": ", size, " bytes")
    -- Of the pieces of a snapshot, only the first begins with a batch.
    if not scope.has_position then records.read(message, item or tree, at, stop, has_secrets) end
  end
  take(message, size, row.label)
end

local function read_value(message, tree, row, scope)
  local size = SIZES[row.type]
  if size then return read_fixed(message, tree, row, scope, size) end
  if row.type == "string" then return read_string(message, tree, row, scope) end
  return (row.type == "bytes" and read_bytes or read_record_set)(message, tree, row, scope)
end

-- Some outputs print all bytes that an item covers.
local function close(message, item, start)
  if item and not message.hides then item:set_len(message.at - start) end
end

local function read_array(message, tree, row, scope)
  local start, tvb = message.at, message.tvb
  local count = length(message, 4, row.label)
  local item = add(tree, row.fields and row.field or fields.array, tvb, start, 0, row.fields and count)
  set_text(item, row.label, ": ", count < 0 and "null" or count)
  if count > message.stop - message.at then
    fail(("%s has %.0f elements, but only %.0f bytes are left"):format(row.label, count, message.stop - message.at))
  end
  for index = 0, count - 1 do
    if row.fields then
      local at = message.at
      local element = set_text(add(item or tree, fields.element, tvb, at, 0), "[", index, "]")
      local label = read_struct(message, element or item or tree, row.fields, scope.sensitive)
      if element and label then element:append_text(" " .. bytes.shown(label, 80)) end
      close(message, element, at)
    else
      read_value(message, item or tree, row, scope)
    end
  end
  close(message, item, start)
end

local function read_field(message, tree, row, scope, tagged)
  if row.array then return read_array(message, tree, row, scope) end
  if not row.fields then return read_value(message, tree, row, scope) end
  local start = message.at
  local item = add(tree, row.field, message.tvb, start, 0)
  local nullable = row.nullable and message.version >= row.nullable
  local flag = nullable and message.data:byte(take(message, 1, row.label) + 1)
  if flag and (flag >= 128 or (tagged and flag == 0)) then return set_text(item, row.label, ": null") end
  read_struct(message, item or tree, row.fields, scope.sensitive)
  close(message, item, start)
end

-- `known` has the rows by their tags. A header has none.
local function read_tags(message, tree, known, scope)
  for _ = 1, uvarint(message, "The number of tagged fields") do
    local tag = uvarint(message, "A tag")
    local size, stop = uvarint(message, "A tagged field"), message.stop
    local at = take(message, size, "A tagged field")
    if known and known[tag] then
      message.at, message.stop = at, at + size
      read_field(message, tree, known[tag], scope, true)
      message.at, message.stop = at + size, stop
    else
      local field = known and fields.tag or fields.header_tag
      local item = add(tree, field, message.tvb, at, message.hides and 0 or size, tag)
      if message.hides then
        items.absent(item or tree, fields.tag_data, message.tvb, at, "Data", "(redacted)")
      else
        add(item or tree, fields.tag_data, message.tvb, at, size)
      end
    end
  end
end

-- The rows of one version, with the tagged ones in `tags`.
local function rows_in(rows, version)
  rows.versions = rows.versions or {}
  if rows.versions[version] then return rows.versions[version] end
  local found = { tags = {} }
  for _, row in ipairs(rows) do
    if version >= row.first and version <= row.last then
      if row.tagged and version >= row.tagged then found.tags[row.tag] = row else found[#found + 1] = row end
    end
  end
  rows.versions[version] = found
  return found
end

-- Returns a label for it, or nil.
function read_struct(message, tree, all_rows, sensitive)
  local rows = rows_in(all_rows, message.version)
  local scope = { at = message.at, sensitive = sensitive or message.sensitive[message.at] }
  scope.sensitive = message.redacts and scope.sensitive
  for i = 1, #rows do
    local row = rows[i]
    local size = not row.array and SIZES[row.type]
    if size then read_fixed(message, tree, row, scope, size) else read_field(message, tree, row, scope) end
  end
  if message.flexible then read_tags(message, tree, rows.tags, scope) end
  if scope.topic_id and (scope.topic or "") ~= "" then
    if message.learns then topic_names[scope.topic_id] = scope.topic end
  elseif scope.topic_id and topic_names[scope.topic_id] then
    hidden(tree, legacy.topic_name, message.tvb, scope.id_at, 16, topic_names[scope.topic_id])
  end
  return scope.label
end

local function use(message, layout)
  message.version, message.flexible = layout.version, layout.flexible
end

-- Whether the body decodes to its last byte, the failure if any, and the bytes left. It adds nothing to the tree.
local function fits(message, layout)
  local at, stop = message.at, message.stop
  use(message, layout)
  local failure = bytes.try(read_struct, message, nil, layout.fields)
  local surplus = stop - message.at
  message.at, message.stop = at, stop
  return not failure and surplus == 0, failure, surplus
end

-- Preview releases had other layouts under the same version. A broker answers in version 0 if it lacks the version of
-- an ApiVersions request, and so did 0.9 for a failed Produce or Fetch.
local function layouts_of(message, kind, version)
  local api = message.api
  local all = { { fields = kind.fields, version = version, flexible = version >= api.flexible } }
  if version > api.last then all = {} end
  for _, layout in ipairs(kind.alternatives or {}) do
    if layout.version == version then all[#all + 1] = layout end
  end
  local old_broker = version == 1 and (api.name == "Produce" or api.name == "Fetch")
  if not message.is_request and version > 0 and (old_broker or api.name == "ApiVersions") then
    all[#all + 1] = { fields = kind.fields, version = 0, flexible = false }
  end
  return all
end

local function read_header_tags(message, tree, version)
  local has_tags = version >= message.api.flexible and (message.is_request or message.api.name ~= "ApiVersions")
  if has_tags then read_tags(message, tree) end
end

local function kind_of(message)
  return message.api[message.is_request and "request" or "response"]
end

-- `message.at` is where the tagged fields of the header would be. Both functions need a known `message.api`.
function body.fits(message, version)
  if bytes.try(read_header_tags, message, nil, version) then return false end
  for _, layout in ipairs(layouts_of(message, kind_of(message), version)) do
    if fits(message, layout) then return true end
  end
  return false
end

-- Returns where the record sets are. It reads a copy of the message, from the `start` of its body.
local function find_record_sets(message, layout, start, stop)
  local copy = setmetatable({ at = start, stop = stop, record_sets = {} }, { __index = message })
  fits(copy, layout)
  return copy.record_sets
end

local function has_records_field(rows)
  if rows.has_records == nil then
    rows.has_records = false
    for _, row in ipairs(rows) do
      rows.has_records = rows.has_records or row.type == "records" or has_records_field(row.fields or {})
    end
  end
  return rows.has_records
end

-- Whether a record set has any bytes. It reads a copy of the message.
function body.has_records(message, version)
  if not has_records_field(kind_of(message).fields) then return false end
  local copy = setmetatable({ record_sets = {} }, { __index = message })
  body.fits(copy, version)
  for _, set in ipairs(copy.record_sets) do
    if set.stop > set.at then return true end
  end
  return false
end

-- Calls bytes.fail().
function body.read(message, tree, version)
  local kind = kind_of(message)
  local layouts = layouts_of(message, kind, version)
  if #layouts == 0 or version < 0 then fail("Version " .. version .. " is not known here", "unknown") end
  message.hides = message.redacts and kind.secrets
  read_header_tags(message, tree, version)
  local layout, start, stop = layouts[1], message.at, message.stop
  for _, other in ipairs(#layouts > 1 and layouts or {}) do
    if fits(message, other) then layout = other break end
  end
  if message.hides then
    -- This pass finds the sensitive configs. And a wrong length can put a secret in any field.
    local _, failure, left = fits(message, layout)
    if not failure and left > 0 then
      failure = { text = left .. " bytes follow the last field", kind = "remark" }
    end
    if failure then fail(failure.text .. ". The body is withheld, because it may hold a secret", failure.kind) end
  end
  use(message, layout)
  function message.find_record_sets() return find_record_sets(message, layout, start, stop) end
  local item = add(tree, kind.field, message.tvb, start, 0)
  read_struct(message, item or tree, layout.fields)
  close(message, item, start)
  local left = message.stop - message.at
  if left > 0 then items.expert(tree, "remark", left .. " bytes follow the last field") end
  message.has_surplus = left > 0
end

return body
