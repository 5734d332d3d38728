-- SPDX-License-Identifier: GPL-2.0-or-later
-- Recognises a credential by its name or its form, as credentials.cpp of libkparse does, in time proportional to the
-- text. Positions count from 1 here, as in Lua. A search calls found(from, to) for each credential.
local bytes = require("bytes")
local names = require("credential_names")
local byte, find, match, sub = string.byte, string.find, string.match, string.sub
local credentials = { REDACTED = "(redacted)" }

-- As the enum Forms: each includes the ones before it.
local CERTAIN, LIKELY, CONNECT_CONFIG, CONNECT_SESSION = 1, 2, 3, 4
credentials.CERTAIN, credentials.LIKELY = CERTAIN, LIKELY

local NAME_END, URL_END, TOKEN_END = "^[A-Za-z0-9._-]*()", '^[^\0- "<>\\]*()', "^[A-Za-z0-9._~+/=-]*()"
local URL_SIGNS = { "://", [[:\/\/]], [[:\\/\\/]], [[:\\\/\\\/]] }
local LONGEST_PORT = 5
local SPACE, QUOTE, APOSTROPHE, COLON, BACKSLASH = byte(" \"':\\", 1, 5)
local IS_NAME_BYTE, BASE64_VALUES = {}, {}
for code = 0, 127 do IS_NAME_BYTE[code] = match(string.char(code), NAME_END) == 2 end
for value, digit in pairs(bytes.BASE64_DIGITS) do BASE64_VALUES[byte(digit)] = value end

-- "${file:/etc/db:password}" names the place from which a config provider takes the value.
local function report(text, from, to, found)
  local is_reference = sub(text, from, from + 1) == "${" and find(sub(text, from, to), "}", 1, true) == to - from + 1
  if to >= from and not is_reference then found(from, to) end
end

-- Calls search(part, found) with the text after each `sign`, up to the next one.
local function after_each(text, sign, search, found)
  local _, before = find(text, sign, 1, true)
  while before do
    local next_sign, next_before = find(text, sign, before + 1, true)
    search(sub(text, before + 1, (next_sign or 0) - 1), function(from, to) found(before + from, before + to) end)
    before = next_before
  end
end

-- JSON encoders may write "/" as "\/", and any character as "\uXXXX". JSON inside a JSON string has more backslashes.
local function leading_url(text)
  local stop = match(text, URL_END)
  local escaped = match(text, "^\\+()", stop)
  while escaped and find(text, "^[/u]", escaped) and not find(text, "^u0022", escaped) do
    stop = match(text, URL_END, escaped)
    escaped = match(text, "^\\+()", stop)
  end
  return sub(text, 1, stop - 1)
end

-- Returns the position of the next of `separators` or of an escaped "&", and the one after it. Without either, it
-- returns only a position after the end.
local function next_separator(url, from, separators)
  local pattern = "[\\" .. separators .. "]"
  local at = find(url, pattern, from)
  while at do
    if byte(url, at) ~= BACKSLASH then return at, at + 1 end
    local escaped = match(url, "^\\+()", at)
    if find(url, "^u0026", escaped) then return at, escaped + 5 end
    at = find(url, pattern, escaped)
  end
  return math.max(from, #url + 1)
end

-- JDBC and ODBC put a value with separators in braces, and write "}" as "}}". Returns `at` for any other value.
local function after_braces(text, at)
  if sub(text, at, at) ~= "{" then return at end
  local stop = find(text, '[}"\\\r\n]', at)
  while stop and find(text, "^}}", stop) do stop = find(text, '[}"\\\r\n]', stop + 2) end
  return stop and match(text, "^}?()", stop) or #text + 1
end

local function is_port(url, at)
  local after = match(url, "^[0-9]+()", at)
  if not after or after - at > LONGEST_PORT then return false end
  return find(url, "^[]?,;|')]", after) or find(url, "^\\*/", after) or find(url, "^#/", after)
end

-- People do not escape "/" or "@" in a password. So it reaches to the last "@" before the path, unless it is a port.
-- In a list of fields, the "@" may belong to a later one, so a user's name has no separator of such a list.
local function search_url_password(url, found)
  local start = match(url, "^[^]:/?#[,;|')]*:()")
  local at = start and find(url, "@", start, true)
  if not at or is_port(url, start) then return end
  report(url, start, match(sub(url, 1, find(url, "[/?]", at) or -1), "^.*()@") - 1, found)
end

-- JDBC also separates parameters with semicolons, and Db2 puts a colon before the first. `rest` begins with `url`.
local function search_url_parameters(url, rest, found)
  local _, at = next_separator(url, 1, "?#&;:")
  while at do
    local equals = match(url, NAME_END, at)
    local start = match(url, "^=()", equals) or match(url, "^\\+u003[dD]()", equals)
    local name = start and sub(url, at, equals - 1)
    if name and (names.is_credential(name) or names.is_signature(name)) then
      at = next_separator(url, after_braces(rest, start), "&;")
      report(rest, start, at - 1, found)
    end
    _, at = next_separator(url, at, "?#&;:")
  end
end

local function search_url(rest, found)
  local url = leading_url(rest)
  search_url_password(url, found)
  search_url_parameters(url, rest, found)
end

-- These may lack "://". Oracle's drivers take "USER/PASSWORD@DATABASE".
local function search_jdbc_url(rest, found)
  local url = leading_url(rest)
  if not find(url, "://", 1, true) then search_url_parameters(url, rest, found) end
  if not find(url, "^[Oo][Rr][Aa][Cc][Ll][Ee]:") then return end
  local from, at = match(url, "^[^/@]*/()[^@]*()@")
  if from then report(url, from, at - 1, found) end
end

-- A key that lacks its last line ends with the JSON string around it.
local function search_pem_block(block, found)
  local label, last = find(block, "PRIVATE KEY-----", 1, true)
  if not label or find(block, "-", 1, true) < label then return end
  local to = math.min(find(block, "-----END", last + 1, true) or #block + 1, match(block, '^[^"]*()', last + 1)) - 1
  while byte(block, to) == BACKSLASH do to = to - 1 end
  report(block, last + 1, to, found)
end

-- The first part of a JWT is a JSON object in base64url.
local function search_web_tokens(text, found)
  local at = find(text, "eyJ", 1, true)
  while at do
    local after = match(text, NAME_END, at)
    local starts_word = at == 1 or not find(text, "^[A-Za-z0-9]", at - 1)
    if starts_word and find(sub(text, at, after - 1), "^[^.]*%.[^.]*%.") then found(at, after - 1) end
    at = find(text, "eyJ", after, true)
  end
end

local function looks_like_token(word)
  return #word >= 20 or (#word >= 6 and find(word, "[0-9]"))
end

local function encodes_user_and_password(token)
  local digits = match(sub(token, 1, 128), "^[^=]*")
  if #token % 4 ~= 0 or find(digits, "[._~-]") then return false end
  local codes, bits, count = {}, 0, 0
  for i = 1, #digits do
    bits, count = bits * 64 + BASE64_VALUES[byte(digits, i)], count + 6
    if count >= 8 then
      count = count - 8
      codes[#codes + 1], bits = math.floor(bits / bytes.POWER[count]), bits % bytes.POWER[count]
    end
  end
  local plain = string.char(table.unpack(codes))
  return bytes.is_printable(plain) and find(plain, ":", 1, true)
end

-- Both words occur in prose, so what follows must look like a token.
local function search_http_scheme(text, lower, scheme, is_token, found)
  local at, space = find(lower, scheme, 1, true)
  while at do
    if at == 1 or not IS_NAME_BYTE[byte(text, at - 1)] then
      local last = match(text, TOKEN_END, space + 1) - 1
      if is_token(sub(text, space + 1, last)) then found(space + 1, last) end
    end
    at, space = find(lower, scheme, space + 1, true)
  end
end

local function is_quote(text, at)
  return find(text, "^[\"']", at) or find(text, '^\\"', at)
end

-- Returns its first and last position. Unless it is a list of strings, a JSON value without quotation marks is a
-- number, a boolean, null or a structure.
local function assigned_value(text, at, needs_quotes)
  if sub(text, at, at) == "[" and is_quote(text, at + 1) then return at + 1, match(text, "^[^]]*()", at) - 1 end
  if not is_quote(text, at) then
    return at, needs_quotes and at - 1 or match(text, '^[^ \t\r\n"&;]*()', after_braces(text, at)) - 1
  end
  local first = byte(text, at)
  if first == BACKSLASH then return at + 2, (find(text, '\\"', at + 2, true) or #text + 1) - 1 end
  local special = first == QUOTE and '["\\]' or "['\\]"
  local stop = find(text, special, at + 1)
  while stop and byte(text, stop) == BACKSLASH do stop = find(text, special, stop + 2) end
  return at + 1, stop and stop - 1 or #text
end

-- Returns the name before the sign at `at`, whether it is quoted, and whether it follows a slash. Inside a JSON string,
-- each quotation mark follows a backslash.
local function name_before(text, at)
  local last = at - 1
  while last > 0 and byte(text, last) == SPACE do last = last - 1 end
  local quote = last > 0 and byte(text, last)
  local is_quoted = quote == QUOTE or quote == APOSTROPHE
  if is_quoted then last = last - (quote == QUOTE and last > 1 and byte(text, last - 1) == BACKSLASH and 2 or 1) end
  local before = last
  while before > 0 and IS_NAME_BYTE[byte(text, before)] do before = before - 1 end
  return sub(text, before + 1, last), is_quoted, sub(text, before, before) == "/"
end

local function is_secret_name(name, forms)
  if forms == CONNECT_SESSION and name == "key" then return true end
  return names.is_credential(name) or (forms == CONNECT_CONFIG and names.is_credential_config(name))
end

-- NAME=VALUE, NAME="VALUE", "NAME":"VALUE", and HTTP's NAME: VALUE. After a slash, the last names a host or a file.
local function search_assignments(text, forms, found)
  local at = find(text, "[=:]")
  while at do
    local is_colon = byte(text, at) == COLON
    local name, is_quoted, follows_slash = name_before(text, at)
    local is_header = is_colon and not is_quoted
    local is_secret_header = is_header and not follows_slash and names.is_http_credential(name)
    if is_secret_header or (not is_header and is_secret_name(name, forms)) then
      local from = match(text, "^ *()", at + 1)
      local to
      if is_header and not is_quote(text, from) then
        to = match(text, '^[^"\\\r\n]*()', from) - 1
      else
        from, to = assigned_value(text, from, is_colon)
      end
      report(text, from, to, found)
      at = to
    end
    at = find(text, "[=:]", at + 1)
  end
end

-- The credentials are not sorted, and may overlap.
function credentials.search(text, forms, found)
  for _, sign in ipairs(URL_SIGNS) do after_each(text, sign, search_url, found) end
  after_each(text, "jdbc:", search_jdbc_url, found)
  after_each(text, "-----BEGIN ", search_pem_block, found)
  if forms == CERTAIN then return end
  search_web_tokens(text, found)
  if find(text, " ", 1, true) then
    local lower = text:lower()
    search_http_scheme(text, lower, "bearer ", looks_like_token, found)
    search_http_scheme(text, lower, "basic ", encodes_user_and_password, found)
  end
  search_assignments(text, forms, found)
end

-- Returns a list of { from, to }, or nil if there is no credential.
local function ranges_in(text, forms)
  local ranges
  credentials.search(text, forms, function(from, to)
    ranges = ranges or {}
    ranges[#ranges + 1] = { from, to }
  end)
  return ranges
end

function credentials.holds_certain_form(text)
  return ranges_in(text, CERTAIN) ~= nil
end

-- Without "=", ":", " " or the "J" of a JWT, a text has none of the forms. That holds for most ids and numbers.
local function holds_likely_form(text)
  return match(text, "^[^=: J]*()") <= #text and ranges_in(text, LIKELY) ~= nil
end

-- `value` may be nil.
function credentials.is_secret_config(name, value)
  return names.is_secret_config(name, value) or holds_likely_form(value or "")
end

-- `value` may be nil.
function credentials.is_secret_header(name, value)
  if (value or "") == "" then return false end
  -- Spring maps the name of each other header to a Java class, which looks like an assignment.
  if name == "spring_json_header_types" then return ranges_in(value, CERTAIN) ~= nil end
  return names.is_credential(name) or holds_likely_form(value)
end

-- Puts replacement(size) in place of each run of `ranges` that overlap or touch.
function credentials.replaced(text, ranges, replacement)
  table.sort(ranges, function(a, b) return a[1] < b[1] end)
  local parts, done, i = {}, 0, 1
  while ranges[i] do
    local from, to = ranges[i][1], ranges[i][2]
    repeat
      to, i = math.max(to, ranges[i][2]), i + 1
    until not ranges[i] or ranges[i][1] > to + 1
    parts[#parts + 1], done = sub(text, done + 1, from - 1) .. replacement(to - from + 1), to
  end
  return table.concat(parts) .. sub(text, done + 1)
end

function credentials.forms_in_value(key, value)
  if not key or sub(value, 1, 1) ~= "{" then return CERTAIN end
  local is_config = find(key, "^connector%-") or find(key, "^task%-")
  if is_config and find(value, '"properties"', 1, true) then return CONNECT_CONFIG end
  -- A failed connector's status has the stack trace of its exception.
  if find(key, "^status%-") and find(value, '"trace"', 1, true) then return LIKELY end
  return key == "session-key" and find(value, '"algorithm"', 1, true) and CONNECT_SESSION or CERTAIN
end

-- For bytes that cannot be split into fields. Any word or form that goes with a credential counts, as in libkparse's
-- unread_bytes.cpp.
function credentials.may_be_in(data)
  local lower = data:lower()
  for _, start in ipairs({ "bearer ", "basic ", "session-key" }) do
    if find(lower, start, 1, true) then return true end
  end
  -- The "@" that would show it to be a password may have been cut off.
  local password = match(data, '://[^\0- "/:]*:([^\0- "/]*)$')
  if password and find(password, "[^0-9]") then return true end
  return find(data, "eyJ", 1, true) ~= nil or names.occur_in(lower) or holds_likely_form(data)
end

return credentials
