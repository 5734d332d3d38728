-- SPDX-License-Identifier: GPL-2.0-or-later
-- Finds the parts of records. It adds no items and copies no bytes, because it runs for every record of a capture.
--
-- A `record` has its `index`, `start` and `stop`, then `key_at` and `key_size`, `value_at` and `value_size`, and
-- `headers` whole headers from `headers_at` on. A size is negative for null. In magic 2 it also has `time_at` and its
-- offset's `delta`. If reading fails, `parts` says how far it got.
local bytes = require("bytes")
local byte, fail, fail_short, int32 = string.byte, bytes.fail, bytes.fail_short, bytes.int32
local sub = string.sub
local records = {}

local NOTHING, PLACE, KEY, VALUE, WHOLE = 0, 1, 2, 3, 4
records.PLACE, records.KEY, records.VALUE, records.WHOLE = PLACE, KEY, VALUE, WHOLE

local MOST_HEADER_NAMES = 200
local seen_names

local function note_name(name)
  seen_names[name], records.header_names[#records.header_names + 1] = true, name
  if #records.header_names == MOST_HEADER_NAMES then seen_names = nil end
end

-- For the GUI's dialog, `records.header_names` lists the first names that are read, if it `collects` them.
function records.reset(collects)
  records.header_names, seen_names = {}, collects and {}
end
records.reset(false)

-- The values of the varints of one byte, and what the first byte adds to a longer one that is positive.
local SHORT, LOW = {}, {}
for value = 0, 63 do SHORT[2 * value], SHORT[2 * value + 1], LOW[128 + 2 * value] = value, -value - 1, value end

-- Returns the value and the position after it.
local function varint(data, at, stop, what)
  local low, high = byte(data, at + 1, at + 2)
  if at < stop and low < 128 then return SHORT[low], at + 1 end
  if at + 1 < stop and high < 128 and LOW[low] then return LOW[low] + 64 * high, at + 2 end
  local value, after = bytes.uvarint(data, at, stop)
  if not value then
    fail(what .. " is cut off or too long", nil, stop - at >= 5 and "bad_varint" or "pdu_length_mismatch")
  end
  return value % 2 == 0 and math.floor(value / 2) or -math.floor(value / 2) - 1, after
end
records.varint = varint

-- Returns the position after the header at `at`, then the position and size of its name, and those of its value.
local function read_header(data, at, stop)
  local name_size, name_at = at < stop and SHORT[byte(data, at + 1)], at + 1
  if not name_size then name_size, name_at = varint(data, at, stop, "A header's key") end
  if name_size < 0 then fail("A header's key is null", nil, "bad_record_length") end
  at = name_at + name_size
  if at > stop then fail_short("A header's key", name_size, stop - name_at) end
  local value_size, value_at = at < stop and SHORT[byte(data, at + 1)], at + 1
  if not value_size then value_size, value_at = varint(data, at, stop, "A header's value") end
  at = value_size > 0 and value_at + value_size or value_at
  if at > stop then fail_short("A header's value", value_size, stop - value_at) end
  return at, name_at, name_size, value_at, value_size
end
records.read_header = read_header

-- Reads a record of magic 2, and returns the position after it. The usual varints are read in place, to save calls.
function records.read(record, data, start, batch_stop)
  record.parts = NOTHING
  local low, high, _, time, second, third, fourth = byte(data, start + 1, start + 7)
  local size, at = start + 1 < batch_stop and high < 128 and LOW[low], start + 2
  if size then
    size = size + 64 * high
  else
    size, at = varint(data, start, batch_stop, "The length")
    time, second, third, fourth = byte(data, at + 2, at + 5)
  end
  local stop, time_at = at + size, at + 1
  if size < 0 or stop > batch_stop then
    fail_short("The record", size, batch_stop - at,
      size < 0 and "bad_record_length" or "ei_kafka_bad_message_set_length")
  end
  at = time_at + 1
  while at <= stop and time >= 128 and at < time_at + 10 do
    at, time, second, third, fourth = at + 1, second, third, fourth, byte(data, at + 4)
  end
  if at > stop or time >= 128 then
    fail("The timestamp is cut off or too long", nil, at > stop and "pdu_length_mismatch" or "bad_varint")
  end
  local delta = at < stop and SHORT[second]
  if delta then
    at, size = at + 1, at + 1 < stop and SHORT[third]
  elseif at + 1 < stop and third < 128 and LOW[second] then
    delta, at, size = LOW[second] + 64 * third, at + 2, at + 2 < stop and SHORT[fourth]
  else
    size, delta, at = nil, varint(data, at, stop, "The offset")
  end
  record.start, record.stop, record.time_at, record.delta, record.parts = start, stop, time_at, delta, PLACE

  if size then at = at + 1 else size, at = varint(data, at, stop, "The key") end
  if at + size > stop then fail_short("The key", size, stop - at) end
  record.key_at, record.key_size, record.parts = at, size, KEY
  size, at = varint(data, size > 0 and at + size or at, stop, "The value")
  if at + size > stop then fail_short("The value", size, stop - at) end
  record.value_at, record.value_size, record.headers, record.parts = at, size, 0, VALUE
  if size > 0 then at = at + size end

  local count = at < stop and SHORT[byte(data, at + 1)]
  if count then at = at + 1 else count, at = varint(data, at, stop, "The number of headers") end
  if count < 0 then fail("The number of headers is " .. count, nil, "bad_array_length") end
  record.headers_at = at
  for index = 1, count do
    local name_at, name_size
    at, name_at, name_size = read_header(data, at, stop)
    record.headers = index
    if seen_names and not seen_names[sub(data, name_at + 1, name_at + name_size)] then
      note_name(sub(data, name_at + 1, name_at + name_size))
    end
  end
  if at < stop then fail(stop - at .. " bytes follow the last header", nil, "pdu_length_mismatch") end
  record.parts = WHOLE
  return stop
end

-- Whether the record at `start` goes on after `stop`.
function records.is_cut(data, start, stop)
  local doubled_size, at = bytes.uvarint(data, start, stop)
  if not doubled_size then return stop - start < 5 end
  return doubled_size % 2 == 0 and at + doubled_size / 2 > stop
end

-- Reads a message of magic 0 or 1, and returns its attributes.
function records.read_message(record, data, start, stop)
  record.parts = NOTHING
  if stop - start < 26 then fail("The message is shorter than its header", nil, "bad_record_length") end
  local magic, attributes = byte(data, start + 17, start + 18)
  local key_at = start + (magic == 0 and 22 or 30)
  if magic > 1 or key_at + 4 > stop then fail("The message has the wrong magic or length", nil, "bad_record_length") end
  local key_size = int32(data, key_at - 4)
  local value_at = key_at + math.max(key_size, 0) + 4
  if value_at > stop then fail_short("The key", key_size, stop - 4 - key_at) end
  local value_size = int32(data, value_at - 4)
  if value_at + value_size > stop then fail_short("The value", value_size, stop - value_at) end
  record.start, record.stop, record.headers, record.parts = start, stop, 0, WHOLE
  record.key_at, record.key_size, record.value_at, record.value_size = key_at, key_size, value_at, value_size
  return attributes
end

-- Returns the bytes of a key, value or name, or nil for null.
local function content(data, at, size)
  return size >= 0 and data:sub(at + 1, at + size) or nil
end
records.content = content

-- Iterates over the names and values of a record's headers.
function records.headers(record, data)
  local at, left = record.headers_at, record.headers
  return function()
    if left == 0 then return nil end
    local after, name_at, name_size, value_at, value_size = read_header(data, at, record.stop)
    at, left = after, left - 1
    return content(data, name_at, name_size), content(data, value_at, value_size)
  end
end

-- As an Int64, which is slow.
function records.time_delta(record, data)
  local value, shift, at = UInt64(0), 0, record.time_at
  repeat
    at = at + 1
    value, shift = value:bor(UInt64(byte(data, at) % 128):lshift(shift)), shift + 7
  until byte(data, at) < 128
  local half = Int64(value:rshift(1))
  return value:lower() % 2 == 0 and half or half:bnot()
end

return records
