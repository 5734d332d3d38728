-- SPDX-License-Identifier: GPL-2.0-or-later
-- Reads record batches, and the messages of magic 0 and 1, without adding items.
--
-- A `batch` has its `start`, `stop` and `magic` in the message. If its header is `readable`, it has a `codec`, which
-- applies to `payload_size` bytes from `payload_at`. Its records lie from `from` to `to` in `data` and `tvb`, which are
-- the message's unless they are compressed. It is `cut` if the capture lacks its end. After a search, it
-- `has_credential` or `is_clean`, or neither if it is malformed.
-- If fates are shown, it has the `evidence` for fate.lua.
local bytes = require("bytes")
local crc = require("crc")
local records = require("records")
local byte, fail, int32 = string.byte, bytes.fail, bytes.int32
local batches = {}

local UP_TO_MAGIC, HEADER_SIZE, SMALLEST_MESSAGE, ZSTD = 17, 61, 26, 4
batches.HEADER_SIZE = HEADER_SIZE
-- A draft has its CRC where a batch has the leader epoch. Larger epochs only cost the time to compute that CRC.
local LARGEST_USUAL_EPOCH = 1000000
local CONTROL_TYPES = { [0] = "ABORT", "COMMIT", "LeaderChange", "SnapshotHeader", "SnapshotFooter", "KRaftVersion",
  "KRaftVoters" }

local function has_usual_header(data, start, stop)
  if stop - start < HEADER_SIZE then return false end
  local magic, _, _, _, _, unused, attributes = byte(data, start + 17, start + 23)
  return magic == 2 and unused == 0 and attributes < 128
end

-- The size that the batch or message at `start` declares, or nil if it can be none.
function batches.size_at(data, start, stop)
  if stop - start < UP_TO_MAGIC then return nil end
  local size, magic = int32(data, start + 8) + 12, byte(data, start + UP_TO_MAGIC)
  return magic <= 2 and size >= (magic == 2 and HEADER_SIZE or SMALLEST_MESSAGE) and size or nil
end

-- As has_batch_header() of libkparse.
function batches.has_header(data, start, stop)
  if not (has_usual_header(data, start, stop) and batches.size_at(data, start, stop)) then return false end
  local count = int32(data, start + 57)
  return count > 0 and int32(data, start + 23) >= count - 1
end

-- Whether a message of magic 0 or 1 begins here, whose key and value fill it as far as they were captured.
function batches.is_old_message(data, start, stop)
  local size, magic = batches.size_at(data, start, stop), byte(data, start + UP_TO_MAGIC)
  local key_at = size and magic < 2 and start + (magic == 0 and 22 or 30)
  if not key_at or key_at + 4 > stop or int32(data, key_at - 4) < -1 then return false end
  local value_at = key_at + math.max(int32(data, key_at - 4), 0) + 4
  if value_at > stop then return value_at <= start + size end
  return value_at + math.max(int32(data, value_at - 4), 0) == start + size
end

-- The drafts of KIP-82 added headers to the message format, and called that magic 2 too.
local function is_draft(data, start, stop)
  local epoch = int32(data, start + 12)
  if epoch >= -1 and epoch <= LARGEST_USUAL_EPOCH and has_usual_header(data, start, stop) then return false end
  return crc.is_right(data, start + 12, stop, crc.OF_MESSAGES)
end

-- Returns the batch at `start` of a record set, or else nil and the size that it claims.
function batches.find(message, set, start)
  local data, stop = message.data, set.stop
  local size = start + UP_TO_MAGIC <= stop and int32(data, start + 8) + 12 or math.huge
  local cut = start + size > stop
  if size < UP_TO_MAGIC then return nil, size end
  -- A batch that overruns its set was cut by the broker, and the consumer discards it.
  if cut and (start + size > set.declared_stop or set.has_secrets or not has_usual_header(data, start, stop)) then
    return nil, size
  end
  return { start = start, stop = cut and stop or start + size, magic = byte(data, start + 17), cut = cut,
    has_secrets = set.has_secrets, data = data, tvb = message.tvb, readable = false, codec = 0, attributes = 0,
    payload_at = 0, payload_size = 0, from = 0, to = 0, count = 0, control = false }
end

-- Calls bytes.fail().
function batches.read_header(batch)
  local data, start, stop = batch.data, batch.start, batch.stop
  if batch.magic > 2 then fail("Unknown record format (magic " .. batch.magic .. ")", nil, "unknown_message_magic") end
  if batch.magic < 2 then
    local outer = {}
    batch.attributes, batch.outer, batch.count = records.read_message(outer, data, start, stop), outer, 1
    batch.payload_at, batch.payload_size, batch.from = outer.value_at, math.max(outer.value_size, 0), start
  else
    if is_draft(data, start, stop) then
      fail("A message of a KIP-82 draft. To read it, use kparse's native plugin with the preference "
        .. "kparse.draft_headers", "batch.draftHint", "unknown_message_magic")
    end
    if stop - start < HEADER_SIZE then fail("The batch is shorter than its header", nil, "bad_bytes_length") end
    batch.attributes, batch.count = byte(data, start + 23), int32(data, start + 57)
    batch.payload_at, batch.payload_size = start + HEADER_SIZE, stop - start - HEADER_SIZE
    batch.from, batch.control = batch.payload_at, batch.attributes % 64 >= 32
  end
  batch.readable, batch.codec, batch.to = true, batch.attributes % 8, stop
  if batch.magic < 2 and batch.codec == ZSTD then fail("Only magic 2 may use zstd (KIP-110)") end
  if batch.count < 0 then fail("The record count is " .. batch.count, nil, "bad_array_length") end
end

function batches.is_compressed(batch)
  return batch.codec > 0 and batch.count > 0
end

function batches.is_transactional(batch)
  return batch.magic == 2 and batch.attributes % 32 >= 16
end

function batches.has_append_time(batch)
  return batch.magic > 0 and batch.attributes % 16 >= 8
end

-- The type of a control record, by its key. It is false for other records.
function batches.control_type(batch, key)
  return batch.control and (#(key or "") >= 4 and CONTROL_TYPES[bytes.int16(key, 2)] or "UNKNOWN")
end

local function offset_at(data, at)
  return Int64.decode(data:sub(at + 1, at + 8), false)
end

-- The offset that the record has on the wire, as an Int64.
function batches.offset_of(message, batch, record)
  batch.offset = batch.offset or offset_at(message.data, batch.start)
  if batch.magic == 2 then return batch.offset + record.delta end
  local own = offset_at(batch.data, record.start)
  -- In magic 1 the inner offsets are relative, and the outer one is that of the last record. Producers may send 0.
  if batch.magic == 0 or batch.offset == Int64(0) then return own end
  return own + batch.offset - offset_at(batch.data, batch.last_at)
end

local function each_message(batch, record, visit, message, tree)
  local data, at = batch.data, batch.from
  repeat
    local size = at + 12 <= batch.to and int32(data, at + 8) or -1
    if size < 14 or at + 12 + size > batch.to then
      fail("A compressed message has the wrong length", nil, "ei_kafka_bad_message_set_length")
    end
    batch.last_at, at = at, at + 12 + size
  until at == batch.to
  at, record.index = batch.from, 0
  while at < batch.to do
    if records.read_message(record, data, at, at + 12 + int32(data, at + 8)) % 8 > 0 then
      fail("A compressed message holds another one")
    end
    if visit then visit(message, batch, record, tree) end
    at, record.index = record.stop, record.index + 1
  end
end

local function each_record(batch, record, visit, message, tree)
  local data, at, stop, cut, read = batch.data, batch.from, batch.to, batch.cut, records.read
  for index = 0, batch.count - 1 do
    record.index = index
    if cut and records.is_cut(data, at, stop) then return end
    at = read(record, data, at, stop)
    if visit then visit(message, batch, record, tree) end
  end
  record.index = batch.count
  if at < stop and batch.count > 0 then
    fail(stop - at .. " bytes follow the last record", nil, "pdu_length_mismatch")
  end
end

-- Reused, because a batch often has only one record.
local record = {}

-- Calls visit(message, batch, record, tree), if given, for each whole record. Returns their number, the failure if any,
-- and the record that it is in, if any. That is valid until the next call.
function batches.visit(batch, visit, message, tree)
  record.index, record.parts = 0, records.WHOLE
  local failure = bytes.try(batch.magic == 2 and each_record or each_message, batch, record, visit, message, tree)
  return record.index, failure, record.parts < records.WHOLE and record or nil
end

return batches
