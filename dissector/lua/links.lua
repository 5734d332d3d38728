-- SPDX-License-Identifier: GPL-2.0-or-later
-- Finds the fetches of a produced record, and the Produce requests of a fetched one, by the rules of the plugin's
-- batch_links.cpp. Its indexes of the kept batches (see linked_batches.lua) do not depend on when they are built.
local bytes = require("bytes")
local linked_batches = require("linked_batches")
local topics = require("topics")
local floor, range_of = math.floor, linked_batches.range_of
local links = {}

-- A stuck consumer fetches one batch without end, so every search is bounded.
local MOST_LINKS, MOST_CANDIDATES = 32, 128
-- Lua 5.2 cannot tell larger offsets apart.
local LARGEST_OFFSET = 2 ^ 53 - 1
local UNCONFIRMED, AMBIGUOUS, NONE = -1, -1, {}
-- `by_crc` has a list of batches for each crc_key(), and `fetched_at` the last offset at which the same bytes were
-- fetched. `logs` has the ranges of offsets for each log_key(). `indexed` has the state in which a batch was added.
local by_crc, fetched_at, logs, indexed

function links.reset()
  by_crc, fetched_at, logs, indexed = {}, {}, {}, {}
end

local function is_produced(kept)
  return kept.state ~= "fetched"
end

local function is_old(kept)
  return kept.header:byte(17) < 2
end

-- Equal for batches of one partition that have the same bytes.
local function content_of(kept)
  return (is_old(kept) and kept.header:sub(13, 16) or kept.header:sub(18, 21)) .. kept.partition
end

local function crc_key(produced, content, last)
  return content .. (produced and " produced %.0f" or " fetched %.0f"):format(last)
end

local function log_key(produced, partition, topic)
  return partition .. (produced and " produced " or " fetched ") .. topic
end

-- Keeps the list in capture order, although responses may accept batches in another.
local function insert(list, kept)
  local at = #list + 1
  while at > 1 and list[at - 1].message.packet > kept.message.packet do at = at - 1 end
  table.insert(list, at, kept)
end

local function add_by_crc(key, kept)
  if by_crc[key] then insert(by_crc[key], kept) else by_crc[key] = { kept } end
end

local function remove_by_crc(key, kept)
  local list = by_crc[key]
  local at = #list
  while list[at] ~= kept do at = at - 1 end
  table.remove(list, at)
  if #list == 0 then by_crc[key] = nil end
end

-- A log has buckets of the widths 16, 256, 4096 and so on. A range of offsets is in the one or two that it overlaps of
-- the least width that is no less than its own. Unlike a sorted list, that is fast for any order of fetches.
local function add_by_offset(kept, first, last)
  local key = log_key(is_produced(kept), kept.partition, kept.topic)
  local log, level, width = logs[key] or { levels = 0 }, 1, 16
  while width <= last - first do level, width = level + 1, width * 16 end
  logs[key], log[level], log.levels = log, log[level] or {}, math.max(log.levels, level)
  local buckets = log[level]
  for i, range in ipairs(buckets[floor(first / width)] or NONE) do
    if range.first == first and range.last == last then return insert(range, kept) end
    if i == MOST_CANDIDATES then break end
  end
  local range = { kept, first = first, last = last }
  for number = floor(first / width), floor(last / width) do
    buckets[number] = buckets[number] or {}
    table.insert(buckets[number], range)
  end
end

local function is_exact(first, last)
  return math.max(first, last) <= LARGEST_OFFSET and math.min(first, last) >= -LARGEST_OFFSET
end

local function index(kept)
  local content, first, last = content_of(kept), range_of(kept)
  if indexed[kept] then remove_by_crc(crc_key(true, content, UNCONFIRMED), kept) end
  indexed[kept] = kept.state
  if kept.state == "unconfirmed" then return add_by_crc(crc_key(true, content, UNCONFIRMED), kept) end
  if kept.state == "refused" or not is_exact(first, last) then return end
  add_by_crc(crc_key(is_produced(kept), content, last), kept)
  add_by_offset(kept, first, last)
  if kept.state == "fetched" and last >= 0 then
    fetched_at[content] = (fetched_at[content] or last) == last and last or AMBIGUOUS
  end
end

local function server_of(kept)
  local step = kept.message.exchange.step
  return step and step.connection and step.connection.server
end

-- Two clusters may use the same topic and offsets. Only one broker's address, or a timestamp, shows that there is one.
local function has_same_server(a, b)
  return server_of(a) and server_of(a) == server_of(b)
end

local function has_timestamp(kept)
  return kept.header:byte(17) > 0 and kept.header:byte(is_old(kept) and 19 or 36) < 128
end

local function append(found, other)
  local from = found.from
  if (from.message.packet < other.message.packet) ~= is_produced(from) then return end
  for i = 1, #found do
    if found[i] == other then return end
  end
  if #found == MOST_LINKS then found.is_partial = true else found[#found + 1] = other end
end

-- The last offset of an unconfirmed batch, going by where its bytes were fetched, or nil if that is ambiguous.
local function only_fetched_offset(kept, content)
  local last = fetched_at[content]
  if not last or last == AMBIGUOUS then return nil end
  -- Only an idempotent producer's retry is given the offset of an earlier attempt.
  local is_idempotent = not is_old(kept) and kept.header:byte(44) < 128
  return (is_idempotent or not by_crc[crc_key(true, content, last)]) and last or nil
end

-- False if equal bytes went to several topics, so that they do not show which name an id has.
local function has_one_name_and_id(content, last)
  local seen = {}
  local keys = { crc_key(true, content, last), crc_key(true, content, UNCONFIRMED), crc_key(false, content, last) }
  for _, key in ipairs(keys) do
    local list = by_crc[key] or NONE
    for i = 1, math.min(#list, MOST_CANDIDATES) do
      local topic = topics.named(list[i].topic)
      if (seen[topics.is_id(topic)] or topic) ~= topic then return false end
      seen[topics.is_id(topic)] = topic
    end
  end
  return true
end

-- Equal bytes link a topic's name to an id that nothing names, and need no Produce response. The batch ends at the
-- offset `last`, and the candidates are those at `other_last`.
local function link_by_crc(found, content, last, other_last)
  local kept = found.from
  local list, topic = by_crc[crc_key(not is_produced(kept), content, other_last)] or NONE, topics.named(kept.topic)
  local is_unambiguous
  for i = 1, math.min(#list, MOST_CANDIDATES) do
    local other = list[i]
    local other_topic = topics.named(other.topic)
    local are_ids = topics.is_id(kept.topic) and topics.is_id(other.topic)
    local is_name_and_id = not are_ids and topics.is_id(other_topic) ~= topics.is_id(topic)
    if is_name_and_id and is_unambiguous == nil then is_unambiguous = has_one_name_and_id(content, last) end
    local is_same_topic = other_topic == topic or (is_name_and_id and is_unambiguous)
    if is_same_topic and (has_timestamp(kept) or has_same_server(kept, other)) then append(found, other) end
  end
  if #list > MOST_CANDIDATES then found.is_partial = true end
end

-- The broker's timestamp, or -1.
local function append_time_of(kept)
  if kept.result then return kept.result.append_time end
  local header, old = kept.header, is_old(kept)
  local has_append_time = header:byte(17) > 0 and header:byte(old and 18 or 23) % 16 >= 8
  return has_append_time and bytes.int64(header, old and 18 or 35) or -1
end

-- The producer's timestamp of a batch of magic 2, or -1 if the broker may have replaced it.
local function timestamp_of(kept)
  local header = kept.header
  local has_append_time, has_delete_horizon = header:byte(23) % 16 >= 8, header:byte(23) % 128 >= 64
  local is_compacted = not is_produced(kept) and bytes.int32(header, 57) <= bytes.int32(header, 23)
  return (has_append_time or has_delete_horizon or is_compacted) and -1 or bytes.int64(header, 27)
end

local function may_be_equal(a, b)
  return a == b or a < 0 or b < 0
end

local function is_equal(a, b)
  return a == b and a >= 0
end

-- Compares what survives when a broker recompresses or converts a batch.
local function has_same_origin(a, b, is_same_range)
  if not may_be_equal(append_time_of(a), append_time_of(b)) then return false end
  local is_same_cluster = has_same_server(a, b) or is_equal(append_time_of(a), append_time_of(b))
  if is_old(a) or is_old(b) then return is_same_cluster end
  if not (is_same_cluster or is_equal(timestamp_of(a), timestamp_of(b))) then return false end
  local is_same_producer = a.header:sub(44, 51) == b.header:sub(44, 51) and a.header:sub(54, 57) == b.header:sub(54, 57)
  return is_same_range and is_same_producer and may_be_equal(timestamp_of(a), timestamp_of(b))
end

local function link_in_range(found, range, offset)
  local first, last = range_of(found.from)
  local is_same_range = range.first == first and range.last == last
  for i = 1, math.min(#range, MOST_CANDIDATES) do
    local other = range[i]
    local is_left = linked_batches.compacted[other]
    if (not is_left or is_left[offset]) and has_same_origin(found.from, other, is_same_range) then
      append(found, other)
    end
  end
  if #range > MOST_CANDIDATES then found.is_partial = true end
end

-- The offset links batches that the broker has rewritten.
local function link_by_offset(found, offset)
  local kept = found.from
  local synonyms, has_more = topics.synonyms(kept.topic, MOST_CANDIDATES)
  for _, topic in ipairs(synonyms) do
    local log, width = logs[log_key(not is_produced(kept), kept.partition, topic)], 16
    for level = 1, log and log.levels or 0 do
      local bucket = log[level] and log[level][floor(offset / width)] or NONE
      for i = 1, math.min(#bucket, MOST_CANDIDATES) do
        if bucket[i].first <= offset and offset <= bucket[i].last then link_in_range(found, bucket[i], offset) end
      end
      has_more, width = has_more or #bucket > MOST_CANDIDATES, width * 16
    end
  end
  found.is_partial = found.is_partial or has_more
end

-- Returns the other kept batches that have a record, in capture order, or nil. The list also has the batch that they
-- are linked `from`, and may be `is_partial`. `offset` is the record's in its partition, as an Int64. Both may be nil.
function links.of(kept, offset)
  if not kept or kept.state == "refused" then return nil end
  for _, changed in ipairs(linked_batches.take_changed()) do
    if indexed[changed] ~= changed.state then index(changed) end
  end
  local found, content, first, last = { from = kept }, content_of(kept), range_of(kept)
  if kept.state == "unconfirmed" then
    last = only_fetched_offset(kept, content)
    if last then link_by_crc(found, content, last, last) end
  elseif is_exact(first, last) then
    link_by_crc(found, content, last, last)
    if not is_produced(kept) and only_fetched_offset(kept, content) then
      link_by_crc(found, content, last, UNCONFIRMED)
    end
    link_by_offset(found, offset:tonumber())
  else
    found.is_partial = true
  end
  table.sort(found, function(a, b) return a.message.packet < b.message.packet end)
  return (#found > 0 or found.is_partial) and found or nil
end

return links
