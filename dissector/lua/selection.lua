-- SPDX-License-Identifier: GPL-2.0-or-later
-- The preferences only_topic, only_key, only_header and without_header, which select records as in the plugin.
local bytes = require("bytes")
local items = require("items")
local notices = require("notices")
local records = require("records")
local settings = require("settings")
local typed_headers = require("typed_headers")
local wildcard_test = require("wildcards")
-- If it `is_active`, `names` has the names of the preferences that are set, and `text` also their values.
local selection = {}

local NAMELESS = "Some hidden records have a topic id without a name. Put the id in kparse.only_topic, or try tshark -2"
local BINARY = "Some hidden records have a binary value in that header. Give its bytes, as in NAME=0x002a, "
  .. "or its type in kparse.header_types"
local ESCAPES = { ["\\t"] = "\t", ["\\n"] = "\n", ["\\r"] = "\r" }
local topic_tests, key_test, header_tests, excluded_tests

local function from_hex(digits)
  return digits and #digits % 2 == 0 and digits:find("^%x+$") and Struct.fromhex(digits)
end

-- For a key or a header's value, which is nil for null.
local function content_test(typed)
  local matches, binary = wildcard_test(typed), from_hex(typed:match("^0x(.*)"))
  local unescaped = typed:find("\\") and wildcard_test((typed:gsub("\\[tnr]", ESCAPES)))
  return function(data)
    if not data then return typed == "null" end
    return data == binary or matches(data) or unescaped and unescaped(data)
  end
end

local function topic_test(typed)
  local matches, id = wildcard_test(typed), from_hex((typed:gsub("-", "")))
  local id_text = typed:gsub("==$", ""):gsub("[+/]", { ["+"] = "-", ["/"] = "_" })
  return function(name, topic_id)
    return matches(name or "") or topic_id and (topic_id == id or bytes.uuid(topic_id) == id_text)
  end
end

local function header_tests_of(typed)
  local tests = {}
  local function add(name, value)
    tests[#tests + 1] = { name = wildcard_test(name), value = value and content_test(value) }
    tests.has_bytes = tests.has_bytes or value and value:find("^0x")
  end
  add(typed:match("^[^=]*"), typed:match("=(.*)"))
  -- People copy a header from the tree, which writes "name: value", and bytes without "0x".
  local name, value = typed:match("^([^=]-): (.*)")
  if name then add(name, value) end
  if from_hex(value) and not bytes.is_text(from_hex(value)) then add(name, "0x" .. value) end
  return tests
end

function selection.load()
  local names, texts = {}, {}
  local function read(name)
    local typed = settings[name]:match("[^ \t\r\n].*")
    if not typed then return nil end
    typed = typed:match("^.*[^ \t\r\n]")
    names[#names + 1], texts[#texts + 1] = "kparse." .. name, ('kparse.%s "%s"'):format(name, typed)
    return typed
  end
  local topics, key, header = read("only_topic"), read("only_key"), read("only_header")
  topic_tests, key_test, header_tests = {}, key and content_test(key), header and header_tests_of(header)
  local excluded = read("without_header")
  excluded_tests = excluded and header_tests_of(excluded)
  for typed in (topics or ""):gmatch("[^, ]+") do table.insert(topic_tests, topic_test(typed)) end
  selection.is_active, selection.names, selection.text = #names > 0, table.concat(names, " and "),
    table.concat(texts, " and ")
end

local function has_topic(message)
  for _, test in ipairs(topic_tests) do
    if test(message.topic, message.topic_id) then return true end
  end
  if #topic_tests > 0 and not message.topic and not message.is_unmatched then message.selection_hint = NAMELESS end
  return #topic_tests == 0
end

-- The second result says whether a binary value has that name, which the tests cannot match.
local function has_header(tests, batch, record)
  local has_binary = false
  for name, value in records.headers(record, batch.data) do
    for _, test in ipairs(tests) do
      if test.name(name) then
        if not test.value or test.value(value) then return true end
        local decoded, integer = typed_headers.read(batch, record, name, value)
        if (decoded and test.value(decoded)) or (integer and test.value(tostring(integer))) then return true end
        has_binary = has_binary or value and not bytes.is_text(decoded or value)
      end
    end
  end
  return false, has_binary and not tests.has_bytes
end

-- Whether all records of the message's current topic are selected. Only then is a malformed one.
function selection.has_whole_topic(message)
  return not (key_test or header_tests or excluded_tests) and has_topic(message)
end

function selection.has_record(message, batch, record)
  if not has_topic(message) then return false end
  if key_test and not key_test(records.content(batch.data, record.key_at, record.key_size)) then return false end
  -- As in the command, a transaction's marker is no record that lacks a header.
  if excluded_tests and (batch.control or has_header(excluded_tests, batch, record)) then return false end
  if not header_tests then return true end
  local is_found, has_binary = has_header(header_tests, batch, record)
  if has_binary then message.selection_hint = BINARY end
  return is_found
end

-- Says that a message has `hidden` records.
function selection.report(message, tree)
  items.expert(tree, "record.filtered", ("Records hidden by %s: %d"):format(selection.text, message.hidden))
  notices.print("only the records that match " .. selection.text .. " are shown")
  if not message.selection_hint then return end
  items.expert(tree, "record.filtered", message.selection_hint)
  -- The first of two passes, which has no visible tree, may not know a topic's name yet.
  if items.visible or items.any then notices.print(message.selection_hint) end
end

return selection
