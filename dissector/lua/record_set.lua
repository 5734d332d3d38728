-- SPDX-License-Identifier: GPL-2.0-or-later
-- Takes the batches of one partition through decompression, selection, statistics and into the tree. A `set` lies from
-- `at` to `stop` in its `message` (see body.lua), and would end at `declared_stop` if the capture had all of it.
local aborted = require("aborted")
local batch_items = require("batch_items")
local batches = require("batches")
local bytes = require("bytes")
local crc = require("crc")
local decompress = require("decompress")
local fate_evidence = require("fate_evidence")
local fields = require("fields")
local header_statistics = require("header_statistics")
local items = require("items")
local legacy = require("legacy")
local link_items = require("link_items")
local linked_batches = require("linked_batches")
local notices = require("notices")
local record_items = require("record_items")
local record_list = require("record_list")
local records = require("records")
local secrets = require("secrets")
local selection = require("selection")
local settings = require("settings")
local transcript = require("transcript")
local record_set = {}

local UNREADABLE = "Records may be missing. A record batch cannot be read to its end"
local CRC_FIELDS = { fields.batch_crc_status, fields.batch_crcBad }
-- Wireshark does not tell Lua of a filter on _ws.expert, or of -z expert.
local WANTS_EXPERTS = settings.command_line:find("_ws%.expert") or settings.command_line:find("z\0?expert")

local function part_of(message, batch)
  return { codec = batch.codec, cut = batch.cut, source = message, at = batch.payload_at, size = batch.payload_size }
end

-- Returns the parts of decompress.all() for the whole message, by the start of their batches.
local function decompress_message(message)
  local parts, by_start = {}, {}
  for _, set in ipairs(message.all_sets) do
    local batch = batches.find(message, set, set.at)
    while batch do
      if not bytes.try(batches.read_header, batch) and batches.is_compressed(batch) then
        parts[#parts + 1] = part_of(message, batch)
        by_start[batch.start] = parts[#parts]
      end
      batch = batches.find(message, set, batch.stop)
    end
  end
  decompress.all(parts, message.budget)
  return by_start
end

-- Reads the header and decompresses the records. Calls bytes.fail().
local function unpack_batch(message, batch, needs_tvb)
  batches.read_header(batch)
  if not batches.is_compressed(batch) then return end
  if items.visible then -- Only then are the byte tabs drawn.
    message.parts = message.parts or decompress_message(message)
    local part = message.parts[batch.start]
    if part.failure then error(part.failure, 0) end
    batch.data, batch.tvb = part.data, part.tvb
  else
    batch.data, batch.tvb = decompress.one(part_of(message, batch), message.budget, needs_tvb)
  end
  batch.from, batch.to, batch.is_decompressed = 0, #batch.data, true
end

local function check_inner_crc(_, batch, record)
  batch.has_wrong_inner_crc = batch.has_wrong_inner_crc
    or not crc.is_right(batch.data, record.start + 12, record.stop, crc.OF_MESSAGES)
end

local function check_crcs(message, batch)
  local is_old = batch.magic < 2
  batch.is_crc_right = crc.is_right(message.data, batch.start + (is_old and 12 or 17), batch.stop,
    is_old and crc.OF_MESSAGES or crc.OF_BATCHES)
  if is_old and batch.is_decompressed then batches.visit(batch, check_inner_crc) end
  return not batch.is_crc_right or batch.has_wrong_inner_crc
end

local function count_selected(message, batch, record)
  if selection.has_record(message, batch, record) then
    batch.has_selected = true
  else
    message.hidden = message.hidden + 1
    if batch.control then message.hidden_markers = (message.hidden_markers or 0) + 1 end
  end
end

local function add_if_selected(message, batch, record, tree)
  if selection.has_record(message, batch, record) then message.add_record(message, batch, record, tree) end
end

local function count_records(message, batch, count)
  if not batch.control then message.records = message.records + count end
  if batch.aborted then message.aborted = message.aborted + count end
end

local function add_failure(message, tree, failure, record)
  record_list.add_unreadable_batch(message.list)
  if header_statistics.covers(message) then header_statistics.count_unreadable_batch(message) end
  local place = record and "Record " .. record.index .. ": " or ""
  if transcript.is_open then transcript.add_unreadable_batch(message, place .. failure.text) end
  items.expert(tree, failure.kind or "batch.unreadable", place .. failure.text, failure.alias)
  message.malformed, message.undecoded = message.malformed or not failure.kind, failure.kind or message.undecoded
  message.has_draft = message.has_draft or failure.kind == "batch.draftHint"
  notices.print(failure.kind and failure.text or UNREADABLE, message.packet)
end

local function note_credential(_, batch, record)
  batch.has_credential = batch.has_credential or secrets.has_credential(batch, record)
end

-- Only items that have or cover the raw bytes need this search. It then spares a clean batch's records their own.
local function search_batch(message, set, batch, unpack_failure)
  if not message.redacts or not (items.visible or batch.codec > 0 and items.wanted[fields.batch_data]) then return end
  local failure = unpack_failure or select(2, batches.visit(batch, note_credential))
  batch.is_clean = not (failure or batch.has_credential)
  if (failure or batch.cut) and not batch.has_credential then
    if batch.is_decompressed and not batch.cut then
      batch.has_credential = secrets.may_be_in(batch.data, 0, batch.to)
    else
      batch.has_credential = secrets.may_be_in_batches(message.data, batch.start, batch.stop)
    end
  end
  set.has_credential = set.has_credential or batch.has_credential
end

local function read_batch(message, tree, set, batch, index, is_aborted)
  local add_record = message.add_record
  local failure = bytes.try(unpack_batch, message, batch, add_record)
  local shows_fate = items.wanted[record_items.FATE] or transcript.is_open
  local needs_crc = settings.verify_crc or shows_fate or WANTS_EXPERTS or items.wanted[CRC_FIELDS]
  local is_crc_wrong = needs_crc and batch.readable and not batch.cut and check_crcs(message, batch)
  local count, broken = 0, nil
  search_batch(message, set, batch, failure)
  if linked_batches.covers(message) then linked_batches.keep(message, set, batch, failure) end
  if is_aborted and batch.readable then batch.aborted = is_aborted(batch) end
  if shows_fate and batch.readable then batch.evidence = fate_evidence.of(message, set, batch, is_crc_wrong) end
  if header_statistics.covers(message) and not (failure or batch.cut or batch.control) then
    batches.visit(batch, header_statistics.count_record, message)
  end
  if transcript.is_open and not failure then batches.visit(batch, transcript.add_record, message) end
  if selection.is_active and not failure then
    local whole, is_broken = batches.visit(batch, count_selected, message)
    if not (batch.has_selected or is_broken or is_crc_wrong) then return count_records(message, batch, whole) end
  end

  local inside, count_item = batch_items.add(message, batch, tree, index)
  if is_crc_wrong then
    items.expert(inside, "batch.crcBad", batch.is_crc_right and "A compressed message's CRC is wrong"
      or "The batch's CRC is wrong")
    -- What the first pass learns must not depend on the filter.
    message.malformed = message.malformed or settings.verify_crc
  end
  if not failure then
    local add = add_record and (selection.is_active and add_if_selected or add_record)
    count, failure, broken = batches.visit(batch, add, message, inside)
    if broken and add and selection.has_whole_topic(message) then
      -- A wrong length can put a secret in any part.
      batch.hides_broken = broken.parts >= records.PLACE and secrets.may_be_in(batch.data, broken.start, batch.to)
      batch.failure = failure
      add_record(message, batch, broken, inside)
    end
  end
  count_records(message, batch, count)
  if failure then return add_failure(message, inside, failure, broken) end
  if not batch.cut then items.hide_length(count_item) end
end

local function add_partial(message, tree, set, at, text)
  items.generated(tree, fields.batch_partial, message.tvb, at, 0, set.stop - at)
  local shows_bytes = not set.has_secrets and items.wanted[legacy.truncated_content]
  if shows_bytes and not secrets.may_be_in_batches(message.data, at, set.stop) then
    items.hidden(tree, legacy.truncated_content, message.tvb, at, set.stop - at)
  end
  items.expert(tree, "batch.cut", text)
end

-- For the bytes from `at` on, which are no batch. They claim to be one of `size` bytes.
local function add_rest(message, tree, set, at, size)
  local is_captured = set.stop == set.declared_stop
  set.has_credential = set.has_credential or items.visible and secrets.may_be_in_batches(message.data, at, set.stop)
  if at + size <= set.stop or (message.is_request and is_captured) then
    return add_failure(message, tree, { text = "A batch has the wrong length", alias = "bad_bytes_length" })
  end
  -- Since Fetch v3, the first batch of a response must be whole (KIP-74).
  local must_be_whole = at == set.at and not message.has_record_bytes and message.version >= 3
  if must_be_whole and is_captured then record_list.add_unreadable_batch(message.list) end
  add_partial(message, tree, set, at, "The last batch is cut off")
end

-- A broken batch gets an expert item, and the next one is read all the same.
function record_set.read(message, tree, set)
  if message.add_record == nil then message.add_record = record_items.prepare() end
  if message.learns then fate_evidence.note_set(message, set) end
  local at, index = set.at, 0
  local is_aborted = set.aborted_list and aborted.finder(set.aborted_list, message.data)
  while at < set.stop do
    local batch, size = batches.find(message, set, at)
    if not batch then
      add_rest(message, tree, set, at, size)
      break
    end
    read_batch(message, tree, set, batch, index, is_aborted)
    if batch.cut then
      add_partial(message, tree, set, at, "The capture has cut this batch: only its whole records can be shown, "
        .. "and no CRC verifies them")
    end
    at, index = batch.stop, index + 1
  end
  link_items.report_limit(message, tree)
end

return record_set
