-- SPDX-License-Identifier: GPL-2.0-or-later
-- Shows one request, response or SASL token. An `exchange` is what a request and its response know of each other.
local body = require("body")
local boundaries = require("boundaries")
local bytes = require("bytes")
local fields = require("fields")
local items = require("items")
local legacy = require("legacy")
local record_list = require("record_list")
local add, generated, hidden = items.add, items.generated, items.hidden
local messages = {}

local function add_list(parts, list, most)
  local distinct, seen = {}, {}
  for _, text in ipairs(list) do
    if not seen[text] and #distinct <= most then
      seen[text], distinct[#distinct + 1] = true, #distinct < most and bytes.shown(text, 60) or "…"
    end
  end
  if #distinct > 0 then parts[#parts + 1] = table.concat(distinct, ", ") end
end

-- The first items of a message. `message.at` is where its header's tagged fields or its body begin.
local function begin(message, tree, version)
  local is_known = message.api and message.at <= message.stop
  if is_known and record_list.is_wanted() and body.has_records(message, version) then
    message.list = record_list.begin(message, tree)
  end
  message.length_item = add(tree, fields.length, message.tvb, message.start, 4)
end

-- `tshark -e kparse` prints this label, so it has the size only in the GUI.
local function append_title(message, tree, title)
  if not items.visible then return end
  tree:append_text(", " .. title .. (gui_enabled() and (", %.0f bytes"):format(message.stop - message.start - 4) or ""))
end

-- Returns the text for the Info column.
local function read_body(message, tree, exchange, title)
  local failure = not message.api and { kind = "unknown", text = "API key " .. exchange.key .. " is not known here" }
    or message.at > message.stop and { text = "The client id is longer than the request" }
    or bytes.try(body.read, message, tree, exchange.version)
  if failure then items.expert(tree, failure.kind or "malformed", failure.text) end
  if message.list then record_list.finish(message, not failure) end
  local is_sound = not (failure or message.malformed or message.has_surplus or message.cut)
  if is_sound then items.hide_length(message, message.length_item) end
  if message.is_request then
    exchange.group, exchange.inner, exchange.no_acks = message.group, message.inner, message.acks == 0
  elseif exchange.group and not message.group then
    generated(tree, fields.group, message.tvb, message.start, 0, exchange.group)
  end
  local parts, group = { title }, message.group or exchange.group
  add_list(parts, message.errors, 2)
  if group then parts[#parts + 1] = "group " .. bytes.shown(group, 60) end
  add_list(parts, message.topics, 3)
  if message.records > 0 then parts[#parts + 1] = bytes.plural(message.records, "record") end
  local malformed = message.malformed or (failure and not failure.kind)
  local mark = malformed and " [Malformed]" or (failure or message.undecoded) and " [Not fully decoded]" or ""
  return table.concat(parts, " · ") .. mark
end

local function title_of(exchange, side)
  local name = exchange.api and exchange.api.name or "API " .. exchange.key
  return ("%s v%d %s"):format(name, exchange.version, side)
end

function messages.request(message, tree, exchange, visited)
  local tvb, data, at = message.tvb, message.data, message.start
  local client_id, after
  exchange.api, exchange.version, client_id, after = boundaries.request_header(data, at)
  exchange.key, exchange.id_bytes = bytes.int16(data, at + 4), data:sub(at + 9, at + 12)
  exchange.id = bytes.int32(data, at + 8)
  local title = title_of(exchange, "Request")
  message.api, message.at, message.is_request = exchange.api, after, true
  begin(message, tree, exchange.version)
  append_title(message, tree, title)
  hidden(tree, fields.request, tvb, at, 0, true)
  add(tree, fields.api_key, tvb, at + 4, 2)
  if exchange.api then hidden(tree, fields.api, tvb, at + 4, 2, exchange.api.name) end
  add(tree, fields.version, tvb, at + 6, 2)
  add(tree, fields.correlation_id, tvb, at + 8, 4)
  hidden(tree, legacy.request_key, tvb, at + 4, 2)
  hidden(tree, legacy.api_version, tvb, at + 6, 2)
  hidden(tree, legacy.request_version, tvb, at + 6, 2)
  if not client_id and after > at + 12 then hidden(tree, legacy.client_id, tvb, at + 12, 2, legacy.NULL) end
  -- With a wrong length, the client id takes in the body.
  local may_leak = message.redacts and exchange.api and exchange.api.request.secrets and client_id
  if may_leak and not bytes.is_text(client_id) then client_id = nil end
  if client_id and after <= math.min(message.stop, #data) then
    exchange.client_id = bytes.clean(client_id)
    add(tree, fields.client_id, tvb, at + 14, #client_id, exchange.client_id)
    hidden(tree, legacy.client_id, tvb, at + 14, #client_id, exchange.client_id)
  end
  if exchange.response_packet then
    generated(tree, fields.response_in, tvb, at, 0, exchange.response_packet)
  elseif visited then
    local why = exchange.no_acks and "none expected (acks=0)" or "none in this capture"
    local item = generated(tree, fields.no_response, tvb, at, 0, why)
    if not exchange.no_acks then items.expert(item or tree, "responseMissing", "No whole response was captured") end
  end
  return read_body(message, tree, exchange, ("%s (id %d)"):format(title, exchange.id))
end

function messages.response(message, tree, exchange)
  local tvb, at = message.tvb, message.start
  message.api, message.at, message.inner = exchange.api, at + 8, exchange.inner
  begin(message, tree, exchange.version)
  hidden(tree, fields.response, tvb, at, 0, true)
  add(tree, fields.correlation_id, tvb, at + 4, 4)
  if not exchange.key then
    items.expert(tree, "unknown", "The request is not in this capture")
    return ("Response (id %d) to a request that is not in the capture"):format(bytes.int32(message.data, at + 4))
  end
  local title, ns = title_of(exchange, "Response"), math.floor(exchange.seconds * 1e9 + 0.5)
  append_title(message, tree, title)
  generated(tree, fields.api_key, tvb, at, 0, exchange.key)
  if exchange.api then hidden(tree, fields.api, tvb, at, 0, exchange.api.name) end
  generated(tree, fields.version, tvb, at, 0, exchange.version)
  hidden(tree, legacy.response_key, tvb, at, 0, exchange.key)
  hidden(tree, legacy.response_version, tvb, at, 0, exchange.version)
  if exchange.client_id then generated(tree, fields.client_id, tvb, at, 0, exchange.client_id) end
  generated(tree, fields.request_in, tvb, at, 0, exchange.packet)
  if items.wanted[fields.response_time] and math.abs(exchange.seconds) < 1e9 then
    local rest = math.fmod(ns, 1000000000)
    generated(tree, fields.response_time, tvb, at, 0, NSTime(math.floor((ns - rest) / 1000000000), rest))
  end
  return read_body(message, tree, exchange, ("%s (id %d, %.2f ms)"):format(title, exchange.id, ns / 1e6))
end

function messages.token(message, tree)
  local at = message.start + 4
  begin(message, tree)
  if message.redacts then
    items.absent(tree, fields.sasl_token, message.tvb, at, "SASL Token", "(redacted)")
  else
    add(tree, fields.sasl_token, message.tvb, at, math.min(message.stop, #message.data) - at)
  end
  return "SASL token"
end

return messages
