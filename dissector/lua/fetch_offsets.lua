-- SPDX-License-Identifier: GPL-2.0-or-later
-- The offsets that Fetch requests ask for, also through fetch sessions (KIP-227). They are kept as their 8 bytes, by
-- topic and partition.
--
-- A connection's `session` has those `offsets` and the `next_epoch`. As in libkparse's FetchEvidence, a partition that
-- the captured part of a session never names waits at the end of the log, and gets only new batches.
local bytes = require("bytes")
local topics = require("topics")
local fetch_offsets = {}

local ZERO, FIRST_EPOCH, LAST_EPOCH = ("\0"):rep(8), 0, -1

-- `at` is the place of the epoch, which follows the session's id.
function fetch_offsets.note_epoch(message, at)
  local epoch, earlier = bytes.int32(message.data, at), message.connection.session
  local is_incremental = epoch ~= FIRST_EPOCH and epoch ~= LAST_EPOCH and bytes.int32(message.data, at - 4) ~= 0
  local continues = is_incremental and earlier and earlier.next_epoch == epoch
  message.session = continues and earlier or { offsets = {}, has_loss = is_incremental and earlier ~= nil }
  message.session.next_epoch = epoch + 1
end

-- The struct begins with the partition.
function fetch_offsets.note_offset(message, scope, at)
  message.session = message.session or { offsets = {} }
  local offsets, topic = message.session.offsets, topics.key(message)
  offsets[topic] = offsets[topic] or {}
  offsets[topic][bytes.int32(message.data, scope.at)] = message.data:sub(at + 1, at + 8)
end

function fetch_offsets.finish_request(message, is_whole)
  local exchange = message.exchange
  exchange.session = is_whole and (message.session or { offsets = {} }) or nil
  message.connection.session = exchange.session
  if is_whole then exchange.by_follower = exchange.by_follower or false end
end

-- Usually the first batch begins at the requested offset, so only the exceptions are kept.
function fetch_offsets.note_set(message, set)
  local exchange = message.exchange
  local session = exchange.session
  local of_topic = session and session.offsets[topics.key(message)]
  local offset = of_topic and of_topic[message.partition] or session and not session.has_loss and ZERO or false
  if offset == message.data:sub(set.at + 1, set.at + 8) then return end
  exchange.fetch_offsets = exchange.fetch_offsets or {}
  exchange.fetch_offsets[set.at - message.start] = offset
end

-- As an Int64, or nil if it is not known.
function fetch_offsets.of(message, set)
  local kept = message.exchange.fetch_offsets
  local offset = kept and kept[set.at - message.start]
  if offset == nil then offset = message.data:sub(set.at + 1, set.at + 8) end
  return offset and offset:byte() < 128 and Int64.decode(offset, false) or nil
end

return fetch_offsets
