-- SPDX-License-Identifier: GPL-2.0-or-later
-- The names that go with a credential, as credential_names.cpp of libkparse has them. The words are generated from that
-- library's secret_names.h.
local bytes = require("bytes")
local schema = require("schema")
local credential_names = {}

-- A dot stands for any separator, or for none.
local function patterns_of(words, ending)
  local patterns = {}
  for i, word in ipairs(words) do patterns[i] = word:gsub("%.", "[._-]?") .. ending end
  return patterns
end

local SECRET_WORDS, ENDINGS = patterns_of(schema.secret_config_words, ""), patterns_of(schema.credential_endings, "")
local AT_END = { credential = patterns_of(schema.credential_endings, "$"),
  harmless = patterns_of(schema.harmless_endings, "$"), signature = patterns_of(schema.signature_endings, "$"),
  http = patterns_of(schema.http_endings, "$"), harmless_config = patterns_of(schema.harmless_configs, "$") }
local LONGEST_ENDING = 64

local function matches_any(lower, patterns)
  for i = 1, #patterns do
    if lower:find(patterns[i]) then return true end
  end
  return false
end

-- The cache of bytes.lua keeps only results that are true.
local function cached_test(test)
  local known = bytes.cached(function(name) return test(name) and 1 or 0 end)
  return function(name) return known(name) == 1 end
end

local function ends_in_any(name, patterns)
  return matches_any(name:sub(-LONGEST_ENDING):lower(), patterns)
end

credential_names.is_credential = cached_test(function(name)
  return ends_in_any(name, AT_END.credential) and not ends_in_any(name, AT_END.harmless)
end)

credential_names.is_signature = cached_test(function(name) return ends_in_any(name, AT_END.signature) end)

credential_names.is_http_credential = cached_test(function(name) return ends_in_any(name, AT_END.http) end)

local has_secret_word = cached_test(function(name)
  return matches_any(name:lower(), SECRET_WORDS) and not ends_in_any(name, AT_END.harmless_config)
end)

-- Loggers are named after classes. Elsewhere, "DEBUG" may be a poor password.
local function has_secret_word_in_one_case(name)
  local lower = name:lower()
  for _, word in ipairs(SECRET_WORDS) do
    for from, to in lower:gmatch("()" .. word .. "()") do
      local found = name:sub(from, to - 1)
      if not (found:find("[a-z]") and found:find("[A-Z]")) then return true end
    end
  end
  return false
end

local function has_last_word(name, word)
  if #name <= #word or name:sub(-#word):lower() ~= word then return false end
  local border = name:sub(-#word - 1, -#word)
  return border:find("^[._-]") or border:find("^[^A-Z][A-Z]")
end

-- `value` may be nil. Its form does not count here.
function credential_names.is_secret_config(name, value)
  if schema.log_levels[value] then return has_secret_word(name) and has_secret_word_in_one_case(name) end
  return has_secret_word(name) or credential_names.is_credential(name) or has_last_word(name, "pass")
end

local function only_describes_secret(name)
  if name:lower():find("^password[._-]?encoder.") then return not has_last_word(name, "secret") end
  for _, word in ipairs(schema.describing_words) do
    if has_last_word(name, word) then return true end
  end
  return false
end

credential_names.is_credential_config = cached_test(function(name)
  return credential_names.is_secret_config(name) and not only_describes_secret(name)
end)

-- Whether any of these words occurs anywhere in text that is in lower case.
function credential_names.occur_in(lower)
  return matches_any(lower, SECRET_WORDS) or matches_any(lower, ENDINGS)
end

return credential_names
