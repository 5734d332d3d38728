-- SPDX-License-Identifier: GPL-2.0-or-later
-- The topics of a message, and the names that the capture gives to topic ids. `scope` is the enclosing struct.
local bytes = require("bytes")
local fields = require("fields")
local items = require("items")
local legacy = require("legacy")
local secrets = require("secrets")
local topics = {}

local NO_ID, METADATA_ID = ("\0"):rep(16), secrets.METADATA_ID
local names, ids_by_name

function topics.reset()
  names = { [METADATA_ID] = secrets.METADATA_TOPIC }
  ids_by_name = { [secrets.METADATA_TOPIC] = { METADATA_ID } }
end

local function learn(id, name)
  if not names[id] then
    ids_by_name[name] = ids_by_name[name] or {}
    table.insert(ids_by_name[name], id)
  end
  names[id] = name
end

function topics.set_name(message, scope, name)
  message.topic, scope.label = name, name
end

function topics.name_of(id)
  return names[id]
end

-- Call this at the end of a struct that has a `topic_id`, because the name may follow the id.
function topics.finish(message, tree, scope)
  local id = scope.topic_id
  if (scope.topic or "") ~= "" then
    if message.learns and id ~= METADATA_ID then learn(id, scope.topic) end
  elseif names[id] then
    items.hidden(tree, legacy.topic_name, message.tvb, scope.id_at, 16, names[id])
  end
  scope.topic_id = nil
end

function topics.read_id(message, tree, scope, at)
  local id = message.data:sub(at + 1, at + 16)
  message.topic_id, message.topic = id, scope.topic
  if id == NO_ID then return end
  scope.topic_id, scope.id_at = id, at
  if names[id] then
    topics.set_name(message, scope, names[id])
    items.generated(tree, fields.topic, message.tvb, at, 16, names[id])
  else
    scope.label = scope.label or bytes.uuid(id)
  end
end

-- "orders-1" for the current partition, or "orders" for the whole topic. A topic without a name goes by its id. Returns
-- nil if it has neither.
function topics.place(message, partition)
  local id = message.topic_id
  local topic = message.topic ~= "" and message.topic or id and id ~= NO_ID and bytes.uuid(id)
  return topic and partition and ("%s-%.0f"):format(topic, partition) or topic or nil
end

-- The current topic as the message states it: a name, which has no zero byte, or a zero byte and an id.
function topics.key(message)
  return message.topic_id and "\0" .. message.topic_id or message.topic or ""
end

function topics.is_id(key)
  return key:byte() == 0
end

-- The key of the topic's name, if that is known.
function topics.named(key)
  return topics.is_id(key) and names[key:sub(2)] or key
end

-- The keys of the topic's name and of all ids of that name, or only the first `most` and true.
function topics.synonyms(key, most)
  local name = topics.named(key)
  local keys = { name }
  for i, id in ipairs(ids_by_name[name] or {}) do
    if i == most then return keys, true end
    if names[id] == name then keys[#keys + 1] = "\0" .. id end
  end
  return keys, false
end

-- The name of the current topic, or else its id.
function topics.label(message)
  return message.topic ~= "" and message.topic or message.topic_id and bytes.uuid(message.topic_id) or "unknown"
end

return topics
