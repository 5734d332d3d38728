-- SPDX-License-Identifier: GPL-2.0-or-later
-- Finds who logs in, in a client's first SASL token, as sasl_user() of libkparse does.
local bytes = require("bytes")
local collected = require("collected")
local json_members = require("json_members")
local login = {}

local BASE64_VALUES = { ["-"] = 62, ["_"] = 63 }
for value, digit in pairs(bytes.BASE64_DIGITS) do BASE64_VALUES[digit] = value end
local ESCAPES = { b = "\b", f = "\f", n = "\n", r = "\r", t = "\t" }

local function attribute(text, name, between)
  return (between .. text):match(between .. name .. "=([^" .. between .. "]*)")
end

local function base64_decoded(text)
  local bits, count = 0, 0
  return (text:match("^[A-Za-z0-9+/_-]*"):gsub(".", function(digit)
    bits, count = bits % 256 * 64 + BASE64_VALUES[digit], count + 6
    if count < 8 then return "" end
    count = count - 8
    return string.char(math.floor(bits / bytes.POWER[count]) % 256)
  end))
end

local function utf8_of(code)
  if code < 128 then return string.char(code) end
  local text, lead, room = "", 128, 64
  while code >= room do
    text, code = string.char(128 + code % 64) .. text, math.floor(code / 64)
    lead, room = lead + room, math.floor(room / 2)
  end
  return string.char(lead + code) .. text
end

-- The text of a valid JSON string without its quotes.
local function unescaped(json)
  local parts, at = {}, 1
  while at <= #json do
    local high, low = json:match("^\\u([dD][89abAB]%x%x)\\u([dD][c-fC-F]%x%x)", at)
    local code, escape = json:match("^\\u(%x%x%x%x)", at), json:match("^\\(.)", at)
    local plain = json:match("^.[^\\]*", at)
    parts[#parts + 1] = high and utf8_of(65536 + tonumber(high, 16) % 1024 * 1024 + tonumber(low, 16) % 1024)
      or code and utf8_of(tonumber(code, 16)) or ESCAPES[escape] or escape or plain
    at = at + (high and 12 or code and 6 or escape and 2 or #plain)
  end
  return table.concat(parts)
end

local function jwt_subject(rest)
  local claims, subject = (attribute(rest, "auth", "\1") or ""):match("%.([^.]*)"), ""
  for _, member in ipairs(json_members.of(base64_decoded(claims or ""))) do
    if unescaped(member.name) == "sub" then subject = member.value end
  end
  return unescaped(subject:match('^"(.*)"$') or "")
end

local function user_of(mechanism, token)
  if mechanism == "PLAIN" then
    local identity, user, password = token:match("^([^\0]*)\0([^\0]*)\0(.*)")
    -- In "user NUL password NUL", the second part is no name.
    return (identity == "" or password ~= "") and user
  end
  local identity, rest = token:match("^[nyp][^,]*,([^,]*),(.*)")
  if not rest then return nil end
  if mechanism:find("^SCRAM") then
    -- With a delegation token, the name is that token's id.
    local user = attribute(rest, "tokenauth", ",") ~= "true" and attribute(rest, "n", ",")
    return user and user:gsub("=[23][CD]", { ["=2C"] = ",", ["=3D"] = "=" })
  end
  return mechanism == "OAUTHBEARER" and (identity:match("^a=(.+)") or jwt_subject(rest))
end

-- Returns "PLAIN, user alice", or as much of it as is known.
function login.describe(mechanism, token)
  local user = mechanism and user_of(mechanism, token) or ""
  return collected.shown(mechanism or "", collected.LONGEST_NAME)
    .. (user ~= "" and ", user " .. collected.shown(user, collected.LONGEST_NAME) or "")
end

return login
