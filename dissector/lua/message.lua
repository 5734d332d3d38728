-- SPDX-License-Identifier: GPL-2.0-or-later
-- Shows one request, response or SASL token. An `exchange` is what a request and its response know of each other.
local body = require("body")
local boundaries = require("boundaries")
local bytes = require("bytes")
local errors = require("errors")
local fate_evidence = require("fate_evidence")
local fields = require("fields")
local info = require("info")
local items = require("items")
local legacy = require("legacy")
local linked_batches = require("linked_batches")
local links = require("links")
local login = require("login")
local notices = require("notices")
local record_list = require("record_list")
local record_set = require("record_set")
local response_times = require("response_times")
local secrets = require("secrets")
local selection = require("selection")
local transcript = require("transcript")
local unmatched = require("unmatched")
local add, generated, hidden, with_alias = items.add, items.generated, items.hidden, items.with_alias
local messages = {}

local NO_REQUEST = "Records may be missing. A response has no request in the capture. "
  .. "Only its whole batches can be shown, without topic and partition"
local UNDECODABLE = "Records may be missing. A Kafka message cannot be decoded"
local WITH_RECORDS = { ProduceRequest = true, FetchResponse = true, ShareFetchResponse = true }
local NOT_DECODED = " [Not fully decoded]"
local NO_WORDS = {}
local packets_with_records

function messages.reset()
  packets_with_records = {}
  linked_batches.reset()
  links.reset()
  fate_evidence.reset()
end

-- Without columns, Wireshark gives their names in parentheses in place of their text.
local function wants_info(message)
  local columns = message.pinfo.cols -- A response that is read again for its late request has none.
  return transcript.is_open or columns and tostring(columns.info) ~= "(info)"
end

local function counted(message, even_none)
  if message.records == 0 and not even_none then return "" end
  local left_out = message.hidden - (message.hidden_markers or 0)
  return " · " .. bytes.plural(message.records, "record")
    .. (message.aborted > 0 and " (" .. message.aborted .. " aborted)" or "")
    .. (left_out > 0 and " (" .. left_out .. " hidden by " .. selection.names .. ")" or "")
end

-- The first items of a message. `message.at` is where its header's tagged fields or its body begin.
local function begin(message, tree, version)
  if items.wanted[fields.list] and (message.api and message.at <= message.stop or message.all_sets) then
    message.all_sets = message.all_sets or body.find_record_sets(message, version)
    if #message.all_sets > 0 then message.list = record_list.begin(message, tree) end
  end
  message.length_item = with_alias(tree, fields.length, legacy.len, message.tvb, message.start, 4)
end

-- `tshark -e kparse` prints this label, so it has the size only in the GUI.
local function append_title(message, tree, title)
  if not items.visible then return end
  tree:append_text(", " .. title .. (gui_enabled() and (", %.0f bytes"):format(message.stop - message.start - 4) or ""))
end

local function message_name(message)
  return message.api and message.api.name .. (message.is_request and "Request" or "Response")
end

-- Returns the rest of the text for the Info column.
local function read_body(message, tree, exchange)
  if exchange.protocol_type then message.protocol_type = exchange.protocol_type end
  message.collected = wants_info(message) and {} or nil
  local may_repeat_secrets = not message.is_request and message.api and message.api.request.secrets
  message.request_words = not may_repeat_secrets and NO_WORDS or exchange.secret_words
  local failure = not message.api
      and { kind = "unknown", text = "API key " .. exchange.key .. " is not known here", alias = "unknown_api_key" }
    or message.at > message.stop
      and { text = "The client id is longer than the request", alias = "pdu_length_mismatch" }
    or bytes.try(body.read, message, tree, exchange.version)
  if failure then items.expert(tree, failure.kind or "malformed", failure.text, failure.alias) end
  if failure and not message.cut and WITH_RECORDS[message_name(message)] then
    notices.print(UNDECODABLE, message.packet)
  end
  if message.results and exchange.produced then linked_batches.assign(message) end
  if message.has_record_bytes then packets_with_records[message.packet] = true end
  if message.list then record_list.finish(message, not failure) end
  if message.hidden > 0 then selection.report(message, tree) end
  message.is_sound = not (failure or message.malformed or message.has_surplus or message.cut)
  if message.learns and message.api then
    fate_evidence.finish(message, not failure and (message.is_sound or message.session ~= nil))
  end
  if message.is_sound then items.hide_length(message.length_item) end
  if message.is_request then
    exchange.group = not message.has_several_groups and message.group or nil
    exchange.protocol_type, exchange.secret_words = message.protocol_type, message.secret_words
    exchange.mechanism = message.mechanism or exchange.mechanism
    exchange.inner, exchange.no_acks, exchange.max_wait_ms = message.inner, message.acks == 0, message.max_wait_ms
  elseif exchange.group and not message.group then
    generated(tree, fields.group, message.tvb, message.start, 0, exchange.group)
  end
  if not message.collected then return "" end
  local malformed = message.malformed or (failure and not failure.kind)
  local has_records = message.has_record_field and WITH_RECORDS[message_name(message)]
  return (message.cut and " [incomplete]" or "")
    .. (malformed and " [Malformed]" or not message.cut and (failure or message.undecoded) and NOT_DECODED or "")
    .. errors.summary(message) .. (message.api and info.of(message, message.collected[1]) or "")
    .. counted(message, has_records and not (malformed or message.undecoded))
    .. (message.has_draft and " · KIP-82 draft" or "")
end

local function title_of(exchange, side)
  local name = exchange.api and exchange.api.name or "API " .. exchange.key
  return ("%s v%d %s"):format(name, exchange.version, side)
end

local HEADER_FIELDS = { fields.request, fields.response, fields.api_key, fields.api, fields.version,
  fields.correlation_id, fields.client_id, fields.request_in, fields.response_in, fields.response_time, legacy.api_key,
  legacy.request_key, legacy.response_key, legacy.api_version, legacy.request_version, legacy.response_version,
  legacy.correlation_id, legacy.client_id, legacy.request_frame, legacy.response_frame }

local function add_request_header(message, tree, exchange, is_id_null)
  local tvb, at = message.tvb, message.start
  hidden(tree, fields.request, tvb, at, 0, true)
  with_alias(tree, fields.api_key, legacy.api_key, tvb, at + 4, 2)
  if exchange.api then hidden(tree, fields.api, tvb, at + 4, 2, exchange.api.name) end
  add(tree, fields.version, tvb, at + 6, 2)
  with_alias(tree, fields.correlation_id, legacy.correlation_id, tvb, at + 8, 4)
  hidden(tree, legacy.request_key, tvb, at + 4, 2)
  hidden(tree, legacy.api_version, tvb, at + 6, 2)
  hidden(tree, legacy.request_version, tvb, at + 6, 2)
  if is_id_null then
    hidden(tree, legacy.client_id, tvb, at + 12, 2, legacy.NULL)
    items.set_text(add(tree, fields.client_id, tvb, at + 12, 2, ""), "Client ID: null")
  end
  if exchange.client_id then
    with_alias(tree, fields.client_id, legacy.client_id, tvb, at + 14, message.at - at - 14, exchange.client_id)
  end
  if exchange.response_packet then
    hidden(tree, legacy.response_frame, tvb, at, 0, exchange.response_packet)
    generated(tree, fields.response_in, tvb, at, 0, exchange.response_packet)
  end
end

function messages.request(message, tree, exchange)
  local data, at = message.data, message.start
  local client_id, after
  exchange.api, exchange.version, client_id, after = boundaries.request_header(data, at)
  exchange.key, exchange.id_bytes = bytes.int16(data, at + 4), data:sub(at + 9, at + 12)
  exchange.id = bytes.int32(data, at + 8)
  -- With a wrong length, the client id takes in the body.
  local may_leak = message.redacts and exchange.api and exchange.api.request.secrets
  if client_id and after <= message.stop and after <= #data and not (may_leak and not bytes.is_text(client_id)) then
    exchange.client_id = bytes.clean(client_id)
  end
  local title = title_of(exchange, "Request")
  message.exchange, message.api, message.at, message.is_request = exchange, exchange.api, after, true
  if items.any then begin(message, tree, exchange.version) end
  append_title(message, tree, title)
  if items.wanted[HEADER_FIELDS] then add_request_header(message, tree, exchange, not client_id and after > at + 12) end
  if not (message.learns or exchange.response_packet) then
    local why = exchange.no_acks and "none expected (acks=0)" or "none in this capture"
    local item = generated(tree, fields.no_response, message.tvb, at, 0, why)
    if not exchange.no_acks then items.expert(item or tree, "responseMissing", "No whole response was captured") end
  end
  return ("%s (id %d)"):format(title, exchange.id) .. read_body(message, tree, exchange)
end

-- Most of it is what the request said.
local function add_response_header(message, tree, exchange)
  local tvb, at = message.tvb, message.start
  hidden(tree, fields.response, tvb, at, 0, true)
  with_alias(tree, fields.correlation_id, legacy.correlation_id, tvb, at + 4, 4)
  if not exchange.key then return end
  hidden(tree, legacy.api_key, tvb, at, 0, exchange.key)
  generated(tree, fields.api_key, tvb, at, 0, exchange.key)
  if exchange.api then hidden(tree, fields.api, tvb, at, 0, exchange.api.name) end
  generated(tree, fields.version, tvb, at, 0, exchange.version)
  hidden(tree, legacy.response_key, tvb, at, 0, exchange.key)
  hidden(tree, legacy.response_version, tvb, at, 0, exchange.version)
  if exchange.client_id then generated(tree, fields.client_id, tvb, at, 0, exchange.client_id) end
  hidden(tree, legacy.request_frame, tvb, at, 0, exchange.packet)
  generated(tree, fields.request_in, tvb, at, 0, exchange.packet)
  local time = exchange.seconds and items.wanted[fields.response_time] and items.duration(exchange.seconds)
  if time then generated(tree, fields.response_time, tvb, at, 0, time) end
end

-- Returns the sets that are shown. A packet with other records has none, so that their fields keep their values.
local function unmatched_sets(message, step)
  step.found = step.found or unmatched.find_batches(message.data, message.at, message.stop)
  if step.found.has_records and message.learns then
    notices.defer(message.packet, function() return NO_REQUEST end) -- The request may follow.
  elseif step.found.has_records then
    notices.print(NO_REQUEST, message.packet)
  end
  if packets_with_records[message.packet] or (message.learns and step.precedes_fetch) then return {} end
  local sets, has_secrets = {}, message.redacts and step.found.metadata_log
  for i, set in ipairs(step.found) do
    sets[i] = { at = set.at, stop = set.stop, declared_stop = set.stop, has_secrets = has_secrets }
  end
  return sets
end

-- Returns the rest of the text for the Info column.
local function read_unmatched(message, tree, step)
  items.expert(tree, "unknown", "The request is not in this capture", "request_missing")
  if #message.all_sets == 0 then
    local text = "The batches of this response are not shown, because the packet "
      .. (packets_with_records[message.packet] and "has other records" or "may have other records. Run tshark with -2")
    if #step.found > 0 then items.expert(tree, "limit", text) end
    return ""
  end
  message.is_unmatched, message.topic = true, step.found.metadata_log and secrets.METADATA_TOPIC or nil
  local item = generated(tree, fields.unmatched_records, message.tvb, message.start, 0)
  items.set_text(item, "Records without their request: topic and partition are unknown")
  for _, set in ipairs(message.all_sets) do record_set.read(message, item or tree, set) end
  if message.list then record_list.finish(message, not message.cut) end
  if message.hidden > 0 then selection.report(message, tree) end
  return counted(message)
end

function messages.response(message, tree, exchange, step)
  local at, ns = message.start, exchange.seconds and math.floor(exchange.seconds * 1e9 + 0.5)
  message.exchange, message.api, message.at, message.inner = exchange, exchange.api, at + 8, exchange.inner
  if not exchange.key then message.all_sets = unmatched_sets(message, step) end
  if items.any then begin(message, tree, exchange.version) end
  if items.wanted[HEADER_FIELDS] then add_response_header(message, tree, exchange) end
  if not exchange.key then
    return ("Response (id %d) to a request that is not in the capture"):format(bytes.int32(message.data, at + 4))
      .. read_unmatched(message, tree, step)
  end
  local title = title_of(exchange, "Response")
  append_title(message, tree, title)
  local ms = ns and ns >= 0 and math.floor((ns + 5000) / 10000) / 100
  local text = (ms and "%s (id %d, %.2f ms)" or "%s (id %d)"):format(title, exchange.id, ms)
    .. read_body(message, tree, exchange)
  if ns and message.tally then response_times.count(message, exchange, ns) end
  return text
end

function messages.token(message, tree, exchange)
  local at = message.start + 4
  begin(message, tree)
  if message.redacts then
    items.absent(tree, fields.sasl_token, message.tvb, at, "SASL Token", "(redacted)")
  else
    add(tree, fields.sasl_token, message.tvb, at, math.min(message.stop, #message.data) - at)
  end
  local who = login.describe(exchange.mechanism, message.cut and "" or message.data:sub(at + 1, message.stop))
  return "SASL token" .. (who ~= "" and " · " .. who or "")
end

return messages
