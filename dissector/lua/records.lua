-- SPDX-License-Identifier: GPL-2.0-or-later
-- Record batches, and the message sets of magic 0 and 1. `message` is the state of the enclosing message; see body.lua.
local bytes = require("bytes")
local decompress = require("decompress")
local fields = require("fields")
local items = require("items")
local legacy = require("legacy")
local record_list = require("record_list")
local secrets = require("secrets")
local byte, floor, fail, int32 = string.byte, math.floor, bytes.fail, bytes.int32
local add, generated, hidden, content = items.add, items.generated, items.hidden, items.content
local records = {}

local CONTROL_TYPES = { [0] = "ABORT", "COMMIT", "LeaderChange", "SnapshotHeader", "SnapshotFooter", "KRaftVersion",
  "KRaftVoters" }
local CRC_TABLES = {}
local HEADERS_IN_LABEL = 3

local function crc_of(data, from, stop, polynomial)
  local xor, shift, known = bit.bxor, bit.rshift, CRC_TABLES[polynomial] or {}
  for i = #known + 1, 256 do
    local value = i - 1
    for _ = 1, 8 do value = xor(shift(value, 1), value % 2 * polynomial) end
    known[i] = value
  end
  CRC_TABLES[polynomial] = known
  local crc = -1
  for i = from + 1, stop do crc = xor(known[xor(crc, byte(data, i)) % 256 + 1], shift(crc, 8)) end
  return bit.tobit(bit.bnot(crc))
end

local function varint(data, at, stop, what)
  local value = at < stop and byte(data, at + 1) or 128
  if value < 128 then at = at + 1 else value, at = bytes.uvarint(data, at, stop) end
  if not value then fail(what .. " is cut off or too long") end
  return value % 2 == 0 and floor(value / 2) or -floor(value / 2) - 1, at
end

-- As an Int64, which is slow.
local function varlong(data, at)
  local value, shift = UInt64(0), 0
  repeat
    at = at + 1
    value, shift = value:bor(UInt64(byte(data, at) % 128):lshift(shift)), shift + 7
  until byte(data, at) < 128
  local half = Int64(value:rshift(1))
  return value:lower() % 2 == 0 and half or half:bnot()
end

-- Returns the bytes or nil for null, their position, and the position after them.
local function sized(data, size, at, stop, what)
  if size < 0 then return nil, at, at end
  if at + size > stop then bytes.fail_short(what, size, stop - at) end
  return data:sub(at + 1, at + size), at, at + size
end

local function varint_sized(data, at, stop, what)
  local size, after = varint(data, at, stop, what)
  return sized(data, size, after, stop, what)
end

local function add_header(tree, tvb, at, name, name_at, value, value_at, stop)
  local wanted, chosen, name_size = items.wanted, fields.headers[name], #name
  name = bytes.clean(name)
  if wanted[fields.record_header] or (chosen and wanted[chosen]) then
    local text = value and (bytes.is_text(value) and value or bytes.hex(value))
    tree = add(tree, fields.record_header, tvb, at, stop - at, name .. ": " .. (text or "null")) or tree
    if chosen then generated(tree, chosen, tvb, value_at, stop - value_at, text or "") end
  end
  add(tree, fields.record_header_name, tvb, name_at, name_size, name)
  content(tree, fields.record_header_value, fields.record_header_value_text, "Value", tvb, value_at, value)
  if not value then hidden(tree, fields.record_header_null, tvb, at, stop - at, name) end
end

local function append_header(record, index, count, name, value)
  if index > HEADERS_IN_LABEL then return end
  local ending = index == count and "]" or index == HEADERS_IN_LABEL and ", …]" or ""
  record:append_text((index == 1 and " [" or ", ") .. bytes.shown(name, 30) .. "=" .. bytes.shown(value, 30) .. ending)
end

-- Returns the range and the text of the value for the list, which has it after the headers.
local function add_key_and_value(message, batch, tree, tvb, key, key_at, value, value_at)
  message.records = message.records + (batch.control and 0 or 1)
  if not tree then return end
  local secret = batch.has_secrets and value and secrets.is_in_metadata_record(value)
  content(tree, fields.record_key, fields.record_key_text, "Key", tvb, key_at, key)
  local control = batch.control and (key and #key >= 4 and CONTROL_TYPES[bytes.int16(key, 2)] or "UNKNOWN")
  if control then generated(tree, fields.record_control, tvb, key_at, key and #key or 0, control) end
  if secret then
    items.absent(tree, fields.record_value, tvb, value_at, "Value", "(redacted)")
  else
    content(tree, fields.record_value, fields.record_value_text, "Value", tvb, value_at, value)
  end
  if items.visible then
    tree:append_text(": " .. bytes.shown(key, 40) .. " = " .. (secret and "(redacted)" or bytes.shown(value, 60)))
  end
  if not message.list then return end
  record_list.key(message.list, tvb(key_at, #(key or "")), key, control)
  return tvb(value_at, secret and 0 or #(value or "")), secret and "(redacted)" or value
end

local function open_record(message, batch, tree, tvb, at, stop, offset, timestamp)
  if message.list then
    record_list.record(message, tvb(at, batch.has_secrets and 0 or stop - at), not message.is_request and offset)
  end
  local item = add(tree, fields.record, tvb, at, batch.has_secrets and 0 or stop - at)
  if items.visible then items.set_text(item, "Record [", batch.index, "] offset ", tostring(offset)) end
  if offset then generated(item or tree, fields.record_offset, tvb, at, 0, offset) end
  if timestamp then
    items.append_time(generated(item or tree, fields.record_timestamp, tvb, at, 0, timestamp), timestamp:tonumber())
  end
  return item or tree
end

-- `tree` is nil if no field of a record is wanted.
local function read_record(message, batch, tree, tvb, data, start, batch_stop)
  local size, at = varint(data, start, batch_stop, "The length")
  local stop, time_at = at + size, at + 1
  if size < 0 or stop > batch_stop then bytes.fail_short("The record", size, batch_stop - at) end
  at = data:find("[\0-\127]", time_at + 1)
  if not at or at > math.min(stop, time_at + 10) then fail("The timestamp is cut off or too long") end
  local delta, key, key_at, value, value_at, headers
  delta, at = varint(data, at, stop, "The offset")
  if tree then
    local wanted = items.wanted
    tree = open_record(message, batch, tree, tvb, start, stop, wanted[fields.record_offset] and batch.offset + delta,
      wanted[fields.record_timestamp] and (batch.append_time or batch.timestamp + varlong(data, time_at)))
    if wanted[legacy.offset] then hidden(tree, legacy.offset, tvb, start, 0, batch.offset + delta) end
  end
  key, key_at, at = varint_sized(data, at, stop, "The key")
  value, value_at, at = varint_sized(data, at, stop, "The value")
  local list = message.list
  local listed_range, listed_value = add_key_and_value(message, batch, tree, tvb, key, key_at, value, value_at)
  headers, at = varint(data, at, stop, "The number of headers")
  if headers < 0 then fail("The number of headers is " .. headers) end
  for index = 1, headers do
    local name, name_at, after = varint_sized(data, at, stop, "A header's key")
    value, value_at, after = varint_sized(data, after, stop, "A header's value")
    if not name then fail("A header's key is null") end
    if tree then add_header(tree, tvb, at, name, name_at, value, value_at, after) end
    if tree and items.visible then append_header(tree, index, headers, name, value) end
    if list then record_list.header(list, tvb(at, after - at), name, value) end
    at = after
  end
  if list then record_list.value(list, listed_range, listed_value) end
  if at < stop then fail(stop - at .. " bytes follow the last header") end
  return stop
end

local RECORD_FIELDS = { legacy.offset, legacy.message_size }
for name, field in pairs(fields) do
  if name:find("^record") then RECORD_FIELDS[#RECORD_FIELDS + 1] = field end
end

local function wants_records(message)
  if message.list then return true end
  for _, field in ipairs(RECORD_FIELDS) do
    if items.wanted[field] then return true end
  end
  for _, field in pairs(fields.headers) do
    if items.wanted[field] then return true end
  end
  return false
end

-- Returns the attributes, then the key and the value with their positions.
local function old_message(data, at, stop)
  local magic = stop - at >= 26 and byte(data, at + 17) or fail("The message is shorter than its header")
  local size_at = at + (magic == 0 and 18 or 26)
  if magic > 1 or size_at + 8 > stop then fail("The message has the wrong magic or length") end
  local key, key_at, after = sized(data, int32(data, size_at), size_at + 4, stop - 4, "The key")
  return byte(data, at + 18), key, key_at, sized(data, int32(data, after), after + 4, stop, "The value")
end

-- With its offset and length. It is infinite if the batch ends before its magic.
local function batch_size(data, at, stop)
  return at + 17 <= stop and int32(data, at + 8) + 12 or math.huge
end

-- Returns the codec of a batch, and the position and size of what it applies to. The codec is 0 for a broken header.
local function payload_of(data, at, stop)
  local magic, codec, start, size = byte(data, at + 17), 0, at + 61, stop - at - 61
  if magic == 2 and size >= 0 and int32(data, at + 57) > 0 then
    codec = byte(data, at + 23) % 8
  elseif magic < 2 then
    bytes.try(function()
      local attributes, _, _, value, value_at = old_message(data, at, stop)
      codec, start, size = attributes % 8, value_at, #(value or "")
    end)
  end
  return codec, start, size
end

-- Returns the parts of decompress.all() for the whole message, by position.
local function decompress_message(message)
  local parts, by_position = {}, {}
  for _, set in ipairs(message.find_record_sets()) do
    local at, size = set.at, batch_size(message.data, set.at, set.stop)
    while size >= 17 and at + size <= set.stop do
      local codec, start, length = payload_of(message.data, at, at + size)
      if codec > 0 then
        by_position[start] = { codec = codec, range = message.tvb(start, length) }
        parts[#parts + 1] = by_position[start]
      end
      at, size = at + size, batch_size(message.data, at + size, set.stop)
    end
  end
  decompress.all(parts, message.budget)
  return by_position
end

-- Returns a Tvb, if `tree` is given, and the string. Only a visible tree has its byte tabs drawn.
local function decompressed(message, tree, codec, at, size)
  if items.visible then
    message.parts = message.parts or decompress_message(message)
    local part = message.parts[at]
    if part.failure then fail(part.failure.text, part.failure.kind) end
    return part.tvb, part.data
  end
  local data, tvb = decompress.one(codec, message.tvb(at, size), message.budget)
  return tree and (tvb or #data > 0 and ByteArray.new(data, true):tvb("Decompressed records")), data
end

local function add_attributes(tree, tvb, at, size, attributes, time_type)
  local inside = add(tree, fields.batch_attributes, tvb, at, size) or tree
  add(inside, fields.batch_codec, tvb, at, size, attributes % 8)
  add(inside, fields.batch_timestampType, tvb, at, size, time_type)
  if size == 1 then return end
  hidden(inside, legacy.batch_codec, tvb, at, size, attributes % 8)
  add(inside, fields.batch_transactional, tvb, at, size, floor(attributes / 16) % 2 == 1)
  add(inside, fields.batch_control, tvb, at, size, floor(attributes / 32) % 2 == 1)
end

local function check_crc(message, tree, data, at, stop, polynomial)
  if message.prefs.verify_crc and crc_of(data, at + 4, stop, polynomial) ~= int32(data, at) then
    items.expert(tree, "batch.crcBad", "The batch's CRC is wrong")
    message.malformed = true
  end
end

local function read_batch(message, batch, tree, tvb, data, at, stop)
  if stop - at < 61 then fail("The batch is shorter than its header") end
  local attributes, count = byte(data, at + 23), int32(data, at + 57)
  local codec, time_type = attributes % 8, floor(attributes / 8) % 2
  local codec_name = fields.codecs[codec] or "unknown codec"
  add(tree, fields.batch_partitionLeaderEpoch, tvb, at + 12, 4)
  add(tree, fields.batch_magic, tvb, at + 16, 1)
  add(tree, fields.batch_crc, tvb, at + 17, 4)
  check_crc(message, tree, data, at + 17, stop, 0x82f63b78)
  add_attributes(tree, tvb, at + 21, 2, attributes, time_type)
  add(tree, fields.batch_lastOffsetDelta, tvb, at + 23, 4)
  for i, field in ipairs({ fields.batch_baseTimestamp, fields.batch_maxTimestamp }) do
    local item = add(tree, field, tvb, at + 19 + 8 * i, 8)
    if item then items.append_time(item, tvb(at + 19 + 8 * i, 8):int64():tonumber()) end
  end
  add(tree, fields.batch_producerId, tvb, at + 43, 8)
  add(tree, fields.batch_producerEpoch, tvb, at + 51, 2)
  add(tree, fields.batch_baseSequence, tvb, at + 53, 4)
  local count_item = add(tree, fields.batch_count, tvb, at + 57, 4)
  if items.visible then tree:append_text((": %s, %s"):format(bytes.plural(count, "record"), codec_name)) end
  if count < 0 then fail("The record count is " .. count) end
  batch.control = floor(attributes / 32) % 2 == 1
  tree = wants_records(message) and tree
  if tree then
    batch.offset, batch.timestamp = tvb(at, 8):int64(), tvb(at + 27, 8):int64()
    batch.append_time = time_type == 1 and tvb(at + 35, 8):int64()
  end
  at = at + 61
  if codec > 0 and count > 0 then
    tvb, data = decompressed(message, tree, codec, at, stop - at)
    at, stop = 0, #data
  end
  for index = 0, count - 1 do
    batch.index = index
    at = read_record(message, batch, tree, tvb, data, at, stop)
  end
  batch.index = nil
  if at < stop and count > 0 then fail(stop - at .. " bytes follow the last record") end
  items.hide_length(message, count_item)
end

local function read_old_record(message, batch, tree, tvb, data, at, stop)
  local attributes, key, key_at, value, value_at = old_message(data, at, stop)
  if attributes % 8 > 0 then fail("A compressed message holds another one") end
  if tree then
    local timestamp = batch.append_time or (byte(data, at + 17) == 1 and tvb(at + 18, 8):int64())
    tree = open_record(message, batch, tree, tvb, at, stop, tvb(at, 8):int64() + batch.offset, timestamp)
  end
  local listed_range, listed_value = add_key_and_value(message, batch, tree, tvb, key, key_at, value, value_at)
  if message.list then record_list.value(message.list, listed_range, listed_value) end
end

local function read_message(message, batch, tree, tvb, data, at, stop)
  local magic, attributes, key, key_at, value, value_at = byte(data, at + 17), old_message(data, at, stop)
  local time_type = magic == 0 and -1 or floor(attributes / 8) % 2
  add(tree, fields.batch_crc, tvb, at + 12, 4)
  check_crc(message, tree, data, at + 12, stop, 0xedb88320)
  add(tree, fields.batch_magic, tvb, at + 16, 1)
  add_attributes(tree, tvb, at + 17, 1, attributes, time_type)
  if magic == 1 and attributes % 8 > 0 then add(tree, fields.batch_baseTimestamp, tvb, at + 18, 8) end
  tree, batch.offset, batch.index = wants_records(message) and tree, 0, 0
  if attributes % 8 == 0 then return read_old_record(message, batch, tree, tvb, data, at, stop) end
  hidden(tree, legacy.message_key, tvb, key_at, #(key or ""))
  local last_offset, starts = tvb(at, 8):int64(), { 0 }
  batch.index, batch.append_time = nil, time_type == 1 and tvb(at + 18, 8):int64()
  tvb, data = decompressed(message, tree, attributes % 8, value_at, #(value or ""))
  repeat
    local start = starts[#starts]
    local size = start + 12 <= #data and int32(data, start + 8) or -1
    if size < 14 or start + 12 + size > #data then fail("A compressed message has the wrong length") end
    starts[#starts + 1] = start + 12 + size
  until starts[#starts] == #data
  -- In magic 1 the inner offsets are relative, and the outer one is that of the last record. Producers may send 0.
  if tree and magic == 1 and last_offset ~= Int64(0) then
    batch.offset = last_offset - tvb(starts[#starts - 1], 8):int64()
  end
  for i = 1, #starts - 1 do
    batch.index = i - 1
    hidden(tree, legacy.offset, tvb, starts[i], 8)
    hidden(tree, legacy.message_size, tvb, starts[i] + 8, 4)
    read_old_record(message, batch, tree, tvb, data, starts[i], starts[i + 1])
  end
end

-- Reads the batches from `at` to `stop`. A broken one gets an expert item, and the next one is read all the same.
function records.read(message, tree, at, stop, has_secrets)
  local tvb, data, index = message.tvb, message.data, 0
  while at < stop do
    local size = batch_size(data, at, stop)
    if size < 17 or (at + size > stop and message.is_request and not message.cut) then
      message.malformed = true
      record_list.add_unreadable_batch(message.list)
      return items.expert(tree, "batch.unreadable", "A batch has the wrong length")
    end
    if at + size > stop then
      if index == 0 and not message.cut then record_list.add_unreadable_batch(message.list) end
      generated(tree, fields.batch_partial, tvb, at, 0, stop - at)
      return items.expert(tree, "batch.cut", "The last batch is cut off")
    end
    local item = items.set_text(add(tree, fields.batch, tvb, at, has_secrets and 0 or size), "Batch [", index, "]")
    local inside, magic, batch = item or tree, byte(data, at + 17), { has_secrets = has_secrets }
    add(inside, fields.batch_baseOffset, tvb, at, 8)
    add(inside, fields.batch_batchLength, tvb, at + 8, 4)
    local failure = magic > 2 and { text = "Unknown record format (magic " .. magic .. ")" }
      or bytes.try(magic == 2 and read_batch or read_message, message, batch, inside, tvb, data, at, at + size)
    if failure then
      record_list.add_unreadable_batch(message.list)
      local place = batch.index and "Record " .. batch.index .. ": " or ""
      items.expert(inside, failure.kind or "batch.unreadable", place .. failure.text)
      message.malformed, message.undecoded = message.malformed or not failure.kind, failure.kind or message.undecoded
    end
    at, index = at + size, index + 1
  end
end

return records
