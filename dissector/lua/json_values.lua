-- SPDX-License-Identifier: GPL-2.0-or-later
-- Passes the JSON values of records to Wireshark's JSON dissector. That happens after the packet's messages, so that
-- the values use only the items that the records leave.
--
-- Each call of a dissector adds a layer to the packet. Wireshark allows 500 of them, and TCP and TLS need the same
-- number on every pass. Lua cannot remove a layer, but Wireshark removes those of a dissector that declines its data.
-- So the calls are made inside a call of kparse's own dissector on no bytes.
local fields = require("fields")
local items = require("items")
local json_check = require("json_check")
local json_rows = require("json_rows")
local notices = require("notices")
local records = require("records")
local settings = require("settings")
local json_values = {}

local VALUES_PER_CALL = 100
-- More would not fit in the tree.
local MOST_VALUES = 60000
-- Wireshark 4.6 takes 50,000 items for an endless loop if none lies beyond the earlier items of its byte tab.
local MOST_ITEMS_IN_PLACE = 40000
local CONTENT_TYPE_NAMES = { ["content-type"] = true, content_type = true, contenttype = true }
-- The sizes of Confluent's two schema prefixes and of Glue's, by their first byte.
local PREFIX_SIZES = { [0] = 5, [1] = 17, [3] = 18 }
local OMITTED = "Some JSON values are not dissected, because they are too many or nested too deeply. "
  .. "Filter on kparse.record.value.text"

local json = Dissector.get("json")
local queue, done, has_omitted = {}, 0, false

function json_values.are_wanted()
  return settings.dissect_values and json
    and (items.root:referenced(json) or items.wanted[fields.record_value_field])
end

-- The last header counts, as in Kafka's Headers.lastHeader().
local function media_type_of(record, data)
  local found = ""
  for name, value in records.headers(record, data) do
    if CONTENT_TYPE_NAMES[name:lower()] then found = value or "" end
  end
  return found:match('^[ \t\r\n"\\]*([^; \t\r\n"\\]*)'):lower()
end

-- Queues a value if it is JSON. `whole` is its range. Its items will go below `tree`. If it is well-formed,
-- those are rows of json_rows.lua, and Wireshark's go below `hidden_tree`.
function json_values.offer(batch, record, whole, value, tree, hidden_tree)
  local prefix = not value:find("^\3[^\0]") and PREFIX_SIZES[value:byte()] or 0
  if prefix > #value then prefix = 0 end
  local text, media_type = value:sub(prefix + 1), media_type_of(record, batch.data)
  local is_declared = media_type:find("[/+]json$") or media_type:find("/x%-ndjson$")
  if text == "" or not (is_declared or media_type == "" and text:find("^[ \t\r\n]*[[{]")) then return end
  local is_valid, cost = json_check.scan(text)
  if not (is_valid or is_declared) then return end
  if #queue == MOST_VALUES then
    has_omitted = true
    return
  end
  -- What is not JSON is shown line by line.
  if not is_valid then cost = cost + select(2, text:gsub("[\r\n]", "")) end
  local range = whole:range(prefix, #text)
  local has_rows = is_valid and text:find("^[ \t\r\n]*[[{]")
  queue[#queue + 1] = { range = range, text = text, cost = cost, tree = has_rows and hidden_tree or tree,
    rows = has_rows and items.wanted[fields.record_value_field] and tree }
end

-- For kparse's dissector, when it gets no bytes.
function json_values.dissect_some(pinfo)
  for i = done + 1, math.min(done + VALUES_PER_CALL, #queue) do
    pcall(json.call, json, queue[i].range:tvb(), pinfo, queue[i].tree) -- Wireshark shows the error.
    if queue[i].rows then json_rows.add(queue[i].rows, queue[i].range, queue[i].text) end
  end
end

-- Drops the values that do not fit in the tree, and moves the others to a byte tab of their own if they are many.
local function prepare_queue()
  local kept, texts, cost = {}, {}, 0
  for _, value in ipairs(queue) do
    if items.reserve(value.cost) then kept[#kept + 1], texts[#kept + 1], cost = value, value.text, cost + value.cost end
  end
  queue, has_omitted = kept, has_omitted or #kept < #queue
  if cost <= MOST_ITEMS_IN_PLACE then return end
  local tvb, at = ByteArray.new(table.concat(texts), true):tvb("JSON values"), 0
  for _, value in ipairs(queue) do value.range, at = tvb(at, #value.text), at + #value.text end
end

function json_values.clear()
  if #queue > 0 or has_omitted then queue, has_omitted = {}, false end
end

-- Dissects the queued values, which changes the columns. `tree` is that of the packet's last message.
function json_values.finish(tvb, pinfo, tree)
  if #queue == 0 then return end
  prepare_queue()
  for first = 0, #queue - 1, VALUES_PER_CALL do
    done = first
    Dissector.get("kparse"):call(tvb(0, 0):tvb(), pinfo, tree)
  end
  if has_omitted then
    tree:add_proto_expert_info(fields.experts.limit, OMITTED)
    notices.print(OMITTED, pinfo.number)
  end
  json_values.clear()
end

return json_values
