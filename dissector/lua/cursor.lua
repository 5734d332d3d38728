-- SPDX-License-Identifier: GPL-2.0-or-later
-- Moves through a `message`; see body.lua. All functions call bytes.fail(), and `what` names the field for that.
local bytes = require("bytes")
local byte, fail = string.byte, bytes.fail
local cursor = {}

-- Returns the position of the next `size` bytes, and moves past them.
local function take(message, size, what)
  local at = message.at
  if at + size > message.stop then bytes.fail_short(what, size, message.stop - at) end
  if at + size > #message.data then fail(what .. ": the rest is not in this packet", "limit") end
  message.at = at + size
  return at
end
cursor.take = take

local function uvarint(message, what)
  local at = message.at
  local value, after = at < message.stop and byte(message.data, at + 1) or 128, at + 1
  if value >= 128 then value, after = bytes.uvarint(message.data, at, math.min(message.stop, #message.data)) end
  if not value then
    local size = math.min(5, math.max(1, message.stop - at))
    take(message, size, what)
    fail(what .. " has a varint that is cut off or too long", nil, size == 5 and "bad_varint" or "pdu_length_mismatch")
  end
  message.at = after
  return value
end
cursor.uvarint = uvarint

-- Of a string, bytes or an array. It is negative for null. Unless the version is flexible, it takes `size` bytes.
function cursor.length(message, size, what)
  if message.flexible then return uvarint(message, what) - 1 end
  return (size == 2 and bytes.int16 or bytes.int32)(message.data, take(message, size, what))
end

return cursor
