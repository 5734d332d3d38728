-- SPDX-License-Identifier: GPL-2.0-or-later
-- The topics of a message, and the names that the capture gives to topic ids. `scope` is the enclosing struct.
local bytes = require("bytes")
local fields = require("fields")
local items = require("items")
local legacy = require("legacy")
local secrets = require("secrets")
local topics = {}

local NO_ID, METADATA_ID = ("\0"):rep(16), secrets.METADATA_ID
local names

function topics.reset()
  names = { [METADATA_ID] = secrets.METADATA_TOPIC }
end

function topics.set_name(message, scope, name)
  message.topic, message.topics[#message.topics + 1], scope.label = name, name, name
end

-- Call this at the end of a struct that has a `topic_id`, because the name may follow the id.
function topics.finish(message, tree, scope)
  local id = scope.topic_id
  if (scope.topic or "") ~= "" then
    if message.learns and id ~= METADATA_ID then names[id] = scope.topic end
    if scope.unnamed then message.topics[scope.unnamed] = scope.topic end
  elseif names[id] then
    items.hidden(tree, legacy.topic_name, message.tvb, scope.id_at, 16, names[id])
  end
  scope.topic_id, scope.unnamed = nil, nil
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
    scope.unnamed, scope.label = #message.topics + 1, scope.label or bytes.uuid(id)
    message.topics[scope.unnamed] = bytes.uuid(id)
  end
end

-- The name of the current topic, or else its id.
function topics.label(message)
  return message.topic ~= "" and message.topic or message.topic_id and bytes.uuid(message.topic_id) or "unknown"
end

return topics
