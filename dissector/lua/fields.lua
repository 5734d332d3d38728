-- SPDX-License-Identifier: GPL-2.0-or-later
-- The fields and expert items. Their names and types are those of the native plugin.
local schema = require("schema")
local fields, by_name = { all = {}, experts = {}, headers = {}, listed_headers = {} }, {}

local own_names = {}

-- `names` has the names of its numbers, or is the frametype of a link.
function fields.register(name, label, kind, names, display, mask, description)
  if type(names) == "table" then
    local unsigned = {}
    for value, text in pairs(names) do unsigned[value % 4294967296] = text end
    names = unsigned
  end
  own_names[#fields.all + 1] = name
  table.insert(fields.all, ProtoField.new(label, name, ftypes[kind], names, display, mask, description))
  return fields.all[#fields.all]
end

-- Returns a list of the fields so far whose names have one of the `prefixes`, and of the other arguments.
function fields.starting_with(prefixes, ...)
  local found = { ... }
  for _, prefix in ipairs(prefixes) do
    for i, name in ipairs(own_names) do
      if name:sub(1, #prefix) == prefix then found[#found + 1] = fields.all[i] end
    end
  end
  return found
end

local function field(name, ...)
  by_name[name] = fields.register("kparse." .. name, ...)
  return by_name[name]
end

local api_names = {}
for key, api in pairs(schema.apis) do api_names[key] = api.name end
fields.codecs = { [0] = "none", "gzip", "snappy", "lz4", "zstd" }

for _, row in ipairs({
  { "length", "Length", "INT32" }, { "api_key", "API Key", "INT16", api_names }, { "api", "API", "STRING" },
  { "version", "API Version", "INT16" }, { "correlation_id", "Correlation ID", "INT32" },
  { "client_id", "Client ID", "STRING" }, { "request", "Request", "BOOLEAN" }, { "response", "Response", "BOOLEAN" },
  { "request_in", "Request In", "FRAMENUM", frametype.REQUEST },
  { "response_in", "Response In", "FRAMENUM", frametype.RESPONSE },
  { "response_time", "Response Time", "RELATIVE_TIME" }, { "no_response", "No Response", "STRING" },
  { "lost", "Bytes Lost", "UINT64" }, { "skipped", "Bytes Skipped", "UINT64" }, { "sasl_token", "SASL Token", "BYTES" },
  { "topic_id", "Topic ID", "STRING" },
  { "topic", "Topic", "STRING" }, { "partition", "Partition", "INT32" }, { "group", "Group", "STRING" },
  { "error_code", "Error Code", "INT16", schema.errors }, { "error", "Error", "STRING" },
  { "partition_error", "Partition Error", "STRING" }, { "errorCode", "The response has an error code", "NONE" },
  { "unmatched_records", "Records Without Their Request", "NONE" },
  { "element", "Element", "NONE" }, { "array", "Array", "NONE" }, { "header.tag", "Header Tagged Field", "UINT32" },
  { "tag", "Unknown Tagged Field", "UINT32" }, { "tag_data", "Value", "BYTES" },

  { "batch", "Batch", "NONE" }, { "batch.baseOffset", "Base Offset", "INT64" },
  { "batch.batchLength", "Batch Length", "INT32" }, { "batch.partitionLeaderEpoch", "Partition Leader Epoch", "INT32" },
  { "batch.magic", "Magic", "INT8" }, { "batch.crc", "CRC", "UINT32", nil, base.HEX },
  { "batch.attributes", "Attributes", "UINT16", nil, base.HEX }, { "batch.codec", "Codec", "UINT8", fields.codecs },
  { "batch.timestampType", "Timestamp Type", "INT8", { [-1] = "NoTimestampType", [0] = "CreateTime", "LogAppendTime" }},
  { "batch.transactional", "Transactional", "BOOLEAN" }, { "batch.control", "Control", "BOOLEAN" },
  { "batch.lastOffsetDelta", "Last Offset Delta", "INT32" }, { "batch.baseTimestamp", "Base Timestamp", "INT64" },
  { "batch.maxTimestamp", "Max Timestamp", "INT64" }, { "batch.producerId", "Producer ID", "INT64" },
  { "batch.producerEpoch", "Producer Epoch", "INT16" }, { "batch.baseSequence", "Base Sequence", "INT32" },
  { "batch.count", "Record Count", "INT32" }, { "batch.partial", "Partial Batch", "UINT32" },
  { "batch.crc.status", "CRC Status", "UINT8", { [0] = "Bad", "Good", "Unverified" } },
  { "batch.crcBad", "The batch's CRC is wrong", "NONE" }, -- Lua can see a filter on a field, but not on an expert item.
  { "batch.framing", "Framing", "STRING" }, { "batch.data", "Data", "BYTES" }, { "xerial.magic", "Magic", "BYTES" },
  { "xerial.version", "Version", "UINT32" }, { "xerial.compat", "Compatible Version", "UINT32" },
  { "xerial.block.length", "Block Length", "UINT32" }, { "snappy.size", "Content Size", "UINT32" },

  { "record", "Record", "NONE" }, { "record.offset", "Offset", "INT64" }, { "record.timestamp", "Timestamp", "INT64" },
  { "record.key", "Key", "BYTES" }, { "record.key.text", "Key Text", "STRING" }, { "record.value", "Value", "BYTES" },
  { "record.value.text", "Value Text", "STRING" }, { "record.control", "Control", "STRING" },
  { "record.header", "Header", "STRING" }, { "record.header.name", "Key", "STRING" },
  { "record.header.value", "Value", "BYTES" }, { "record.header.value.text", "Value Text", "STRING" },
  { "record.header.null", "Null Header", "STRING" }, { "record.fate", "Fate", "STRING" },
  { "record.follower", "Fetched by a Follower", "BOOLEAN" },
  { "record.header.decoded", "Decoded Header", "STRING" }, { "record.header.value.decoded", "Decoded Value", "STRING" },
  { "record.header.value.number", "Number", "INT64" }, { "record.header.value.notOfType", "Not of Type", "STRING" },
  { "record.value.field", "Field", "STRING" }, { "record.convention", "Convention", "STRING" },
  { "record.keyLength", "Key Length", "INT32" }, { "record.valueLength", "Value Length", "INT32" },
  { "record.json", "Record as JSON", "STRING" }, { "record.assignedOffset", "Assigned Offset", "INT64" },
  { "record.producedIn", "Produced In", "FRAMENUM", frametype.NONE },
  { "record.fetchedIn", "Fetched In", "FRAMENUM", frametype.NONE },
  { "record.delay", "Produce-to-Fetch Delay", "RELATIVE_TIME" },

  { "key", "Key", "STRING" }, { "value", "Value", "STRING" }, { "header", "Header", "STRING" },
  { "list", "Records", "NONE" }, { "list.record", "Record", "NONE" }, { "list.key", "Key", "STRING" },
  { "list.header", "Header", "STRING",
    description = "Any header. For a column or filter of only this one, add it in Tools > Kafka Header Fields" },
  { "list.value", "Value", "STRING" }, { "list.omitted", "Not Listed", "UINT64" }, { "list.place", "Place", "STRING" },
  { "list.produced_in", "Produced In", "FRAMENUM", frametype.NONE },
  { "list.fetched_in", "Fetched In", "FRAMENUM", frametype.NONE },
  { "list.delay", "Produce-to-Fetch Delay", "RELATIVE_TIME" }, { "list.fate", "Fate", "STRING" },
}) do
  fields[row[1]:gsub("%.", "_")] = field(row[1], row[2], row[3], row[4], row[5], nil, row.description)
end

for _, short in ipairs(schema.short_names) do
  local kind = short.type == "bool" and "BOOLEAN" or short.type:upper()
  fields[short.name] = field(short.name, short.label, kind, nil, nil, nil, short.help)
end

fields.of_listed_headers = {}

-- So that the filter "kafka" keeps working.
fields.kafka = fields.register("kafka", "Kafka", "PROTOCOL")

for name, row in pairs({
  malformed = { "MALFORMED", "ERROR", "Malformed: decoding stops here" },
  remark = { "PROTOCOL", "NOTE", "Unusual, but known to occur" },
  limit = { "UNDECODED", "NOTE", "Output truncated" },
  bytesLost = { "SEQUENCE", "WARN", "Bytes missing from the capture" },
  segmentSkipped = { "SEQUENCE", "NOTE", "An out-of-order segment of TLS is not decoded" },
  resync = { "SEQUENCE", "WARN", "Bytes skipped to find the next message" },
  responseMissing = { "SEQUENCE", "NOTE", "The response is not in this capture" },
  errorCode = { "RESPONSE_CODE", "WARN", "The response has an error code" },
  ["errorCode.serious"] = { "RESPONSE_CODE", "ERROR", "Error code that a retry does not fix" },
  ["errorCode.transient"] = { "RESPONSE_CODE", "NOTE", "Error code that clients retry" },
  ["errorCode.notice"] = { "RESPONSE_CODE", "NOTE", "Error code that is often harmless, but not retriable" },
  ["errorCode.normal"] = { "RESPONSE_CODE", "CHAT", "Error code that is a normal step of the protocol" },
  ["batch.crcBad"] = { "CHECKSUM", "ERROR", "The batch's CRC is wrong" },
  ["batch.unreadable"] = { "MALFORMED", "ERROR", "The batch can't be read" },
  ["batch.cut"] = { "PROTOCOL", "CHAT", "The last batch is cut off: normal in a Fetch response" },
  ["batch.draftHint"] = { "UNDECODED", "WARN", "A message of a KIP-82 draft: use the native plugin" },
  ["record.filtered"] = { "UNDECODED", "CHAT", "A preference hides records" },
  builtin = { "PROTOCOL", "WARN", "Decoded by Wireshark's built-in Kafka dissector" },
}) do
  fields.experts[name] = ProtoExpert.new("kparse." .. name, row[3], expert.group[row[1]], expert.severity[row[2]])
end
-- The native plugin uses three names of Wireshark's own dissector for this.
fields.experts.unknown = ProtoExpert.new("kparse.unknown", "Unknown API key or version, or a response to no request",
  expert.group.UNDECODED, expert.severity.WARN)

local SPELLINGS = { Acl = "ACL", Acls = "ACLs", Api = "API", Elr = "ELR", Hmac = "HMAC", Id = "ID", Ids = "IDs",
  Isr = "ISR", Ms = "(ms)", Sasl = "SASL", Scram = "SCRAM", Uuid = "UUID", Zk = "ZK" }
local TYPES = { bool = "BOOLEAN", float64 = "DOUBLE", uuid = "STRING", records = "UINT32", struct = "NONE" }

local function label_of(name)
  local words = name:gsub("([^A-Z])([A-Z])", "%1 %2"):gsub("([A-Z])([A-Z][a-z])", "%1 %2"):gsub("^.", string.upper)
  return (words:gsub("[^ ]+", SPELLINGS):gsub("^K ", "K"))
end

-- Gives each row of the schema its `field` and `label`.
local kinds = {}
local function add_rows(rows, prefix)
  for _, row in ipairs(rows) do
    local name = prefix .. "." .. row.name
    local kind = row.array and row.fields and "INT32" or TYPES[row.type] or row.type:upper()
    -- Wireshark wants one type for a name, and an older layout of the same version may have another.
    local own = (kinds[name] or kind) == kind and name or name .. "_" .. (row.array and "array" or row.type)
    local names = row.mark == "error" and schema.errors or kind ~= "INT64" and schema.enums[row.enum] or nil
    row.label = label_of(row.name)
    row.field, kinds[own] = by_name[own] or field(own, row.label, kind, names), kind
    add_rows(row.fields or {}, name)
  end
end

-- Calls visit(rows, name, message) for each layout of each request and response.
function fields.each_layout(visit)
  for _, api in pairs(schema.apis) do
    for _, side in ipairs({ "Request", "Response" }) do
      local message = api[side:lower()]
      visit(message.fields, api.name .. side, message)
      for _, layout in ipairs(message.alternatives or {}) do visit(layout.fields, api.name .. side, message) end
    end
  end
end

fields.each_layout(function(rows, name, message)
  message.field = message.field or field(name, name:gsub("Re%l+$", " %0"), "NONE")
  add_rows(rows, name)
end)
for name, data in pairs(schema.consumer) do
  data.field = field(name, name, "NONE")
  add_rows(data.fields, name)
end

-- A header may have any name, but a field may not.
local function field_suffix(header)
  return (header:gsub("[^A-Za-z0-9.-]", "_"):gsub("^[.-]", "_"):gsub("[.-]$", "_"):gsub("%.[.-]", "._"))
end

function fields.fits_field_name(header)
  return #header > 0 and #header <= 100 and field_suffix(header) == header
end

-- Makes the field kparse.list.header.NAME, if the name fits.
function fields.add_listed_header(header)
  if fields.listed_headers[header] or not fields.fits_field_name(header) then return end
  fields.listed_headers[header] = field("list.header." .. header, header, "STRING")
  table.insert(fields.of_listed_headers, fields.listed_headers[header])
end

-- Makes that field and kparse.header.NAME. Without `may_rename`, the name must be valid and free.
function fields.add_header(header, may_rename)
  fields.add_listed_header(header)
  local name = "header." .. field_suffix(header)
  while by_name[name] do name = name .. "_" end
  if fields.headers[header] or not (may_rename or name == "header." .. header) then return end
  fields.headers[header] = field(name, require("bytes").shown(header, 200), "STRING")
end

return fields
