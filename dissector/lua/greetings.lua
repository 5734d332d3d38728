-- SPDX-License-Identifier: GPL-2.0-or-later
-- Finds the messages with which a client and a proxy open a tunnel: SOCKS5 (RFC 1928 and 1929) and HTTP CONNECT
-- (RFC 9110, 9.3.6). Their content is never shown, because it may have a password.
--
-- A connection has the name of its `greeting`, and each side the function that reads its `next_greeting`. Such a
-- function returns the position after the message, which may lie beyond `data`, and the function for the next one.
local greetings = {}

local LONGEST_HEAD, MOST_METHODS, PASSWORD = 16384, 16, 2
local IPV4, DOMAIN_NAME, IPV6 = 1, 3, 4

-- The position after a length of one byte and so many bytes.
local function after_counted(data, at)
  return at + 1 + (data:byte(at + 1) or 0)
end

local function socks_endpoint(data, at)
  if data:byte(at + 1) ~= 5 then return nil end
  local kind = data:byte(at + 4) or IPV4
  if kind == DOMAIN_NAME then return after_counted(data, at + 4) + 2 end
  return kind == IPV4 and at + 10 or kind == IPV6 and at + 22 or nil
end

local function socks_password(data, at)
  if data:byte(at + 1) ~= 1 then return socks_endpoint(data, at) end
  return after_counted(data, after_counted(data, at + 1)), socks_endpoint
end

local function socks_methods(data, at)
  return after_counted(data, at + 1), socks_password
end

local function socks_status(_, at)
  return at + 2, socks_endpoint
end

local function socks_choice(data, at)
  if data:byte(at + 1) ~= 5 then return nil end
  return at + 2, data:byte(at + 2) == PASSWORD and socks_status or socks_endpoint
end

local function http_head(data, at)
  local _, stop = data:find("\r\n\r\n", at + 1, true)
  return stop or #data - at < LONGEST_HEAD and #data + 1 or nil
end

local function http_reply(data, at)
  return ("HTTP/1."):find(data:sub(at + 1, at + 7), 1, true) == 1 and http_head(data, at) or nil
end

local function is_socks(data)
  local methods = data:byte(1) == 5 and data:byte(2)
  if not methods or methods == 0 or methods > MOST_METHODS then return false end
  return #data <= 2 + methods or data:find("^[\1\5]", 3 + methods)
end

-- Whether these bytes, which look like HTTP, ask for a tunnel or grant it.
function greetings.is_http_tunnel(data, connection)
  return data:find("^CONNECT ") or connection and connection.greeting == "HTTP CONNECT" and data:find("^HTTP/1%.. 2")
end

-- Returns a step if a message of a greeting begins at `at`.
function greetings.next_step(data, at, side, can_wait)
  local connection = side.connection
  if at == 0 and side.is_client and not (connection.greeting or connection.first_request) then
    local is_http = data:find("^CONNECT [^{]")
    if not (is_http or is_socks(data)) then return nil end
    connection.greeting = is_http and "HTTP CONNECT" or "SOCKS5"
    side.next_greeting = is_http and http_head or socks_methods
    connection.sides[false].next_greeting = is_http and http_reply or socks_choice
  end
  if not side.next_greeting then return nil end
  local stop, following = side.next_greeting(data, at)
  if stop and stop > #data and can_wait then return { more = DESEGMENT_ONE_MORE_SEGMENT } end
  side.next_greeting = following
  if not stop then return nil end
  side.in_step = stop <= #data
  return { skip = math.min(stop, #data) - at, greeting = connection.greeting }
end

return greetings
