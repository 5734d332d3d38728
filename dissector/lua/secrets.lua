-- SPDX-License-Identifier: GPL-2.0-or-later
-- Applies the rules of credentials.lua to records. With the preference show_secrets, nothing here finds or hides any.
local bytes = require("bytes")
local credentials = require("credentials")
local records = require("records")
local schema = require("schema")
local settings = require("settings")
local value_credentials = require("value_credentials")
local REDACTED = credentials.REDACTED
local secrets = { METADATA_TOPIC = "__cluster_metadata", METADATA_ID = ("\0"):rep(15) .. "\1" }

-- `at` is where a ConfigRecord has its version. Its resource's type and name precede the config's name and value.
local function is_secret_config_record(value, at)
  local strings = {}
  at = at + 2
  for i = 1, 3 do
    local size, start = bytes.uvarint(value, at, #value)
    if not size then return credentials.may_be_in(value) end
    at = start + math.max(size - 1, 0)
    strings[i] = value:sub(start + 1, at)
  end
  if value:sub(at + 1) ~= "\0" then return credentials.may_be_in(value) end
  return credentials.is_secret_config(strings[2], strings[3])
end

-- Of a record, or nil for null. In the metadata log it begins with the version of its frame, and its type.
function secrets.is_secret_value(batch, value)
  if not (batch.has_secrets and value) then return false end
  local _, at = bytes.uvarint(value, 0, #value)
  if not at then return false end
  local record_type, after = bytes.uvarint(value, at, #value)
  local kind = schema.secret_records[record_type]
  return kind == "always" or (kind == "config" and is_secret_config_record(value, after))
end

-- Returns the record's `value` with "*" in place of its credentials, or nil if it has none.
function secrets.masked_value(batch, record, value)
  if not value or batch.is_clean or settings.show_secrets then return nil end
  return value_credentials.masked_value(records.content(batch.data, record.key_at, record.key_size), value)
end

-- Returns the record's key as it may be shown, or nil for null, and whether it differs from the captured one.
function secrets.shown_key(batch, record)
  local key = records.content(batch.data, record.key_at, record.key_size)
  local masked = key and not (batch.is_clean or settings.show_secrets) and value_credentials.masked_key(key)
  return masked or key, masked and true or false
end

-- Returns the record's value as it may be shown, or nil for null.
function secrets.shown_value(batch, record)
  local value = records.content(batch.data, record.value_at, record.value_size)
  return secrets.is_secret_value(batch, value) and REDACTED or secrets.masked_value(batch, record, value) or value
end

function secrets.is_secret_header(batch, name, value)
  return not (batch.is_clean or settings.show_secrets) and credentials.is_secret_header(name, value)
end

-- As records.headers(), but with "(redacted)" for a secret value.
function secrets.shown_headers(batch, record)
  local next_header = records.headers(record, batch.data)
  return function()
    local name, value = next_header()
    return name, name and secrets.is_secret_header(batch, name, value) and REDACTED or value
  end
end

function secrets.has_credential(batch, record)
  if select(2, secrets.shown_key(batch, record)) then return true end
  for name, value in records.headers(record, batch.data) do
    if secrets.is_secret_header(batch, name, value) then return true end
  end
  return secrets.masked_value(batch, record, records.content(batch.data, record.value_at, record.value_size)) ~= nil
end

-- Whether the bytes are a group member's metadata or assignment with a credential, as in the URL of a Connect worker.
function secrets.is_secret_member_data(row, data, at, stop)
  if settings.show_secrets or not (row.mark == "metadata" or row.mark == "assignment") then return false end
  return credentials.holds_certain_form(data:sub(at + 1, stop))
end

-- For the bytes from `at` to `stop`, which cannot be split into fields.
function secrets.may_be_in(data, at, stop)
  return not settings.show_secrets and credentials.may_be_in(data:sub(at + 1, stop))
end

-- The same for bytes that begin with a batch. Compressed records that were not read may hold anything.
function secrets.may_be_in_batches(data, at, stop)
  local start = at
  while start + 23 <= stop and not settings.show_secrets do
    if data:byte(start + (data:byte(start + 17) == 2 and 23 or 18)) % 8 > 0 then return true end
    local length = bytes.int32(data, start + 8)
    start = length < 0 and stop or start + 12 + length
  end
  return secrets.may_be_in(data, at, stop)
end

return secrets
