-- SPDX-License-Identifier: GPL-2.0-or-later
-- What is redacted besides the fields that the schema calls secret.
local bytes = require("bytes")
local schema = require("schema")
local secrets = { METADATA_TOPIC = "__cluster_metadata", METADATA_ID = ("\0"):rep(15) .. "\1" }

-- As is_secret_config() of libkparse. `value` may be nil.
function secrets.is_secret_config(name, value)
  local lower = name:lower()
  for _, word in ipairs(schema.secret_words) do
    for from, to in lower:gmatch("()" .. word:gsub("%.", "[._-]?") .. "()") do
      local found = name:sub(from, to - 1)
      if not (schema.log_levels[value] and found:find("%l") and found:find("%u")) then return true end
    end
  end
  return false
end

-- Of a record, or nil for null. In the metadata log it begins with the version of its frame, and its type.
function secrets.is_secret_value(batch, value)
  if not (batch.has_secrets and value) then return false end
  local _, at = bytes.uvarint(value, 0, #value)
  local kind = schema.secret_records[at and bytes.uvarint(value, at, #value)]
  return kind == "always" or (kind == "config" and secrets.is_secret_config(value))
end

return secrets
