-- SPDX-License-Identifier: GPL-2.0-or-later
-- Keeps secrets out of an error message, which may repeat a value of the request, as message_secrets.cpp of libkparse
-- does. The `words` of a request are a list of its secrets and of their parts. Positions count from 1 here.
local credential_names = require("credential_names")
local credentials = require("credentials")
local find, match, sub = string.find, string.match, string.sub
local message_secrets = { MOST_WORDS = 1000 }

-- Shorter values of a SASL token are attribute names and user names.
local SHORTEST_TOKEN_VALUE = 12
-- A shorter word is part of other words by chance.
local DISTINCTIVE_SIZE = 6
local LONGEST_CONFIG_NAME = 250
-- A message with more is withheld, so that many words cannot make the search slow.
local MOST_OCCURRENCES = 100000

local function add_parts(words, text, least_size)
  for word in text:gmatch("[^ \t\r\n\1\"'=;,]+") do
    if #word >= least_size and word ~= "username" and word ~= "required" then words[#words + 1] = word end
  end
end

function message_secrets.add_config_value(words, value)
  words[#words + 1] = value
  add_parts(words, value, 1)
  credentials.search(value, credentials.LIKELY, function(from, to) words[#words + 1] = sub(value, from, to) end)
end

-- Adds the password of a PLAIN token, or the long values of another SASL token.
function message_secrets.add_token(words, token)
  local password = match(token, "^[^\0].*\0([^\0]+)\0+$") or match(token, "^.*\0(.*)")
  words[#words + 1] = password or match(token, "auth=Bearer ([^\1]*)")
  if not password then add_parts(words, token, SHORTEST_TOKEN_VALUE) end
end

local function is_word_character(text, at)
  return at > 0 and find(text, "^[A-Za-z0-9]", at)
end

-- Returns false if there are too many occurrences.
local function hide_words(text, words, hide)
  local count = 0
  for _, word in ipairs(words) do
    -- Messages have the word "password" anyway, so hiding it would give such a password away.
    local at = word ~= "" and word ~= "password" and find(text, word, 1, true)
    while at do
      local is_inside_word = is_word_character(text, at - 1) or is_word_character(text, at + #word)
      if #word >= DISTINCTIVE_SIZE or not is_inside_word then hide(at, at + #word - 1) end
      at, count = find(text, word, at + 1, true), count + 1
      if count > MOST_OCCURRENCES then return false end
    end
  end
  return true
end

-- The wording of Kafka's ConfigException: "Invalid value VALUE for configuration NAME: REASON".
local function hide_invalid_values(text, hide)
  local start, before_value = find(text, "nvalid value ", 1, true)
  if not start then return end
  local at, before_name = find(text, " for configuration ", start, true)
  while at do
    local name = match(sub(text, before_name + 1, before_name + LONGEST_CONFIG_NAME), "^[A-Za-z0-9._-]*")
    if credential_names.is_secret_config(name) then hide(before_value + 1, at - 1) end
    at, before_name = find(text, " for configuration ", at + 1, true)
  end
end

-- Where the value starts if the name before `at` is given one. Prose has colons too, so without `any_colon` one counts
-- only next to a quotation mark.
local function assigned_value(text, at, any_colon)
  local sign = match(text, "^[\"' ]*()", at)
  return match(text, any_colon and "^[=:]()" or "^=()", sign) or match(text, "^%->()", sign)
    or match(text, "^:() ?[\"']", sign)
end

-- Nothing reliably marks the end of an assigned value, so the rest of the message is hidden too.
local function hide_assigned_values(text, hide)
  local before = "configuration "
  for at, name, after in text:gmatch("()([A-Za-z0-9._-]+)()") do
    if credential_names.is_secret_config(name) then
      -- In "Invalid value v for configuration a.b: why", Kafka's colon precedes the reason and not the value.
      local is_in_list = find(name, ".", 1, true) and sub(text, math.max(at - #before, 1), at - 1) ~= before
      local value = assigned_value(text, after, is_in_list)
      if value then return hide(value, #text) end
    end
  end
end

local function redacted()
  return credentials.REDACTED
end

-- Without `words`, the request could not be read, and the whole text is withheld.
function message_secrets.without(text, words)
  local ranges = {}
  local function hide(from, to)
    if from <= to then ranges[#ranges + 1] = { from, to } end
  end
  if not (words and hide_words(text, words, hide)) then return credentials.REDACTED end
  hide_invalid_values(text, hide)
  hide_assigned_values(text, hide)
  credentials.search(text, credentials.LIKELY, hide)
  return credentials.replaced(text, ranges, redacted)
end

return message_secrets
