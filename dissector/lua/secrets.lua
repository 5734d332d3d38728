-- SPDX-License-Identifier: GPL-2.0-or-later
-- What is redacted besides the fields that the schema calls secret.
local bytes = require("bytes")
local schema = require("schema")
local secrets = { METADATA_TOPIC = "__cluster_metadata" }

local WORDS = { "password", "secret", "jaas", "credential", "token", "private", "keystore.key",
  "truststore.certificates", "user.info", "account.key", "connection.string" }

-- Mixed case is in the names of loggers, whose values are only levels.
function secrets.is_sensitive_config(name)
  for _, word in ipairs(WORDS) do
    if name:find(word, 1, true) or name:find((word:upper():gsub("%.", "[._]"))) then return true end
  end
  return false
end

-- The value of a record in the metadata log begins with the version of its frame, and its type.
function secrets.is_in_metadata_record(value)
  local _, at = bytes.uvarint(value, 0, #value)
  local kind = schema.secret_records[at and bytes.uvarint(value, at, #value)]
  return kind == "always" or (kind == "config" and secrets.is_sensitive_config(value))
end

return secrets
