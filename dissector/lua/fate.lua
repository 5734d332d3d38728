-- SPDX-License-Identifier: GPL-2.0-or-later
-- Decides the fate of a copy of a record, as fate_of() in libkparse/src/model/fate/fate_evidence.cpp does. The
-- `evidence` has the members of FateEvidence, and of the batch `is_damaged`, `control`, `transactional`, `is_first` in
-- its set and the `last_offset`. Offsets are Int64. Without a `source`, the fate is unknown.
local schema = require("schema")
local fate = {}

-- The leader may have written the batch in spite of these errors.
local IN_DOUBT = { UNKNOWN_SERVER_ERROR = true, REQUEST_TIMED_OUT = true, NETWORK_EXCEPTION = true,
  NOT_ENOUGH_REPLICAS_AFTER_APPEND = true, KAFKA_STORAGE_ERROR = true, DUPLICATE_SEQUENCE_NUMBER = true }
local OF_OUTCOME = { committed = "stored", aborted = "aborted" }

-- `code` is the error code of a Produce response, or nil without one.
function fate.is_in_doubt(code, has_offset)
  if code and schema.errors[code] == "NOT_LEADER_OR_FOLLOWER" then return has_offset end
  return not code or IN_DOUBT[schema.errors[code]] or false
end

local function when_produced(evidence)
  local code = evidence.error
  local is_in_doubt = fate.is_in_doubt(code, evidence.has_offset)
  if not (code == 0 or is_in_doubt) then return "refused" end
  if evidence.is_damaged then return "damaged" end
  if evidence.repeated then return "repeated" end
  local has_transaction = evidence.transactional and not evidence.control
  local if_written = has_transaction and (OF_OUTCOME[evidence.transaction] or "unknown") or "stored"
  return is_in_doubt and if_written == "stored" and "unknown" or if_written
end

local function when_fetched(evidence, offset)
  if evidence.follower then return "delivered" end
  if evidence.control then return "skipped" end
  if evidence.listed_as_aborted then return "aborted" end
  if evidence.fetch_offset then return offset < evidence.fetch_offset and "skipped" or "delivered" end
  return evidence.is_first and offset < evidence.last_offset and "unknown" or "delivered"
end

-- `acquired` is a function of the offset, if the list was captured.
local function when_shared(evidence, offset)
  if evidence.control then return "skipped" end
  if not evidence.acquired then return "unknown" end
  return evidence.acquired(offset) and "delivered" or "skipped"
end

function fate.of(evidence, offset)
  local source = evidence.source
  if not source then return "unknown" end
  if source == "produce" then return when_produced(evidence) end
  if evidence.is_damaged then return "damaged" end
  if source == "fetch" then return when_fetched(evidence, offset) end
  return source == "share_fetch" and when_shared(evidence, offset) or "unknown"
end

-- The name of the Produce response's error, or else its number. It is nil without an error.
function fate.error_name(evidence)
  local code = evidence.error or 0
  return code ~= 0 and (schema.errors[code] or tostring(code)) or nil
end

-- For a label. It is nil for a stored or delivered record.
function fate.remark(evidence, word)
  if word == "stored" or word == "delivered" then return nil end
  local name = fate.error_name(evidence)
  return (word == "unknown" and "fate unknown" or word) .. (name and ": " .. name or "")
end

return fate
