-- SPDX-License-Identifier: GPL-2.0-or-later
-- Recognises what a record's value is wrapped in, as recognise_value.cpp of libkparse does, without its weak guesses.
local bytes = require("bytes")
local json_members = require("json_members")
local string_maps = require("string_maps")
local byte, int32 = string.byte, bytes.int32

local LARGEST_SCHEMA_ID, LARGEST_COORDINATOR_KEY_TYPE = 10000000, 32
local MONTH, YEAR_2010, YEAR_2040 = 2592000000, 1262304000000, 2208988800000
local LINKEDIN_MAGIC = "\xc0\xcc\xcd\xce\xcf\xcb\xda\xc4"

local function is_json_container(text)
  return text:find("^[[{]") and json_members.is_json(text)
end

local function is_linkedin_segment(value)
  if #value < 33 or (int32(value, 9) + int32(value, 17) - int32(value, 1)) % 4294967296 ~= 0 then return false end
  return int32(value, 21) >= 0 and int32(value, 21) < int32(value, 25) and int32(value, 29) >= #value - 33
end

-- Whether the headers fill the bytes up to `stop`. Their keys were integers at first, and strings later.
local function has_linkedin_headers(value, stop, has_integer_keys)
  local at = 13
  while at < stop do
    local first = byte(value, at + 1)
    if first >= 128 or (first == 0 and not has_integer_keys) then return false end
    at = at + (has_integer_keys and 4 or 1 + first) + 4
    if at > stop or int32(value, at - 4) < 0 then return false end
    at = at + int32(value, at - 4)
  end
  return at == stop
end

local function is_linkedin(value)
  if #value < 13 or value:sub(1, 8) ~= LINKEDIN_MAGIC then return false end
  local flags, stop = byte(value, 9), 13 + int32(value, 9)
  local is_null = flags == 0x11
  if not (is_null and stop == #value or flags == 1 and stop <= #value) then return false end
  return has_linkedin_headers(value, stop, false) or has_linkedin_headers(value, stop, true)
end

local function is_spring_embedded(value)
  local at = 2
  for _ = 1, byte(value, 2) do
    local start = at + 1 + (byte(value, at + 1) or 0) + 4
    local name, size = value:sub(at + 2, start - 4), start <= #value and int32(value, start - 4) or -1
    if size < 0 or start + size > #value or name == "" or not bytes.is_printable(name) then return false end
    at = start + size
    if not json_members.is_json(value:sub(start + 1, at)) then return false end
  end
  return at > 2
end

-- What Kafka keeps of groups and transactions has a type and then a string in its key.
local function is_coordinator_key(key)
  if #key < 5 or bytes.int16(key, 0) % 65536 > LARGEST_COORDINATOR_KEY_TYPE then return false end
  local size = bytes.int16(key, 2) % 65536
  return size > 0 and size <= #key - 4 and bytes.is_printable(key:sub(5, 4 + size))
end

-- Many serializers put the record's time first.
local function holds_time(value, timestamp)
  local from, to = YEAR_2010, YEAR_2040
  if timestamp > 0 then from, to = timestamp - MONTH, timestamp + MONTH end
  for at = 0, math.min(4, #value - 8) do
    if bytes.int64(value, at) >= from and bytes.int64(value, at) <= to then return true end
  end
  return false
end

local function is_schema_id(id)
  return id >= 1 and id <= LARGEST_SCHEMA_ID
end

local function after_zero(value, key, timestamp)
  if is_linkedin_segment(value) then return "linkedin_segment" end
  if #value == 8 or is_coordinator_key(key) or holds_time(value, timestamp) then return nil end
  local id = int32(value, 1)
  local may_be_length = id == #value - 5 or int32(value, 0) == #value - 4
  if is_schema_id(id) then return not may_be_length and "confluent" end
  return id == 0 and #value > 9 and is_schema_id(int32(value, 5)) and is_json_container(value:sub(10)) and "apicurio"
end

local function is_glue(value)
  if #value <= 18 then return false end
  local has_random_uuid = math.floor(byte(value, 9) / 16) == 4 and math.floor(byte(value, 11) / 64) == 2
  local has_zlib = #value > 20 and byte(value, 19) % 16 == 8 and bytes.int16(value, 18) % 65536 % 31 == 0
  return has_random_uuid and (byte(value, 2) == 0 or byte(value, 2) == 5 and has_zlib)
end

local function in_json(value)
  local starts_so = value:find('^{"schema"') or value:find('^{"headers"')
  if not (starts_so or value:find('"specversion"', 1, true)) then return nil end
  local members, strings = json_members.of(value), {}
  for _, member in ipairs(members) do
    strings[member.name] = strings[member.name] or member.value:find('^"..')
  end
  if strings.specversion and strings.id and strings.source and strings.type then return "cloudevents_structured" end
  if not starts_so or #members ~= 2 then return nil end
  local first = members[1].value
  if members[1].name == "headers" then return string_maps.is_json(first) and "string_map" end
  return (first == "null" or first:find("^{")) and members[2].name == "payload" and "connect_json"
end

local BY_FIRST_BYTE = {
  [0] = after_zero,
  [1] = function(value) return is_json_container(value:sub(18)) and "confluent_guid" end,
  [3] = function(value) return is_glue(value) and "glue" end,
  [0xc0] = function(value) return is_linkedin(value) and "linkedin" end,
  [0xff] = function(value) return is_spring_embedded(value) and "spring_embedded" end,
  [byte("{")] = in_json,
}

-- Returns the name of a member of libkparse's enum Carrier, if any. `timestamp` is the record's in ms, or -1.
return function(value, key, timestamp)
  if #value < 5 then return nil end
  local recognise = BY_FIRST_BYTE[byte(value)]
  if recognise then return recognise(value, key, timestamp) end
  return string_maps.is_avro_or_pairs(value) and "string_map"
end
