-- SPDX-License-Identifier: GPL-2.0-or-later
-- The common fields of Wireshark's own dissector, so that existing kafka.* filters work. They are a subset of
-- dissector/fields/legacy_table.cpp. An alias is a hidden item with the bytes and the value of one of kparse's items,
-- so it is redacted whenever that item is.
local fields = require("fields")
local names = require("legacy_names")
local schema = require("schema")
local legacy = { aliases = {}, NULL = "[ Null ]" }

-- `of` names a member of `fields`. `rows` selects rows of the schema by path, or else by name, or else by @mark.
local FIELDS = {
  { "len", "Length", "INT32", of = "length" },
  { "api_key", "API Key", "INT16", names.apis, of = "api_key" },
  { "request_key", "API Key", "INT16", names.apis },
  { "response_key", "API Key", "INT16", names.apis },
  { "api_version", "API Version", "INT16" },
  { "request.version", "API Version", "INT16" },
  { "response.version", "API Version", "INT16" },
  { "correlation_id", "Correlation ID", "INT32", of = "correlation_id" },
  { "client_id", "Client ID", "STRING", rows = "clientId" },
  { "request_frame", "Request Frame", "FRAMENUM", of = "request_in" },
  { "response_frame", "Response Frame", "FRAMENUM", of = "response_in" },

  { "topic_name", "Topic Name", "STRING", rows = "@topic" },
  { "partition_id", "Partition ID", "INT32", rows = "@partition" },
  { "forgotten_topic_name", "Forgotten Topic Name", "STRING", rows = "FetchRequest.forgottenTopicsData.topic" },
  { "forgotten_topic_partition", "Forgotten Topic Partition", "INT64",
    rows = "FetchRequest.forgottenTopicsData.partitions ShareFetchRequest.forgottenTopicsData.partitions" },
  { "error", "Error", "INT16", names.errors, rows = "@error" },
  { "error_message", "Error Message", "STRING", rows = "errorMessage" },
  { "offset", "Offset", "INT64", of = "batch_baseOffset",
    rows = [[@offset baseOffset fetchOffset committedOffset highWatermark endOffset lowWatermark oldStyleOffsets
      DeleteRecordsRequest.topics.partitions.offset ListOffsetsResponse.topics.partitions.offset]] },
  { "first_offset", "First Offset", "INT64", rows = "firstOffset" },
  { "last_stable_offset", "Last Stable Offset", "INT64", rows = "lastStableOffset" },
  { "log_start_offset", "Log Start Offset", "INT64", rows = "logStartOffset" },
  { "consumer_group", "Consumer Group", "STRING", rows = "@group" },
  { "group_id", "Group ID", "STRING", rows = "OffsetFetchRequest.groups.groupId OffsetFetchResponse.groups.groupId" },
  { "coordinator_key", "Coordinator Key", "STRING", rows = "coordinatorKeys FindCoordinatorResponse.coordinators.key" },
  { "group_leader_id", "Leader ID", "STRING", rows = "JoinGroupResponse.leader" },
  { "member_id", "Consumer Group Member ID", "STRING", rows = "@member" },
  { "member_epoch", "Member Epoch", "INT32", rows = "memberEpoch" },
  { "generation_id", "Generation ID", "INT32", rows = "@generation" },
  { "transactional_id", "Transactional ID", "STRING", rows = "@transactionalId" },
  { "producer_id", "Producer ID", "INT64", of = "batch_producerId", rows = "@producerId" },
  { "producer_id_start", "First Producer ID", "INT64", rows = "producerIdStart" },
  { "producer_epoch", "Producer Epoch", "INT16", of = "batch_producerEpoch", rows = "@producerEpoch producerEpoch" },
  { "required_acks", "Required Acks", "INT16", names.acks, rows = "@acks" },
  { "throttle_time", "Throttle time", "INT32", rows = "@throttle" },

  { "message_size", "Message Size", "INT32", of = "batch_batchLength" },
  { "batch_codec", "Compression Codec", "UINT16", names.codecs },
  { "batch_size", "Size", "UINT32", of = "batch_count" },
  { "message_key", "Key", "BYTES", of = "record_key" },
  { "message_value", "Value", "BYTES", of = "record_value" },
  { "header", "Header", "STRING", of = "record_header" },
  { "header_key", "Header Key", "STRING", of = "record_header_name" },
  { "header_value", "Header Value", "BYTES", of = "record_header_value" },
}
local ROW_TYPES = { STRING = { string = true }, INT16 = { int16 = true }, INT32 = { int16 = true, int32 = true },
  INT64 = { int32 = true, int64 = true } }

local rules = {}
for _, entry in ipairs(FIELDS) do
  local field = fields.register("kafka." .. entry[1], table.unpack(entry, 2, 4))
  legacy[entry[1]:gsub("%.", "_")] = field
  if entry.of then legacy.aliases[fields[entry.of]] = field end
  for word in (entry.rows or ""):gmatch("%S+") do rules[word] = { field = field, types = ROW_TYPES[entry[3]] } end
end

-- Wireshark's own dissector does not decode tagged fields.
local function add_aliases(rows, prefix)
  for _, row in ipairs(rows) do
    if not row.tag then
      local path = prefix .. "." .. row.name
      local rule = rules[path] or rules[row.name] or rules["@" .. (row.mark or "")]
      if rule and rule.types[row.type] then legacy.aliases[row.field] = rule.field end
      add_aliases(row.fields or {}, path)
    end
  end
end

for _, api in pairs(schema.apis) do
  for _, side in ipairs({ "Request", "Response" }) do
    local message = api[side:lower()]
    add_aliases(message.fields, api.name .. side)
    for _, layout in ipairs(message.alternatives or {}) do add_aliases(layout.fields, api.name .. side) end
  end
end

return legacy
